package dsqlsim.kit;

import dsqlsim.explore.Exploration;
import dsqlsim.explore.GeneratedFailure.SystemFailures;
import dsqlsim.explore.KeptCounterexamples;
import dsqlsim.scenario.Scenario;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/**
 * jqwik arbitraries for topologies, workloads, faults and whole scenarios. jqwik shrinks each part of a failing scenario separately. Add jqwik
 * to your own test dependencies to use this class.
 */
public final class AnyScenario {
    private static final int HEALED_MS = 3_000;

    private AnyScenario() {}

    /**
     * Generates failures of a system that its objectives cover, as {@code explore --objectives} does. Each runs until its outcome is known.
     * The system's kept counterexamples come first, in addition to the property's tries.
     * Use {@link Dsqlsim#estimated} for a heavy load.
     *
     * @param kinds the kinds of failure, such as {@code zone} or {@code lossy-link}. Default: all.
     * @throws IllegalArgumentException if the system has no objectives, or a kind is unknown or not covered
     */
    public static Arbitrary<Dsqlsim> failuresOf(Dsqlsim system, String... kinds) {
        Scenario scenario = system.readAndWarn();
        SystemFailures failures = Exploration.failures(scenario, List.of(kinds));
        KeptCounterexamples kept = system.readKept(scenario);
        if (!kept.errors().isEmpty()) {
            throw new AssertionError(String.join(". ", kept.errors()) + ".");
        }
        // jqwik's size is the number of tries. A sequence must continue if jqwik asks for its generator again.
        Map<Integer, FailureSequence> sequences = new ConcurrentHashMap<>();
        return Arbitraries.fromGeneratorWithSize(size -> {
            KeptTriesHook.current().add(kept.failures(), size);
            return sequences.computeIfAbsent(size, tries -> new FailureSequence(scenario, failures, kept, tries));
        });
    }

    /** Generates all kinds except the given ones, whose risk you accept. */
    public static Arbitrary<Dsqlsim> failuresExcept(Dsqlsim system, String... kinds) {
        return failuresOf(system, Stream.of(kinds).map(each -> "-" + each).toArray(String[]::new));
    }

    /** Generates a {@code topology:} value for DSQL in one region, or in two regions with a witness. */
    public static Arbitrary<String> topology() {
        return Combinators.combine(
                        Arbitraries.of(false, true),
                        Arbitraries.integers().between(1, 4),
                        Arbitraries.integers().between(1, 2))
                .as((multi, shards, partitions) -> "{"
                        + (multi ? "regions: [us-east-1, us-east-2], witness: us-west-2" : "regions: [us-east-1]")
                        + ", shards: " + shards + ", partitions: " + partitions + "}");
    }

    /** Generates one {@code workload:} entry with clients in us-east-1. */
    public static Arbitrary<String> workload() {
        return Combinators.combine(
                        Arbitraries.integers().between(1, 50),
                        Arbitraries.integers().between(0, 3),
                        Arbitraries.integers().between(1, 3),
                        Arbitraries.integers().between(20, 500))
                .as((rate, reads, writes, rows) -> "{name: orders, region: us-east-1, arrivals: " + rate
                        + "/s, transactions: {reads: " + reads + ", writes: " + writes + "}, keys: {space: " + rows
                        + "}}");
    }

    /** Generates one {@code faults:} entry in us-east-1. The fault ends within the first three seconds of the run. */
    public static Arbitrary<String> fault() {
        return Combinators.combine(
                        Arbitraries.integers().between(500, HEALED_MS - 100),
                        Arbitraries.integers().between(10, 1_500),
                        Arbitraries.of(effects()))
                .as((at, lasts, effect) ->
                        "{at: " + at + "ms, for: " + Math.min(lasts, HEALED_MS - at) + "ms, " + effect + "}");
    }

    /** Weak effects first: that is the order in which jqwik shrinks. */
    private static List<String> effects() {
        return List.of(
                "impair: {isolate: [us-east-1a], delay: 20ms}",
                "slow: {role: storage, zone: us-east-1a, factor: x10}",
                "disk: {role: journal, zone: us-east-1a, stall: true}",
                "pause: {role: adjudicator-leader, shard: 0}",
                "crash: {role: query-processor, zone: us-east-1a}",
                "crash: {role: storage, zone: us-east-1a}",
                "crash: {role: adjudicator-leader}",
                "partition: {isolate: [us-east-1a]}",
                "zone-outage: us-east-1a",
                "region-outage: us-east-1");
    }

    /** Generates a six-second DSQL scenario with at most three faults from {@link #fault()}. */
    public static Arbitrary<Dsqlsim> ofDsql() {
        return Combinators.combine(
                        topology(),
                        workload(),
                        fault().list().ofMaxSize(3),
                        Arbitraries.longs().between(1, 1_000_000))
                .as(AnyScenario::scenario);
    }

    private static Dsqlsim scenario(String topology, String workload, List<String> faults, long seed) {
        StringBuilder text = new StringBuilder("dsqlsim: 1\nduration: 6s\nwarmup: 200ms\n");
        text.append("seed: ").append(seed).append("\ntopology: ").append(topology);
        text.append("\nworkload:\n  - ").append(workload).append('\n');
        if (!faults.isEmpty()) {
            text.append("faults:\n");
            faults.forEach(each -> text.append("  - ").append(each).append('\n'));
        }
        return Dsqlsim.yaml(text.toString());
    }
}
