package dsqlsim.explore;

import dsqlsim.assess.FailureCell;
import dsqlsim.explore.check.CheckedRun;
import dsqlsim.explore.generator.Draft;
import dsqlsim.explore.shrink.FaultReductions;
import dsqlsim.fault.Fault;
import dsqlsim.fault.Restore;
import dsqlsim.refit.FileFault;
import dsqlsim.run.scale.JudgedFaults;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.yaml.Document;
import dsqlsim.yaml.YamlList;
import dsqlsim.yaml.YamlMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Puts the faults and the seed of a kept file into today's system. The objective, the operator's steps and the duration are those that
 * the generator now gives such a failure, so nothing else of the file is read.
 */
record KeptScenario(FailureGenerator generator) {
    /** The kinds of fault that can replace each other as the procedure of maintenance. */
    private static final List<String> MAINTENANCE = List.of("upgrade", "blue-green", "rolling-restart");

    /**
     * Returns the failure of a file's text.
     *
     * @throws IllegalArgumentException if the text has no failure, or no objective covers it
     * @throws InvalidScenario if the system lacks a target of the failure
     */
    VariedFailure rebuild(String text) throws InvalidScenario {
        YamlMap file = Document.editable(text);
        if (!(file.get("faults") instanceof YamlList list)
                || list.maps().isEmpty()
                || list.maps().size() < list.elements().size()
                || file.text("seed") == null) {
            throw new IllegalArgumentException("expected the keys 'faults' and 'seed'");
        }
        List<Map<String, Object>> written = Draft.of(file.toString()).list("faults");
        Optional<FailureCell> planned =
                closest(named(written.getFirst().get("id")), written).filter(each -> isProcedure(each, written));
        VariedFailure failure = planned.isPresent() ? VariedFailure.of(judged(planned.get())) : withFaults(written);
        // The file's 'repeat: 1' would prevent the confirmation of a pass.
        failure.draft().put("seed", file.text("seed")).remove("repeat");
        CheckedRun.read(failure.text());
        return failure;
    }

    /** Returns the cells that can have written an id. A standard failure and a fault of the scenario can share one. */
    private Stream<FailureCell> named(@Nullable Object id) {
        return generator.standard().stream()
                .filter(each -> each.kind().equals(id) || each.fault().id().equals(id));
    }

    /** Returns true if a cell's procedure can replace some faults, because they contain no other failure. */
    private static boolean isProcedure(FailureCell cell, List<Map<String, Object>> written) {
        String kind = cell.fault().kind();
        List<String> kinds = MAINTENANCE.contains(kind) ? MAINTENANCE : List.of(kind);
        return cell.isPlanned()
                && kinds.stream().anyMatch(written.getFirst()::containsKey)
                && written.stream().skip(1).allMatch(each -> each.containsKey(Restore.NAME));
    }

    /** Returns the first cell whose faults have the most fields in common with the written ones. */
    private static Optional<FailureCell> closest(Stream<FailureCell> cells, List<Map<String, Object>> written) {
        List<?> fields = fields(written).toList();
        return cells.max(
                Comparator.comparingLong(cell -> fields(Draft.of(cell.text()).list("faults"))
                        .filter(fields::contains)
                        .count()));
    }

    private static Stream<Map.Entry<String, Object>> fields(List<Map<String, Object>> faults) {
        return faults.stream().flatMap(each -> each.entrySet().stream());
    }

    private static FailureCell judged(FailureCell cell) {
        if (!cell.isJudged()) {
            throw new IllegalArgumentException("no objective covers its failure, or that cannot affect the system");
        }
        return cell;
    }

    private VariedFailure withFaults(List<Map<String, Object>> written) throws InvalidScenario {
        List<Fault> faults = parsed(written);
        Fault main = faults.getFirst();
        Stream<FailureCell> candidates = Stream.concat(generator.cellsOf(main.id()), named(main.id()));
        Optional<FailureCell> same = closest(candidates.filter(each -> isLike(each, main)), written);
        // The run of a generated fault that repeats is not extended, so its cell needs the real repetitions.
        boolean repeats = main.everyNanos() > 0
                && same.filter(generator.standard()::contains).isEmpty();
        FailureCell cell = judged(same.filter(_ -> !repeats).orElseGet(() -> variant(main, written.getFirst(), same)));
        Draft draft = Draft.of(cell.text());
        Fault usual = parsed(draft.list("faults")).getFirst();
        List<Map<String, Object>> steps =
                draft.list("faults").subList(1, draft.list("faults").size());

        // Today's warm-up can be longer.
        long earliest = faults.stream().mapToLong(Fault::atNanos).min().orElseThrow();
        long delay = Math.max(0, usual.atNanos() - earliest);
        long end = FileFault.endNanos(usual);
        List<Map<String, Object>> all = new ArrayList<>();
        for (int i = 0; i < faults.size(); i++) {
            Fault fault = faults.get(i);
            if (i == 0 || same.isEmpty() || !JudgedFaults.isOrder(fault)) {
                all.add(FaultReductions.plus(written.get(i), "at", time(fault.atNanos() + delay)));
                end = Math.max(end, FileFault.endNanos(fault) + delay);
            }
        }
        long lead = main.atNanos() + delay - usual.atNanos();
        Stream.concat(steps.stream(), draft.list("operations").stream())
                .forEach(each -> each.computeIfPresent("at", (_, at) -> later(at, lead)));
        all.addAll(steps);
        draft.put("faults", all).put("duration", later(draft.word("duration"), end - FileFault.endNanos(usual)));
        return new VariedFailure(main.id(), cell, draft, new TryScreen(false), Set.of());
    }

    /** Returns a new cell for a fault, with the objective and the operator of a similar one. */
    private FailureCell variant(Fault fault, Map<String, Object> written, Optional<FailureCell> same) {
        Optional<FailureCell> like = same.or(() -> generator.standard().stream()
                .filter(each -> isLike(each, fault))
                .findFirst());
        Map<String, Object> fields = new LinkedHashMap<>(written);
        fields.remove("at");
        return like.orElse(generator.standard().getFirst())
                .with(fault.id(), fault.action().describe(), fields, like.isPresent() && fault.lasts());
    }

    private static boolean isLike(FailureCell cell, Fault fault) {
        return cell.fault().kind().equals(fault.kind())
                && cell.fault().disruption() == fault.disruption()
                && cell.fault().action().targets().equals(fault.action().targets());
    }

    private List<Fault> parsed(List<Map<String, Object>> faults) throws InvalidScenario {
        Draft system = Draft.of(generator.standard().getFirst().text());
        system.block("objectives").remove("failures");
        Scenario read = CheckedRun.read(
                system.put("faults", faults).put("duration", "24h").text());
        return read.faults();
    }

    private static String later(Object time, long nanos) {
        return time(Draft.millis((String) time) * 1_000_000 + nanos);
    }

    private static String time(long nanos) {
        return FaultReductions.text(nanos / 1_000_000);
    }
}
