package dsqlsim.scenario;

import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A part of the real system that the scenario does not simulate: an entry of {@code imported.open}.
 *
 * @param finding the stable name of its kind
 * @param affects the runs whose real outcome it can worsen
 */
public record OpenFinding(String finding, AffectedRuns affects, String message) {
    /** The start of the id of each fault that an import makes of an FIS action. */
    public static final String EXPERIMENT_PREFIX = "fis-";

    /** The runs that depend on a part of the system. */
    public enum AffectedRuns {
        ALL,
        /** Health checks or an operator move traffic to another region. */
        TRAFFIC_SWITCH,
        /** Traffic moves, and a fault is less than the outage of a region. */
        PARTIAL_OUTAGE,
        /** A failure of the database alone moves users to another region. */
        DATABASE_OUTAGE,
        /** A failed health check passes again. */
        PASSED_CHECK,
        /** An alarm starts an action. */
        ALARM,
        /** Another instance becomes the writer, in any region. */
        FAILOVER,
        /** Another region becomes the primary. */
        REGION_FAILOVER,
        /** Users or the primary move to another region, or a workload runs outside Aurora's primary region. */
        OTHER_REGION,
        /** The same on Aurora, unless the application and the primary leave a lost region together. */
        CROSS_REGION,
        /** The same as {@link #CROSS_REGION}, if secondaries forward writes. */
        FORWARDING,
        /** A fault comes from an imported FIS experiment. */
        EXPERIMENT,
        /** A fault hits a zone. */
        ZONE,
        /** A backup is restored. */
        RESTORE,
        /** Any run, but only in the limits that conflicts between transactions can change. */
        CONFLICTS,
        /** The same limits, on an architecture with a choice of isolation levels. */
        ISOLATION;

        /** Returns true for the findings of an import of SQL. The others concern the infrastructure. */
        public boolean concernsSql() {
            return this == CONFLICTS || this == ISOLATION;
        }

        /** Returns the name in a scenario. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    static OpenFinding parse(Cursor yaml) {
        Shape<String> labels = Shape.word(
                Stream.of(AffectedRuns.values()).map(AffectedRuns::label).toList());
        return yaml.record(fields -> {
            String finding = fields.field("finding", "The kind of finding.").value(Shape.TEXT);
            String affects = fields.optional("affects", "The runs that cannot pass. Default: all.")
                    .or(AffectedRuns.ALL.label(), labels);
            return new OpenFinding(
                    finding,
                    Stream.of(AffectedRuns.values())
                            .filter(each -> each.label().equals(affects))
                            .findFirst()
                            .orElse(AffectedRuns.ALL),
                    fields.optional("message", "The resource, and what to check.")
                            .or("", Shape.TEXT));
        });
    }
}
