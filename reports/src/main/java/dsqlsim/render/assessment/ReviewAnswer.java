package dsqlsim.render.assessment;

import dsqlsim.diagnosis.BilledInstances;
import dsqlsim.render.document.ComposedReport.ReportHead;
import dsqlsim.render.narrative.FailureTitles;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentResult.AssessedArchitecture;
import dsqlsim.report.AssessmentResult.ClientGroup;
import dsqlsim.report.AssessmentResult.DecidingFact;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.AssessmentResult.ParameterMargin;
import dsqlsim.report.AssessmentStage;
import dsqlsim.report.DuplicateCommits;
import dsqlsim.report.ReviewResult;
import dsqlsim.report.Verdict;
import dsqlsim.text.Figures;
import dsqlsim.words.Tone;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The opening of a review: the recommendation, its price and its conditions. */
final class ReviewAnswer {
    /** Any failover can leave a few commits in doubt. From this count on, checking them by hand is impractical. */
    private static final long MANY_IN_DOUBT = 10;

    private final List<ReviewColumn> columns;
    private final ReviewColumn present;
    private final Optional<ReviewColumn> recommended;
    private final DesignAdvantages advantages;

    ReviewAnswer(List<ReviewColumn> columns) {
        this.columns = columns;
        this.present = columns.get(0);
        this.advantages = new DesignAdvantages(columns);
        this.recommended = ReviewResult.recommended(columns, ReviewColumn::result, ReviewColumn::system);
    }

    /** It has no badge, because the exit status follows designs that are not recommended. */
    ReportHead head() {
        int assessed = ReviewColumn.rows(columns).size();
        int omitted = omitted().size();
        String failures = omitted == 0
                ? Figures.counted(assessed, "failure")
                : assessed + " of " + (assessed + omitted) + " failures";
        Optional<SharedMiss> shared = SharedMiss.of(columns);
        List<String> summary = new ArrayList<>();
        shared.ifPresent(each -> summary.add(each.step()));
        recommended.filter(each -> !each.equals(present)).ifPresent(each -> summary.add(price(each.system())));
        with(Verdict.MET).stream()
                .filter(each -> !recommended.equals(Optional.of(each)))
                .forEach(each -> summary.add(otherPass(each)));
        with(Verdict.MISSED).forEach(each -> stateMiss(each).ifPresent(summary::add));
        Map<String, Integer> sizes = new LinkedHashMap<>();
        columns.forEach(each -> sizes.put(each.quoted(), each.system().assumedProcessors()));
        summary.add(BilledInstances.assumption(sizes));
        if (!with(Verdict.UNKNOWN).isEmpty()) {
            summary.add(names(with(Verdict.UNKNOWN)) + " could not be verified.");
        }
        for (ReviewColumn each : columns) {
            duplicates(each).ifPresent(summary::add);
            if (each.isOwn() && AssessmentWords.recommendation(each.result()) != null) {
                summary.add("The advice below has a fix for " + each.quoted() + ".");
            }
        }
        AssessmentResult first = present.result();
        if (recommended.isEmpty() && !with(Verdict.MISSED).isEmpty() && first.stage() == AssessmentStage.MATRIX) {
            summary.add("This review has not searched for fixes; --until advice does.");
        }
        if (first.baseline() != null && !first.baseline().regressions().isEmpty()) {
            summary.add(present.quoted() + " is worse than its baseline.");
        }
        DrillSections.verdict(first).ifPresent(summary::add);
        summary.add(DrillSections.contradictions(first));
        Tone tone = recommended.isPresent()
                ? (staysDown(recommended.get()).isEmpty() ? Tone.GOOD : Tone.UNSURE)
                : !with(Verdict.UNKNOWN).isEmpty() || !with(Verdict.MET).isEmpty()
                        ? Tone.UNSURE
                        : with(Verdict.MISSED).isEmpty() ? Tone.PLAIN : Tone.BAD;
        return new ReportHead(
                shared.map(each -> each.headline() + advantages.differences() + " ")
                                .orElse("")
                        + recommended.map(this::recommendation).orElseGet(this::noRecommendation),
                tone,
                "",
                "Design review of " + first.scenario().name() + ": " + columns.size() + " designs, " + failures
                        + " (simulated)",
                "",
                summary.stream().filter(each -> !each.isEmpty()).collect(Collectors.joining(" ")));
    }

    /** Returns the titles of the failures in which no design was assessed. */
    List<String> omitted() {
        List<String> assessed = ReviewColumn.rows(columns);
        return columns.stream()
                .flatMap(column -> AssessmentWords.omitted(column.result()).stream()
                        .map(each -> FailureTitles.of(column.result(), each)))
                .filter(each -> !assessed.contains(each))
                .distinct()
                .toList();
    }

    /** Returns a sentence on the failure in which a design has the most duplicates; empty if it has none. */
    private static Optional<String> duplicates(ReviewColumn column) {
        return column.cells().stream()
                .filter(each -> DuplicateCommits.in(each) > 0)
                .max(Comparator.comparingLong(DuplicateCommits::in))
                .map(each -> "Retries of commits in doubt caused "
                        + Figures.counted(DuplicateCommits.in(each), "duplicate transaction") + " on "
                        + column.quoted() + " in '" + column.title(each) + "'.");
    }

    /** Returns a sentence on the latency or the abort rate by which a design misses most; empty if it misses neither. */
    private static Optional<String> stateMiss(ReviewColumn column) {
        return column.system().cases().stream()
                .filter(cell -> cell.effect() != null)
                .flatMap(cell -> cell.effect().detail().missed().stream()
                        .filter(each -> each.limit().objective())
                        .map(each -> Map.entry(cell, each)))
                .max(Comparator.comparingDouble(each ->
                        each.getValue().value() / each.getValue().limit().bound()))
                .map(each -> column.quoted() + " fails with " + each.getKey().target() + " ("
                        + each.getValue().text() + ").");
    }

    private List<ReviewColumn> with(Verdict verdict) {
        return columns.stream()
                .filter(each -> each.system().verdict() == verdict)
                .toList();
    }

    private static String names(List<ReviewColumn> some) {
        return Words.listed(some.stream().map(ReviewColumn::quoted).toList());
    }

    private String noRecommendation() {
        List<ReviewColumn> best = ReviewResult.contenders(columns, ReviewColumn::result, ReviewColumn::system);
        if (!best.isEmpty()) {
            return names(columns.stream().filter(best::contains).toList())
                    + " pass. None is recommended, because their costs overlap." + advantages.among(best);
        }
        if (with(Verdict.MET).stream().anyMatch(each -> !isExcused(each))) {
            return "No design is recommended. None is shown to do better than " + present.quoted() + ".";
        }
        String reason = !with(Verdict.UNKNOWN).isEmpty() || !with(Verdict.MET).isEmpty()
                ? "None is shown to meet the objectives."
                : with(Verdict.MISSED).isEmpty()
                        ? "No objective applies to these failures."
                        : "None meets the objectives.";
        return "No design is recommended. " + reason;
    }

    private String recommendation(ReviewColumn chosen) {
        List<ReviewColumn> others = new ArrayList<>(with(Verdict.MET));
        others.remove(chosen);
        others.removeIf(this::isExcused);
        Double cost = chosen.system().cost();
        String reason;
        if (chosen.equals(present)) {
            reason = "It is listed first, and meets";
        } else if (others.isEmpty()) {
            reason = with(Verdict.MISSED).size() == columns.size() - 1 ? "Only it meets" : "Only it is shown to meet";
        } else if (cost == null
                || others.stream()
                        .map(ReviewColumn::system)
                        .anyMatch(
                                each -> each.cost() == null || each.costRange().least() < cost)) {
            reason = "It meets";
        } else {
            reason = "It is the cheapest design that "
                    + (with(Verdict.UNKNOWN).isEmpty() ? "meets" : "is shown to meet");
        }
        return "Recommended: " + chosen.name() + ". " + reason
                + (untestedObjectives(chosen).isEmpty() ? " the objectives" : " the tested objectives")
                + Stream.of(newRetries(chosen), IsolationLevel.condition(present.system(), chosen.system()))
                        .flatMap(Optional::stream)
                        .reduce((one, other) -> one + " and " + other)
                        .map(each -> ", if the application " + each)
                        .orElse("")
                + "."
                + (staysDown(chosen).isEmpty() ? "" : " It " + staysDown(chosen) + ", where no RTO judges it.")
                + others.stream()
                        .flatMap(other -> advantages.of(other, chosen).stream()
                                .map(each -> " " + other.quoted() + " also passes, and " + each + "."))
                        .collect(Collectors.joining());
    }

    /** Returns a phrase on the failures after which a design stays down; empty without any. */
    private static String staysDown(ReviewColumn column) {
        List<String> rows = column.cells().stream()
                .filter(MatrixCell::staysDown)
                .map(column::title)
                .toList();
        return rows.isEmpty() ? "" : "stays down until the repair in " + quoted(rows.stream());
    }

    /** Returns true if a design stays down without a verdict in a row in which another design is judged. */
    private boolean isExcused(ReviewColumn column) {
        return column.cells().stream()
                .filter(MatrixCell::staysDownUnjudged)
                .anyMatch(cell -> columns.stream().anyMatch(each -> each.isJudged(column.title(cell))));
    }

    /** Returns a sentence on a design that passes and is not recommended, with its cost and what speaks against it. */
    private String otherPass(ReviewColumn other) {
        AssessedArchitecture system = other.system();
        List<String> drawbacks = new ArrayList<>();
        if (system.canCommitTwice()) {
            drawbacks.add("can commit twice");
        }
        if (system.overwritesUpdates()) {
            drawbacks.add("can overwrite updates");
        }
        if (!staysDown(other).isEmpty()) {
            drawbacks.add(staysDown(other));
        }
        if (!unjudged(other).isEmpty()) {
            drawbacks.add("has no verdict in " + unjudged(other));
        }
        if (drawbacks.isEmpty()
                && !isExcused(other)
                && recommended.flatMap(each -> advantages.of(other, each)).isPresent()) {
            return ""; // The headline has it.
        }
        return other.quoted()
                + (isExcused(other)
                        ? " passes its judged failures"
                        : recommended.isPresent() ? " also passes" : " passes")
                + (system.cost() == null ? "" : ", at " + system.costRange().text() + " a month")
                + (drawbacks.isEmpty() ? "" : ", but it " + Words.listed(drawbacks)) + ".";
    }

    /** Lists the rows in which only other designs have a verdict, unless it has no effect or the design stays down; empty without any. */
    private String unjudged(ReviewColumn column) {
        return quoted(ReviewColumn.rows(columns).stream()
                .filter(row -> columns.stream().anyMatch(each -> each.isJudged(row)))
                .filter(row -> !column.isJudged(row)
                        && column.cell(row)
                                .filter(each -> each.effect() == null || each.staysDown())
                                .isEmpty()));
    }

    private static String quoted(Stream<String> rows) {
        List<String> all = rows.map(each -> "'" + each + "'").toList();
        return all.isEmpty() ? "" : Words.listed(all);
    }

    /** Returns the retries that a design has and the present system lacks, such as {@code retries conflicts (4 attempts)}. */
    private Optional<String> newRetries(ReviewColumn chosen) {
        return chosen.system().clients().stream()
                .filter(this::retriesMore)
                .max(Comparator.comparing(ReviewAnswer::retriesErrors).thenComparingInt(ClientGroup::attempts))
                .map(each -> "retries " + DesignDifferences.retries(each));
    }

    private boolean retriesMore(ClientGroup clients) {
        List<ClientGroup> all = present.system().clients();
        List<ClientGroup> same =
                all.stream().filter(each -> each.name().equals(clients.name())).toList();
        return (same.isEmpty() ? all : same)
                .stream()
                        .anyMatch(each -> each.attempts() < clients.attempts()
                                || (retriesErrors(clients) && !retriesErrors(each)));
    }

    private static boolean retriesErrors(ClientGroup clients) {
        return clients.retries() != null && clients.retries().errors();
    }

    /** Compares the cost and the latency of a design with those of the present system. */
    private String price(AssessedArchitecture chosen) {
        AssessedArchitecture now = present.system();
        List<String> clauses = new ArrayList<>();
        if (chosen.cost() != null && now.cost() != null) {
            clauses.add(
                    AssessmentWords.isSameCost(chosen.cost() - now.cost(), now.cost())
                            ? "its database costs the same"
                            : "its database costs " + chosen.costRange().text() + " a month instead of "
                                    + now.costRange().text());
        }
        if (chosen.commitP50() != null
                && now.commitP50() != null
                && !AssessmentWords.isSameLatency(chosen.commitP50() - now.commitP50())) {
            clauses.add("a commit takes " + Figures.duration(chosen.commitP50()) + " instead of "
                    + Figures.duration(now.commitP50()));
        }
        return clauses.isEmpty()
                ? ""
                : "Compared with " + present.quoted() + ", " + String.join(", and ", clauses) + ".";
    }

    /** Returns the further conditions of the recommendation, and the unstated values behind each FAIL, a sentence each. */
    List<String> conditions() {
        List<String> sentences =
                new ArrayList<>(recommended.map(this::conditions).orElse(List.of()));
        for (String row : ReviewColumn.rows(columns)) {
            Map<List<String>, List<ReviewColumn>> byFacts = new LinkedHashMap<>();
            for (ReviewColumn column : columns) {
                column.cell(row)
                        .filter(each -> each.verdict() == Verdict.MISSED)
                        .map(each -> column.decidingFacts(each).stream()
                                .map(AssessmentWords::fact)
                                .toList())
                        .filter(facts -> !facts.isEmpty())
                        .ifPresent(facts -> byFacts.computeIfAbsent(facts, _ -> new ArrayList<>())
                                .add(column));
            }
            byFacts.forEach((facts, some) -> sentences.add("The FAIL of " + names(some) + " in '" + row
                    + "' rests on the unstated " + AssessmentWords.units(Words.listed(facts))
                    + ". The runs that missed meet the objective with other plausible values."));
        }
        return sentences;
    }

    /** Returns a sentence on the failure in which a design has the most commits in doubt; empty unless they are many. */
    private static Optional<String> commitsInDoubt(ReviewColumn column) {
        return column.cells().stream()
                .filter(each -> MatrixSections.toll(each) != null
                        && MatrixSections.toll(each).inDoubt() >= MANY_IN_DOUBT)
                .max(Comparator.comparingLong(each -> MatrixSections.toll(each).inDoubt()))
                .map(each ->
                        "It leaves " + Figures.count(MatrixSections.toll(each).inDoubt()) + " commits in doubt in '"
                                + column.title(each) + "'. The application must find out which of them took effect.");
    }

    private List<String> conditions(ReviewColumn chosen) {
        AssessedArchitecture system = chosen.system();
        List<String> sentences = new ArrayList<>();
        if (system.canCommitTwice()) {
            sentences.add("Its clients retry commits in doubt, so every transaction must be idempotent.");
        }
        commitsInDoubt(chosen).ifPresent(sentences::add);
        if (system.overwritesUpdates()) {
            sentences.add(
                    "Concurrent updates can overwrite each other, so the application must tolerate lost updates.");
        }
        String standby = DesignDifferences.standby(system);
        if (DesignDifferences.hasStandby(system) && !standby.equals(DesignDifferences.standby(present.system()))) {
            sentences.add(
                    "It needs a standby application, which the cost omits: " + AssessmentWords.units(standby) + ".");
        }
        system.facts().stream()
                .filter(each -> each.name().equals(DecidingFact.OPERATOR_TIME))
                .forEach(each -> sentences.add("It needs an operator in "
                        + FailureTitles.quoted(chosen.result(), each.failures()) + ". The figures allow "
                        + AssessmentWords.units(each.value()) + " until that person acts."));
        List<String> assumed = assumedValues(chosen);
        if (!assumed.isEmpty()) {
            sentences.add("It passes with these assumed values, and misses with other plausible ones: "
                    + AssessmentWords.units(Words.listed(assumed)) + ".");
        }
        String rare = quoted(
                chosen.cells().stream().filter(AssessmentWords::hasRareMiss).map(chosen::title));
        if (!rare.isEmpty()) {
            sentences.add("It misses the objective in a few runs of " + rare + ".");
        }
        if (!unjudged(chosen).isEmpty()) {
            sentences.add("It has no verdict in " + unjudged(chosen) + ", which another design has.");
        }
        String unequal = quoted(ReviewColumn.rows(columns).stream().filter(row -> ReviewColumn.differ(columns, row)));
        if (!unequal.isEmpty()) {
            sentences.add("The designs face different faults in " + unequal + ".");
        }
        List<String> priced = ReviewColumn.priceRegions(columns);
        if (priced.size() > 1) {
            sentences.add("The costs compare list prices of different regions: " + Words.listed(priced) + ".");
        }
        List<String> untested = untestedObjectives(chosen);
        if (!untested.isEmpty()) {
            sentences.add("This review does not test the objectives for " + Words.listed(untested) + ".");
        }
        chosen.cells().stream()
                .map(MatrixCell::share)
                .filter(each -> each != null && each.allowsOneRun())
                .findFirst()
                .ifPresent(each -> sentences.add(each.rule()));
        sentences.addAll(chosen.result().qualifications());
        if (!FirstPage.countsApplication(chosen.cells())) {
            sentences.add("The figures cover only the database. The application is assumed to keep running.");
        }
        sentences.add("Its downtime rests on assumed timers of the database. Confirm it with a drill.");
        return sentences;
    }

    /** Returns the subjects of the objectives that have no row in a partial assessment. */
    private static List<String> untestedObjectives(ReviewColumn column) {
        return column.result().objectives().stream()
                .filter(each -> !AssessmentWords.omitted(column.result()).isEmpty())
                .filter(objective -> column.cells().stream()
                        .noneMatch(each -> objective.failure() == null
                                ? each.disruption().equals(objective.disruption())
                                : each.failure().equals(objective.failure())))
                .map(FailureTitles::ofObjective)
                .distinct()
                .toList();
    }

    /** Returns the facts and timers on which a pass depends, each with its value and its setting. */
    private static List<String> assumedValues(ReviewColumn column) {
        Stream<String> facts = column.cells().stream()
                .flatMap(each -> column.decidingFacts(each).stream())
                .map(AssessmentWords::fact);
        Stream<String> timers = column.result().margins().stream()
                .filter(ParameterMargin::insidePlausibleRange)
                .filter(margin -> column.cells().stream()
                        .anyMatch(each -> each.architecture().equals(margin.architecture())
                                && each.failure().equals(margin.failure())
                                && each.assumed().isEmpty()))
                .map(each -> each.parameter() + " (" + AssessmentWords.time(each.assumed()) + ")");
        return Stream.concat(facts, timers).distinct().toList();
    }
}
