package dsqlsim.importer.infrastructure;

import dsqlsim.importer.infrastructure.ResourceInventory.FindingEffect;
import dsqlsim.scenario.OpenFinding.AffectedRuns;
import java.util.Locale;
import java.util.Optional;

/** The kinds of finding, each with its effect on the scenario. An open kind names the runs that it keeps from passing. */
enum FindingKind {
    NO_BACKUP_PLAN(FindingEffect.SIMULATED),
    BACKUP_EXPIRES(FindingEffect.SIMULATED),
    BACKUP_TOO_FREQUENT(FindingEffect.SIMULATED),
    BACKUP_OPTED_OUT(FindingEffect.SIMULATED),
    BACKUP_REJECTED(FindingEffect.SIMULATED),
    NO_STANDBY(FindingEffect.SIMULATED),
    NO_READER(FindingEffect.SIMULATED),
    NO_SECONDARY(FindingEffect.SIMULATED),
    PROXY_READERS(FindingEffect.SIMULATED),
    NO_HEALTH_CHECK(FindingEffect.SIMULATED),
    BLIND_HEALTH_CHECK(FindingEffect.SIMULATED),
    UNHEALTHY_STANDBY(FindingEffect.SIMULATED),
    ALARM_WITHOUT_DATA(FindingEffect.SIMULATED),
    BLIND_ALARM(FindingEffect.SIMULATED),

    NEVER_PEERED(FindingEffect.REFUSED),
    ONE_SIDED_PEERING(FindingEffect.REFUSED),
    INVALID_WITNESS(FindingEffect.REFUSED),
    REGION_WITHOUT_DSQL(FindingEffect.REFUSED),
    INVALID_RECORDS(FindingEffect.REFUSED),
    UNSUPPORTED_ALARM(FindingEffect.REFUSED),

    PARTIAL_PLAN(AffectedRuns.ALL),
    UNKNOWN_PROPERTY(AffectedRuns.ALL),
    UNKNOWN_TYPE(AffectedRuns.ALL),
    UNVERIFIED_PEER(AffectedRuns.ALL),
    NO_INSTANCE(AffectedRuns.ALL),
    UNREACHABLE_HEALTH_CHECK(AffectedRuns.ALL),
    UNVERIFIED_PARAMETER(AffectedRuns.ALL),
    READ_REPLICA(AffectedRuns.ALL),
    UNVERIFIED_ENDPOINT(AffectedRuns.OTHER_REGION),
    UNVERIFIED_NETWORK(AffectedRuns.CROSS_REGION),
    NO_FORWARDING(AffectedRuns.FORWARDING),
    UNVERIFIED_ROUTING(AffectedRuns.TRAFFIC_SWITCH),
    UNVERIFIED_PROBE(AffectedRuns.DATABASE_OUTAGE),
    UNVERIFIED_PROXY(AffectedRuns.FAILOVER),
    UNVERIFIED_BACKUP(AffectedRuns.RESTORE),
    UNVERIFIED_EXPERIMENT(AffectedRuns.EXPERIMENT),
    UNVERIFIED_HEALTH_CHECK(AffectedRuns.TRAFFIC_SWITCH),
    UNVERIFIED_STANDBY(AffectedRuns.TRAFFIC_SWITCH),
    SHALLOW_HEALTH_CHECK(AffectedRuns.PARTIAL_OUTAGE),
    UNVERIFIED_ALARM(AffectedRuns.ALARM),
    SLOW_STANDBY_CHECK(AffectedRuns.PASSED_CHECK),
    SMALL_STANDBY(AffectedRuns.FAILOVER),
    INSTANCE_ENDPOINT(AffectedRuns.FAILOVER),
    FIXED_ENDPOINT(AffectedRuns.REGION_FAILOVER),
    SMALL_SECONDARY(AffectedRuns.REGION_FAILOVER),
    VERSION_MISMATCH(AffectedRuns.REGION_FAILOVER),
    NO_STANDBY_PROXY(AffectedRuns.REGION_FAILOVER),
    ONE_ZONE(AffectedRuns.ZONE),
    SLOW_ZONE_CHECK(AffectedRuns.ZONE),
    NO_BACKUP_COPY(AffectedRuns.RESTORE),
    BACKUP_SCHEDULE_ENDS(AffectedRuns.RESTORE),

    /** No client can depend on an endpoint that fails every request in normal operation. */
    PROXY_WITHOUT_READER(FindingEffect.INFORMATIVE);

    final FindingEffect effect;

    /** The runs that an open finding affects. The other effects ignore it. */
    final AffectedRuns affects;

    FindingKind(FindingEffect effect) {
        this.effect = effect;
        this.affects = AffectedRuns.ALL;
    }

    FindingKind(AffectedRuns affects) {
        this.effect = FindingEffect.OPEN;
        this.affects = affects;
    }

    /** Returns the finding for an unknown fact about a resource. A resource without one gets a caveat. */
    static Optional<FindingKind> unverified(ResourceKind kind) {
        return Optional.ofNullable(
                switch (kind) {
                    case DSQL_CLUSTER,
                            GLOBAL_CLUSTER,
                            AURORA_CLUSTER,
                            AURORA_INSTANCE,
                            PARAMETER_GROUP,
                            INSTANCE_PARAMETER_GROUP,
                            PROXY_TARGET_GROUP -> UNVERIFIED_PARAMETER;
                    case DNS_RECORD, ACCELERATOR_GROUP -> UNVERIFIED_ROUTING;
                    case HEALTH_CHECK -> UNVERIFIED_HEALTH_CHECK;
                    case ALARM -> UNVERIFIED_ALARM;
                    case PROXY, PROXY_ENDPOINT, PROXY_TARGET -> UNVERIFIED_PROXY;
                    case BACKUP_PLAN, BACKUP_SELECTION, BACKUP_VAULT, VAULT_LOCK -> UNVERIFIED_BACKUP;
                    case EXPERIMENT -> UNVERIFIED_EXPERIMENT;
                    default -> null;
                });
    }

    /** Returns the stable name that outputs show. */
    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
