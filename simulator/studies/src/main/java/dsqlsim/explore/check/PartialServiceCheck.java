package dsqlsim.explore.check;

import dsqlsim.explore.check.ExtendedControlRun.ReducedLoadControlRun;
import dsqlsim.explore.generator.Budget;
import dsqlsim.explore.generator.Draft;
import dsqlsim.fault.Fault;
import dsqlsim.run.play.Experiment.SafetyRun;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.world.Geography;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Confirms partial service with control runs. A low share shortly after a fault can be slow recovery, a backlog or an impatient client. It is a
 * protocol defect only if it persists when the fault is permanent and the load is low, and disappears when the faults are removed.
 */
final class PartialServiceCheck {
    /** Added to the connection timeout, after which clients have replaced their broken connections. */
    private static final long SETTLING_NANOS = 15_000_000_000L;

    private static final long MEASURED_NANOS = 45_000_000_000L;
    private static final long CONNECTION_TIMEOUT_MAX_NANOS = 60_000_000_000L;

    private static final int PROBES_PER_ZONE = 2;

    private static final int AMPLE_POOL = 100;

    private static final String COMMIT_DEADLINE = "query-processor.commit-retry-for";

    private PartialServiceCheck() {}

    /** The shortfall that remains in the long run, or empty if the service recovers or is no better without faults. */
    static Optional<String> confirm(String text, Scenario scenario, LossSpan span, ControlRuns controls) {
        long timeout =
                Math.min(CONNECTION_TIMEOUT_MAX_NANOS, scenario.settings().nanos("network.connection-timeout"));
        long from = span.fromNanos() + timeout + SETTLING_NANOS;
        LossSpan late = new LossSpan(span.fault(), from, from + MEASURED_NANOS);

        Draft faulty = extended(text, scenario, late);
        keepFaultsUpTo(span, scenario, faulty.list("faults"));
        Draft healthy = extended(text, scenario, late);
        healthy.list("faults").clear();
        return measure(faulty, span, late, controls)
                .filter(ServedShare::hasUnserved)
                .flatMap(share -> measure(healthy, span, late, controls).flatMap(share::shortfallAgainst));
    }

    private static Draft extended(String text, Scenario scenario, LossSpan late) {
        Draft draft = Draft.of(text).put("duration", late.toNanos() / 1_000_000 + "ms");
        List.of("expect", "objectives", "stop").forEach(draft::remove);
        if (draft.has("operations")) { // The scenario may be longer than this run.
            draft.list("operations")
                    .removeIf(each ->
                            each.get("at") instanceof String at && Draft.exactMillis(at) * 1e6 >= late.toNanos());
        }
        PromptClients.apply(draft, scenario);
        // Connection limits fail attempts in normal operation too.
        draft.block("settings").keySet().removeAll(List.of("router.connection-max-age", "router.max-connections"));
        draft.list("workload").forEach(PartialServiceCheck::enlargePool);
        Geography places = scenario.topology().places();
        if (scenario.settings().nanos(COMMIT_DEADLINE) < ServedWorkloads.commitNanos(places)) {
            draft.block("settings").remove(COMMIT_DEADLINE); // It would end healthy commits between distant regions.
        }
        for (int region = 0; region < places.fullRegions(); region++) {
            draft.list("workload").add(probe(places.regionName(region), PROBES_PER_ZONE * places.zones(region)));
        }
        return draft;
    }

    /** A client that fails over to a distant region holds each connection longer. A queue for its pool is not a defect of the database. */
    private static void enlargePool(Map<String, Object> workload) {
        Draft.map(workload.computeIfAbsent("connections", key -> new LinkedHashMap<>()))
                .put("pool", AMPLE_POOL);
    }

    /** Clients that keep a connection busy in every zone, also at the reduced load. A lightly loaded pool would settle on the connections that work. */
    private static Map<String, Object> probe(String region, int clients) {
        return Draft.entries(
                "name",
                "probe-" + region,
                "region",
                region,
                "clients",
                Draft.entries("count", clients * ReducedLoadControlRun.FEWER, "think", "1ms"),
                "transactions",
                Draft.entries("reads", 1, "writes", 1, "work", "800ms"),
                "retry",
                "none",
                "timeout",
                "3s",
                "connections",
                Draft.entries("pool", clients));
    }

    /** Makes the span's fault permanent and removes the faults and repetitions that begin later. */
    private static void keepFaultsUpTo(LossSpan span, Scenario scenario, List<Map<String, Object>> faults) {
        for (int i = faults.size() - 1; i >= 0; i--) {
            Fault fault = scenario.faults().get(i);
            long begun = fault.count() == 1
                    ? 1
                    : Math.min(fault.count(), (span.fromNanos() - fault.atNanos()) / fault.everyNanos() + 1);
            if (fault.atNanos() >= span.fromNanos()) {
                faults.remove(i);
            } else if (fault.equals(span.fault())) {
                if (begun > 1) {
                    faults.add(firstRepetitions(faults.get(i), begun - 1));
                }
                faults.get(i).keySet().removeAll(List.of("for", "every", "count"));
                faults.get(i).put("at", fault.atNanos() + (begun - 1) * fault.everyNanos() + "ns");
            } else if (begun < fault.count()) {
                faults.get(i).put("count", String.valueOf(begun));
            }
        }
    }

    /** A defect may show only after an earlier recovery, so the control run keeps the repetitions before the span. */
    private static Map<String, Object> firstRepetitions(Map<String, Object> fault, long count) {
        Map<String, Object> first = new LinkedHashMap<>(fault);
        first.put("id", "earlier-repetitions");
        first.put("count", String.valueOf(count));
        return first;
    }

    /** Empty if the run did not reach its end, or if the scenario is invalid without the parts that were removed. */
    private static Optional<ServedShare> measure(Draft draft, LossSpan span, LossSpan late, ControlRuns controls) {
        ReducedLoadControlRun.calm(draft, span.fromNanos() / 1_000_000, late.toNanos() / 1_000_000);
        try {
            Scenario twin = CheckedRun.read(draft.text());
            ServedShare share = new ServedShare(twin, late, late.fromNanos());
            SafetyRun run = controls.run(twin, Budget.ANY, share).result();
            return run == null || run.endedEarly() ? Optional.empty() : Optional.of(share);
        } catch (InvalidScenario e) {
            return Optional.empty();
        }
    }
}
