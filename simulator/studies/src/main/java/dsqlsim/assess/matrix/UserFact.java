package dsqlsim.assess.matrix;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.assess.matrix.CellMeasurement.ObjectivePart;
import dsqlsim.assess.matrix.FailureTarget.RunStyle;
import dsqlsim.assess.matrix.MarginSearch.MarginInput;
import dsqlsim.fault.Disruption;
import dsqlsim.fault.SchemaChange;
import dsqlsim.ledger.Assumption;
import dsqlsim.ledger.DataSize;
import dsqlsim.ledger.Ledger;
import dsqlsim.ledger.Settings;
import dsqlsim.refit.OperatorPolicy;
import dsqlsim.report.AssessmentResult.DecidingFact;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.run.conclude.MeasuredOutage;
import dsqlsim.run.conclude.Variation;
import dsqlsim.scenario.RdsInstance;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.ValueOrigin;
import dsqlsim.service.MonitorSpec;
import dsqlsim.service.Order;
import dsqlsim.text.Durations;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.RecoveryPhase;
import dsqlsim.workload.ApplicationSpec;
import dsqlsim.workload.ApplicationSpec.SwitchKind;
import dsqlsim.workload.Keyspace;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.yaml.YamlMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.DoubleFunction;

/**
 * A fact that only the user knows, as it enters the runs of one target.
 *
 * @param name its name in results
 * @param origin the source of its value
 * @param value its value in words
 * @param input the input that a margin raises; null if the fact is not a quantity
 * @param quantity puts a value of that input into words; null without an input, and for a timer of the database
 * @param otherwise a common setup that the user may have instead; null if there is none to test
 * @param parameter the model parameter that gives its value; null without one
 */
public record UserFact(
        String name,
        ValueOrigin origin,
        String value,
        MarginInput input,
        DoubleFunction<String> quantity,
        OtherSetup otherwise,
        String parameter) {
    private static final double GIGABYTE = 1e9;
    public static final List<String> CREATION_TIMERS = List.of("aurora.instance-creation", "aurora.recreation-time");

    public static final String REACTION = OperatorPolicy.REACTION;
    private static final String TAKE_OUT = "take-out";

    /** A timer with a smaller share of an outage is not listed. */
    private static final double MINOR_SHARE = 0.15;

    /** Creates a fact that no importer writes. */
    UserFact(
            String name,
            boolean stated,
            String value,
            MarginInput input,
            DoubleFunction<String> quantity,
            OtherSetup otherwise) {
        this(
                name,
                stated ? ValueOrigin.STATED : ValueOrigin.ASSUMED,
                value,
                input,
                quantity,
                otherwise,
                input == null ? null : input.id());
    }

    /** Returns true for a default that the ledger does not mark as inferred. Reports do not call it assumed. */
    boolean isPublished(Settings settings) {
        return !stated()
                && parameter != null
                && Ledger.find(parameter)
                        .filter(each ->
                                each.confidence() != Assumption.Confidence.INFERRED && !settings.overridden(each.id()))
                        .isPresent();
    }

    boolean stated() {
        return origin != ValueOrigin.ASSUMED;
    }

    /** Returns true for a timer of the database, which a drill can measure. */
    boolean isTimer() {
        return input != null && quantity == null;
    }

    /** The median time in which an operator acts on an alarm or a failed health check. */
    private record ReactionTime(double seconds, boolean stated) {
        static ReactionTime of(SystemFile system, MonitorSpec monitor) {
            return new ReactionTime(monitor.reaction().median() / 1e9, statesReaction(system, monitor));
        }
    }

    /** A setup that differs from the assumed one. {@code text} completes "fails with". */
    record OtherSetup(String text, Consumer<YamlMap> edit) {}

    /** Returns the facts that entered the outage or the data loss of a target. */
    static List<UserFact> behind(TargetTrial trial) {
        FailureEffect effect = trial.measured().effect();
        List<UserFact> facts = new ArrayList<>();
        if (effect == null) {
            return facts;
        }
        SystemFile system = trial.system();
        boolean mistake = trial.target().style() == RunStyle.RESTORE;
        boolean outage = effect.rto() == null || effect.rto() > 0;
        boolean restored = mistake
                || RecoveryPhase.RESTORE.isIn(effect.parts())
                || system.architecture().selfOperated()
                        && RecoveryPhase.DECIDE.isIn(effect.parts())
                        && RecoveryPhase.REBUILD.isIn(effect.parts());
        if (mistake || RecoveryPhase.DECIDE.isIn(effect.parts())) {
            facts.add(operator(trial, mistake));
        }
        if (RecoveryPhase.TRAFFIC_SWITCH.isIn(effect.parts())
                && trial.measured().evidence().switched()) {
            trafficSwitch(trial).ifPresent(facts::add);
        }
        if (outage) {
            facts.addAll(SwitchFacts.behind(trial));
        }
        if (trial.target().fault().action() instanceof SchemaChange && RecoveryPhase.TABLE_LOCK.isIn(effect.parts())) {
            facts.add(longTransaction(trial));
        }
        if (restored) {
            facts.add(dataSize(trial));
            facts.add(backupPlan(trial, mistake));
        }
        if (outage && !restored && system.is(Family.AURORA) && trial.target().style() != RunStyle.MAINTENANCE) {
            readers(trial).ifPresent(facts::add);
        }
        if (!mistake
                && (outage || !trial.measured().evidence().errors().stream().allMatch(MeasurementReader::isConflict))) {
            facts.add(libraries(system));
        }
        facts.addAll(timers(trial));
        return facts;
    }

    /** Returns the timers of the database that ended the main phases of an outage. */
    private static List<UserFact> timers(TargetTrial trial) {
        MeasuredOutage outage = trial.measured().outage();
        Scenario scenario = trial.system().scenario();
        List<UserFact> facts = new ArrayList<>();
        for (Assumption timer : TimerMargins.fired(trial)) {
            RecoveryPhase phase = outage.phaseOf(timer.id());
            if (phase.secondsIn(outage.parts()) >= MINOR_SHARE * outage.seconds()) {
                MarginInput input = TimerMargins.input(trial, timer);
                boolean stated = Variation.isStated(timer.id(), scenario);
                // A run can take far longer than the median of a distribution.
                String written = scenario.settings().text(timer.id());
                String value =
                        (written.contains("(") ? written : Figures.duration(input.assumed())) + ", " + timer.id();
                boolean creation = CREATION_TIMERS.contains(timer.id());
                facts.add(new UserFact(
                        creation ? "time to create an instance" : "time for " + phase.label(),
                        stated,
                        value,
                        input,
                        null,
                        null));
            }
        }
        return facts;
    }

    private static UserFact operator(TargetTrial trial, boolean mistake) {
        SystemFile system = trial.system();
        Settings settings = system.settings();
        Optional<Long> stated = OperatorPolicy.statedNanos(system.scenario(), mistake);
        List<MonitorSpec> acting = system.scenario().around().monitors().stream()
                .filter(each -> each.order() != null)
                .toList();
        String id = OperatorPolicy.DECISION_TIME;
        double seconds = OperatorPolicy.decisionNanos(system.scenario(), mistake) / 1e9;
        boolean isStated = stated.isPresent()
                && !OperatorPolicy.isHalfStated(settings, stated.get())
                && settings.overridden(id) == settings.stated(id);
        String name = DecidingFact.OPERATOR_TIME;
        if (!mistake
                && trial.measured().evidence().alarmed()
                && !acting.isEmpty()
                && OperatorPolicy.respond(system.scenario(), trial.target().fault())
                        .isEmpty()) {
            return slowest(
                            trial,
                            name,
                            acting.stream()
                                    .map(each -> ReactionTime.of(system, each))
                                    .toList())
                    .orElseThrow();
        }
        if (!mistake
                && system.architecture().selfOperated()
                && (!isStated || OperatorPolicy.SELF_MANAGED_TIMES.stream().anyMatch(settings::overridden))) {
            seconds = OperatorPolicy.SELF_MANAGED_TIMES.stream()
                    .mapToDouble(each -> TimerMargins.seconds(settings, each))
                    .sum();
            List<String> assumed = OperatorPolicy.SELF_MANAGED_TIMES.stream()
                    .filter(each -> !settings.stated(each))
                    .toList();
            isStated = assumed.isEmpty();
            if (assumed.size() == 1) {
                id = assumed.get(0);
                name += id.endsWith("detect") ? " to notice a failure" : " to decide";
                seconds = TimerMargins.seconds(settings, id);
            }
        }
        // A stated response to an outage says nothing about the time to notice wrong data.
        boolean apart = mistake
                && stated.isEmpty()
                && (!acting.isEmpty()
                        || OperatorPolicy.statedNanos(system.scenario(), false).isPresent());
        return ofTime(
                trial,
                apart ? "time to order a restore" : name,
                isStated,
                Figures.duration(seconds),
                id,
                seconds,
                tighterPart(trial, mistake));
    }

    /** Returns the time of the operator who moves users to a standby application; empty if no switch is manual. */
    private static Optional<UserFact> trafficSwitch(TargetTrial trial) {
        SystemFile system = trial.system();
        List<WorkloadSpec> workloads = system.scenario().workloads();
        List<YamlMap> written = SystemFile.maps(system.file(), "workload");
        List<ReactionTime> times = new ArrayList<>();
        for (int i = 0; i < workloads.size(); i++) {
            ApplicationSpec application = workloads.get(i).application();
            String region = workloads.get(i).region();
            if (application == null
                    || application.switchKind() != SwitchKind.OPERATOR
                    || trial.target().operations().stream().anyMatch(each -> each.has(TAKE_OUT))) {
                continue;
            }
            // A monitor that takes the region out replaces the operator of the switch.
            List<ReactionTime> monitored = system.scenario().around().monitors().stream()
                    .filter(each -> new Order(TAKE_OUT, Map.of(Order.REGION, region)).equals(each.order()))
                    .map(each -> ReactionTime.of(system, each))
                    .toList();
            boolean stated = system.settings().stated(REACTION)
                    || written.get(i).map("application").has("decision-time");
            times.addAll(
                    monitored.isEmpty()
                            ? List.of(new ReactionTime(application.decision().median() / 1e9, stated))
                            : monitored);
        }
        return slowest(trial, "time to switch traffic", times);
    }

    /** Returns the assumed time if there is one, and otherwise the longest stated time. */
    private static Optional<UserFact> slowest(TargetTrial trial, String name, List<ReactionTime> times) {
        return times.stream()
                .min(Comparator.comparing(ReactionTime::stated).thenComparing(each -> -each.seconds))
                .map(each -> ofTime(
                        trial,
                        name,
                        each.stated,
                        Figures.duration(each.seconds),
                        REACTION,
                        each.seconds,
                        ObjectivePart.RTO));
    }

    public static boolean statesReaction(SystemFile system, MonitorSpec monitor) {
        int index = system.scenario().around().monitors().indexOf(monitor);
        return system.settings().stated(REACTION)
                || SystemFile.maps(system.file(), "monitoring").get(index).has("reaction");
    }

    private static UserFact longTransaction(TargetTrial trial) {
        String id = "assess.long-transaction";
        double seconds = TimerMargins.seconds(trial.system().settings(), id);
        return ofTime(
                trial,
                "longest transaction",
                trial.system().settings().stated(id),
                Figures.duration(seconds),
                id,
                seconds,
                ObjectivePart.RTO);
    }

    /** Commits between a mistake and the end of its restore are lost, so a slower recovery also counts towards the RPO. */
    private static ObjectivePart tighterPart(TargetTrial trial, boolean mistake) {
        double rtoRoom = trial.row().rtoSeconds() - trial.measured().harm(ObjectivePart.RTO);
        return mistake && trial.row().rpoSeconds() - trial.measured().harm(ObjectivePart.RPO) < rtoRoom
                ? ObjectivePart.RPO
                : ObjectivePart.RTO;
    }

    private static UserFact ofTime(
            TargetTrial trial,
            String name,
            boolean stated,
            String value,
            String id,
            double seconds,
            ObjectivePart part) {
        double plausible = TimerMargins.seconds(
                trial.system().settings().with(id, Ledger.find(id).orElseThrow().high()), id);
        MarginInput input = new MarginInput(
                id.equals(OperatorPolicy.DECISION_TIME)
                        ? OperatorPolicy.settingName(trial.system().settings())
                        : id,
                part,
                seconds,
                plausible,
                plausible,
                each -> Map.of(id, Durations.format(Math.rint(each * 1e3) * 1e6)));
        return new UserFact(name, stated, value, input, Figures::duration, null);
    }

    /** The margin raises the time that copying the data takes, because that adds to the outage second for second. */
    private static UserFact dataSize(TargetTrial trial) {
        Settings settings = trial.system().settings();
        boolean selfManaged = trial.system().architecture().selfOperated();
        String bandwidth = selfManaged ? "self-managed.restore-bandwidth" : "backup.restore-bandwidth";
        DataSize data = new DataSize(
                settings,
                selfManaged,
                Keyspace.of(trial.system().scenario().workloads()).rows());
        String id = data.setting();
        double bytes =
                selfManaged && trial.target().style() != RunStyle.RESTORE ? data.serverBytes() : data.restoredBytes();
        String assumed = bytes > data.tableBytes()
                ? Math.round(bytes / GIGABYTE) + "GB, which the costs leave out"
                : "only the rows of the file's tables";
        String value = data.isStated() ? settings.text(id) : assumed;
        boolean stated = data.isStated() && settings.stated(id);
        if (settings.text(bandwidth).equals("unlimited")) {
            return new UserFact("data size", stated, value, null, null, null);
        }
        double perSecond = settings.number(bandwidth);
        double high = settings.with(id, Ledger.find(id).orElseThrow().high()).number(id);
        double plausible = Math.max(high, bytes) / perSecond;
        DoubleFunction<String> size = seconds -> Math.round(seconds * perSecond / GIGABYTE) + "GB";
        MarginInput input = new MarginInput(
                id,
                tighterPart(trial, trial.target().style() == RunStyle.RESTORE),
                Math.max(GIGABYTE, bytes) / perSecond,
                plausible,
                plausible,
                seconds -> Map.of(id, size.apply(seconds)));
        return new UserFact("data size", stated, value, input, size, null);
    }

    private static UserFact backupPlan(TargetTrial trial, boolean mistake) {
        SystemFile system = trial.system();
        Settings settings = system.settings();
        String name = "backup plan";
        if (RdsInstance.replicatesLog(system.scenario()) && trial.row().disruption() == Disruption.REGION) {
            return new UserFact(name, true, "replicated automated backups", null, null, null);
        }
        if ((mistake || (RdsInstance.isIn(system.scenario()) && trial.row().disruption() == Disruption.ZONE))
                && !system.architecture().selfOperated()
                && (system.is(Family.AURORA) || settings.on("backup.point-in-time"))) {
            return new UserFact(name, true, "point-in-time recovery", null, null, null);
        }
        String id = system.architecture().selfOperated() ? "self-managed.backup-every" : "backup.every";
        if (settings.text(id).equals("never")) {
            return new UserFact(name, true, "no backups", null, null, null);
        }
        double seconds = TimerMargins.seconds(settings, id);
        UserFact timed = ofTime(
                trial,
                name,
                settings.stated(id),
                "a backup every " + Figures.duration(seconds),
                id,
                seconds,
                ObjectivePart.RPO);
        OtherSetup none =
                new OtherSetup("no backups", file -> file.map("settings").put(id, "never"));
        return new UserFact(
                name,
                ValueOrigin.of(id, system.scenario()),
                timed.value,
                timed.input,
                each -> Figures.duration(each) + " between backups",
                none,
                id);
    }

    private static Optional<UserFact> readers(TargetTrial trial) {
        Settings settings = trial.system().settings();
        if (RdsInstance.of(trial.system().scenario()).isRds()) {
            return Optional.empty(); // The deployment determines the standbys.
        }
        if (trial.row().disruption() != Disruption.REGION) {
            String value = Figures.counted(Math.round(settings.number("aurora.readers")), "reader");
            OtherSetup none =
                    new OtherSetup("no reader", file -> file.map("settings").put("aurora.readers", 0));
            return Optional.of(new UserFact(
                    "readers",
                    ValueOrigin.of("aurora.readers", trial.system().scenario()),
                    value,
                    null,
                    null,
                    none,
                    "aurora.readers"));
        }
        String id = "aurora-global.headless";
        OtherSetup headless = new OtherSetup(
                "a headless secondary region", file -> file.map("settings").put(id, "on"));
        return Optional.of(new UserFact(
                        "secondary readers",
                        ValueOrigin.of(id, trial.system().scenario()),
                        settings.on(id) ? "none" : "an instance in each secondary region",
                        null,
                        null,
                        headless,
                        id))
                .filter(each -> trial.system().architecture().span().several()
                        && RecoveryPhase.DECIDE.isIn(trial.measured().effect().parts()));
    }

    /** The default client replaces bad connections at once and retries every error. Most libraries do less. */
    private static UserFact libraries(SystemFile system) {
        List<WorkloadSpec> workloads = system.scenario().workloads();
        boolean stated =
                workloads.stream().noneMatch(each -> each.client().libraries().isEmpty());
        Set<String> named = new LinkedHashSet<>();
        workloads.forEach(each -> named.add(
                each.client().libraries().isEmpty()
                        ? "the default client"
                        : String.join(" + ", each.client().libraries())));
        List<String> common = system.is(Family.DSQL) ? List.of("dsql-jdbc", "hikaricp") : List.of("hikaricp");
        OtherSetup java = new OtherSetup("the defaults of HikariCP", file -> {
            for (int i = 0; i < workloads.size(); i++) {
                YamlMap written = SystemFile.maps(file, "workload").get(i);
                if (workloads.get(i).client().libraries().isEmpty()) {
                    // A pool of the library's default size would test the size, and not the behaviour.
                    SystemFile.section(written.put("client", common), "connections")
                            .put(
                                    "pool",
                                    workloads.get(i).client().poolOrigin().isFitted()
                                            ? "auto"
                                            : workloads.get(i).connections().pool());
                }
            }
        });
        return new UserFact("client libraries", stated, String.join(", ", named), null, null, java);
    }
}
