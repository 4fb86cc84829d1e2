package dsqlsim.scenario;

import dsqlsim.architecture.Topology;
import dsqlsim.fault.Fault;
import dsqlsim.ledger.Preset;
import dsqlsim.ledger.Settings;
import dsqlsim.report.Limit;
import dsqlsim.scenario.Scenario.ClockSpec;
import dsqlsim.scenario.Scenario.Isolation;
import dsqlsim.scenario.Scenario.LinkDelay;
import dsqlsim.scenario.Scenario.Objective;
import dsqlsim.scenario.Scenario.Source;
import dsqlsim.scenario.Scenario.Surroundings;
import dsqlsim.scenario.Scenario.SweepSpec;
import dsqlsim.workload.WorkloadSpec;
import java.util.List;

/** Builds a {@link Scenario}. Each method sets the record component of the same name. Collections are empty by default. */
public final class ScenarioBuilder {
    private int format;
    private String name;
    private String question;
    private long durationNanos;
    private long warmupNanos;
    private long seed;
    private Topology topology;
    private List<WorkloadSpec> workloads = List.of();
    private List<Fault> faults = List.of();
    private List<Objective> objectives = List.of();
    private List<Limit> expectations = List.of();
    private Preset preset;
    private Settings settings;
    private Isolation isolation;
    private List<LinkDelay> network = List.of();
    private List<ClockSpec> clocks = List.of();
    private long stopAttempts;
    private int repeat = 1;
    private boolean oneRun;
    private Precision precision;
    private SweepSpec sweep;
    private List<FailureRate> risk = List.of();
    private Surroundings around = Surroundings.NOTHING;
    private Source source;
    private List<String> caveats = List.of();
    private ImportFindings imported = ImportFindings.NONE;
    private List<FailureObjective> failureObjectives = List.of();

    ScenarioBuilder() {}

    ScenarioBuilder(Scenario original) {
        format = original.format();
        name = original.name();
        question = original.question();
        durationNanos = original.durationNanos();
        warmupNanos = original.warmupNanos();
        seed = original.seed();
        topology = original.topology();
        workloads = original.workloads();
        faults = original.faults();
        objectives = original.objectives();
        expectations = original.expectations();
        preset = original.preset();
        settings = original.settings();
        isolation = original.isolation();
        network = original.network();
        clocks = original.clocks();
        stopAttempts = original.stopAttempts();
        repeat = original.repeat();
        oneRun = original.oneRun();
        precision = original.precision();
        sweep = original.sweep();
        risk = original.risk();
        around = original.around();
        source = original.source();
        caveats = original.caveats();
        imported = original.imported();
        failureObjectives = original.failureObjectives();
    }

    public ScenarioBuilder format(int value) {
        format = value;
        return this;
    }

    public ScenarioBuilder name(String value) {
        name = value;
        return this;
    }

    public ScenarioBuilder question(String value) {
        question = value;
        return this;
    }

    public ScenarioBuilder durationNanos(long value) {
        durationNanos = value;
        return this;
    }

    public ScenarioBuilder warmupNanos(long value) {
        warmupNanos = value;
        return this;
    }

    public ScenarioBuilder seed(long value) {
        seed = value;
        return this;
    }

    public ScenarioBuilder topology(Topology value) {
        topology = value;
        return this;
    }

    public ScenarioBuilder workloads(List<WorkloadSpec> value) {
        workloads = value;
        return this;
    }

    public ScenarioBuilder faults(List<Fault> value) {
        faults = value;
        return this;
    }

    public ScenarioBuilder objectives(List<Objective> value) {
        objectives = value;
        return this;
    }

    public ScenarioBuilder expectations(List<Limit> value) {
        expectations = value;
        return this;
    }

    public ScenarioBuilder preset(Preset value) {
        preset = value;
        return this;
    }

    public ScenarioBuilder settings(Settings value) {
        settings = value;
        return this;
    }

    public ScenarioBuilder isolation(Isolation value) {
        isolation = value;
        return this;
    }

    public ScenarioBuilder network(List<LinkDelay> value) {
        network = value;
        return this;
    }

    public ScenarioBuilder clocks(List<ClockSpec> value) {
        clocks = value;
        return this;
    }

    public ScenarioBuilder stopAttempts(long value) {
        stopAttempts = value;
        return this;
    }

    public ScenarioBuilder repeat(int value) {
        repeat = value;
        return this;
    }

    public ScenarioBuilder oneRun(boolean value) {
        oneRun = value;
        return this;
    }

    public ScenarioBuilder precision(Precision value) {
        precision = value;
        return this;
    }

    public ScenarioBuilder sweep(SweepSpec value) {
        sweep = value;
        return this;
    }

    public ScenarioBuilder risk(List<FailureRate> value) {
        risk = value;
        return this;
    }

    public ScenarioBuilder around(Surroundings value) {
        around = value;
        return this;
    }

    public ScenarioBuilder source(Source value) {
        source = value;
        return this;
    }

    public ScenarioBuilder caveats(List<String> value) {
        caveats = value;
        return this;
    }

    public ScenarioBuilder failureObjectives(List<FailureObjective> value) {
        failureObjectives = value;
        return this;
    }

    public ScenarioBuilder imported(ImportFindings value) {
        imported = value;
        return this;
    }

    public Scenario build() {
        return new Scenario(
                format,
                name,
                question,
                durationNanos,
                warmupNanos,
                seed,
                topology,
                workloads,
                faults,
                objectives,
                expectations,
                preset,
                settings,
                isolation,
                network,
                clocks,
                stopAttempts,
                repeat,
                oneRun,
                precision,
                sweep,
                risk,
                around,
                source,
                caveats,
                imported,
                failureObjectives);
    }
}
