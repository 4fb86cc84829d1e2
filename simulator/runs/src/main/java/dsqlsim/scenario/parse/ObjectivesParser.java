package dsqlsim.scenario.parse;

import dsqlsim.fault.Disruption;
import dsqlsim.fault.Fault;
import dsqlsim.scenario.FailureObjective;
import dsqlsim.scenario.FailureObjective.Recover;
import dsqlsim.scenario.Scenario.Objective;
import dsqlsim.scenario.StateBounds;
import dsqlsim.text.UserText;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Reads {@code objectives}. */
final class ObjectivesParser {
    private static final String STANDARD_ROWS =
            "instance restart slow zone partition region failback endpoint app-outage surge migration mistake maintenance";

    private final Set<String> names = new LinkedHashSet<>(List.of(STANDARD_ROWS.split(" ", -1)));

    /** The objectives of single failures that {@link #parse} found. */
    List<FailureObjective> ofFailures = List.of();

    private final List<Fault> faults;

    ObjectivesParser(List<Fault> faults) {
        this.faults = faults.stream().filter(Objects::nonNull).toList();
        this.faults.forEach(each -> names.add(each.id()));
    }

    List<Objective> parse(Cursor yaml) {
        return yaml.record("disruption type", fields -> {
            List<Objective> objectives = new ArrayList<>();
            Objective general = objective(null, fields, new Objective(null, -1, -1, -1));
            boolean stated = !general.equals(new Objective(null, -1, -1, -1));
            for (Disruption each : Disruption.values()) {
                Cursor own = fields.optional(
                        each.label(),
                        "Objectives for faults of this disruption type. An omitted key has its general value.");
                if (own.present()) {
                    objectives.add(own.record(type -> objective(each, type, general)));
                } else if (stated) {
                    objectives.add(new Objective(
                            each,
                            general.rtoNanos(),
                            general.rpoNanos(),
                            general.withinNanos(),
                            general.servedShare(),
                            /* general= */ true,
                            general.settled(),
                            general.settled()));
                }
            }
            ofFailures = fields.optional("failures", "Objectives for single failures, by fault id or row of `assess`.")
                    .or(List.of(), each -> each.entries(this::ofFailure));
            fields.adviseOn(names, "list the objective of a single failure under 'failures'");
            return objectives;
        });
    }

    private FailureObjective ofFailure(Cursor key, Cursor value) {
        String name = key.value(Shape.TEXT);
        if (!names.contains(name)) {
            key.refuseReference(
                    "unknown failure " + UserText.quoted(name) + "; expected one of " + String.join(", ", names));
        }
        return value.record(fields -> {
            BorrowedNames.inObjective(fields);
            FailureObjective objective =
                    new FailureObjective(name, rto(fields), rpo(fields), recover(name, fields), state(fields));
            if (objective.equals(new FailureObjective(name, -1, -1, null, StateBounds.NONE))) {
                fields.reject("expected 'rto' or 'rpo', or else 'aborts' or 'latency'");
            }
            return objective;
        });
    }

    private Recover recover(String name, Cursor fields) {
        Cursor yaml = fields.optional(
                "recover",
                "`after-repair` counts the RTO from the fault's end. `before-repair` passes only if service returns without the repair.");
        List<String> labels = Stream.of(Recover.values()).map(Recover::label).toList();
        if (!yaml.present()) {
            return null;
        }
        Recover recover = Recover.values()[Math.max(0, labels.indexOf(yaml.value(Shape.word(labels))))];
        if (faults.stream().noneMatch(each -> each.id().equals(name) && Recover.appliesTo(each))) {
            yaml.reject("'recover' needs a fault of this file that has 'for' and does not repeat; "
                    + "'assess' sets it for its own rows");
        }
        return recover;
    }

    private static long rto(Cursor fields) {
        return limit(fields, "rto", "Recovery time objective: the longest acceptable downtime.");
    }

    private static long rpo(Cursor fields) {
        return limit(fields, "rpo", "Recovery point objective: the longest acceptable window of lost commits.");
    }

    private static StateBounds state(Cursor fields) {
        double aborts = fields.optional("aborts", "Highest abort rate of each workload in the settled state.")
                .or(-1.0, Shape.SHARE);
        long latency = fields.optional("latency", "Highest p99 of each workload's transactions in the settled state.")
                .or(-1L, Shape.TIME_SPAN);
        return new StateBounds(aborts < 0 ? null : (Double) aborts, latency < 0 ? null : (Double) (latency / 1e9));
    }

    private static long limit(Cursor fields, String key, String meaning) {
        Cursor limit = fields.optional(key, meaning);
        for (Disruption each : Disruption.values()) {
            limit.adviseOn(
                    List.of(each.label()), "put the type first, as in '" + each.label() + ": {" + key + ": 1m}'");
        }
        return limit.or(-1L, Shape.DURATION);
    }

    /** Reads an objective. Each omitted key has its value in {@code defaults}. */
    private static Objective objective(Disruption disruption, Cursor fields, Objective defaults) {
        BorrowedNames.inObjective(fields);
        long rto = rto(fields);
        long rpo = rpo(fields);
        long within = fields.optional(
                        "within",
                        "Extra latency up to which a request still counts as served. Default: the setting measure.served-within.")
                .or(-1L, Shape.TIME_SPAN);
        double served = served(fields.optional(
                "served",
                "Share of requests that must be served. A lower share is an outage. Default: measure.served-share."));
        return new Objective(
                        disruption,
                        rto < 0 ? defaults.rtoNanos() : rto,
                        rpo < 0 ? defaults.rpoNanos() : rpo,
                        within < 0 ? defaults.withinNanos() : within,
                        served < 0 ? defaults.servedShare() : served)
                .withStates(state(fields).or(defaults.settled()), defaults.settled());
    }

    private static double served(Cursor yaml) {
        double share = yaml.or(-1.0, Shape.SHARE);
        if (share == 0 && yaml.present()) {
            yaml.reject("'served' must be above 0%, because no outage could be detected otherwise");
        }
        return share;
    }
}
