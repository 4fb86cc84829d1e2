package dsqlsim.report;

import dsqlsim.report.AssessmentAdvice.AttainableObjective;
import dsqlsim.report.AssessmentAdvice.UnjudgedRisk;
import dsqlsim.report.AssessmentResult.AssessmentCover;
import dsqlsim.report.AssessmentResult.AssessmentFinding;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.AssessmentResult.RecommendedChanges;
import dsqlsim.report.ComposedReport.Picture;
import dsqlsim.report.ComposedReport.ReportBlock;
import dsqlsim.report.ComposedReport.ReportText;
import dsqlsim.report.ComposedReport.Section;
import dsqlsim.report.ComposedReport.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The first page of an assessment. It must be clear without the rest, so it uses no parameter names and no ids. */
final class FirstPage {
    /** The page has room for this many findings, risks and changes each. */
    private static final int TOP = 3;

    private final AssessmentResult result;
    private final List<MatrixCell> column;

    FirstPage(AssessmentResult result) {
        this.result = result;
        this.column = result.column(result.own().name());
    }

    List<Section> sections() {
        return List.of(
                titleBlock(),
                changes(),
                DrillSections.measured(result),
                problems(),
                picture(),
                new OptionSections(result).overview(),
                assumed());
    }

    private Section titleBlock() {
        List<String> entries = new ArrayList<>();
        String path = result.scenario().path();
        entries.add("Input: " + (path == null ? result.scenario().name() : path) + " (SHA-256 "
                + result.scenario()
                        .sha256()
                        .substring(0, Math.min(8, result.scenario().sha256().length())) + ")");
        entries.add("dsqlsim " + result.version());
        AssessmentCover cover = result.cover();
        if (cover != null && cover.owner() != null) {
            entries.add("Owner: " + cover.owner());
        }
        if (cover != null && cover.date() != null) {
            entries.add("Date: " + cover.date());
        }
        boolean measured = result.drills().stream().anyMatch(each -> each.measured() != null);
        entries.add(
                measured
                        ? "Figures are simulated, unless they are marked as measured"
                        : "All figures are simulated, and none was measured on the real system");
        return new Section("title-block", "", List.of(new ReportText(Tone.SOFT, String.join(". ", entries) + ".")));
    }

    Section changes() {
        BaselineChanges changes = result.baseline();
        List<ReportBlock> blocks = new ArrayList<>();
        if (changes != null) {
            changes.regressions().forEach(each -> blocks.add(new ReportText(Tone.BAD, "WORSE").then(Tone.PLAIN, each)));
            if (!changes.others().isEmpty() || blocks.isEmpty()) {
                blocks.add(new ReportText(
                        (blocks.isEmpty() ? "Nothing became worse. " : "") + String.join(" ", changes.others())));
            }
        }
        return new Section("changes", "Changes since the baseline", "", blocks);
    }

    private Section problems() {
        List<ReportBlock> blocks = new ArrayList<>();
        List<AssessmentFinding> own = result.findingsOf(result.own().name());
        for (AssessmentFinding each : own.subList(0, Math.min(TOP + 1, own.size()))) {
            blocks.add(new ReportText(Tone.STRONG, each.number() + ". " + each.title() + ".")
                    .then(Tone.PLAIN, FailureTitles.listed(result, each.failures()) + ": " + miss(each)));
        }
        if (own.size() > TOP + 1) {
            blocks.add(new ReportText(Tone.STRONG, "Further findings:")
                    .then(
                            Tone.PLAIN,
                            own.stream()
                                    .skip(TOP + 1)
                                    .map(each -> each.title() + ".")
                                    .collect(Collectors.joining(" "))));
        }
        List<UnjudgedRisk> risks =
                result.advice() == null ? List.of() : result.advice().risks();
        for (UnjudgedRisk each : risks.subList(0, Math.min(TOP, risks.size()))) {
            blocks.add(
                    new ReportText(Tone.STRONG, "Without an objective: " + FindingSections.lowered(each.title()) + ".")
                            .then(
                                    Tone.PLAIN,
                                    FailureTitles.listed(result, each.failures()) + ": "
                                            + FindingSections.harm(each.objective(), each.effect()) + "."));
        }
        List<AttainableObjective> attainable =
                result.advice() == null ? List.of() : result.advice().attainable();
        if (!attainable.isEmpty()) {
            blocks.add(new ReportText(
                    attainable.stream().map(each -> attainable(result, each)).collect(Collectors.joining(" "))));
        }
        return new Section("problems", own.isEmpty() ? "Risks" : "What fails, and why", blocks);
    }

    /** Returns the effect of a finding beside the limit that it breaks. */
    private String miss(AssessmentFinding finding) {
        if (EffectDetail.UNPLACED.equals(finding.effect().unknown())) {
            return "the database recovers in time, but an application in the lost region would stop with it.";
        }
        MatrixCell cell = column.stream()
                .filter(each -> finding.failures().contains(each.failure())
                        && each.targets().contains(finding.target()))
                .findFirst()
                .orElse(column.get(0));
        boolean loss = finding.objective().equals("rpo");
        Double limit = AssessmentWords.stated(result, cell.disruption())
                .map(each -> loss ? each.rpo() : each.rto())
                .orElse(null);
        String allowed = limit == null
                ? ""
                : loss
                        ? " The objective allows "
                                + (limit == 0 ? "no data loss." : "the loss of " + AssessmentWords.time(limit) + ".")
                        : " Service must be back within " + AssessmentWords.time(limit) + ".";
        boolean sometimes = cell.runsMet() > 0
                && cell.runsMet() < cell.runs()
                && cell.target().equals(finding.target());
        return FindingSections.harm(finding.objective(), finding.effect()) + "." + allowed
                + (sometimes ? " That held in only " + cell.runsMet() + " of " + cell.runs() + " runs." : "");
    }

    /** Returns the objective that the unchanged system meets, in a sentence. */
    static String attainable(AssessmentResult result, AttainableObjective objective) {
        Optional<StatedObjective> stated = AssessmentWords.stated(result, objective.disruption());
        List<String> met = new ArrayList<>();
        List<String> unlimited = new ArrayList<>();
        BiConsumer<String, Double> add = (name, seconds) -> {
            if (seconds == null) {
                unlimited.add(name);
            } else {
                met.add("a " + name + " limit of " + AssessmentWords.time(seconds));
            }
        };
        if (stated.map(StatedObjective::rto).isPresent()) {
            add.accept("downtime", objective.rto());
        }
        if (stated.map(StatedObjective::rpo).isPresent()) {
            add.accept("data loss", objective.rpo());
        }
        List<String> clauses = new ArrayList<>();
        if (!met.isEmpty()) {
            clauses.add("can meet " + String.join(" and ", met));
        }
        if (!unlimited.isEmpty()) {
            clauses.add("cannot meet any limit on " + String.join(" or ", unlimited));
        }
        return "In " + FailureTitles.ofObjective(objective.disruption()) + ", the unchanged system "
                + String.join(", but ", clauses) + ".";
    }

    private Section picture() {
        Picture picture = new Picture(
                "Downtime of each failure. The bar is the worst run, the line its plausible range, and the diamond the objective.",
                List.of(),
                () -> DowntimePicture.of(result));
        return new Section("downtime", "", List.of(picture, new ReportText(Tone.SOFT, rule(result))));
    }

    /** Returns the rules behind the verdicts; fewer for an older result. */
    static String rule(AssessmentResult result) {
        String share = result.cells().stream()
                .map(MatrixCell::share)
                .filter(Objects::nonNull)
                .findFirst()
                .map(RunShare::rule)
                .orElse("");
        return ((result.advice() == null ? "" : result.advice().rule()) + " " + share).strip();
    }

    private Section assumed() {
        List<ReportBlock> blocks = new ArrayList<>();
        RecommendedChanges recommended = result.recommendation();
        Set<String> facts = new LinkedHashSet<>();
        Stream.concat(
                        result.own().facts().stream(),
                        recommended == null ? Stream.empty() : recommended.system().facts().stream())
                .filter(each -> !each.stated())
                .forEach(each -> facts.add(each.name() + ": " + AssessmentWords.units(each.value())));
        if (!facts.isEmpty()) {
            blocks.add(new ReportText("The file does not state these facts, so they were assumed. "
                    + Story.capitalized(String.join("; ", facts)) + "."));
        }
        Map<String, Set<String>> needs = new LinkedHashMap<>();
        for (MatrixCell cell : recommended == null ? column : recommended.cells()) {
            cell.assumed()
                    .forEach(each -> needs.computeIfAbsent(each, key -> new LinkedHashSet<>())
                            .add(cell.failure()));
        }
        String when = recommended == null ? "" : " with option 1";
        needs.forEach((need, failures) -> blocks.add(new ReportText(Tone.UNSURE, "CHECK")
                .then(
                        Tone.PLAIN,
                        FailureTitles.listed(result, List.copyOf(failures)) + when + " rests on the assumed "
                                + AssessmentWords.units(need) + ".")));
        Stream.concat(
                        recommended == null ? Stream.empty() : recommended.margins().stream(),
                        result.margins().stream()
                                .filter(each ->
                                        each.architecture().equals(result.own().name())))
                .filter(each -> each.insidePlausibleRange()
                        && needs.values().stream().noneMatch(failures -> failures.contains(each.failure())))
                .min(Comparator.comparingDouble(each -> each.limit() / each.plausible()))
                .ifPresent(each -> blocks.add(new ReportText(Tone.UNSURE, "CHECK")
                        .then(
                                Tone.PLAIN,
                                FailureTitles.of(result, each.failure())
                                        + (result.margins().contains(each) ? "" : when)
                                        + " rests on an unpublished value: "
                                        + FindingSections.lowered(each.description()) + ". The model assumes "
                                        + AssessmentWords.time(each.assumed()) + ", and passes up to "
                                        + AssessmentWords.time(each.limit()) + ".")));
        return new Section("assumed", "What was assumed", blocks);
    }
}
