package dsqlsim.scenario.parse;

import dsqlsim.architecture.Topology;
import dsqlsim.fault.Fault;
import dsqlsim.fault.FaultTraits;
import dsqlsim.fault.RandomFaults;
import dsqlsim.fault.Target;
import dsqlsim.fault.Targets;
import dsqlsim.fault.Targets.FaultScope;
import dsqlsim.ledger.AssumedValue;
import dsqlsim.ledger.Assumption;
import dsqlsim.ledger.Ledger;
import dsqlsim.ledger.Preset;
import dsqlsim.ledger.Settings;
import dsqlsim.report.Limit;
import dsqlsim.scenario.ClientPreset;
import dsqlsim.scenario.DistantTimers;
import dsqlsim.scenario.FailureRate;
import dsqlsim.scenario.ImportFindings;
import dsqlsim.scenario.InitialSize;
import dsqlsim.scenario.NearestEndpoint;
import dsqlsim.scenario.OrderTypes;
import dsqlsim.scenario.PoolSizes;
import dsqlsim.scenario.Precision;
import dsqlsim.scenario.RdsInstance;
import dsqlsim.scenario.RetiredSettings;
import dsqlsim.scenario.Rules;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.Scenario.ClockSpec;
import dsqlsim.scenario.Scenario.Isolation;
import dsqlsim.scenario.Scenario.LinkDelay;
import dsqlsim.scenario.Scenario.Surroundings;
import dsqlsim.scenario.ScenarioBuilder;
import dsqlsim.scenario.ServerlessLimit;
import dsqlsim.scenario.ValueOrigin;
import dsqlsim.scenario.parse.OrderParser.OperationsParser;
import dsqlsim.service.Datastore.CacheSpec;
import dsqlsim.service.MonitorSpec;
import dsqlsim.service.Order;
import dsqlsim.service.Order.ScheduledOrder;
import dsqlsim.vocabulary.RdsDeployment;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.Ids;
import dsqlsim.workload.Keyspace;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Reads a whole scenario: the top level of the language, and the rules between its parts. */
final class ScenarioParser {
    /** The version of the language that this program reads. It is the first, so there is nothing to migrate from. */
    static final int FORMAT = 1;

    private static final int REPEAT_MAX = 1_000_000;
    private static final long MINUTE_NANOS = 60_000_000_000L;

    private final String usualName;
    private final Scenario.Source source;
    private final SweepParser sweeps;

    ScenarioParser(String usualName, Scenario.Source source, SweepParser sweeps) {
        this.usualName = usualName;
        this.source = source;
        this.sweeps = sweeps;
    }

    Scenario parse(Cursor yaml) {
        return yaml.record(this::fields);
    }

    private Scenario fields(Cursor yaml) {
        BorrowedNames.atTopLevel(yaml);
        format(yaml.field("dsqlsim", "Version of the scenario format: 1."));
        String name = yaml.optional("name", "Name of the scenario in results. Default: the file name.")
                .or(usualName, ScenarioName.SHAPE);
        String question = yaml.optional("question", "The question that the scenario answers.")
                .or("", Shape.TEXT);
        long stop = yaml.optional("stop", "Ends the run after a number of attempts.")
                .or(0L, ScenarioParser::stop);
        Cursor durationField = yaml.optional(
                "duration",
                "Simulated length of the run. Default without `stop`: until 5m after the last fault or operation, or else 1m after the warm-up. A pending recovery extends it.");
        long duration = durationField.or(
                Scenario.UNBOUNDED,
                stop == 0 ? ScenarioLimits.RUN_LENGTH : Shape.TIME_SPAN.otherwise(Scenario.UNBOUNDED));
        long warmup = warmup(
                yaml.optional(
                        "warmup", "Initial period that is simulated but excluded from the statistics. Default: 0s."),
                duration);
        long seed =
                yaml.optional("seed", "Seed for all randomness. Default: 1.").or(1L, Shape.integer(0, Long.MAX_VALUE));
        Preset preset = preset(
                yaml.optional(
                        "preset",
                        "Default parameters: `aws` is calibrated to published figures; `ideal` has no delays or limits. Default: aws."));
        Cursor topologyField = yaml.optional(
                "topology",
                "The architecture and its regions. Default: DSQL in us-east-1 and us-east-2, with a witness in us-west-2.");
        TopologyParser topologyParser = new TopologyParser();
        Topology stated =
                WorkloadParser.withClientRegions(topologyField.or(TopologyParser.usual(), topologyParser::parse), yaml);
        if (topologyField.refused()) {
            yaml.markIncomplete();
        }
        Cursor settingsField = yaml.optional(
                "settings", "Overrides of model parameters, by id. `assumed` before a value marks it as a guess.");
        Map<String, String> overrides =
                settingsField.or(new LinkedHashMap<>(), each -> SettingsParser.parse(each, stated));

        ValueOrigin.markFormerGuesses(overrides, source.text());
        boolean multi = stated.multiRegion() && !topologyParser.hasCopyRegions();
        Settings settings = ServerlessLimit.fit(
                RdsInstance.withDefaultReaders(Settings.of(preset, multi, overrides), stated), stated, preset);
        Cursor networkField =
                yaml.optional("network", "One-way delays for `local`, `zone`, or a pair of regions, zones or roles.");
        List<LinkDelay> network = networkField.or(List.of(), each -> NetworkParser.parse(each, stated));
        Cursor clocksField =
                yaml.optional("clocks", "Overrides of clock offset, drift and error bound for selected nodes.");
        List<ClockSpec> clocks =
                clocksField.or(List.of(), each -> each.list(clock -> ClockParser.parse(clock, stated)));
        Cursor workloadField = yaml.field("workload", "The groups of clients, each with its load and transactions.");
        boolean serializable =
                yaml.peek("isolation").stream().anyMatch(Isolation.SERIALIZABLE.label()::equalsIgnoreCase);
        RoutingParser routing =
                new RoutingParser(stated, settings, new NearestEndpoint(stated, settings, network, serializable));
        List<WorkloadSpec> workloads = workloads(
                workloadField, new WorkloadParser(stated, preset, settings, TablesParser.parse(yaml), routing));
        topologyParser.checkCopyRegions(
                !AssumedValue.bare(overrides.getOrDefault("backup.copy-to", "none"))
                                .equals("none")
                        || workloads.stream().anyMatch(each -> each.runsInFurtherRegion(stated.places())),
                topologyField);
        Cursor faultsField = yaml.optional("faults", "The faults to inject.");
        // A refused value has a substitute, from which no size can be estimated.
        List<WorkloadSpec> load = yaml.refused() || !WorkloadRules.fitInOneKeyspace(workloads) ? List.of() : workloads;
        InitialSize size = new InitialSize(stated, load, settings, network, clocks);
        Topology sized = size.topology();
        Surroundings around = around(yaml, sized, settings, duration);
        Topology topology = topologyParser.createdBy(around.operations(), sized);
        FaultParser faultParser = faultParser(topology, around, workloads, settings, duration);
        List<Fault> faults = faultsField.or(List.of(), each -> each.list(faultParser::parse));
        ExpectationParser expectations = new ExpectationParser(topology, workloads, faults);
        Cursor repeat = yaml.optional(
                "repeat",
                "Number of runs that must all pass. Without it, one run is made, and further seeds confirm a pass. With 1, they do not.");
        long runs = repeat.or(0L, Shape.integer(1, REPEAT_MAX));
        ObjectivesParser objectives = new ObjectivesParser(faults);
        ScenarioBuilder builder = Scenario.builder()
                .format(FORMAT)
                .name(name)
                .question(question)
                .durationNanos(duration)
                .warmupNanos(warmup)
                .seed(seed)
                .topology(topology)
                .workloads(workloads)
                .faults(faults)
                .objectives(yaml.optional("objectives", "RTO and RPO objectives, for all disruption types or by type.")
                        .or(List.of(), objectives::parse))
                .failureObjectives(objectives.ofFailures)
                .expectations(expectations(
                        yaml.optional(
                                "expect",
                                "Conditions that must hold, each as `metric comparator value [during phase]`."),
                        expectations))
                .preset(preset)
                .settings(DistantTimers.fit(
                        ClientPreset.withDnsCache(
                                AlarmedOperator.fit(settings, around, faults), load, topology, preset),
                        size.forTimers(topology, faults, around.operations()),
                        network,
                        clocks))
                .isolation(isolation(yaml.optional("isolation", "Isolation level. Default: snapshot.")))
                .network(network)
                .clocks(clocks)
                .stopAttempts(stop)
                .repeat((int) Math.max(1, runs))
                .oneRun(runs == 1)
                .precision(precision(
                        yaml.optional(
                                "precision",
                                "Repeats the run until the confidence intervals are narrow enough, such as {rto: 5%}."),
                        repeat))
                .sweep(yaml.optional("sweep", "A parameter study.").or(null, sweeps::parse));
        Cursor riskField = yaml.optional("risk", "Annual rates and durations of failures, for the `risk` command.");
        RiskParser risks = new RiskParser(topology, settings, workloads);
        List<FailureRate> rates = riskField.or(List.of(), risks::parse);
        List<String> caveats = new ArrayList<>(yaml.optional(
                        "caveats", "Known limits of this scenario. Every result repeats them as warnings.")
                .or(List.<String>of(), each -> each.list(caveat -> caveat.value(Shape.TEXT))));
        caveats.addAll(risks.warnings());
        Scenario scenario = builder.risk(rates)
                .around(around)
                .source(source)
                .caveats(caveats)
                .imported(yaml.optional("imported", "The findings of an import that limit a verdict.")
                        .or(ImportFindings.NONE, ImportFindings::parse))
                .build();
        if (!yaml.refused()) {
            scenario = new OrderTypes(scenario).deriving(OrderTypes::isDerived);
        }
        if (!durationField.present() && stop == 0 && !yaml.refused()) {
            long nanos = defaultDuration(scenario, yaml);
            scenario = scenario.toBuilder()
                    .durationNanos(nanos)
                    .source(source.withDefaultDuration(nanos))
                    .build();
        }
        if (!topologyField.refused() && !settingsField.refused() && !networkField.refused()) {
            new Rules(scenario)
                    .check(Map.of(
                            Rules.RuleSection.TOPOLOGY, topologyField.present() ? topologyField : yaml,
                            Rules.RuleSection.SETTINGS, settingsField,
                            Rules.RuleSection.CLOCKS, clocksField,
                            Rules.RuleSection.FAULTS, faultsField,
                            Rules.RuleSection.RISK, riskField));
        }
        if (!yaml.refused() && !load.isEmpty()) {
            scenario = PoolSizes.fit(scenario);
        }
        if (!yaml.refused()) {
            new ScenarioLimits(scenario).check(workloadField, faultsField, settingsField);
            WorkloadRules.check(scenario, yaml);
        }
        return scenario;
    }

    /** The topology with the shards and partitions that ordered splits add, which faults may name. */
    private static Topology afterSplits(Topology topology, Surroundings around) {
        return topology.sized(
                topology.shards() + splits(around, Order.SHARD),
                topology.partitions() + splits(around, ResizeParser.PARTITION));
    }

    private static int splits(Surroundings around, String noun) {
        return (int) around.operations().stream()
                .filter(each -> each != null && Order.splits(each.order(), noun))
                .count();
    }

    private static Precision precision(Cursor yaml, Cursor repeat) {
        if (yaml.present() && repeat.present()) {
            yaml.reject("expected either 'repeat' or 'precision', not both");
        }
        return yaml.or(null, PrecisionParser::parse);
    }

    private static Surroundings around(Cursor yaml, Topology topology, Settings settings, long duration) {
        Cursor operations = yaml.optional("operations", "Operator actions, each at a time or after another one.");
        MonitorParser parser = new MonitorParser(topology, settings);
        List<MonitorSpec> monitors = yaml.optional(
                        "monitoring", "Monitors, their alarms and the operator actions that follow.")
                .or(List.of(), each -> each.list(parser::parse));
        return new Surroundings(
                operations.or(List.of(), new OperationsParser(topology, duration, monitors)::parse),
                monitors,
                yaml.optional("cache", "A cache in front of the database in each region. Default: none.")
                        .or(null, each -> CacheParser.parse(each, topology)));
    }

    private static List<Limit> expectations(Cursor yaml, ExpectationParser parser) {
        List<Optional<Limit>> read = yaml.or(List.of(), each -> each.values(parser::parse));
        return read.stream().flatMap(Optional::stream).toList();
    }

    private static void format(Cursor yaml) {
        long format = yaml.value(Shape.integer(1, 1_000_000));
        if (format > FORMAT) {
            yaml.reject("format " + format + " is newer than this program, which reads format " + FORMAT);
        }
    }

    private static long stop(Cursor yaml) {
        return yaml.record(
                fields -> fields.field("attempts", "Number of attempts after the warm-up, over all workloads.")
                        .value(Shape.integer(1, 1_000_000_000_000L)));
    }

    private static long defaultDuration(Scenario scenario, Cursor yaml) {
        double end = (double) (scenario.warmupNanos() + MINUTE_NANOS);
        boolean open = scenario.workloads().stream().anyMatch(each -> each.arrivals() instanceof ArrivalsSpec.Schedule);
        for (Fault each : scenario.faults()) {
            open |= each.count() == ScenarioLimits.INJECTIONS_PER_FAULT_MAX
                    || (each.lasts() && each.action() instanceof RandomFaults);
            double last = each.atNanos() + (each.count() - 1.0) * each.everyNanos() + Math.max(0, each.forNanos());
            last += FaultTraits.decisionNanos(each.action());
            end = Math.max(end, last + 5 * MINUTE_NANOS);
        }
        for (ScheduledOrder each : scenario.around().operations()) {
            end = Math.max(end, each.atNanos() + 5.0 * MINUTE_NANOS);
        }
        if (open || end > ScenarioLimits.DURATION_MAX_NANOS) {
            yaml.refuse("'duration' is missing; a 'schedule' and faults that repeat without an end need it");
        }
        return (long) end;
    }

    private static long warmup(Cursor yaml, long duration) {
        long warmup = yaml.or(0L, Shape.DURATION);
        if (warmup >= duration) {
            yaml.reject("the warm-up must be shorter than 'duration'");
        }
        return warmup;
    }

    private static Preset preset(Cursor yaml) {
        String text = yaml.or("aws", Shape.word(List.of("aws", "ideal")));
        return Preset.valueOf(text.toUpperCase(Locale.ROOT));
    }

    private static Isolation isolation(Cursor yaml) {
        String text = yaml.or("snapshot", Shape.word(List.of("snapshot", "serializable")));
        return Isolation.valueOf(text.toUpperCase(Locale.ROOT));
    }

    private static List<WorkloadSpec> workloads(Cursor field, WorkloadParser parser) {
        List<WorkloadSpec> read = field.list(parser::parse);
        if (read.isEmpty() && field.present()) {
            field.reject("expected at least one workload");
        }
        if (read.size() > Ids.WORKLOADS_MAX) {
            field.reject("expected at most " + Ids.WORKLOADS_MAX + " workloads, not " + read.size());
            read = List.of(); // Later checks compare all pairs of workloads.
        }
        if (read.isEmpty() || read.stream().anyMatch(Objects::isNull)) {
            field.markIncomplete();
        }
        return read.stream().filter(Objects::nonNull).toList();
    }

    private static FaultParser faultParser(
            Topology topology, Surroundings around, List<WorkloadSpec> workloads, Settings settings, long duration) {
        List<String> names = new ArrayList<>();
        workloads.forEach(each -> names.add(each.name()));
        long operatorNanos =
                settings.overridden("operator.decision-time") ? settings.nanos("operator.decision-time") : 0;
        FaultScope scope =
                new FaultScope(afterSplits(topology, around), names, Keyspace.names(workloads), operatorNanos);
        return new FaultParser(scope, topology, duration);
    }

    /** Reads {@code cache}. */
    static final class CacheParser {
        private CacheParser() {}

        static CacheSpec parse(Cursor yaml, Topology topology) {
            return yaml.record(fields -> {
                List<String> regions = topology.places().fullRegionNames();
                String primary = fields.optional(
                                "primary", "Region whose cache accepts writes. Default: the first region.")
                        .or(regions.get(0), Shape.known(regions));
                List<String> usual = regions.stream()
                        .filter(each -> !each.equals(primary))
                        .limit(CacheSpec.SECONDARIES_MAX)
                        .toList();
                Cursor field = fields.optional(
                        "secondaries", "Regions whose caches replicate the primary. Default: the other regions.");
                List<String> secondaries = field.or(usual, each -> each.list(one -> one.value(Shape.known(regions))));
                if (secondaries.contains(primary)) {
                    field.reject("'" + primary + "' is the primary and cannot be a secondary");
                }
                if (secondaries.size() > CacheSpec.SECONDARIES_MAX) {
                    field.reject("expected at most " + CacheSpec.SECONDARIES_MAX + " secondaries");
                }
                return new CacheSpec(primary, secondaries);
            });
        }
    }

    /** Reads an element of {@code clocks}. */
    static final class ClockParser {
        private ClockParser() {}

        static ClockSpec parse(Cursor yaml, Topology topology) {
            FaultScope scope = new FaultScope(topology, java.util.List.of());
            return yaml.record(fields -> {
                Target place = fields.optional("region", "Selects the nodes of this region. Default: all regions.")
                        .or(new Target(null, null, null, -1, -1, 1), each -> Targets.place(each, scope));
                place = fields.optional("zone", "Selects the nodes of this zone.")
                        .or(place, each -> Targets.place(each, scope));
                String role = fields.optional("role", "Selects the nodes of this role.")
                        .or(null, Shape.known(topology.design().roles()));
                return new ClockSpec(
                        new Target(place.region(), place.zone(), role, -1, -1, 1),
                        fields.optional("offset", "Actual offset from true time.")
                                .or(null, Shape.OFFSET),
                        fields.optional("bound", "Error bound: a constant duration or a sawtooth.")
                                .or(null, ClockParser::bound),
                        fields.optional("drift", "Actual drift rate.").or(null, Shape.PPM));
            });
        }

        private static ClockSpec.SawtoothBound bound(Cursor yaml) {
            return yaml.byForm(
                    "a duration or a sawtooth",
                    constant -> new ClockSpec.SawtoothBound(constant.value(Shape.DURATION), 0, 0),
                    null,
                    sawtooth -> sawtooth.<ClockSpec.SawtoothBound>record(fields -> new ClockSpec.SawtoothBound(
                            fields.field("base", "Error bound immediately after a synchronisation.")
                                    .value(Shape.DURATION),
                            fields.field("growth", "Growth rate of the bound between synchronisations.")
                                    .value(Shape.PPM),
                            fields.field("every", "Interval between synchronisations.")
                                    .value(Shape.TIME_SPAN))));
        }
    }

    /** Reads {@code settings}: entries of the assumption ledger by id. */
    static final class SettingsParser {
        private SettingsParser() {}

        static Map<String, String> parse(Cursor yaml, Topology topology) {
            Map<String, String> settings = new LinkedHashMap<>();
            yaml.record("setting", fields -> {
                for (Assumption each : Ledger.all()) {
                    Cursor value = fields.optional(
                            each.id(), each.note().isEmpty() ? each.kind().expected() : each.note());
                    if (value.present()) {
                        value(each, value, topology).ifPresent(text -> settings.put(each.id(), text));
                    }
                }
                for (String id : RetiredSettings.IDS) {
                    fields.optional(id, "Has no effect. Delete it.").or("", Shape.of("a number", Optional::of, ""));
                }
                return settings;
            });
            return settings;
        }

        private static Optional<String> value(Assumption assumption, Cursor yaml, Topology topology) {
            String written = yaml.value(Shape.of(assumption.kind().expected(), Optional::of, ""));
            if (yaml.refused()) {
                return Optional.empty();
            }
            String given = AssumedValue.bare(written);
            String text = assumption.usualSpelling(given);
            Optional<String> problem = assumption.problem(given);
            boolean placement = assumption.id().equals("adjudicator.leader-placement") && !text.equals("spread");
            if (problem.isPresent()) {
                yaml.refuse(problem.get());
                return Optional.empty();
            }
            List<String> regions = topology.places().fullRegionNames();
            if (assumption.id().equals("backup.copy-to") && !text.equals("none") && regions.indexOf(text) < 1) {
                yaml.refuseReference("expected none or a region of the topology other than " + regions.get(0)
                        + ", not '" + text + "'; list it in topology.regions");
                return Optional.empty();
            }
            if (assumption.id().equals("route53.unchecked") && !text.equals("none")) {
                for (String each : text.split(" +", -1)) {
                    if (!topology.places().hostsClients(each)) {
                        yaml.refuseReference("expected none or regions of the topology, not '" + each + "'");
                        return Optional.empty();
                    }
                }
            }
            if (topology.design().name().equals(RdsDeployment.SHORT_FORM)) {
                String setting = assumption.id() + "=" + text;
                if (setting.equals(RdsDeployment.MULTI_AZ_SETTING + "=off")) {
                    yaml.refuse(RdsDeployment.SHORT_FORM + " is an RDS instance; for Aurora, write 'architecture: "
                            + RdsDeployment.ARCHITECTURE + "'");
                }
                // The architecture implies these values. As settings, they would make a compared Aurora RDS.
                if (assumption.id().equals(RdsDeployment.MULTI_AZ_SETTING)
                        || setting.equals(RdsDeployment.SETTING + "=instance")) {
                    return Optional.empty();
                }
            }
            if (placement && !topology.places().isFullRegion(text)) {
                yaml.refuseReference("expected spread or one of "
                        + String.join(", ", topology.places().fullRegionNames()) + ", not '" + text + "'");
                return Optional.empty();
            }
            return Optional.of(AssumedValue.isMarked(written) ? AssumedValue.of(text) : text);
        }
    }
}
