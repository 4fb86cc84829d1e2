package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.ledger.DnsCache;
import dsqlsim.ledger.Kind;
import dsqlsim.ledger.Ledger;
import dsqlsim.ledger.Settings;
import dsqlsim.render.document.TimelineLine;
import dsqlsim.render.summary.Summarizer;
import dsqlsim.report.OpenQuestions.PendingChange;
import dsqlsim.report.RecoverySteps;
import dsqlsim.report.RecoverySteps.AwaitedTimer;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.SystemEvent;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.Rate;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import dsqlsim.workload.JdbcClients;
import dsqlsim.workload.RoutingSpec.By;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Setting each timer of the timeline to its printed value keeps the fingerprint. Doubling one, with its partner, delays its event or
 * prevents it. A longer timer also changes other things by chance, so the second part must hold in nine systems of ten.
 */
@Tag("long")
class TimelineTimersTest implements AnswerProperty {
    private static final Pattern AMOUNT =
            Pattern.compile("(?<![\\w.])\\d+(\\.\\d+)?(?![\\d%])|(?<=^x|\\.\\.)\\d+(\\.\\d+)?");
    private static final List<Kind> RATES = List.of(Kind.FACTOR, Kind.RATE, Kind.SIZE);

    /** Stating a general timer also replaces the default of its special case, so the test states both. */
    private static final Map<String, String> GENERAL_TIMERS = Map.of(
            "aurora.demotion-time",
            "aurora.restart-time",
            "aurora.planned-dns-update",
            "aurora.dns-update",
            "self-managed.agent-restart-time",
            "self-managed.restart-time",
            "self-managed.agent-promote-time",
            "self-managed.promote-time");

    private final List<String> misses = new ArrayList<>();
    private int systemsWithTimers;
    private int doubledTimers;

    @Test
    @Searched(SearchArea.ANSWERS)
    void holds() throws Exception {
        AnswerProperty values = system -> {
            Optional<String> miss = firstMiss(system);
            if (miss.isPresent()) {
                misses.add(
                        FailingInput.save("timer-" + system.seed, system.store().text()) + ": " + miss.get());
            }
        };
        values.checkAll(UserSystem.sequence(3));
        System.out.println(misses.size() + " misses in " + systemsWithTimers + " systems with timers, and "
                + doubledTimers + " doubled timers\n" + String.join("\n", misses));
        if (!Campaign.isSearch()) {
            assertThat(systemsWithTimers).isPositive();
        }
        Rate.atMost(0.1, "systems in which a doubled timer delays nothing", misses.size(), systemsWithTimers);
    }

    @Override
    public void check(UserSystem system) throws InvalidScenario {
        assertThat(firstMiss(system)).isEmpty();
    }

    /** Checks the printed values, and returns the first timer that does not delay its event. */
    private Optional<String> firstMiss(UserSystem system) throws InvalidScenario {
        // Most generated faults start no timer, so a second one takes a place down.
        String text = system.withFault()
                + system.faults()
                        .another("second", 1000 * system.choices.between(30, 60), "zone-outage", "region-outage");
        RunResult result = new LoggedRun(text).result;
        List<TimelineLine> lines = Summarizer.summaryOf(result).timeline();
        List<String> printed = new ArrayList<>();
        for (TimelineLine line : lines) {
            for (AwaitedTimer timer : timers(result, line)) {
                assertThat(line.text()).contains(timer.setting() + " = " + timer.value());
                printed.add(timer.setting() + "=" + timer.value());
            }
        }
        if (hasDifferentDnsCaches(text)) {
            // The printed value is that of the Java clients. Stating it would also give it to the others.
            printed.removeIf(each -> each.equals(DnsCache.SETTING + "=30s"));
        }
        if (printed.isEmpty()) {
            return Optional.empty();
        }
        systemsWithTimers++;
        Settings settings =
                ScenarioReader.read("generated.yaml", text, List.of()).settings();
        for (var each : settings.all()) {
            String general = GENERAL_TIMERS.get(each.assumption().id());
            if (general != null
                    && !settings.overridden(general)
                    && printed.stream().anyMatch(set -> set.startsWith(general + "="))) {
                printed.add(0, each.assumption().id() + "=" + each.text());
            }
        }
        assertThat(new LoggedRun(text, printed.toArray(String[]::new))
                        .result
                        .run()
                        .fingerprint())
                .as("the fingerprint with %s", printed)
                .isEqualTo(result.run().fingerprint());
        for (TimelineLine line : lines) {
            for (AwaitedTimer timer : timers(result, line)) {
                List<String> longer = lengthened(result, timer);
                if (isValid(text, longer)) {
                    doubledTimers++;
                    ToDoubleFunction<RunResult> time = timeOf(result, line, timer.setting());
                    double later = time.applyAsDouble(new LoggedRun(text, longer.toArray(String[]::new)).result);
                    if (later <= time.applyAsDouble(result)) {
                        return Optional.of(system.architecture + " " + longer + " moves '" + line.text() + "' from "
                                + time.applyAsDouble(result) + " s to " + later + " s");
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static boolean hasDifferentDnsCaches(String text) throws InvalidScenario {
        Scenario scenario = ScenarioReader.read("generated.yaml", text, List.of());
        // Route 53's health checks are clients too, and do not run on Java.
        return scenario.workloads().stream()
                        .flatMap(each -> {
                            boolean java = JdbcClients.usesJdbc(each.client().libraries());
                            return each.routing().by() == By.DNS ? Stream.of(java, false) : Stream.of(java);
                        })
                        .map(java -> DnsCache.nanos(scenario.settings(), java))
                        .distinct()
                        .count()
                > 1;
    }

    private static List<AwaitedTimer> timers(RunResult result, TimelineLine line) {
        return line.timers().stream()
                .map(each -> RecoverySteps.of(result).timer(each).orElseThrow())
                .filter(each -> each.value() != null)
                .toList();
    }

    private static List<String> lengthened(RunResult result, AwaitedTimer timer) {
        List<String> overrides = new ArrayList<>(List.of(lengthened(timer.setting(), timer.value())));
        result.assumptions().stream()
                .filter(each -> each.id().equals(timer.coupled()))
                .forEach(each -> overrides.add(lengthened(each.id(), each.value())));
        return overrides;
    }

    private static String lengthened(String setting, String value) {
        boolean rate =
                Ledger.find(setting).filter(each -> RATES.contains(each.kind())).isPresent();
        BigDecimal factor = new BigDecimal(rate ? "0.5" : "2");
        return setting + "="
                + AMOUNT.matcher(value)
                        .replaceAll(each ->
                                new BigDecimal(each.group()).multiply(factor).toPlainString());
    }

    /** A doubled timer can exceed its limit, or break a rule between settings. */
    private static boolean isValid(String text, List<String> overrides) {
        try {
            ScenarioReader.read("generated.yaml", text, overrides);
            return true;
        } catch (InvalidScenario e) {
            return false;
        }
    }

    /** Returns the function that finds the time of a line's event in a run. The time is infinite if the event does not happen. */
    private static ToDoubleFunction<RunResult> timeOf(RunResult result, TimelineLine line, String setting) {
        if (line.events() > 0) {
            SystemEvent event = result.events().stream()
                    .filter(each -> each.timers().contains(setting))
                    .findFirst()
                    .orElseThrow();
            int index = alike(result, event).toList().indexOf(event);
            return run -> alike(run, event)
                    .skip(index)
                    .mapToDouble(SystemEvent::at)
                    .findFirst()
                    .orElse(Double.POSITIVE_INFINITY);
        }
        if (line.text().startsWith("pending")) {
            return run -> pending(run)
                    .filter(each -> setting.equals(each.setting()) && each.due() != null)
                    .mapToDouble(PendingChange::due)
                    .findFirst()
                    .orElse(Double.POSITIVE_INFINITY);
        }
        String start = line.text().replaceFirst(" after .*", "");
        if (start.matches(".* (is still (down|degraded)|has no confirmed recovery)")) {
            // The line stands at the run's end. The longer timer must prevent the recovery too.
            return run -> Summarizer.summaryOf(run).timeline().stream()
                            .anyMatch(each -> each.text().startsWith(start))
                    ? (run.equals(result) ? line.at() : Double.POSITIVE_INFINITY)
                    : 0;
        }
        return run -> Summarizer.summaryOf(run).timeline().stream()
                .filter(each -> each.text().startsWith(start))
                .mapToDouble(TimelineLine::at)
                .findFirst()
                .orElse(Double.POSITIVE_INFINITY);
    }

    private static Stream<PendingChange> pending(RunResult run) {
        return Stream.concat(
                RecoverySteps.of(run).pending().stream(),
                run.faults().stream().flatMap(each -> each.findings().questions().pending().stream()));
    }

    private static Stream<SystemEvent> alike(RunResult run, SystemEvent event) {
        return run.events().stream()
                .filter(each -> each.type().equals(event.type())
                        && Objects.equals(each.subject(), event.subject())
                        && Objects.equals(each.shard(), event.shard()));
    }
}
