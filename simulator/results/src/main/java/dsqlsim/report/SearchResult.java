package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dsqlsim.text.Figures;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of {@code explore --objectives}.
 *
 * @param scenario the name of the scenario
 * @param verdict the verdict on all tries
 * @param runs the number of tries
 * @param unplaced true if a workload does not state its {@code application}, so that a pass covers only the database
 * @param findings the causes of misses
 * @param coverage the tries of each kind and target
 * @param omitted the kinds that were not chosen, that no objective covers, or that cannot affect the system
 * @param limits the bounds of the generated faults and any omitted safety checks, as sentences
 * @param reproduce the command that repeats the search
 * @param format the version of the file format
 * @param version the version of dsqlsim; null in files of 0.4.0
 * @param model the identifier of the simulation model; null in files of 0.4.0
 * @param seed the seed of the search; null in files of 0.4.0
 * @param warningTexts the warnings, as sentences
 * @param triesWithDuplicates the tries in which a transaction took effect twice; left out if 0, and up to 0.12.0
 * @param kept the results of the kept counterexamples; left out without any
 */
@JsonPropertyOrder({"dsqlsim-search", "version", "model", "seed"})
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SearchResult(
        @JsonProperty(required = true) String scenario,
        @JsonProperty(required = true) Verdict verdict,
        @JsonProperty(required = true) int runs,
        @JsonProperty(required = true) boolean unplaced,
        @JsonProperty(required = true) List<SearchFinding> findings,
        @JsonProperty(required = true) List<TargetCoverage> coverage,
        @JsonProperty(required = true) List<String> omitted,
        @JsonProperty(required = true) String limits,
        @JsonProperty(required = true) String reproduce,
        @JsonProperty("dsqlsim-search") int format,
        String version,
        String model,
        Long seed,
        @JsonProperty("warnings") WarningTexts warningTexts,

        @JsonProperty("tries-with-duplicates") @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        long triesWithDuplicates,

        KeptTries kept) {
    /** The version of the file that this program writes. */
    public static final int FORMAT = 1;

    /** Completes the files of 0.4.0, which have neither a format nor warnings. */
    public SearchResult {
        format = format == 0 ? FORMAT : format;
        warningTexts = warningTexts == null ? WarningTexts.NONE : warningTexts;
    }

    public List<String> warnings() {
        return warningTexts;
    }

    /**
     * The tries of one kind of failure at one target. A try that tested nothing does not count.
     *
     * @param kind the kind of failure
     * @param target the target of the failure
     * @param passed the number of tries that passed
     * @param failed the number of tries that missed an objective, or could not verify it
     */
    public record TargetCoverage(String kind, String target, long passed, long failed) {}

    /**
     * The kept counterexamples of the system. Each one that failed has a finding.
     *
     * @param passed the number of those whose pass was confirmed
     * @param failed the number of those that did not pass, or no longer fit the system
     */
    public record KeptTries(int passed, int failed) {
        /** Returns the counts in a sentence. */
        public String sentence() {
            return (failed == 0 ? passed : failed) + " of " + Figures.counted(passed + failed, "kept counterexample")
                    + (failed == 0 ? " passed." : " failed.");
        }
    }

    /** Returns this result with the findings of some kept counterexamples, which come first. */
    public SearchResult withKept(int files, List<SearchFinding> failed) {
        List<SearchFinding> all = new ArrayList<>(failed);
        all.addAll(findings);
        Verdict worst = failed.stream().map(SearchFinding::verdict).reduce(verdict, VerdictRules::worst);
        return files == 0 ? this : with(worst, all, new KeptTries(files - failed.size(), failed.size()));
    }

    /** Returns this result for files that others can read. A command that keeps a finding names the folder of the user's scenario. */
    public SearchResult withoutKeepCommands() {
        return with(
                verdict,
                findings.stream().map(each -> each.with(each.cause(), null)).toList(),
                kept);
    }

    private SearchResult with(Verdict judged, List<SearchFinding> all, KeptTries tries) {
        return new SearchResult(
                scenario,
                judged,
                runs,
                unplaced,
                all,
                coverage,
                omitted,
                limits,
                reproduce,
                format,
                version,
                model,
                seed,
                warningTexts,
                triesWithDuplicates,
                tries);
    }

    /**
     * One cause of misses, with its smallest faults.
     *
     * @param cause the cause in words
     * @param violated true if a safety check failed
     * @param verdict the verdict on the objectives
     * @param faults the smallest faults that were found to cause the miss
     * @param details further facts about the miss, as sentences
     * @param assumptions the assumptions on which the miss rests
     * @param otherSeeds the number of other seeds with which the faults were run
     * @param otherSeedsFailed the number of those that also failed
     * @param reproduce the command that replays the miss
     * @param otherSeedsScaled true if the other seeds ran in the scale model
     * @param keep the command that keeps the counterexample; left out if it is already kept, and up to 0.13.0
     */
    @JsonPropertyOrder({
        "cause",
        "violated",
        "verdict",
        "faults",
        "details",
        "assumptions",
        "other-seeds",
        "other-seeds-failed",
        "other-seeds-scaled"
    })
    public record SearchFinding(
            String cause,
            boolean violated,
            Verdict verdict,
            List<String> faults,
            List<String> details,
            List<String> assumptions,
            @JsonProperty("other-seeds") int otherSeeds,
            @JsonProperty("other-seeds-failed") int otherSeedsFailed,
            String reproduce,

            @JsonProperty("other-seeds-scaled") @JsonInclude(JsonInclude.Include.NON_DEFAULT)
            boolean otherSeedsScaled,

            @JsonInclude(JsonInclude.Include.NON_NULL) String keep) {

        /** Returns a finding for which no other seeds were run. */
        public static SearchFinding of(
                String cause, boolean violated, Verdict verdict, List<String> details, String reproduce) {
            return new SearchFinding(
                    cause, violated, verdict, List.of(), details, List.of(), 0, 0, reproduce, false, null);
        }

        /** Returns this finding with another title, and with the command that keeps it, which may be null. */
        public SearchFinding with(String title, String keepCommand) {
            return new SearchFinding(
                    title,
                    violated,
                    verdict,
                    faults,
                    details,
                    assumptions,
                    otherSeeds,
                    otherSeedsFailed,
                    reproduce,
                    otherSeedsScaled,
                    keepCommand);
        }

        /** Returns the labelled commands, one on each line. */
        public String commands() {
            return "again: " + reproduce + (keep == null ? "" : "\nkeep: " + keep);
        }
        /** Returns the explanation, without the cause and the command. */
        public List<String> lines() {
            List<String> lines = new ArrayList<>(details);
            faults.forEach(each -> lines.add("Fault: " + each));
            if (otherSeeds > 0) {
                lines.add(otherSeedsFailed + " of " + otherSeeds + " other seeds fail too"
                        + (otherSeedsScaled ? " in the scale model." : "."));
            }
            if (!assumptions.isEmpty()) {
                lines.add("Assumptions: " + String.join(", ", assumptions) + ".");
            }
            return lines;
        }
    }

    /** Returns 0 for a pass, 3 after a safety violation, and otherwise 1. */
    public int exitStatus() {
        boolean violated = findings.stream().anyMatch(SearchFinding::violated);
        return new Ruling(null, PassStatus.of(verdict), violated, List.of()).exitStatus();
    }

    /** Returns true if nothing failed, and a warning asks for the key {@code application}. */
    public boolean lacksOnlyApplication() {
        return unplaced
                && verdict == Verdict.UNKNOWN
                && findings.isEmpty()
                && !warningTexts.stream().allMatch(UnjudgedExpectations::isIn);
    }

    public String answer() {
        return (kept == null ? "" : kept.sentence() + " ")
                + verdicts()
                + (triesWithDuplicates == 0
                        ? ""
                        : DuplicateCommits.occurred("in " + Figures.counted(triesWithDuplicates, "generated failure")));
    }

    private String verdicts() {
        if (lacksOnlyApplication()) {
            return "The database missed no objective in " + Figures.counted(runs, "generated failure") + ".";
        }
        long passed = coverage.stream().mapToLong(TargetCoverage::passed).sum();
        long failed = coverage.stream().mapToLong(TargetCoverage::failed).sum();
        return (failed == 0 ? passed : failed) + " of " + Figures.counted(runs, "generated failure")
                + (failed == 0 ? " met" : " did not meet") + " the objectives."
                + (passed + failed < runs ? " " + (runs - passed - failed) + " tested nothing." : "")
                + (unplaced ? " Only the database is tested for workloads without 'application'." : "");
    }
}
