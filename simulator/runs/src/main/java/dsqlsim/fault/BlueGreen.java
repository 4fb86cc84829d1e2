package dsqlsim.fault;

import dsqlsim.architecture.Maintenance;
import dsqlsim.fault.Targets.FaultScope;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import java.util.Optional;

/**
 * The switchover of a blue/green deployment.
 *
 * @param leadNanos how long green has followed blue when the switchover starts; {@code Long.MAX_VALUE} for the whole run so far
 * @param timeoutNanos the time after which the switchover is rolled back, or {@link Maintenance#DEFAULT_NANOS}
 */
public record BlueGreen(long leadNanos, long timeoutNanos) implements MaintenanceAction {
    private static final long TIMEOUT_MIN_NANOS = 30_000_000_000L;
    private static final long TIMEOUT_MAX_NANOS = 3_600_000_000_000L;

    static final FaultKind KIND = FaultKind.of(
                    "blue-green",
                    "An operator switches Aurora over to an upgraded copy. No data is lost. The switchover ends by itself; 'for' sets its duration after the copy has caught up.",
                    "blue-green: {timeout: 5m}",
                    BlueGreen::parse)
            .aurora(
                    "Connections drop, green applies the rest of the log, and the endpoints move to green.",
                    "Connections drop in all regions, green applies the rest of the log, and all endpoints move to green.");

    static Action parse(Cursor yaml, FaultScope scope) {
        return yaml.record(fields -> new BlueGreen(
                fields.optional(
                                "replicating-for",
                                "Time for which green has followed blue before the switchover. Default: since the start of the run.")
                        .or(Long.MAX_VALUE, Shape.DURATION),
                fields.optional(
                                "timeout",
                                "Time after which the switchover is rolled back, from 30s to 1h. Default: aurora.blue-green-timeout.")
                        .or(Maintenance.DEFAULT_NANOS, BlueGreen::timeout)));
    }

    private static Long timeout(Cursor yaml) {
        long nanos = yaml.value(Shape.TIME_SPAN);
        if (nanos < TIMEOUT_MIN_NANOS || nanos > TIMEOUT_MAX_NANOS) {
            yaml.reject("expected a switchover timeout from 30s to 1h, the range that AWS accepts");
        }
        return nanos;
    }

    @Override
    public void prepare(Maintenance maintenance) {
        maintenance.createGreen();
    }

    @Override
    public Optional<String> start(Maintenance maintenance, long workNanos, Maintenance.Listener listener) {
        return maintenance.switchToGreen(timeoutNanos, workNanos, listener);
    }

    @Override
    public String describe() {
        return "switchover";
    }
}
