package dsqlsim.fault;

import dsqlsim.architecture.Topology;
import dsqlsim.fault.Targets.FaultScope;
import dsqlsim.ledger.Shapes;
import dsqlsim.text.Durations;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * An operator notices a {@link Mistake}, decides, and restores the data into a new cluster.
 *
 * @param parameters those of the operation {@code restore}: any of {@link #FROM}, {@link #POINT} and {@link #TO}
 */
public record Restore(Map<String, String> parameters, long decisionNanos) implements Action {
    /** The name of the fault kind and of the operation. */
    public static final String NAME = "restore";

    public static final String FROM = "from";
    public static final String BACKUP = "backup";
    public static final String POINT_IN_TIME = "point-in-time";
    public static final String POINT = "point";
    public static final String LATEST = "latest";
    public static final String TO = "to";

    static final FaultKind KIND = FaultKind.of(
                    NAME,
                    "An operator restores the data into a new cluster after a decision time, and repoints the clients. Commits after the restore point are lost. With backup.copy-to, the cluster can be in another region.",
                    "restore: {from: backup, decision-time: 10m}",
                    Restore::parse)
            .dsql("Restores a backup, or a point in time if backup.point-in-time is on.")
            .aurora(
                    "Restores a point in time or a backup, and creates an instance.",
                    "Restores a point in time or a backup, creates an instance and rebuilds the secondary regions.")
            .selfManaged("Restores a backup on a new machine, or a point in time if the log is archived.")
            .lww("Restores a backup, or a point in time if backup.point-in-time is on.");

    private static final Shape<String> SOURCE = Shape.word(List.of(BACKUP, POINT_IN_TIME));
    private static final long LATEST_NANOS = -1;

    public Restore {
        parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
    }

    private static Action parse(Cursor yaml, FaultScope scope) {
        return yaml.<Action>byForm(
                "backup, point-in-time, or fields with values",
                source -> new Restore(Map.of(FROM, source.value(SOURCE)), scope.operatorNanos()),
                null,
                mapping -> mapping.record(fields -> new Restore(
                        fields(fields, scope.topology()),
                        fields.optional(
                                        "decision-time",
                                        "Delay from 'at', when the operator notices the mistake, to the restore. Default: operator.decision-time if set, else 0s.")
                                .or(scope.operatorNanos(), Shape.DURATION))));
    }

    /** Reads the parameters of the operation, which has no decision time. */
    public static Map<String, String> parseOperation(Cursor yaml, Topology topology) {
        return yaml.byForm(
                "backup, point-in-time, or fields with values",
                source -> Map.of(FROM, source.value(SOURCE)),
                null,
                mapping -> mapping.record(fields -> {
                    fields.adviseOn(
                            List.of("decision-time"),
                            "an operation is ordered at 'at', so add the time there or list the restore under 'faults'");
                    return fields(fields, topology);
                }));
    }

    private static Map<String, String> fields(Cursor fields, Topology topology) {
        String from = fields.optional(
                        FROM,
                        "Source of the data. Default: point-in-time if it is enabled or 'point' is a time, else backup.")
                .or(null, SOURCE);
        Long point = fields.optional(
                        POINT,
                        "Time of the run to restore, or latest. A backup must not be newer. Default: just before the first mistake, or latest without one.")
                .or(null, Shape.DURATION.orKeyword(LATEST, LATEST_NANOS));
        String to = fields.optional(
                        TO,
                        "Region to restore into; see backup.copy-to. Default: the database's region, or that of its backup copies while it is down.")
                .or(null, Shapes.region(topology.places().fullRegionNames()));
        Map<String, String> parameters = new LinkedHashMap<>();
        if (from != null) {
            parameters.put(FROM, from);
        }
        if (point != null) {
            parameters.put(POINT, point == LATEST_NANOS ? LATEST : Durations.format((double) point));
        }
        if (to != null) {
            parameters.put(TO, to);
        }
        return parameters;
    }

    /** Returns the restore point in nanoseconds if the parameters give it as a time. */
    public static Optional<Long> pointNanos(Map<String, String> parameters) {
        String point = parameters.getOrDefault(POINT, LATEST);
        return point.equals(LATEST) ? Optional.empty() : Optional.of(Shape.DURATION.parse(point));
    }

    @Override
    public Healing begin(RunningSystem system) {
        system.recover((recovery, fault) -> recovery.noticed(fault, this));
        system.operate(NAME, decisionNanos, parameters);
        return Healing.NOTHING;
    }

    @Override
    public Optional<String> withoutDuration() {
        return Optional.of("the settings determine how long a restore takes");
    }

    @Override
    public Disruption disruption() {
        return Disruption.APPLICATION;
    }

    @Override
    public String describe() {
        return parameters.entrySet().stream()
                .map(each -> " " + (each.getKey().equals(POINT) ? "as of" : each.getKey()) + " " + each.getValue())
                .collect(Collectors.joining("", NAME, ""));
    }
}
