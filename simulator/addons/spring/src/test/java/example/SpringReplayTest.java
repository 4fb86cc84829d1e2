package example;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.apptest.FaultPlan;
import dsqlsim.apptest.SimulatedApp;
import dsqlsim.spring.SpringService;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** A replay logs what a search silences. That must not change its simulated time. */
@Tag("long")
class SpringReplayTest {
    private static final String REPLAY = "dsqlsim.replay";
    private static final String PLAN = "1";

    @EnableScheduling
    @ImportAutoConfiguration({DataSourceAutoConfiguration.class, JdbcTemplateAutoConfiguration.class})
    static class Ticker {
        private final JdbcTemplate jdbc;

        Ticker(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @Scheduled(fixedDelay = 10_000, initialDelay = 1000)
        void tick() {
            jdbc.queryForList("insert into tick values (1, now()) on conflict do nothing returning at");
        }
    }

    /** Silencing takes more work for each logger that the application names. */
    private static List<String> history(int loggers) {
        try (SimulatedApp app = new SimulatedApp(FaultPlan.parse(PLAN))) {
            app.schema("create table tick (id int primary key, at timestamptz)");
            SpringService service =
                    SpringService.add(app, "service", List.of(Ticker.class), "spring.main.web-application-type=none");
            IntStream.range(0, loggers).forEach(i -> service.property("logging.level.part" + i, "warn"));
            app.eventually("it ticks", "select count(*) > 0 from tick").run();
            return app.history();
        }
    }

    @Test
    void aReplayHasTheWholeHistoryOfItsSearch() {
        for (int loggers : List.of(0, 200)) {
            List<String> searched = history(loggers);
            System.setProperty(REPLAY, PLAN);
            try {
                assertThat(history(loggers))
                        .anyMatch(line -> line.contains("insert"))
                        .isEqualTo(searched);
            } finally {
                System.clearProperty(REPLAY);
            }
        }
    }
}
