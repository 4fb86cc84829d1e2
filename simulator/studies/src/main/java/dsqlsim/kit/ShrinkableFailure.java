package dsqlsim.kit;

import dsqlsim.assess.FailureCell;
import dsqlsim.explore.GeneratedFailure;
import dsqlsim.explore.GeneratedFailure.FailureTry;
import dsqlsim.explore.KeptFailure;
import dsqlsim.kit.RunOutcome.JudgedRun;
import dsqlsim.kit.RunOutcome.TryOrigin;
import dsqlsim.render.narrative.Story;
import dsqlsim.render.summary.Rulings;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunResult.RunVerdict;
import dsqlsim.report.SearchResult.SearchFinding;
import dsqlsim.report.Verdict;
import dsqlsim.run.conclude.Reproduction;
import dsqlsim.scenario.Scenario;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.ShrinkingDistance;
import org.jspecify.annotations.Nullable;

/** One generated failure of a property: its run, its smaller forms and its message. */
final class ShrinkableFailure implements Shrinkable<Dsqlsim> {
    private final FailureSequence sequence;
    private final GeneratedFailure failure;

    /** The failure of which this is a smaller form. */
    private final @Nullable ShrinkableFailure parent;

    /** jqwik does not repeat a try whose value it has seen, so values and smaller forms keep their identity. */
    private final Dsqlsim value;

    private @Nullable List<Shrinkable<Dsqlsim>> smaller;

    /** Holds the one file of a miss and all its smaller forms. Only the original failure has one, from its first miss on. */
    private @Nullable BuildFolder folder;

    /** The scenario as it was simulated, with its final duration and repair; the generated one before that. */
    private String ran;

    ShrinkableFailure(FailureSequence sequence, GeneratedFailure failure, @Nullable ShrinkableFailure parent) {
        this.sequence = sequence;
        this.failure = failure;
        this.parent = parent;
        this.ran = failure.text();
        this.value = Dsqlsim.generated(this);
    }

    @Override
    public Dsqlsim value() {
        return value;
    }

    @Override
    public Stream<Shrinkable<Dsqlsim>> shrink() {
        if (smaller == null) {
            smaller = failure.smaller().stream()
                    .<Shrinkable<Dsqlsim>>map(each -> new ShrinkableFailure(sequence, each, this))
                    .toList();
        }
        return smaller.stream();
    }

    @Override
    public ShrinkingDistance distance() {
        return ShrinkingDistance.of(failure.size());
    }

    String text() {
        return ran;
    }

    String label() {
        return failure.label();
    }

    RunOutcome run(Scenario scenario) {
        long started = System.nanoTime();
        List<String> overrides = scenario.source().overrides();
        FailureTry tried = failure.attempt(overrides);
        progress(
                parent == null ? "try" : "shrinking",
                String.join(
                                "; ",
                                tried.result().faults().stream()
                                        .map(Story::what)
                                        .toList()) + ": "
                        + status(tried.verdict())
                        + (tried.screened() ? " (screened)" : ""));
        boolean unplaced = scenario.workloads().stream().anyMatch(each -> each.application() == null);
        recordTime(tried, started, false);
        sequence.count(failure.label(), unplaced ? " (database only)" : "", tried);
        boolean replacesExpect = overrides.stream().anyMatch(each -> each.matches("(?s)\\s*expect\\s*=.*"));
        return new RunOutcome(
                finished(tried, scenario),
                new TryOrigin(
                        label(),
                        replacesExpect ? List.of() : sequence.system().expectations(),
                        sequence::noteJudged,
                        () -> isKept() ? "" : BuildFolder.keepLine(ran, sequence.keptFolder())),
                !tried.screened()
                        ? null
                        : () -> {
                            progress("exact run", "a screened try answers only hasNoViolation() and meetsObjectives()");
                            long resumed = System.nanoTime();
                            FailureTry exact = failure.simulate(overrides);
                            recordTime(exact, resumed, true);
                            return finished(exact, scenario);
                        });
    }

    private boolean isKept() {
        return failure instanceof KeptFailure;
    }

    /** A try that meets its objectives can still fail another assertion, so it is not called a pass. */
    private static String status(@Nullable Verdict verdict) {
        if (verdict == null) {
            return "not tested";
        }
        return verdict == Verdict.MET
                ? "objectives met"
                : PassStatus.of(verdict).toString();
    }

    private void recordTime(FailureTry tried, long startNanos, boolean repeated) {
        if (parent == null && tried.cause() == null && !isKept()) {
            sequence.slownessWarning((System.nanoTime() - startNanos) / 1e9, tried.screened(), repeated)
                    .ifPresent(System.out::println);
        }
    }

    private JudgedRun finished(FailureTry tried, Scenario scenario) {
        ran = tried.text();
        boolean missed = tried.cause() != null;
        Dsqlsim whole = Dsqlsim.yaml(tried.text());
        Supplier<AssertionError> miss = missed ? () -> savedMiss(tried) : null;
        // A miss must not shrink to a failure that only lacks a key.
        if (!missed && parent == null && failure.needsApplication(scenario)) {
            miss = () -> new AssertionError(FailureCell.applicationRequest(scenario) + ".");
        }
        boolean violated = tried.result().verdict() == RunVerdict.VIOLATED;
        return new JudgedRun(
                Reproduction.withCommand(tried.result(), Reproduction.piped(whole.read(), scenario.seed())),
                whole,
                () -> violated
                        ? BuildFolder.commandFor(tried.command(), tried.file())
                        : BuildFolder.commandFor("run", tried.text()),
                miss,
                null);
    }

    /** Saves a miss at once, because a job can time out while it shrinks or is explained. */
    private AssertionError savedMiss(FailureTry tried) {
        progress("saved", folder(tried).again(0, tried));
        String figure =
                Rulings.of(tried.result()).reasons().stream().findFirst().orElse("");
        return MissReport.error(label() + ": " + tried.cause() + ". " + figure, () -> message(tried));
    }

    private BuildFolder folder(FailureTry tried) {
        if (parent != null) {
            return parent.folder(tried);
        }
        if (folder == null) {
            folder = new BuildFolder(tried.input());
        }
        return folder;
    }

    private String message(FailureTry tried) {
        SearchFinding found =
                failure.explain(tried, shown -> folder(shown).command(0, shown), step -> progress("confirming", step));
        String keep = isKept() ? null : folder(tried).keepCommand(0, sequence.keptFolder());
        return String.join("\n", found.lines()) + "\n"
                + found.with(found.cause(), keep).commands();
    }

    private void progress(String stage, String step) {
        System.out.println("dsqlsim: " + stage + " (" + failure.label() + "): " + step);
    }
}
