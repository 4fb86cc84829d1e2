package dsqlsim.explore;

import dsqlsim.assess.FailureCell;
import dsqlsim.explore.generator.Draft;
import dsqlsim.render.summary.Rulings;
import dsqlsim.render.summary.Summarizer;
import dsqlsim.report.RunResult;
import dsqlsim.report.SearchResult.SearchFinding;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.yaml.Document;
import dsqlsim.yaml.Problem;
import dsqlsim.yaml.TextInput;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A counterexample of a {@link KeptFolder}, in today's system. It runs exactly, is not shrunk, and its pass is confirmed as by {@code run}. */
public final class KeptFailure implements GeneratedFailure {
    private static final String NO_EFFECT = "The failure no longer fits the system, because it tests nothing";
    private static final String UNCONFIRMED = "Its own seed passes, but the pass is not confirmed";

    private final String file;
    private final VariedFailure failure;

    /** The error for a file whose failure cannot run in today's system. */
    static final class UnfitFailure extends Exception {
        private static final long serialVersionUID = 1;

        UnfitFailure(String file, String reason, Exception cause) {
            super(
                    "The kept counterexample " + file + " no longer fits the system: " + reason
                            + ". Edit its 'faults', or delete the file",
                    cause);
        }
    }

    private KeptFailure(String file, VariedFailure failure) {
        this.file = file;
        this.failure = failure;
    }

    /** Reads a file of a system's folder. Messages call it {@code name}. */
    static KeptFailure read(Scenario system, Path file, String name) throws UnfitFailure {
        try {
            String text = TextInput.read(file, Document.LENGTH_MAX);
            return new KeptFailure(name, new KeptScenario(new FailureGenerator(system, List.of())).rebuild(text));
        } catch (InvalidScenario e) {
            throw new UnfitFailure(
                    name, e.problems().stream().map(Problem::message).collect(Collectors.joining("; ")), e);
        } catch (TextInput.UnreadableText | IllegalArgumentException e) {
            throw new UnfitFailure(name, e.getMessage(), e);
        }
    }

    @Override
    public String label() {
        return "kept counterexample " + file;
    }

    @Override
    public String text() {
        return failure.text();
    }

    @Override
    public List<GeneratedFailure> smaller() {
        return List.of();
    }

    @Override
    public int size() {
        return 0;
    }

    @Override
    public boolean needsApplication(Scenario system) {
        return failure.needsApplication(system);
    }

    @Override
    public Optional<FailureTry> screened(List<String> overrides) {
        return Optional.empty();
    }

    @Override
    public FailureTry attempt(List<String> overrides) {
        return simulate(overrides);
    }

    @Override
    public FailureTry simulate(List<String> overrides) {
        FailureTry tried = failure.simulate(overrides);
        if (tried.verdict() == null) {
            return unverified(tried, NO_EFFECT);
        } else if (tried.verdict() != Verdict.MET) {
            return tried;
        }
        Scenario planned = VariedFailure.read(tried.input());
        if (needsApplication(planned)) {
            return unverified(tried, FailureCell.applicationRequest(planned));
        }
        // Other seeds can need longer than this one did to settle.
        Draft whole = Draft.of(tried.text());
        if (VariedFailure.read(tried.text()).durationNanos() < planned.durationNanos()) {
            whole.put("duration", Draft.of(tried.input()).word("duration"));
        }
        StatedRuns runs = StatedRuns.of(VariedFailure.read(whole.text()));
        RunResult confirmed = runs.confirm(runs.result(), _ -> true);
        Verdict verdict = Rulings.of(confirmed).verdict();
        String cause = verdict == Verdict.MET ? null : UNCONFIRMED;
        return new FailureTry(tried.input(), whole.text(), confirmed, verdict, cause, "run", false);
    }

    private static FailureTry unverified(FailureTry tried, String cause) {
        return new FailureTry(tried.input(), tried.text(), tried.result(), Verdict.UNKNOWN, cause, "run", false);
    }

    /** The summary of a confirmation already counts the other seeds, so this makes no further run. */
    @Override
    public SearchFinding explain(FailureTry tried, Function<FailureTry, String> command, Consumer<String> progress) {
        if (tried.verdict() == Verdict.MISSED && !tried.cause().equals(UNCONFIRMED)) {
            return failure.explain(tried, command, progress);
        }
        return SearchFinding.of(
                tried.cause(),
                VerdictRules.isViolated(tried.result()),
                tried.verdict(),
                GeneratedFailure.brief(Summarizer.summaryOf(tried.result()), true),
                command.apply(tried));
    }
}
