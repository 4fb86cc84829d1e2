package dsqlsim.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.yaml.FactFile;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LedgerTest {
    /** Whether each value is one of its kind is not looked at when the program starts, for it takes longer than all the rest. */
    @Test
    void everyValueInTheFileIsOneOfItsKind() {
        FactFile file = FactFile.resource("dsqlsim/ledger/ledger.yaml");
        for (FactFile.NamedFact entry : file.entries()) {
            entry.fields().forEach(entry::has);
            Ledger.find(entry.name()).ifPresent(each -> refuseWrongValues(entry, each));
        }
        file.requireSound();
    }

    @Test
    void aValueOfAnotherKindIsTold() {
        FactFile file = FactFile.of("a.yaml", "x.y:\n  duration: 5\n  or: never\n  plausible: 1s to 2\n");
        FactFile.NamedFact entry = file.entries().iterator().next();
        refuseWrongValues(entry, new LedgerReader().read(file).get("x.y"));
        assertThatThrownBy(file::requireSound)
                .hasMessage("a.yaml:2:3: expected a duration such as '20ms' or 'never', not '5'\n"
                        + "a.yaml:4:3: expected a duration such as '20ms' or 'never', not '2'");
    }

    private static void refuseWrongValues(FactFile.NamedFact entry, Assumption assumption) {
        Map<String, String> values = new LinkedHashMap<>();
        values.put(assumption.kind().label(), assumption.awsSingle());
        values.put("multi-region", assumption.awsMulti());
        values.put("ideal", assumption.ideal());
        values.forEach((field, value) -> refuseWrongValue(entry, field, assumption, value));
        refuseWrongValue(entry, "plausible", assumption, assumption.low());
        refuseWrongValue(entry, "plausible", assumption, assumption.high());
    }

    private static void refuseWrongValue(FactFile.NamedFact entry, String field, Assumption assumption, String value) {
        if (entry.has(field)) {
            assumption.problem(value).ifPresent(problem -> entry.reject(field, problem));
        }
    }

    @Test
    void everyMistakeOfTheFileIsToldWithItsLine() {
        String text = """
                sources:
                  guide: the user guide
                a.b:
                  note: no value
                a.c:
                  duration: 5ms
                  number: 5
                  documented: <guide>, chapter 1
                  measured: by somebody
                  plausible: 1ms..2ms
                  idael: 0ms
                a.d: 1
                a.c:
                  duration: 1ms
                a.e:
                  duration: 1ms
                  documented: <gide>, chapter 1
                """;
        assertThatThrownBy(() -> new LedgerReader().read(FactFile.of("ledger.yaml", text)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("""
                        ledger.yaml:3:1: 'a.b' has no value: duration, distribution, number, choice or another kind
                        ledger.yaml:7:3: expected one value, and there is a duration
                        ledger.yaml:9:3: expected one source, and there is another
                        ledger.yaml:10:3: expected 'LEAST to MOST', not '1ms..2ms'
                        ledger.yaml:11:3: unknown field 'idael'; did you mean 'ideal'?
                        ledger.yaml:12:1: 'a.d' has no value: duration, distribution, number, choice or another kind
                        ledger.yaml:12:6: expected a mapping
                        ledger.yaml:13:1: 'a.c' is given twice
                        ledger.yaml:17:3: there is no source 'gide'; did you mean 'guide'?""");
    }

    @Test
    void whatIsLeftOutInTheFileHasItsDefault() {
        String text = """
                sources:
                  guide: "the guide: a book"
                a.b:
                  duration: 5ms
                a.c:
                  choice: on, off
                  ideal: off
                  documented: <guide>, chapter 1
                """;
        Map<String, Assumption> read = new LedgerReader().read(FactFile.of("ledger.yaml", text));
        assertThat(read.get("a.b").standard(Preset.IDEAL, true)).isEqualTo("5ms");
        assertThat(read.get("a.b").source()).isEqualTo("unpublished; assumed");
        assertThat(read.get("a.b").confidence()).isEqualTo(Assumption.Confidence.INFERRED);
        assertThat(read.get("a.b").unit()).isEqualTo("s");
        assertThat(read.get("a.c").words()).containsExactly("on", "off");
        assertThat(read.get("a.c").standard(Preset.AWS, false)).isEqualTo("on");
        assertThat(read.get("a.c").standard(Preset.IDEAL, false)).isEqualTo("off");
        assertThat(read.get("a.c").source()).isEqualTo("the guide: a book, chapter 1");
    }

    @Test
    void presetsDifferByRegionsAndLaboratory() {
        Settings single = Settings.of(Preset.AWS, false, Map.of());
        Settings multi = Settings.of(Preset.AWS, true, Map.of());
        Settings ideal = Settings.of(Preset.IDEAL, true, Map.of());
        assertThat(single.nanos("adjudicator.lease")).isEqualTo(60_000_000L);
        assertThat(multi.nanos("adjudicator.lease")).isEqualTo(500_000_000L);
        assertThat(ideal.nanos("adjudicator.lease")).isEqualTo(10_000_000_000L);
        assertThat(ideal.range("adjudicator.election-timeout")).containsExactly(200_000_000L, 400_000_000L);
        assertThat(ideal.nanos("query-processor.read-timeout")).isEqualTo(Long.MAX_VALUE);
        assertThat(ideal.number("router.max-connections")).isInfinite();
        assertThat(ideal.distribution("network.tail").isZero()).isTrue();
        assertThat(single.number("journal.catch-up-rate")).isEqualTo(5);
        assertThat(single.number("limits.bytes")).isEqualTo(10 * 1024 * 1024);
        assertThat(single.text("adjudicator.lead")).isEqualTo("auto");
        assertThat(single.on("adjudicator.fencing")).isTrue();
    }

    @Test
    void overridesReplaceAndAreRemembered() {
        Settings settings =
                Settings.of(Preset.AWS, false, Map.of("adjudicator.lead", "2ms", "membership.detect", "1s"));
        assertThat(settings.nanos("adjudicator.lead")).isEqualTo(2_000_000L);
        assertThat(settings.overridden("membership.detect")).isTrue();
        assertThat(settings.overridden("membership.heartbeat")).isFalse();
        assertThat(settings.all()).hasSameSizeAs(Ledger.all());
    }

    @Test
    void aRunMayNotAskForValuesWhileEventsFire() {
        Settings settings = Settings.of(Preset.AWS, false, Map.of()).remembering();
        assertThatThrownBy(() -> settings.unasked(() -> settings.nanos("adjudicator.lease")))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageStartingWith("adjudicator.lease was read during the run");
        assertThat(settings.asked("adjudicator.lease")).isFalse();
        settings.nanos("adjudicator.lease");
        assertThat(settings.asked("adjudicator.lease")).isTrue();
    }

    @Test
    void aShorterElectionTimeoutAloneMakesLeadersBeatMoreOften() {
        String interval = "adjudicator.keepalive-interval";
        Map<String, String> shorter = Map.of("adjudicator.election-timeout", "30ms..60ms");
        assertThat(Settings.of(Preset.AWS, true, Map.of()).nanos(interval)).isEqualTo(50_000_000L);
        assertThat(Settings.of(Preset.AWS, true, shorter).nanos(interval)).isEqualTo(7_500_000L);
        assertThat(Settings.of(Preset.AWS, true, shorter).text(interval)).isEqualTo("7.5ms");
        assertThat(Settings.of(Preset.AWS, false, shorter).nanos(interval)).isEqualTo(5_000_000L);
        Map<String, String> both = Map.of("adjudicator.election-timeout", "30ms..60ms", interval, "50ms");
        assertThat(Settings.of(Preset.AWS, true, both).nanos(interval)).isEqualTo(50_000_000L);
    }

    @Test
    @Tag("slow")
    void wrongSettingsSayWhatWasExpected() {
        assertThat(Ledger.problem("adjudicator.leese", "1s"))
                .contains("unknown setting 'adjudicator.leese'; did you mean 'adjudicator.lease'?");
        assertThat(Ledger.problem("aurora.min-capacity", "2").orElseThrow()).endsWith("mean 'aurora.acu-range'?");
        assertThat(Ledger.problem("adjudicator.lease", "60")).contains("expected a duration such as '20ms', not '60'");
        assertThat(Ledger.problem("journal.head", "leadr"))
                .contains("expected one of leader, remote, not 'leadr'; did you mean 'leader'?");
        assertThatThrownBy(() -> Settings.of(Preset.AWS, false, Map.of("x", "1")))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void roundTripsAreFoundInEitherOrder() {
        assertThat(RegionLatency.between("us-west-2", "us-east-1"))
                .get()
                .extracting(RegionLatency::p50Nanos)
                .isEqualTo(62_400_000L);
        assertThat(RegionLatency.between("us-east-1", "mars-1")).isEmpty();
    }

    @Test
    void mistakesInTheTablesOfRegionsHaveTheirLines() {
        FactFile regions = FactFile.of("regions.yaml", "regions:\n  mars-1: Olympus, 18.6\n");
        assertThatThrownBy(() -> AwsRegion.read(regions))
                .hasMessage("regions.yaml:2:3: expected 'CITY, DEGREES NORTH, DEGREES EAST'");
        FactFile trips = FactFile.of("trips.yaml", "a:\n  source: <papre>\n  a - b: 5ms\n  a b: 5ms\n  a - c: 5\n");
        String expected = "expected 'REGION - REGION: MEDIAN, P99', where P99 is optional";
        assertThatThrownBy(() -> RegionLatency.read(trips))
                .hasMessage(
                        "trips.yaml:1:1: 'measured' is missing\ntrips.yaml:2:3: there is no source 'papre'; did you mean 'paper'?\ntrips.yaml:4:3: "
                                + expected + "\ntrips.yaml:5:3: " + expected);
    }
}
