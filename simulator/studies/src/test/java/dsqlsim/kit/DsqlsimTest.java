package dsqlsim.kit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Collections2;
import dsqlsim.report.RunResult.RunVerdict;
import dsqlsim.testing.OneSeed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated // One test replaces System.out.
class DsqlsimTest {
    private static final Dsqlsim SMALL = Dsqlsim.yaml(OneSeed.scenario("""
            dsqlsim: 1
            duration: 5s
            topology: {architecture: dsql-single-region, regions: [us-east-1]}
            workload:
              - {name: orders, arrivals: 50/s, transactions: {reads: 1, writes: 1}, keys: {space: 20}}
            faults:
              - {id: first, at: 1s, for: 200ms, crash: {role: storage, zone: us-east-1a}}
            """));

    @Test
    void aScenarioIsRunAndAskedAbout() {
        SMALL.seed(3).run().hasNoViolation().hasCommitted("orders", 100);
    }

    @Test
    void faultsAndSettingsAreAdded() {
        RunOutcome outcome = SMALL.with("{id: second, at: 2s, for: 200ms, crash: {role: adjudicator-leader}}")
                .set("adjudicator.lease", "100ms")
                .run();
        assertThat(outcome.result().faults()).hasSize(2);
    }

    @Test
    void anIndexIntoANewListIgnoresALaterFault() {
        Dsqlsim edited = SMALL.set("faults", "[{id: listed, at: 1s, zone-outage: us-east-1a}]")
                .set("faults.0.at", "3s")
                .with("{id: added, at: 2s, zone-outage: us-east-1b}");
        assertThat(edited.read().faults())
                .extracting(each -> each.id() + " " + each.atNanos() / 1_000_000_000)
                .containsExactlyInAnyOrder("listed 3", "added 2");
    }

    @Test
    @Tag("slow")
    void aFaultThatWasNotTestedHasNoMetric() {
        String idle = "{id: idle, at: 2s, for: 1s, impair: {isolate: us-east-1a}}";
        assertThatThrownBy(() -> SMALL.set("faults", "[" + idle + "]").run().metric("rto"))
                .hasMessageContaining("no fault was tested");
        RunOutcome both = SMALL.with(idle).run();
        assertThatThrownBy(() -> both.metric("availability during idle")).hasMessageContaining("was not tested");
        assertThat(both.metric("availability during first")).isPositive();
    }

    @Test
    void anAddedFaultAndItsChangeSurviveEveryOrderOfTheCalls() {
        UnaryOperator<Dsqlsim> list = each -> each.set("faults", "[{id: listed, at: 1s, zone-outage: us-east-1a}]");
        UnaryOperator<Dsqlsim> add = each -> each.with("{id: added, at: 2s, zone-outage: us-east-1b}");
        UnaryOperator<Dsqlsim> change = each -> each.set("faults.added.at", "3s");
        UnaryOperator<Dsqlsim> other = each -> each.set("faults.planted-bug", "none");
        for (List<UnaryOperator<Dsqlsim>> order : Collections2.permutations(List.of(list, add, change, other))) {
            Dsqlsim built = SMALL.set("faults.first.for", "1s");
            for (UnaryOperator<Dsqlsim> each : order) {
                built = each.apply(built);
            }
            if (order.indexOf(list) < order.indexOf(add)) {
                assertThat(built.read().faults())
                        .extracting(each -> each.id() + " " + each.atNanos() / 1_000_000_000)
                        .containsExactlyInAnyOrder("listed 1", "added 3");
            }
        }
        assertThat(list.apply(change.apply(add.apply(SMALL))).read().faults())
                .extracting(each -> each.id())
                .containsExactly("listed");
    }

    @Test
    void everyLongIsASeed() {
        assertThat(SMALL.seed(-1).read().seed()).isEqualTo(Long.MAX_VALUE);
        assertThat(SMALL.seed(Long.MIN_VALUE + 7).read().seed()).isEqualTo(7);
        assertThat(SMALL.seed(Long.MAX_VALUE).read().seed()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aMetricHasTheSameValueInTheResultAndInAnExpectation() {
        Map<String, Double> listed = new LinkedHashMap<>(SMALL.run().result().metrics());
        listed.values().removeIf(Objects::isNull);
        String probes = listed.keySet().stream()
                .map(each -> "'" + MetricProbe.line(each) + "'")
                .collect(Collectors.joining(", ", "[", "]"));
        assertThat(SMALL.set("expect", probes).run().result().expectations())
                .extracting(each -> MetricProbe.value(each).orElse(null))
                .containsExactlyElementsOf(listed.values());
    }

    @Test
    @Tag("long")
    void aMetricHasTheNamesOfExpectAndExplainsAMissingValue() {
        RunOutcome outcome = SMALL.set("warmup", "200ms").run();
        assertThat(outcome.metric("throughput during after")).isBetween(30.0, 70.0);
        assertThat(outcome.metric("rto(us-east-1)")).isZero();
        assertThatThrownBy(() -> outcome.metric("abort-rat"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("did you mean 'abort-rate'");
        assertThatThrownBy(() -> outcome.metric("safety(durability)")).hasMessageContaining("has no number");
        assertThatThrownBy(outcome::meetsAll).isInstanceOf(IllegalArgumentException.class);

        RunOutcome down = SMALL.set("warmup", "200ms")
                .set("duration", "20s")
                .with("{at: 3s, region-outage: us-east-1}")
                .run();
        assertThat(down.metric("rto")).isInfinite();
        assertThatThrownBy(() -> down.metric("abort-rate during after"))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("no value of 'abort-rate during after'", "no phase 'after'");
    }

    @Test
    void aFailureSaysHowToSeeItAgain() {
        RunOutcome wrong = SMALL.set("faults.planted-bug", "no-conflict-check").run();
        wrong.violates("snapshot-isolation");
        assertThatThrownBy(wrong::hasNoViolation)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("snapshot-isolation")
                .hasMessageContaining("--seed 1");
    }

    @Test
    @Tag("slow")
    void whatTheCommandLineCallsMissedPassesNoAssertion() {
        RunOutcome outcome = SMALL.set("objectives", "{zone: {rto: 1ms, rpo: 0s}, infrastructure: {rto: 1ms, rpo: 0s}}")
                .with("{id: dark, at: 2s, for: 1500ms, crash: {role: adjudicator}}")
                .set("workload.0.arrivals", "10/s")
                .run();
        assertThat(outcome.result().verdict()).isEqualTo(RunVerdict.MISSED);
        assertThatThrownBy(outcome::meetsObjectives)
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("FAIL", "dark", "1 ms", "Cause: ");
        assertThatThrownBy(outcome::meetsExpectations).isInstanceOf(AssertionError.class);
    }

    @Test
    @Tag("slow")
    void aSettingWithoutEffectIsPrintedOnceAlthoughTheTestPasses() {
        Dsqlsim system = SMALL.set("rds.promotion-time", "150s").set("objectives", "{zone: {rto: 1m}}");
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = System.out;
        System.setOut(new PrintStream(printed, true, UTF_8));
        try {
            system.set("name", "test").run().hasNoViolation();
            system.set("name", "test").seed(2).run().meets("abort-rate < 90%");
            assertThat(AnyScenario.failuresOf(system.set("name", "property"))).isNotNull();
        } finally {
            System.setOut(out);
        }
        assertThat(printed.toString(UTF_8))
                .containsOnlyOnce("test: rds.promotion-time has no effect")
                .containsOnlyOnce("property: rds.promotion-time has no effect");
    }

    @Test
    void theClassPathIsSearchedLast(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("my system.yaml"), SMALL.toString());
        Files.writeString(folder.resolve("hot-key"), SMALL.toString());
        Path jar = folder.resolve("systems.jar");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            zip.putNextEntry(new ZipEntry("systems/packed.yaml"));
            Files.copy(file, zip);
        }
        ClassLoader usual = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {folder.toUri().toURL(), jar.toUri().toURL()}, usual)) {
            Thread.currentThread().setContextClassLoader(loader);
            assertThat(Dsqlsim.scenario("my system.yaml").run().result().run().reproduce())
                    .contains(file.toString());
            assertThat(Dsqlsim.scenario("/systems/packed.yaml")
                            .run()
                            .result()
                            .run()
                            .reproduce())
                    .contains("| dsqlsim run -");
            assertThat(Dsqlsim.scenario("hot-key").toString()).contains("name: hot-key");
            assertThatThrownBy(() -> Dsqlsim.scenario("absent.yaml"))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContainingAll(
                            Path.of("absent.yaml").toAbsolutePath().toString(), "bundled", "class path");
        } finally {
            Thread.currentThread().setContextClassLoader(usual);
        }
    }

    @Test
    void allReplicationsAreRun() {
        RunOutcome outcome = SMALL.set("repeat", "3").run().hasNoViolation();
        assertThat(outcome.result().replications().count()).isEqualTo(3);
    }

    @Test
    void whatIsNotRightIsRefused() {
        assertThatThrownBy(() -> SMALL.set("duration", "soon").run())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("duration");
    }
}
