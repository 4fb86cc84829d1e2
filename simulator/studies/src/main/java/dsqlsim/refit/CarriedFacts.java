package dsqlsim.refit;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.Architecture.Family;
import dsqlsim.ledger.AcuRange;
import dsqlsim.ledger.DataSize;
import dsqlsim.ledger.Ledger;
import dsqlsim.ledger.Settings;
import dsqlsim.scenario.Scenario;
import dsqlsim.text.Durations;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The facts of a system that another architecture knows under other names. Each keeps its value, or gets a sentence that says why not. */
final class CarriedFacts {
    private static final String POINT_IN_TIME = "backup.point-in-time";
    private static final String CAPACITY = "engine.capacity";
    private static final String LOG_EVERY = "self-managed.log-every";

    /** The usual {@code archive_timeout} of PostgreSQL. */
    private static final String LOG_INTERVAL = "1m";

    /** The settings to add, by id. */
    final Map<String, String> settings = new LinkedHashMap<>();

    /** A sentence for each fact, without its subject. */
    final List<String> sentences = new ArrayList<>();

    private final Scenario scenario;
    private final Settings stated;
    private final Architecture to;

    CarriedFacts(Scenario scenario, Architecture to) {
        this.scenario = scenario;
        this.stated = scenario.settings();
        this.to = to;
        pointInTime();
        instanceSize();
        if (to.selfOperated() != scenario.topology().design().selfOperated()) {
            carry("data size", "backup.data-size", "self-managed.data-size");
            assumedSize();
            carry("backup interval", "backup.every", "self-managed.backup-every");
            operator();
            // These pairs differ in meaning. For example, a self-managed database also repoints its clients after a
            // failover.
            leave("backup.repoint", "self-managed.repoint");
            leave("backup.restore-bandwidth", "self-managed.restore-bandwidth");
            leave("backup.duration", "self-managed.backup-duration");
            leave("backup.retention", "self-managed.backups-kept");
            leave("backup.copy-to", "self-managed.backup-place");
        }
    }

    private void carry(String fact, String managed, String selfManaged) {
        String source = to.selfOperated() ? managed : selfManaged;
        String target = to.selfOperated() ? selfManaged : managed;
        String value = stated.text(source);
        if ((!stated.overridden(source) && !stated.overridden(managed))
                || Ledger.problem(target, value).isPresent()) {
            leave(managed, selfManaged);
        } else if (stated.overridden(target) && !stated.text(target).equals(value)) {
            sentences.add("has a " + fact + " of its own in the file (" + target + " = " + stated.text(target) + ")");
        } else {
            if (!stated.inherits(target)) {
                settings.put(target, stated.written(source));
            }
            sentences.add("has the stated " + fact + " (" + target + " = " + value + ")");
        }
    }

    private void leave(String managed, String selfManaged) {
        String source = to.selfOperated() ? managed : selfManaged;
        String target = to.selfOperated() ? selfManaged : managed;
        if (stated.overridden(source) && !stated.overridden(target)) {
            sentences.add(
                    "uses " + target + " = " + stated.text(target) + ", because " + source + " does not apply to it");
        }
    }

    /** A managed database has one setting for every decision, so it gets the slower of the operator's times. */
    private void operator() {
        String id = OperatorPolicy.DECISION_TIME;
        OperatorPolicy.selfManagedNanos(scenario)
                .filter(each -> !stated.overridden(id))
                .ifPresent(nanos -> {
                    settings.put(id, Durations.format((double)
                            Math.max(nanos, OperatorPolicy.decisionNanos(scenario, true))));
                    sentences.add("has the same operator (" + id + " = " + settings.get(id) + ")");
                });
    }

    /** The defaults of the data size differ, but both architectures must restore the same amount. That size is not billed. */
    private void assumedSize() {
        if (!stated.overridden(DataSize.SELF_MANAGED) && !stated.overridden(DataSize.ASSUMED)) {
            String size = to.selfOperated() ? "0B" : stated.text(DataSize.SELF_MANAGED);
            settings.put(DataSize.ASSUMED, size);
            sentences.add("restores as much data as the scenario's own architecture (" + DataSize.ASSUMED + " = " + size
                    + ")");
        }
    }

    /** A default size decides the cost, so it gets a sentence if the original has no such instances. */
    private void instanceSize() {
        if (hasFixedInstances(to) && !hasFixedInstances(scenario.topology().design()) && !stated.overridden(CAPACITY)) {
            sentences.add("is simulated and billed with " + stated.text(CAPACITY)
                    + " vCPUs per instance, because the scenario states no size (" + CAPACITY + ")");
        }
    }

    private boolean hasFixedInstances(Architecture architecture) {
        boolean serverless = architecture.family() == Family.DSQL
                || (architecture.family() == Family.AURORA
                        && AcuRange.of(stated).isPresent());
        return !serverless && Double.isFinite(stated.number(CAPACITY));
    }

    private void pointInTime() {
        boolean had = hasPointInTime(scenario.topology().design());
        String id = to.selfOperated() ? LOG_EVERY : POINT_IN_TIME;
        if (had && !hasPointInTime(to) && !stated.overridden(id)) {
            settings.put(id, to.selfOperated() ? LOG_INTERVAL : "on");
            if (to.selfOperated()) {
                sentences.add("archives its log, to keep point-in-time recovery (" + id + " = " + LOG_INTERVAL + ")");
            } else {
                sentences.add("has point-in-time recovery, as the scenario's own architecture has");
            }
        } else if (!had
                && to.family() == Family.AURORA
                && (stated.overridden(LOG_EVERY) || stated.overridden(POINT_IN_TIME))) {
            sentences.add("always has point-in-time recovery");
        }
    }

    private boolean hasPointInTime(Architecture architecture) {
        return architecture.selfOperated()
                ? stated.nanos(LOG_EVERY) != Long.MAX_VALUE
                : architecture.family() == Family.AURORA || stated.on(POINT_IN_TIME);
    }
}
