package dsqlsim.importer.infrastructure;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Ints;
import dsqlsim.importer.infrastructure.BackupCalendar.BackupSeries;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BackupScheduleTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cron(0 5 ? * * *)         | 24
            cron(0 * ? * * *)         | 1
            cron(0 */5 * * ? *)       | 5
            cron(0 5/12 ? * * *)      | 12
            cron(0 9,12 * * ? *)      | 21
            cron(0 22-2 * * ? *)      | 20
            cron(0 5 ? * mon-fri *)   | 72
            cron(0 5 ? * 7 *)         | 168
            cron(0 5 1 * ? *)         | 744
            cron(0 5 L * ? *)         | 744
            cron(0 5 ? * SUN#1 *)     | 840
            cron(0 5 1 JAN ? *)       | 8784
            cron(0 5 1W * ? *)        | 792
            cron(0 5 LW * ? *)        | 792
            cron(0 5 * * ? 2026-2030) | 24
            cron(0/15 * * * ? *)      | 1
            rate(15 minutes)          | 1
            rate(1 hour)              | 1
            rate(2 days)              | 48
            """)
    @Tag("slow")
    void theIntervalIsTheLongestGap(String schedule, long hours) {
        assertThat(gap(schedule, "UTC")).isEqualTo(hours * 60);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "daily",
                "cron(0 5 * * *)",
                "cron(0 25 ? * * *)",
                "cron(0 5 30 2 ? *)",
                "rate(0 hours)",
                "cron(0 5 * * ? 2026,2028)"
            })
    void anInvalidScheduleHasNoInterval(String schedule) {
        assertThat(BackupSchedule.parse(schedule, ZoneId.of("UTC"))).isEmpty();
    }

    @Test
    void daylightSavingTimeLengthensOrSkipsADay() {
        assertThat(gap("cron(0 5 * * ? *)", "Europe/Paris")).isEqualTo(25 * 60);
        assertThat(gap("cron(30 2 * * ? *)", "Europe/Paris")).isEqualTo(47 * 60);
    }

    /** The oracle works on a circle of 24 hours: it drops overlapped jobs, and tries each hour as the start of a gap. */
    @Test
    @Tag("long")
    @Searched(SearchArea.VERDICTS)
    void combinedDailyRulesAgreeWithAnHourByHourCount() {
        Random random = new Random(1L + Campaign.firstSeed());
        for (int i = 0; i < 15; i++) {
            List<BackupSeries> rules = new ArrayList<>();
            BitSet taken = new BitSet();
            int[] windows = new int[24];
            for (int days = 2 + random.nextInt(3); days > 0; days--) {
                int window = 1 + random.nextInt(8);
                int[] hours =
                        random.ints(1 + random.nextInt(4), 0, 24).distinct().toArray();
                String list = Ints.join(",", hours);
                rules.add(0, series("cron(0 " + list + " * * ? *)", "UTC", window * 60, days));
                int[] running = IntStream.of(hours)
                        .filter(hour -> IntStream.range(hour, hour + window).noneMatch(each -> taken.get(each % 24)))
                        .toArray();
                for (int hour : running) {
                    windows[hour] = window;
                    IntStream.range(hour, hour + window).forEach(each -> taken.set(each % 24));
                }
            }
            int expected = 0;
            for (int from = 0; from < 24; from++) {
                int shortest = Integer.MAX_VALUE;
                for (int later = 1; later <= 24; later++) {
                    if (windows[(from + later) % 24] > 0) {
                        shortest = Math.min(shortest, later + windows[(from + later) % 24]);
                    }
                }
                expected = Math.max(expected, shortest);
            }
            assertThat(BackupCalendar.longestGap(BackupCalendar.withoutOverlaps(rules)))
                    .as("case " + i)
                    .isEqualTo(expected * 60);
        }
    }

    /** The job of 20:00 always displaces that of 1:00, so the job of 3:00 runs, and starts by 9:00. */
    @Test
    @Tag("slow")
    void theFirstDayOfTheCalendarAddsNoGap() {
        List<BackupSeries> rules = List.of(
                series("cron(0 9,20 * * ? *)", "UTC", 360, 3),
                series("cron(0 1 * * ? *)", "UTC", 360, 2),
                series("cron(0 3 * * ? *)", "UTC", 360, 1),
                series("cron(0 17 * * ? *)", "UTC", 60, 1));
        assertThat(BackupCalendar.longestGap(BackupCalendar.withoutOverlaps(rules)))
                .isEqualTo(13 * 60);
    }

    @Test
    void aRateDoesNotFillTheGapOfAnotherRule() {
        assertThat(BackupCalendar.longestGap(
                        List.of(series("rate(1 day)", "UTC", 0, 1), series("cron(0 12 * * ? *)", "UTC", 0, 1))))
                .isEqualTo(24 * 60);
    }

    private static int gap(String schedule, String zone) {
        return BackupCalendar.longestGap(List.of(series(schedule, zone, 0, 1)));
    }

    private static BackupSeries series(String text, String zone, int windowMinutes, int days) {
        BackupSchedule schedule = BackupSchedule.parse(text, ZoneId.of(zone)).orElseThrow();
        return new BackupSeries(null, schedule.jobs(), schedule.isRate(), windowMinutes, days, Map.of());
    }
}
