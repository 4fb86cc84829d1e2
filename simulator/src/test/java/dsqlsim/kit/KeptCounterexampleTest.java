package dsqlsim.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dsqlsim.cli.CommandAnswer;
import dsqlsim.evidence.DuplicateBan;
import dsqlsim.explore.KeptFolder;
import dsqlsim.render.assessment.AssessmentWords;
import dsqlsim.render.assessment.MatrixLines;
import dsqlsim.render.text.Ink;
import dsqlsim.report.AssessmentReport;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentStage;
import dsqlsim.report.DuplicateCommits;
import dsqlsim.testing.OneSeed;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** A gate enforces {@code duplicates == 0}, and tries each kept counterexample against today's system. */
@Tag("slow")
@net.jqwik.api.Tag("slow")
@Isolated
class KeptCounterexampleTest {
    private static final String NO_LONGER_FITS = "no longer fits";
    private static final String KEEP_LABEL = "keep: ";
    private static final Pattern KEEP =
            Pattern.compile(KEEP_LABEL + "mkdir -p '?(.+?)'? && cp '?(.+?yaml)'? '?(.+yaml)");

    /** A commit waits for a lost standby, so the client times out and sends it again. Both take effect. */
    private static final String PAYS_TWICE = """
            dsqlsim: 1
            name: wallet
            topology: {architecture: self-managed, regions: [eu-west-1]}
            settings:
              self-managed.standby: sync
              self-managed.sync-strict: off
              self-managed.failover: automatic
              measure.pass-share: 75%
            workload:
              - name: app
                client: hikaricp
                arrivals: 3/s
                transactions: {inserts: 1}
                timeout: 2s
                retry: {attempts: 4, errors: all, unknown: retry}
                application: external
            objectives: {zone: {rto: 100s}, application: {rto: 100s}}
            expect: [duplicates == 0, 'availability > 99.999%']
            """;

    private static final String FIXED = PAYS_TWICE.replace("unknown: retry", "unknown: stop");

    /** The input of {@link Gate}. */
    private static Arbitrary<Dsqlsim> failures;

    /** The body of {@link Gate}. */
    private static Consumer<Dsqlsim> check;

    @TempDir
    private Path folder;

    /** The property of the manual. Only this test runs it, because Surefire leaves out nested classes. */
    static final class Gate {
        @Provide
        Arbitrary<Dsqlsim> failures() {
            return failures;
        }

        @Property(tries = 2, seed = "1")
        void meetsItsObjectives(@ForAll("failures") Dsqlsim failure) {
            check.accept(failure);
        }
    }

    /** A property that takes its tries from jqwik's configuration, and draws its seed. */
    static final class GateWithDefaults {
        @Provide
        Arbitrary<Dsqlsim> failures() {
            return failures;
        }

        @Property(seed = "1")
        @AddLifecycleHook(DrawnSeed.class)
        void meetsItsObjectives(@ForAll("failures") Dsqlsim failure) {
            check.accept(failure);
        }
    }

    /** Removes the stated seed of a property. That seed only keeps {@code .ci/search} from running it. */
    static final class DrawnSeed implements AroundPropertyHook {
        @Override
        public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
            context.attributes().setSeed(null);
            return property.execute();
        }
    }

    private static Optional<Throwable> property(Path system, String kind) {
        failures = AnyScenario.failuresOf(Dsqlsim.scenario(system.toString()), kind);
        check = failure -> failure.run().hasNoViolation().meetsObjectives();
        return execute(Gate.class);
    }

    /** Returns the tries of a property, without running them. */
    private static List<Dsqlsim> triesOf(Class<?> gate, Arbitrary<Dsqlsim> arbitrary) {
        List<Dsqlsim> tries = new ArrayList<>();
        failures = arbitrary;
        check = tries::add;
        assertThat(execute(gate)).isEmpty();
        return tries;
    }

    private static Optional<Throwable> execute(Class<?> gate) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(gate))
                                .configurationParameter("jqwik.database", "")
                                .configurationParameter("jqwik.tries.default", "4")
                                .build(),
                        listener);
        assertThat(listener.getSummary().getTestsStartedCount()).isOne();
        return listener.getSummary().getFailures().stream()
                .map(each -> each.getException())
                .findFirst();
    }

    private Path system(String text) throws IOException {
        return Files.writeString(folder.resolve("mine.yaml"), text);
    }

    private static String ofManual() throws IOException {
        return Files.readString(Path.of("../docs/ci.md")).replaceFirst("(?s).*```yaml\\R(dsqlsim: 1.*?)```.*", "$1");
    }

    private Dsqlsim firstFailure() {
        return AnyScenario.failuresOf(
                        Dsqlsim.scenario(folder.resolve("mine.yaml").toString()))
                .generator(1)
                .next(new Random(1))
                .value();
    }

    private void keep(String name, String text) throws IOException {
        Files.writeString(
                Files.createDirectories(folder.resolve("mine.counterexamples")).resolve(name), text);
    }

    private static void executeKeepCommand(String output) throws IOException {
        Matcher command = KEEP.matcher(output);
        assertThat(command.find()).as(output).isTrue();
        Files.createDirectories(Path.of(command.group(1)));
        Files.copy(Path.of(command.group(2)), Path.of(command.group(3)));
    }

    private CommandAnswer explore(String system, String kind) throws IOException {
        return CommandAnswer.ofArguments(List.of(
                "explore",
                system(system).toString(),
                "--objectives",
                "--runs=2",
                "--kinds=" + kind,
                "--out=" + Files.createTempDirectory(folder, "found")));
    }

    /** The later searches generate only a kind that passes, so only the kept file can fail them. */
    private void keepFixAndUndo(String flawed, String fixed, String kind, String harmless) throws IOException {
        CommandAnswer found = explore(flawed, kind);
        assertThat(found.status()).as(found.text()).isOne();
        executeKeepCommand(found.text());

        CommandAnswer passed = explore(fixed, harmless);
        assertThat(passed.text()).startsWith("PASS").contains("1 of 1 kept counterexample passed.");

        CommandAnswer undone = explore(flawed, harmless);
        assertThat(undone.status()).isOne();
        assertThat(undone.text().replaceAll("\\s+", " "))
                .startsWith("FAIL")
                .contains("1 of 1 kept counterexample failed. 2 of 2 generated failures met")
                .doesNotContain(KEEP_LABEL);
    }

    @Test
    @Tag("long")
    void aSearchKeepsADuplicate() throws IOException {
        keepFixAndUndo(PAYS_TWICE, FIXED, "zone", "migration");
    }

    @Test
    @Tag("long")
    void theStepsOfTheManualWork() throws IOException {
        String flawed = ofManual();
        keepFixAndUndo(flawed, flawed.replace("unknown: retry", "unknown: stop"), "region", "surge");
    }

    @Test
    @Tag("long")
    void theOperatorIsThatOfToday() throws IOException {
        String slow = """
                dsqlsim: 1
                topology: {architecture: aurora-global, regions: [eu-west-1, eu-central-1]}
                settings: {operator.decision-time: 10m}
                workload: [{arrivals: 2/s, timeout: 2s, application: external, transactions: {writes: 1}}]
                objectives: {region: {rto: 8m}, application: {rto: 10m}}
                """;
        keepFixAndUndo(slow, slow.replace("time: 10m", "time: 30s"), "region", "migration");
    }

    @Test
    void aPropertyKeepsADuplicate() throws IOException {
        Throwable miss = property(system(PAYS_TWICE), "zone").orElseThrow();
        assertThat(miss.getMessage())
                .hasLineCount(1)
                .contains(DuplicateBan.CAUSE)
                .containsPattern("duplicates == 0. Result: [1-9]");
        assertThat(miss.getCause()).hasMessageContaining("Expectation missed: duplicates == 0");
        executeKeepCommand(miss.getCause().getMessage());

        assertThat(property(system(FIXED), "migration")).isEmpty();
        assertThat(property(system(PAYS_TWICE), "migration").orElseThrow())
                .hasMessageContainingAll("kept counterexample", DuplicateBan.CAUSE);
    }

    @Test
    void keptFilesRunInAdditionToTheTries() throws IOException {
        Dsqlsim system = Dsqlsim.scenario(system(FIXED).toString());
        List<Dsqlsim> generated = triesOf(Gate.class, AnyScenario.failuresOf(system, "zone"));
        assertThat(generated).hasSize(2);
        for (int seed = 1; seed <= 3; seed++) {
            keep(seed + ".yaml", "seed: " + seed + "\nfaults: [{id: zone, at: 15s, zone-outage: eu-west-1b}]");
        }
        Arbitrary<Dsqlsim> withKept = AnyScenario.failuresOf(system, "zone");

        List<Dsqlsim> all = triesOf(Gate.class, withKept);
        assertThat(all.subList(0, 3)).extracting(each -> each.read().seed()).containsExactly(1L, 2L, 3L);
        assertThat(all.subList(3, all.size())).hasToString(generated.toString());

        Arbitrary<Dsqlsim> nested = Arbitraries.integers().flatMap(_ -> withKept);
        for (Arbitrary<Dsqlsim> each : List.of(withKept, nested)) {
            assertThat(triesOf(GateWithDefaults.class, each))
                    .extracting(tried -> tried.label().orElseThrow().startsWith("kept"))
                    .containsExactly(true, true, true, false, false, false, false);
        }
    }

    @Test
    @Tag("long")
    void aPropertyThatSkipsAKeptFileFails() throws IOException {
        keep("zone.yaml", "{seed: 1, faults: [{id: zone, at: 15s, zone-outage: eu-west-1b}]}");
        failures = AnyScenario.failuresOf(Dsqlsim.scenario(system(FIXED).toString()), "migration")
                .filter(each -> !each.label().orElseThrow().startsWith("kept"));
        check = Dsqlsim::run;
        assertThat(execute(Gate.class).orElseThrow()).hasMessageContaining("only 0 of 1");
    }

    @Test
    void aRenamedScenarioFailsUntilItsFolderFollows() throws IOException {
        Path old = Files.createDirectories(folder.resolve("old.counterexamples"));
        CommandAnswer answer = explore(FIXED, "migration");
        assertThat(answer.status()).isOne();
        assertThat(answer.text().replaceAll("\\s+", " ")).contains("old.counterexamples belongs to no scenario");
        assertThatThrownBy(this::firstFailure).hasMessageContaining(old + " belongs to no scenario");

        Files.move(old, folder.resolve("mine.counterexamples"));
        assertThat(explore(FIXED, "migration").status()).isZero();
    }

    @Test
    void aKeptFileInAJarFailsBothGatesWithItsFigure() throws IOException {
        Path jar = folder.resolve("systems.jar");
        try (FileSystem files = FileSystems.newFileSystem(jar, Map.of("create", "true"))) {
            Files.writeString(files.getPath("packed.yaml"), FIXED.replace("zone: {rto: 100s}", "zone: {rto: 2s}"));
            Files.writeString(
                    Files.createDirectory(files.getPath("packed.counterexamples"))
                            .resolve("zone.yaml"),
                    "{seed: 1, faults: [{id: zone, at: 15s, zone-outage: eu-west-1a}]}");
        }
        ClassLoader usual = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, usual)) {
            Thread.currentThread().setContextClassLoader(loader);
            Throwable ofProperty = property(Path.of("packed.yaml"), "migration").orElseThrow();
            SearchOutcome search = Dsqlsim.scenario("packed.yaml").explore(1, 1, "migration");
            for (Throwable miss : List.of(ofProperty, assertThrows(AssertionError.class, search::meetsObjectives))) {
                assertThat(miss.getMessage())
                        .hasLineCount(1)
                        .contains("systems.jar!/packed.counterexamples/zone.yaml")
                        .containsPattern("RTO .* at most 2 s. Result: [0-9.]+ s");
            }
        } finally {
            Thread.currentThread().setContextClassLoader(usual);
        }
    }

    @Test
    @Tag("long")
    void aLuckySeedIsNoPass() throws IOException {
        // At this load, about every second seed has a commit in flight when the region fails.
        system(ofManual().replace("10/s", "4/s"));
        String message = "";
        for (int seed = 1; seed <= 10 && !message.contains("Its own seed passes"); seed++) {
            keep(
                    "lucky.yaml",
                    "{seed: " + seed + ", repeat: 1, faults: [{id: region, at: 15s, region-outage: eu-west-1}]}");
            message = assertThrows(AssertionError.class, firstFailure().run()::meetsObjectives)
                    .getMessage();
        }
        assertThat(message).contains("Its own seed passes", "duplicates == 0").hasLineCount(1);
    }

    @Test
    void aFailureWithoutItsTargetFails() throws IOException {
        aFailureThatDoesNotFitFails("{seed: 1, faults: [{at: 15s, zone-outage: us-east-1a}]}", "us-east-1a");
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource(delimiter = '|', textBlock = """
            {seed: 1, faults: [{at: 15s, region-outage: eu-west-1}]} | no objective covers
            {seed: x, faults: [{at: 15s, zone-outage: eu-west-1a}]}  | x
            {seed: 1, faults: [7]}                                   | expected the keys
            {seed: 1, faults: [{at: 9s, load: {factor: x2}}, 7]}     | expected the keys
            [                                                        | old.yaml
            """)
    void aFailureThatDoesNotFitFails(String file, String reason) throws IOException {
        keep("old.yaml", file);
        CommandAnswer answer = explore(FIXED, "migration");
        assertThat(answer.status()).isOne();
        assertThat(answer.text().replaceAll("\\s+", " "))
                .contains("old.yaml " + NO_LONGER_FITS + " the system", reason);
        assertThatThrownBy(() -> property(folder.resolve("mine.yaml"), "migration"))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("old.yaml " + NO_LONGER_FITS + " the system", reason);
    }

    @Test
    void aHiddenFolderHasNoCounterexample() throws IOException {
        Path hidden = Files.createDirectories(folder.resolve(".kept/.history"));
        Files.writeString(hidden.resolve("old.yaml"), "");
        Path shown = Files.writeString(hidden.resolveSibling("new.yaml"), "");
        assertThat(new KeptFolder(hidden.getParent()).files()).containsExactly(shown);
    }

    @Test
    void aFolderThatCannotBeListedFails() throws IOException {
        Path kept = Files.createDirectories(folder.resolve("mine.counterexamples"));
        Files.createSymbolicLink(kept.resolve("loop"), kept);
        system(FIXED);
        assertThatThrownBy(this::firstFailure)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(kept.toString());
    }

    @Test
    void aBrokenLinkToTheFolderFails() throws IOException {
        Files.createSymbolicLink(folder.resolve("mine.counterexamples"), folder.resolve("moved"));
        system(FIXED);
        assertThatThrownBy(this::firstFailure).hasMessageContaining("there is no such file");
    }

    @ParameterizedTest
    @CsvSource({"279a7f92, search.yaml", "b5046f22, search.yaml", "5bb822ec, search.yaml", "81d7f126, system.yaml"})
    @Tag("long")
    void theFileOfAnEarlierReleaseFailsItsSystem(String release, String name) throws IOException {
        Path zip = Path.of("src/test/resources/dsqlsim/released", release + ".zip");
        try (FileSystem files = FileSystems.newFileSystem(zip)) {
            system(Files.readString(files.getPath(name)));
            keep("miss-1.yaml", Files.readString(files.getPath("search-finished/miss-1.yaml")));
        }
        assertThatThrownBy(firstFailure().run()::meetsObjectives)
                .hasMessageContaining("kept counterexample")
                .hasMessageNotContaining(NO_LONGER_FITS);
    }

    @Test
    void anAssessmentFailsOnADuplicateAndStopsTheRetries() {
        AssessmentOutcome assessed = Dsqlsim.yaml(PAYS_TWICE).assess(AssessmentStage.ADVICE, List.of("zone"));
        assertThatThrownBy(assessed::meetsObjectives)
                .hasMessageContainingAll(DuplicateBan.CAUSE, "Remedy: Stop retrying");
        AssessmentResult result = assessed.result();
        String miss = "duplicates: " + DuplicateCommits.in(result.cells().getFirst()) + ", limit 0";
        assertThat(AssessmentWords.verdict(result)).contains("The miss is 'Zone lost' (" + miss + ")");
        assertThat(MatrixLines.table(result, new Ink(false))).contains(miss);
        assertThat(AssessmentReport.junit(result)).contains("message=\"FAIL: " + miss);
        assertThat(result.findings().getFirst().objective()).isEqualTo("duplicates");
        assertThat(String.join(" ", assessed.result().notTested()))
                .contains("not judged: availability > 99.999%.")
                .doesNotContain("duplicates == 0");
        assessed.remedied()
                .orElseThrow()
                .assess(AssessmentStage.MATRIX, List.of("zone"))
                .meetsObjectives();
    }

    @Test
    void aRunFailsItsObjectivesOnADuplicate() {
        String fault = "{at: 10s, for: 10s, zone-outage: eu-west-1b}";
        assertThatThrownBy(() -> Dsqlsim.yaml(OneSeed.scenario(PAYS_TWICE))
                        .with(fault)
                        .run()
                        .meetsObjectives())
                .hasMessageContaining("Expectation missed: duplicates == 0");
        Dsqlsim.yaml(OneSeed.scenario(FIXED)).with(fault).run().meetsObjectives();
    }
}
