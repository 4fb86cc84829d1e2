#Signature file v4.1
#Version 1.0

CLSS public abstract interface !annotation com.fasterxml.jackson.annotation.JacksonAnnotation
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE])
intf java.lang.annotation.Annotation

CLSS public abstract interface !annotation com.fasterxml.jackson.annotation.JsonInclude
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE, METHOD, FIELD, TYPE, PARAMETER])
innr public final static !enum Include
innr public static Value
intf java.lang.annotation.Annotation
meth public abstract !hasdefault com.fasterxml.jackson.annotation.JsonInclude$Include content()
meth public abstract !hasdefault com.fasterxml.jackson.annotation.JsonInclude$Include value()
meth public abstract !hasdefault java.lang.Class<?> contentFilter()
meth public abstract !hasdefault java.lang.Class<?> valueFilter()

CLSS public abstract interface !annotation com.fasterxml.jackson.annotation.JsonPropertyOrder
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE, TYPE, METHOD, CONSTRUCTOR, FIELD])
intf java.lang.annotation.Annotation
meth public abstract !hasdefault boolean alphabetic()
meth public abstract !hasdefault java.lang.String[] value()

CLSS public final dsqlsim.event.EventSubjects
fld public final static java.lang.String ALL_REGIONS = "all regions"
fld public final static java.lang.String BULK_WRITES = "bulk writes"
fld public final static java.lang.String BULK_WRITES_TO_ONE_RANGE = "bulk writes to one key range"
fld public final static java.lang.String CONFLICT_CHECKS = "conflict checks"
fld public final static java.lang.String MAJOR_VERSION = "major version"
fld public final static java.lang.String MINOR_VERSION = "minor version"
fld public final static java.lang.String ONE_REGION = "one region"
fld public final static java.lang.String STORAGE_READS = "storage reads"
supr java.lang.Object

CLSS public final dsqlsim.event.EventTypes
fld public final static java.lang.String AGENT_PROMOTED = "agent-promoted"
fld public final static java.lang.String ALARM_CLEARED = "alarm-cleared"
fld public final static java.lang.String ALARM_RAISED = "alarm-raised"
fld public final static java.lang.String ALARM_WITHOUT_DATA = "alarm-without-data"
fld public final static java.lang.String APPLICATION_DOWN = "application-down"
fld public final static java.lang.String APPLICATION_HEALTHY = "application-healthy"
fld public final static java.lang.String APPLICATION_UNHEALTHY = "application-unhealthy"
fld public final static java.lang.String APPLICATION_UP = "application-up"
fld public final static java.lang.String BACKUP_STORED = "backup-stored"
fld public final static java.lang.String BACKUP_UNUSABLE = "backup-unusable"
fld public final static java.lang.String BLUE_GREEN_DONE = "blue-green-done"
fld public final static java.lang.String BLUE_GREEN_ROLLED_BACK = "blue-green-rolled-back"
fld public final static java.lang.String BLUE_GREEN_STARTED = "blue-green-started"
fld public final static java.lang.String CACHE_FAILED_OVER = "cache-failed-over"
fld public final static java.lang.String CACHE_PROMOTED = "cache-promoted"
fld public final static java.lang.String CANDIDACY = "candidacy"
fld public final static java.lang.String CLIENTS_RECONFIGURED = "clients-reconfigured"
fld public final static java.lang.String CLIENTS_REPOINTED = "clients-repointed"
fld public final static java.lang.String CLUSTER_RESTORED = "cluster-restored"
fld public final static java.lang.String CLUSTER_STATE = "cluster-state"
fld public final static java.lang.String COMMITS_BLOCKED = "commits-blocked"
fld public final static java.lang.String COMMITS_UNBLOCKED = "commits-unblocked"
fld public final static java.lang.String DEAD_CONNECTION_CLOSED = "dead-connection-closed"
fld public final static java.lang.String DNS_CACHE_EXPIRED = "dns-cache-expired"
fld public final static java.lang.String ELECTED = "elected"
fld public final static java.lang.String ENDPOINT_HEALTHY = "endpoint-healthy"
fld public final static java.lang.String ENDPOINT_PUT_BACK = "endpoint-put-back"
fld public final static java.lang.String ENDPOINT_SWITCHED = "endpoint-switched"
fld public final static java.lang.String ENDPOINT_TAKEN_OUT = "endpoint-taken-out"
fld public final static java.lang.String ENDPOINT_UNHEALTHY = "endpoint-unhealthy"
fld public final static java.lang.String EVICTION_DECIDED = "eviction-decided"
fld public final static java.lang.String EVICTION_LEARNED = "eviction-learned"
fld public final static java.lang.String EVICTION_PROPOSED = "eviction-proposed"
fld public final static java.lang.String EVICTION_RACE = "eviction-race"
fld public final static java.lang.String FAILOVER_DONE = "failover-done"
fld public final static java.lang.String FAILOVER_ORDERED = "failover-ordered"
fld public final static java.lang.String FAILOVER_STARTED = "failover-started"
fld public final static java.lang.String FAILURE_DETECTED = "failure-detected"
fld public final static java.lang.String FAIL_OPEN = "fail-open"
fld public final static java.lang.String FAULT_HEALED = "fault-healed"
fld public final static java.lang.String FAULT_INJECTED = "fault-injected"
fld public final static java.lang.String FENCED = "fenced"
fld public final static java.lang.String GREEN_CAUGHT_UP = "green-caught-up"
fld public final static java.lang.String HAND_OVER = "hand-over"
fld public final static java.lang.String INSTANCE_CREATED = "instance-created"
fld public final static java.lang.String INSTANCE_ORDERED = "instance-ordered"
fld public final static java.lang.String LEADER_ELECTED = "leader-elected"
fld public final static java.lang.String LEADER_LOST = "leader-lost"
fld public final static java.lang.String LEADER_LOST_CRASH = "leader-lost-crash"
fld public final static java.lang.String LEASE_RELEASED = "lease-released"
fld public final static java.lang.String MARKER_REACHED = "marker-reached"
fld public final static java.lang.String MISTAKE_NOTICED = "mistake-noticed"
fld public final static java.lang.String OPERATION_REFUSED = "operation-refused"
fld public final static java.lang.String OPERATOR_DECIDED = "operator-decided"
fld public final static java.lang.String PART_DRAINED = "part-drained"
fld public final static java.lang.String PART_RETURNED = "part-returned"
fld public final static java.lang.String PART_SUSPECTED = "part-suspected"
fld public final static java.lang.String PRIMARY_STOPPED = "primary-stopped"
fld public final static java.lang.String PROMISE_EXPIRED = "promise-expired"
fld public final static java.lang.String PROXY_MARKED_UP = "proxy-marked-up"
fld public final static java.lang.String READER_MISSED = "reader-missed"
fld public final static java.lang.String READER_RESTARTED = "reader-restarted"
fld public final static java.lang.String READMITTED = "readmitted"
fld public final static java.lang.String READ_ONLY_CONNECTION_BYPASSED = "read-only-connection-bypassed"
fld public final static java.lang.String READ_ONLY_CONNECTION_CLOSED = "read-only-connection-closed"
fld public final static java.lang.String REBUILD_STARTED = "rebuild-started"
fld public final static java.lang.String REBUILT = "rebuilt"
fld public final static java.lang.String REGION_CAUGHT_UP = "region-caught-up"
fld public final static java.lang.String REGION_DEGRADED = "region-degraded"
fld public final static java.lang.String REGION_KEPT = "region-kept"
fld public final static java.lang.String REPAIR_ABANDONED = "repair-abandoned"
fld public final static java.lang.String REPLACEMENT_STARTED = "replacement-started"
fld public final static java.lang.String REPLAY_BEGUN = "replay-begun"
fld public final static java.lang.String REPLAY_DONE = "replay-done"
fld public final static java.lang.String REPLICA_ABANDONED = "replica-abandoned"
fld public final static java.lang.String REPLICA_ADDED = "replica-added"
fld public final static java.lang.String REPLICA_REPLACED = "replica-replaced"
fld public final static java.lang.String REPLICA_STARTED = "replica-started"
fld public final static java.lang.String REPLICA_STEP = "replica-step"
fld public final static java.lang.String REROUTED = "rerouted"
fld public final static java.lang.String RESTARTED = "restarted"
fld public final static java.lang.String RESTART_BEGUN = "restart-begun"
fld public final static java.lang.String RESTORED = "restored"
fld public final static java.lang.String RESTORE_BEGUN = "restore-begun"
fld public final static java.lang.String RESTORE_INTERRUPTED = "restore-interrupted"
fld public final static java.lang.String RESTORE_ORDERED = "restore-ordered"
fld public final static java.lang.String SCALED_UP = "scaled-up"
fld public final static java.lang.String SCALE_UP_STARTED = "scale-up-started"
fld public final static java.lang.String SNAPSHOT_KEPT = "snapshot-kept"
fld public final static java.lang.String SPLIT_DONE = "split-done"
fld public final static java.lang.String SPLIT_ROLLED_BACK = "split-rolled-back"
fld public final static java.lang.String SPLIT_STARTED = "split-started"
fld public final static java.lang.String SPLIT_STEP = "split-step"
fld public final static java.lang.String STANDBY_PROMOTED = "standby-promoted"
fld public final static java.lang.String STANDBY_READY = "standby-ready"
fld public final static java.lang.String STEPPED_DOWN = "stepped-down"
fld public final static java.lang.String SWITCHOVER_ABANDONED = "switchover-abandoned"
fld public final static java.lang.String SWITCHOVER_DONE = "switchover-done"
fld public final static java.lang.String SWITCHOVER_ORDERED = "switchover-ordered"
fld public final static java.lang.String SYNC_STANDBY_CHANGED = "sync-standby-changed"
fld public final static java.lang.String TABLE_LOCK_RELEASED = "table-lock-released"
fld public final static java.lang.String TABLE_LOCK_REQUESTED = "table-lock-requested"
fld public final static java.lang.String TABLE_LOCK_TIMED_OUT = "table-lock-timed-out"
fld public final static java.lang.String TRAFFIC_SWITCHED = "traffic-switched"
fld public final static java.lang.String TRAFFIC_SWITCH_STARTED = "traffic-switch-started"
fld public final static java.lang.String UPGRADE_DONE = "upgrade-done"
fld public final static java.lang.String UPGRADE_ROLLED_BACK = "upgrade-rolled-back"
fld public final static java.lang.String UPGRADE_STARTED = "upgrade-started"
fld public final static java.lang.String WATERMARK_RESUMED = "watermark-resumed"
fld public final static java.lang.String WRITER_PROMOTED = "writer-promoted"
fld public final static java.lang.String WRITER_STEPPED_DOWN = "writer-stepped-down"
fld public final static java.lang.String WRITES_RESUMED = "writes-resumed"
fld public final static java.lang.String WRITES_STOPPED = "writes-stopped"
fld public final static java.lang.String ZONAL_SHIFT = "zonal-shift"
fld public final static java.lang.String ZONE_REMOVED = "zone-removed"
fld public final static java.util.List<java.lang.String> ALL
supr java.lang.Object

CLSS abstract interface dsqlsim.event.package-info

CLSS public final dsqlsim.json.JsonArray
cons public init()
cons public init(java.util.Collection<?>)
meth public !varargs static dsqlsim.json.JsonArray of(java.lang.Object[])
meth public dsqlsim.json.JsonObject addObject()
meth public java.lang.String toString()
supr java.util.ArrayList<java.lang.Object>
hfds serialVersionUID

CLSS public final dsqlsim.json.JsonObject
cons public init()
meth public dsqlsim.json.JsonArray array(java.lang.String)
meth public dsqlsim.json.JsonObject object(java.lang.String)
meth public dsqlsim.json.JsonObject with(java.lang.String,java.lang.Object)
meth public java.lang.String toString()
supr java.util.LinkedHashMap<java.lang.String,java.lang.Object>
hfds serialVersionUID

CLSS abstract interface dsqlsim.json.package-info

CLSS public final dsqlsim.report.AssessmentAdvice
cons public init(java.lang.String,java.util.List<dsqlsim.report.AssessmentAdvice$RemedyOption>,java.lang.String,java.util.List<java.lang.String>,java.util.List<dsqlsim.report.AssessmentAdvice$AttainableObjective>,java.util.List<dsqlsim.report.AssessmentAdvice$UnjudgedRisk>)
cons public init(java.lang.String,java.util.List<dsqlsim.report.AssessmentAdvice$RemedyOption>,java.lang.String,java.util.List<java.lang.String>,java.util.List<dsqlsim.report.AssessmentAdvice$AttainableObjective>,java.util.List<dsqlsim.report.AssessmentAdvice$UnjudgedRisk>,double)
cons public init(java.lang.String,java.util.List<dsqlsim.report.AssessmentAdvice$RemedyOption>,java.lang.String,java.util.List<java.lang.String>,java.util.List<dsqlsim.report.AssessmentAdvice$AttainableObjective>,java.util.List<dsqlsim.report.AssessmentAdvice$UnjudgedRisk>,double,java.lang.String)
innr public final static !enum OptionMerit
innr public final static AttainableObjective
innr public final static LineEdit
innr public final static RemedyOption
innr public final static UnjudgedRisk
meth public double assumedCost()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String billedInstances()
meth public java.lang.String reason()
meth public java.lang.String rule()
meth public java.util.List<dsqlsim.report.AssessmentAdvice$AttainableObjective> attainable()
meth public java.util.List<dsqlsim.report.AssessmentAdvice$RemedyOption> options()
meth public java.util.List<dsqlsim.report.AssessmentAdvice$UnjudgedRisk> risks()
meth public java.util.List<java.lang.String> considered()
supr java.lang.Record
hfds assumedCost,attainable,billedInstances,considered,options,reason,risks,rule

CLSS public final static dsqlsim.report.AssessmentAdvice$AttainableObjective
 outer dsqlsim.report.AssessmentAdvice
cons public init(java.lang.String,java.lang.Double,java.lang.Double,java.util.List<java.lang.String>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double rpo()
meth public java.lang.Double rto()
meth public java.lang.String disruption()
meth public java.util.List<java.lang.String> impossible()
supr java.lang.Record
hfds disruption,impossible,rpo,rto

CLSS public final static dsqlsim.report.AssessmentAdvice$LineEdit
 outer dsqlsim.report.AssessmentAdvice
cons public init(int,int,java.util.List<java.lang.String>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int after()
meth public int replaces()
meth public java.util.List<java.lang.String> lines()
meth public java.util.List<java.lang.String> printed()
supr java.lang.Record
hfds after,lines,replaces

CLSS public final static !enum dsqlsim.report.AssessmentAdvice$OptionMerit
 outer dsqlsim.report.AssessmentAdvice
fld public final static dsqlsim.report.AssessmentAdvice$OptionMerit BEST_RECOVERY
fld public final static dsqlsim.report.AssessmentAdvice$OptionMerit LEAST_CHANGE
fld public final static dsqlsim.report.AssessmentAdvice$OptionMerit LOWEST_COST
meth public static dsqlsim.report.AssessmentAdvice$OptionMerit valueOf(java.lang.String)
meth public static dsqlsim.report.AssessmentAdvice$OptionMerit[] values()
supr java.lang.Enum<dsqlsim.report.AssessmentAdvice$OptionMerit>

CLSS public final static dsqlsim.report.AssessmentAdvice$RemedyOption
 outer dsqlsim.report.AssessmentAdvice
cons public init(java.util.List<dsqlsim.report.AssessmentAdvice$OptionMerit>,java.util.List<java.lang.String>,java.util.List<java.lang.String>,java.util.List<java.lang.String>,dsqlsim.report.AssessmentResult$RecommendedChanges)
cons public init(java.util.List<dsqlsim.report.AssessmentAdvice$OptionMerit>,java.util.List<java.lang.String>,java.util.List<java.lang.String>,java.util.List<java.lang.String>,dsqlsim.report.AssessmentResult$RecommendedChanges,boolean)
cons public init(java.util.List<dsqlsim.report.AssessmentAdvice$OptionMerit>,java.util.List<java.lang.String>,java.util.List<java.lang.String>,java.util.List<java.lang.String>,dsqlsim.report.AssessmentResult$RecommendedChanges,boolean,java.util.List<java.lang.String>,java.util.List<java.lang.String>)
cons public init(java.util.List<dsqlsim.report.AssessmentAdvice$OptionMerit>,java.util.List<java.lang.String>,java.util.List<java.lang.String>,java.util.List<java.lang.String>,dsqlsim.report.AssessmentResult$RecommendedChanges,boolean,java.util.List<java.lang.String>,java.util.List<java.lang.String>,java.util.List<dsqlsim.report.AssessmentAdvice$LineEdit>)
meth public boolean screened()
meth public dsqlsim.report.AssessmentResult$RecommendedChanges changed()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.report.AssessmentAdvice$LineEdit> patch()
meth public java.util.List<dsqlsim.report.AssessmentAdvice$OptionMerit> merits()
meth public java.util.List<java.lang.String> caveats()
meth public java.util.List<java.lang.String> edits()
meth public java.util.List<java.lang.String> settings()
meth public java.util.List<java.lang.String> summary()
meth public java.util.List<java.lang.String> worse()
supr java.lang.Record
hfds caveats,changed,edits,merits,patch,screened,settings,summary,worse

CLSS public final static dsqlsim.report.AssessmentAdvice$UnjudgedRisk
 outer dsqlsim.report.AssessmentAdvice
cons public init(java.util.List<java.lang.String>,java.lang.String,java.lang.String,java.lang.String,dsqlsim.report.AssessmentResult$FailureEffect,java.lang.String,dsqlsim.report.AssessmentResult$FailureEffect)
meth public dsqlsim.report.AssessmentResult$FailureEffect effect()
meth public dsqlsim.report.AssessmentResult$FailureEffect remedied()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String kind()
meth public java.lang.String objective()
meth public java.lang.String remedy()
meth public java.lang.String title()
meth public java.util.List<java.lang.String> failures()
supr java.lang.Record
hfds effect,failures,kind,objective,remedied,remedy,title

CLSS public final dsqlsim.report.AssessmentReport
meth public static dsqlsim.report.ComposedReport summary(dsqlsim.report.AssessmentResult)
meth public static java.lang.String brief(dsqlsim.report.AssessmentResult$MatrixCell)
meth public static java.lang.String header()
meth public static java.lang.String html(dsqlsim.report.AssessmentResult)
meth public static java.lang.String html(dsqlsim.report.AssessmentResult,java.util.List<java.lang.String>)
meth public static java.lang.String junit(dsqlsim.report.AssessmentResult)
meth public static java.lang.String line(dsqlsim.report.AssessmentResult$MatrixCell,boolean)
meth public static java.lang.String line(dsqlsim.report.AssessmentResult$MatrixCell,java.util.List<dsqlsim.report.StatedObjective>,boolean)
meth public static java.lang.String markdown(dsqlsim.report.AssessmentResult)
meth public static java.lang.String markdown(dsqlsim.report.AssessmentResult,java.util.List<java.lang.String>)
meth public static java.lang.String matrix(dsqlsim.report.AssessmentResult,boolean)
meth public static java.lang.String status(dsqlsim.report.AssessmentAdvice$RemedyOption)
meth public static java.lang.String status(dsqlsim.report.AssessmentResult$MatrixCell)
meth public static java.lang.String title(dsqlsim.report.AssessmentResult,dsqlsim.report.AssessmentAdvice$RemedyOption)
meth public static java.lang.String title(dsqlsim.report.AssessmentResult,dsqlsim.report.AssessmentResult$MatrixCell)
meth public static java.util.Map<java.lang.String,dsqlsim.report.ComposedReport$ReportText> facts(dsqlsim.report.AssessmentResult,dsqlsim.report.AssessmentAdvice$RemedyOption)
supr java.lang.Object

CLSS public final dsqlsim.report.AssessmentResult
cons public init(int,dsqlsim.report.RunResult$ScenarioSource,long,java.lang.String,java.lang.String,dsqlsim.report.Verdict,java.util.List<dsqlsim.report.StatedObjective>,java.util.List<dsqlsim.report.AssessmentResult$AssessedArchitecture>,java.util.List<dsqlsim.report.AssessmentResult$MatrixCell>,java.util.List<dsqlsim.report.AssessmentResult$AssessmentFinding>,dsqlsim.report.AssessmentResult$RecommendedChanges,java.util.List<dsqlsim.report.AssessmentResult$ParameterMargin>,java.util.List<java.lang.String>,java.util.List<java.lang.String>,int,java.lang.String)
cons public init(int,dsqlsim.report.RunResult$ScenarioSource,long,java.lang.String,java.lang.String,dsqlsim.report.Verdict,java.util.List<dsqlsim.report.StatedObjective>,java.util.List<dsqlsim.report.AssessmentResult$AssessedArchitecture>,java.util.List<dsqlsim.report.AssessmentResult$MatrixCell>,java.util.List<dsqlsim.report.AssessmentResult$AssessmentFinding>,dsqlsim.report.AssessmentResult$RecommendedChanges,java.util.List<dsqlsim.report.AssessmentResult$ParameterMargin>,java.util.List<java.lang.String>,java.util.List<java.lang.String>,int,java.lang.String,java.util.List<java.lang.String>,java.util.List<dsqlsim.report.CellDrill>,dsqlsim.report.AssessmentAdvice,dsqlsim.report.AssessmentResult$AssessmentCover,dsqlsim.report.BaselineChanges)
cons public init(int,dsqlsim.report.RunResult$ScenarioSource,long,java.lang.String,java.lang.String,dsqlsim.report.Verdict,java.util.List<dsqlsim.report.StatedObjective>,java.util.List<dsqlsim.report.AssessmentResult$AssessedArchitecture>,java.util.List<dsqlsim.report.AssessmentResult$MatrixCell>,java.util.List<dsqlsim.report.AssessmentResult$AssessmentFinding>,dsqlsim.report.AssessmentResult$RecommendedChanges,java.util.List<dsqlsim.report.AssessmentResult$ParameterMargin>,java.util.List<java.lang.String>,java.util.List<java.lang.String>,int,java.lang.String,java.util.List<java.lang.String>,java.util.List<dsqlsim.report.CellDrill>,dsqlsim.report.AssessmentAdvice,dsqlsim.report.AssessmentResult$AssessmentCover,dsqlsim.report.BaselineChanges,dsqlsim.report.AssessmentResult$PartialAssessment)
fld public final static int FORMAT = 1
innr public final static AssessedArchitecture
innr public final static AssessmentCover
innr public final static AssessmentFinding
innr public final static ClientGroup
innr public final static DecidingFact
innr public final static DesignPart
innr public final static FailureEffect
innr public final static MatrixCell
innr public final static ParameterMargin
innr public final static PartialAssessment
innr public final static RecommendedChanges
innr public final static ServiceCurve
innr public final static TestedRemedy
innr public final static TransactionType
meth public dsqlsim.report.AssessmentAdvice advice()
meth public dsqlsim.report.AssessmentResult forReview(dsqlsim.report.AssessmentResult$AssessmentCover,dsqlsim.report.BaselineChanges)
meth public dsqlsim.report.AssessmentResult withDrills(java.util.List<dsqlsim.report.CellDrill>)
meth public dsqlsim.report.AssessmentResult withDrills(java.util.List<dsqlsim.report.CellDrill>,java.lang.String)
meth public dsqlsim.report.AssessmentResult withRisk(dsqlsim.report.RiskResult)
meth public dsqlsim.report.AssessmentResult$AssessedArchitecture own()
meth public dsqlsim.report.AssessmentResult$AssessmentCover cover()
meth public dsqlsim.report.AssessmentResult$PartialAssessment partial()
meth public dsqlsim.report.AssessmentResult$RecommendedChanges recommendation()
meth public dsqlsim.report.AssessmentStage stage()
meth public dsqlsim.report.BaselineChanges baseline()
meth public dsqlsim.report.RunResult$ScenarioSource scenario()
meth public dsqlsim.report.Verdict verdict()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int format()
meth public int runs()
meth public java.lang.String model()
meth public java.lang.String reproduce()
meth public java.lang.String version()
meth public java.util.List<dsqlsim.report.AssessmentResult$AssessedArchitecture> architectures()
meth public java.util.List<dsqlsim.report.AssessmentResult$AssessmentFinding> findings()
meth public java.util.List<dsqlsim.report.AssessmentResult$AssessmentFinding> findingsOf(java.lang.String)
meth public java.util.List<dsqlsim.report.AssessmentResult$MatrixCell> cells()
meth public java.util.List<dsqlsim.report.AssessmentResult$MatrixCell> column(java.lang.String)
meth public java.util.List<dsqlsim.report.AssessmentResult$ParameterMargin> margins()
meth public java.util.List<dsqlsim.report.CellDrill> drills()
meth public java.util.List<dsqlsim.report.StatedObjective> objectives()
meth public java.util.List<java.lang.String> assumptions()
meth public java.util.List<java.lang.String> notTested()
meth public java.util.List<java.lang.String> qualifications()
meth public long seed()
supr java.lang.Record
hfds advice,architectures,assumptions,baseline,cells,cover,drills,findings,format,margins,model,notTested,objectives,partial,qualifications,recommendation,reproduce,runs,scenario,seed,verdict,version

CLSS public final static dsqlsim.report.AssessmentResult$AssessedArchitecture
 outer dsqlsim.report.AssessmentResult
cons public init(java.lang.String,dsqlsim.report.Verdict,java.util.List<java.lang.String>,java.lang.String,java.util.List<java.lang.String>,java.util.List<dsqlsim.report.AssessmentResult$ClientGroup>,java.util.List<dsqlsim.report.AssessmentResult$TransactionType>,java.lang.Double,java.lang.Double,dsqlsim.report.RiskResult$BoundedFigure)
cons public init(java.lang.String,dsqlsim.report.Verdict,java.util.List<java.lang.String>,java.lang.String,java.util.List<java.lang.String>,java.util.List<dsqlsim.report.AssessmentResult$ClientGroup>,java.util.List<dsqlsim.report.AssessmentResult$TransactionType>,java.lang.Double,java.lang.Double,dsqlsim.report.RiskResult$BoundedFigure,java.util.List<dsqlsim.report.AssessmentResult$DecidingFact>)
cons public init(java.lang.String,dsqlsim.report.Verdict,java.util.List<java.lang.String>,java.lang.String,java.util.List<java.lang.String>,java.util.List<dsqlsim.report.AssessmentResult$ClientGroup>,java.util.List<dsqlsim.report.AssessmentResult$TransactionType>,java.lang.Double,java.lang.Double,dsqlsim.report.RiskResult$BoundedFigure,java.util.List<dsqlsim.report.AssessmentResult$DecidingFact>,java.util.List<dsqlsim.report.AssessmentResult$DesignPart>)
meth public dsqlsim.report.RiskResult$BoundedFigure annualDowntime()
meth public dsqlsim.report.Verdict verdict()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double commitP50()
meth public java.lang.Double cost()
meth public java.lang.String name()
meth public java.lang.String witness()
meth public java.util.List<dsqlsim.report.AssessmentResult$ClientGroup> clients()
meth public java.util.List<dsqlsim.report.AssessmentResult$DecidingFact> facts()
meth public java.util.List<dsqlsim.report.AssessmentResult$DesignPart> design()
meth public java.util.List<dsqlsim.report.AssessmentResult$TransactionType> transactions()
meth public java.util.List<java.lang.String> changes()
meth public java.util.List<java.lang.String> regions()
supr java.lang.Record
hfds annualDowntime,changes,clients,commitP50,cost,design,facts,inputs,name,regions,transactions,verdict,witness

CLSS public final static dsqlsim.report.AssessmentResult$AssessmentCover
 outer dsqlsim.report.AssessmentResult
cons public init(java.lang.String,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String date()
meth public java.lang.String owner()
supr java.lang.Record
hfds date,owner

CLSS public final static dsqlsim.report.AssessmentResult$AssessmentFinding
 outer dsqlsim.report.AssessmentResult
cons public init(int,java.lang.String,java.util.List<java.lang.String>,java.lang.String,java.lang.String,java.lang.String,java.lang.String,java.lang.String,dsqlsim.report.AssessmentResult$FailureEffect,java.util.List<dsqlsim.report.AssessmentResult$TestedRemedy>)
cons public init(int,java.lang.String,java.util.List<java.lang.String>,java.lang.String,java.lang.String,java.lang.String,java.lang.String,java.lang.String,dsqlsim.report.AssessmentResult$FailureEffect,java.util.List<dsqlsim.report.AssessmentResult$TestedRemedy>,java.lang.String)
cons public init(int,java.lang.String,java.util.List<java.lang.String>,java.lang.String,java.lang.String,java.lang.String,java.lang.String,java.lang.String,dsqlsim.report.AssessmentResult$FailureEffect,java.util.List<dsqlsim.report.AssessmentResult$TestedRemedy>,java.lang.String,java.lang.String)
cons public init(int,java.lang.String,java.util.List<java.lang.String>,java.lang.String,java.lang.String,java.lang.String,java.lang.String,java.lang.String,dsqlsim.report.AssessmentResult$FailureEffect,java.util.List<dsqlsim.report.AssessmentResult$TestedRemedy>,java.lang.String,java.lang.String,dsqlsim.report.OutageEvidence$DecidingWait)
meth public dsqlsim.report.AssessmentResult$FailureEffect effect()
meth public dsqlsim.report.OutageEvidence$DecidingWait waitedFor()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int number()
meth public java.lang.String architecture()
meth public java.lang.String cause()
meth public java.lang.String evidence()
meth public java.lang.String kind()
meth public java.lang.String mechanism()
meth public java.lang.String objective()
meth public java.lang.String target()
meth public java.lang.String title()
meth public java.util.List<dsqlsim.report.AssessmentResult$TestedRemedy> remedies()
meth public java.util.List<java.lang.String> failures()
supr java.lang.Record
hfds architecture,cause,effect,evidence,failures,kind,mechanism,number,objective,remedies,target,title,waitedFor

CLSS public final static dsqlsim.report.AssessmentResult$ClientGroup
 outer dsqlsim.report.AssessmentResult
cons public init(java.lang.String,java.lang.String,java.util.List<java.lang.String>,java.util.List<java.lang.String>,java.lang.Double,int,int)
cons public init(java.lang.String,java.lang.String,java.util.List<java.lang.String>,java.util.List<java.lang.String>,java.lang.Double,int,int,java.util.Map<java.lang.String,java.lang.Integer>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int attempts()
meth public int pool()
meth public java.lang.Double timeout()
meth public java.lang.String name()
meth public java.lang.String region()
meth public java.util.List<java.lang.String> endpoints()
meth public java.util.List<java.lang.String> libraries()
meth public java.util.Map<java.lang.String,java.lang.Integer> poolByZone()
supr java.lang.Record
hfds attempts,endpoints,libraries,name,pool,poolByZone,region,timeout

CLSS public final static dsqlsim.report.AssessmentResult$DecidingFact
 outer dsqlsim.report.AssessmentResult
cons public init(java.lang.String,boolean,java.lang.String,java.util.List<java.lang.String>)
cons public init(java.lang.String,boolean,java.lang.String,java.util.List<java.lang.String>,boolean,java.lang.String)
cons public init(java.lang.String,boolean,java.lang.String,java.util.List<java.lang.String>,boolean,java.lang.String,boolean)
meth public boolean imported()
meth public boolean published()
meth public boolean stated()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String name()
meth public java.lang.String parameter()
meth public java.lang.String value()
meth public java.util.List<java.lang.String> failures()
supr java.lang.Record
hfds failures,imported,name,parameter,published,stated,value

CLSS public final static dsqlsim.report.AssessmentResult$DesignPart
 outer dsqlsim.report.AssessmentResult
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.String)
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.String,boolean)
meth public boolean unbilled()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String kind()
meth public java.lang.String label()
meth public java.lang.String region()
meth public java.lang.String text()
supr java.lang.Record
hfds kind,label,region,text,unbilled

CLSS public final static dsqlsim.report.AssessmentResult$FailureEffect
 outer dsqlsim.report.AssessmentResult
cons public init(java.lang.Double,java.lang.Double,java.lang.String,double,java.lang.Double,java.util.Map<java.lang.String,java.lang.Double>,java.lang.String,dsqlsim.report.AssessmentResult$ServiceCurve)
cons public init(java.lang.Double,java.lang.Double,java.lang.String,double,java.lang.Double,java.util.Map<java.lang.String,java.lang.Double>,java.lang.String,dsqlsim.report.AssessmentResult$ServiceCurve,dsqlsim.report.EffectDetail)
meth public double observed()
meth public dsqlsim.report.AssessmentResult$FailureEffect with(java.lang.Double,java.lang.String,dsqlsim.report.EffectDetail)
meth public dsqlsim.report.AssessmentResult$ServiceCurve service()
meth public dsqlsim.report.EffectDetail detail()
meth public dsqlsim.report.Extent dataLoss()
meth public dsqlsim.report.Extent downtime()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double back()
meth public java.lang.Double rpo()
meth public java.lang.Double rto()
meth public java.lang.String degradation()
meth public java.lang.String unknown()
meth public java.util.Map<java.lang.String,java.lang.Double> parts()
supr java.lang.Record
hfds back,degradation,detail,observed,parts,rpo,rto,service,unknown

CLSS public final static dsqlsim.report.AssessmentResult$MatrixCell
 outer dsqlsim.report.AssessmentResult
cons public init(java.lang.String,java.lang.String,java.lang.String,dsqlsim.report.Verdict,java.lang.String,java.lang.String,java.util.List<java.lang.String>,dsqlsim.report.AssessmentResult$FailureEffect,int,int)
cons public init(java.lang.String,java.lang.String,java.lang.String,dsqlsim.report.Verdict,java.lang.String,java.lang.String,java.util.List<java.lang.String>,dsqlsim.report.AssessmentResult$FailureEffect,int,int,dsqlsim.report.RunShare,dsqlsim.report.FaultResult$RecoveryRange,java.util.List<java.lang.String>)
meth public dsqlsim.report.AssessmentResult$FailureEffect effect()
meth public dsqlsim.report.FaultResult$RecoveryRange range()
meth public dsqlsim.report.RunShare share()
meth public dsqlsim.report.Verdict verdict()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int runs()
meth public int runsMet()
meth public java.lang.String architecture()
meth public java.lang.String disruption()
meth public java.lang.String failure()
meth public java.lang.String scenario()
meth public java.lang.String target()
meth public java.util.List<java.lang.String> assumed()
meth public java.util.List<java.lang.String> targets()
supr java.lang.Record
hfds architecture,assumed,disruption,effect,failure,range,runs,runsMet,scenario,share,target,targets,verdict

CLSS public final static dsqlsim.report.AssessmentResult$ParameterMargin
 outer dsqlsim.report.AssessmentResult
cons public init(java.lang.String,java.lang.String,java.lang.String,java.util.List<java.lang.String>,java.lang.String,double,double,boolean,double,java.lang.String)
cons public init(java.lang.String,java.lang.String,java.lang.String,java.util.List<java.lang.String>,java.lang.String,double,double,boolean,double,java.lang.String,boolean)
meth public boolean estimated()
meth public boolean insidePlausibleRange()
meth public boolean reversed()
meth public double assumed()
meth public double limit()
meth public double plausible()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String architecture()
meth public java.lang.String description()
meth public java.lang.String failure()
meth public java.lang.String parameter()
meth public java.lang.String scenario()
meth public java.util.List<java.lang.String> coupled()
supr java.lang.Record
hfds architecture,assumed,coupled,description,estimated,failure,limit,parameter,plausible,reversed,scenario

CLSS public final static dsqlsim.report.AssessmentResult$PartialAssessment
 outer dsqlsim.report.AssessmentResult
cons public init(dsqlsim.report.AssessmentStage,java.util.List<java.lang.String>)
meth public dsqlsim.report.AssessmentStage stage()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<java.lang.String> omitted()
supr java.lang.Record
hfds omitted,stage

CLSS public final static dsqlsim.report.AssessmentResult$RecommendedChanges
 outer dsqlsim.report.AssessmentResult
cons public init(java.util.List<java.lang.String>,dsqlsim.report.Verdict,java.lang.String,dsqlsim.report.AssessmentResult$AssessedArchitecture,java.util.List<dsqlsim.report.AssessmentResult$MatrixCell>,java.util.List<dsqlsim.report.AssessmentResult$ParameterMargin>)
meth public dsqlsim.report.AssessmentResult$AssessedArchitecture system()
meth public dsqlsim.report.Verdict verdict()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String scenario()
meth public java.util.List<dsqlsim.report.AssessmentResult$MatrixCell> cells()
meth public java.util.List<dsqlsim.report.AssessmentResult$ParameterMargin> margins()
meth public java.util.List<java.lang.String> changes()
supr java.lang.Record
hfds cells,changes,margins,scenario,system,verdict

CLSS public final static dsqlsim.report.AssessmentResult$ServiceCurve
 outer dsqlsim.report.AssessmentResult
cons public init(double,double,java.util.List<java.lang.Double>)
meth public double from()
meth public double step()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<java.lang.Double> served()
supr java.lang.Record
hfds from,served,step

CLSS public final static dsqlsim.report.AssessmentResult$TestedRemedy
 outer dsqlsim.report.AssessmentResult
cons public init(java.lang.String,dsqlsim.report.Verdict,java.lang.String,boolean,boolean,java.lang.String,dsqlsim.report.AssessmentResult$FailureEffect,java.lang.Double,java.lang.Double,java.util.List<java.lang.String>)
cons public init(java.lang.String,dsqlsim.report.Verdict,java.lang.String,boolean,boolean,java.lang.String,dsqlsim.report.AssessmentResult$FailureEffect,java.lang.Double,java.lang.Double,java.util.List<java.lang.String>,java.lang.String)
cons public init(java.lang.String,dsqlsim.report.Verdict,java.lang.String,boolean,boolean,java.lang.String,dsqlsim.report.AssessmentResult$FailureEffect,java.lang.Double,java.lang.Double,java.util.List<java.lang.String>,java.lang.String,java.util.List<java.lang.String>,java.util.List<java.lang.String>)
meth public boolean fixes()
meth public boolean recommended()
meth public dsqlsim.report.AssessmentResult$FailureEffect effect()
meth public dsqlsim.report.Verdict verdict()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double costChange()
meth public java.lang.Double latencyChange()
meth public java.lang.String breaks()
meth public java.lang.String change()
meth public java.lang.String scenario()
meth public java.lang.String stillFails()
meth public java.util.List<java.lang.String> caveats()
meth public java.util.List<java.lang.String> settings()
meth public java.util.List<java.lang.String> worse()
supr java.lang.Record
hfds breaks,caveats,change,costChange,effect,fixes,latencyChange,recommended,scenario,settings,stillFails,verdict,worse

CLSS public final static dsqlsim.report.AssessmentResult$TransactionType
 outer dsqlsim.report.AssessmentResult
cons public init(java.lang.String,java.lang.String,double,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double)
meth public double rate()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double aborted()
meth public java.lang.Double failed()
meth public java.lang.Double p50()
meth public java.lang.Double p99()
meth public java.lang.String name()
meth public java.lang.String workload()
supr java.lang.Record
hfds aborted,failed,name,p50,p99,rate,workload

CLSS public final !enum dsqlsim.report.AssessmentStage
fld public final static dsqlsim.report.AssessmentStage ADVICE
fld public final static dsqlsim.report.AssessmentStage END
fld public final static dsqlsim.report.AssessmentStage MATRIX
meth public java.lang.String label()
meth public static dsqlsim.report.AssessmentStage valueOf(java.lang.String)
meth public static dsqlsim.report.AssessmentStage[] values()
supr java.lang.Enum<dsqlsim.report.AssessmentStage>

CLSS public final dsqlsim.report.BaselineAnswer
cons public init(dsqlsim.report.BaselineAnswer$BaselineVerdict,double,java.util.List<java.lang.String>,java.util.List<java.lang.String>)
innr public final static !enum BaselineVerdict
meth public double tolerance()
meth public dsqlsim.report.BaselineAnswer$BaselineVerdict change()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<java.lang.String> improvements()
meth public java.util.List<java.lang.String> regressions()
supr java.lang.Record
hfds change,improvements,regressions,tolerance

CLSS public final static !enum dsqlsim.report.BaselineAnswer$BaselineVerdict
 outer dsqlsim.report.BaselineAnswer
fld public final static dsqlsim.report.BaselineAnswer$BaselineVerdict BETTER
fld public final static dsqlsim.report.BaselineAnswer$BaselineVerdict NOT_MEASURABLE
fld public final static dsqlsim.report.BaselineAnswer$BaselineVerdict WORSE
meth public static dsqlsim.report.BaselineAnswer$BaselineVerdict valueOf(java.lang.String)
meth public static dsqlsim.report.BaselineAnswer$BaselineVerdict[] values()
supr java.lang.Enum<dsqlsim.report.BaselineAnswer$BaselineVerdict>

CLSS public final dsqlsim.report.BaselineChanges
cons public init(java.lang.String,java.util.List<java.lang.String>,java.util.List<java.lang.String>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String version()
meth public java.util.List<java.lang.String> others()
meth public java.util.List<java.lang.String> regressions()
meth public static dsqlsim.report.BaselineChanges between(dsqlsim.report.AssessmentResult,dsqlsim.report.AssessmentResult)
supr java.lang.Record
hfds others,regressions,version

CLSS public final dsqlsim.report.CaseFindings
cons public init(dsqlsim.report.RpoExposure,dsqlsim.report.ServiceReturn)
cons public init(dsqlsim.report.RpoExposure,dsqlsim.report.ServiceReturn,dsqlsim.report.RunShare)
cons public init(dsqlsim.report.RpoExposure,dsqlsim.report.ServiceReturn,dsqlsim.report.RunShare,dsqlsim.report.Extent,dsqlsim.report.Extent,dsqlsim.report.SettledState)
fld public final static dsqlsim.report.CaseFindings NONE
meth public dsqlsim.report.CaseFindings withWorstState(java.util.List<dsqlsim.report.SettledState>)
meth public dsqlsim.report.Extent dataLoss()
meth public dsqlsim.report.Extent downtime()
meth public dsqlsim.report.RpoExposure exposure()
meth public dsqlsim.report.RunShare share()
meth public dsqlsim.report.ServiceReturn service()
meth public dsqlsim.report.SettledState settled()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public static dsqlsim.report.CaseFindings of(java.util.List<dsqlsim.report.FaultResult>)
supr java.lang.Record
hfds dataLoss,downtime,exposure,run,service,settled,share

CLSS public final dsqlsim.report.CellDrill
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.Double,java.lang.Double,dsqlsim.report.CellDrill$DrillOutcome)
innr public final static DrillOutcome
meth public boolean missed()
meth public dsqlsim.report.CellDrill$DrillOutcome measured()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double high()
meth public java.lang.Double low()
meth public java.lang.String failure()
meth public java.lang.String method()
meth public java.lang.String template()
supr java.lang.Record
hfds failure,high,low,measured,method,template

CLSS public final static dsqlsim.report.CellDrill$DrillOutcome
 outer dsqlsim.report.CellDrill
cons public init(java.lang.Double,java.lang.Double,long,dsqlsim.report.Verdict,java.lang.String,boolean,java.util.Map<java.lang.String,java.lang.String>)
cons public init(java.lang.Double,java.lang.Double,long,dsqlsim.report.Verdict,java.lang.String,boolean,java.util.Map<java.lang.String,java.lang.String>,java.util.List<java.lang.String>)
meth public boolean outside()
meth public dsqlsim.report.Verdict verdict()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double rpo()
meth public java.lang.Double rto()
meth public java.lang.String unverified()
meth public java.util.List<java.lang.String> notes()
meth public java.util.Map<java.lang.String,java.lang.String> settings()
meth public long lost()
supr java.lang.Record
hfds lost,notes,outside,rpo,rto,settings,unverified,verdict

CLSS public final dsqlsim.report.Comparison
cons public init(int,dsqlsim.report.RunResult$ScenarioSource,long,int,java.lang.String,java.lang.String,java.util.List<dsqlsim.report.WorstCase>,java.util.List<dsqlsim.report.Comparison$ComparedDesign>,java.util.List<dsqlsim.report.Comparison$LeftOut>,java.util.List<dsqlsim.report.Comparison$ComparisonRow>,java.util.List<dsqlsim.report.Comparison$PromiseResult>,java.util.List<dsqlsim.report.MetricDifference>,java.util.List<java.lang.String>,java.lang.String,java.util.List<dsqlsim.report.RunResult>)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
cons public init(int,dsqlsim.report.RunResult$ScenarioSource,long,int,java.lang.String,java.lang.String,java.util.List<dsqlsim.report.WorstCase>,java.util.List<dsqlsim.report.Comparison$ComparedDesign>,java.util.List<dsqlsim.report.Comparison$LeftOut>,java.util.List<dsqlsim.report.Comparison$ComparisonRow>,java.util.List<dsqlsim.report.Comparison$PromiseResult>,java.util.List<dsqlsim.report.MetricDifference>,java.util.List<java.lang.String>,java.lang.String,java.util.List<dsqlsim.report.RunResult>,java.util.List<dsqlsim.report.StatedObjective>,java.lang.Double,java.lang.String)
fld public final static int FORMAT = 1
innr public final static !enum PromiseVerdict
innr public final static ComparedDesign
innr public final static ComparisonRow
innr public final static LeftOut
innr public final static PromiseResult
meth public boolean isOutOfReach()
meth public dsqlsim.report.Comparison reproducedBy(java.lang.String)
meth public dsqlsim.report.Comparison with(java.util.List<dsqlsim.report.WorstCase>)
meth public dsqlsim.report.Comparison withoutPrimary()
meth public dsqlsim.report.ComparisonBuilder toBuilder()
meth public dsqlsim.report.RunResult hardest(dsqlsim.report.WorstCase)
meth public dsqlsim.report.RunResult$ScenarioSource scenario()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int format()
meth public int repeat()
meth public java.lang.Double load()
meth public java.lang.String primary()
meth public java.lang.String reproduce()
meth public java.lang.String statistic()
meth public java.lang.String version()
meth public java.lang.String workloadFingerprint()
meth public java.util.List<dsqlsim.report.Comparison$ComparedDesign> designs()
meth public java.util.List<dsqlsim.report.Comparison$ComparisonRow> table()
meth public java.util.List<dsqlsim.report.Comparison$LeftOut> leftOut()
meth public java.util.List<dsqlsim.report.Comparison$PromiseResult> promises()
meth public java.util.List<dsqlsim.report.MetricDifference> differences()
meth public java.util.List<dsqlsim.report.RunResult> hardest()
meth public java.util.List<dsqlsim.report.RunResult> results()
meth public java.util.List<dsqlsim.report.RunResult> runsOf(dsqlsim.report.WorstCase)
meth public java.util.List<dsqlsim.report.StatedObjective> objectives()
meth public java.util.List<dsqlsim.report.WorstCase> passing()
meth public java.util.List<dsqlsim.report.WorstCase> worst()
meth public java.util.List<java.lang.String> failedRegions()
meth public java.util.List<java.lang.String> notes()
meth public java.util.List<java.lang.String> warnings()
meth public long seed()
meth public static dsqlsim.report.ComparisonBuilder builder()
supr java.lang.Record
hfds designs,differences,format,leftOut,load,objectives,primary,promises,repeat,reproduce,results,scenario,seed,table,version,warnings,workloadFingerprint,worst

CLSS public final static dsqlsim.report.Comparison$ComparedDesign
 outer dsqlsim.report.Comparison
cons public init(java.lang.String,java.util.List<java.lang.String>,java.util.List<dsqlsim.report.Comparison$ComparedDesign$Meaningless>)
cons public init(java.lang.String,java.util.List<java.lang.String>,java.util.List<dsqlsim.report.Comparison$ComparedDesign$Meaningless>,java.lang.String)
innr public final static Meaningless
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String architecture()
meth public java.lang.String description()
meth public java.util.List<dsqlsim.report.Comparison$ComparedDesign$Meaningless> meaningless()
meth public java.util.List<java.lang.String> adaptations()
supr java.lang.Record
hfds adaptations,architecture,description,meaningless

CLSS public final static dsqlsim.report.Comparison$ComparedDesign$Meaningless
 outer dsqlsim.report.Comparison$ComparedDesign
cons public init(java.lang.String,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String fault()
meth public java.lang.String reason()
supr java.lang.Record
hfds fault,reason

CLSS public final static dsqlsim.report.Comparison$ComparisonRow
 outer dsqlsim.report.Comparison
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.String,java.util.List<dsqlsim.report.Comparison$ComparisonRow$Cell>,java.lang.String)
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.String,java.util.List<dsqlsim.report.Comparison$ComparisonRow$Cell>,java.lang.String,java.lang.String)
innr public final static Cell
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String basis()
meth public java.lang.String better()
meth public java.lang.String name()
meth public java.lang.String title()
meth public java.lang.String unit()
meth public java.lang.String why()
meth public java.util.List<dsqlsim.report.Comparison$ComparisonRow$Cell> cells()
supr java.lang.Record
hfds basis,better,cells,name,title,unit,why

CLSS public final static dsqlsim.report.Comparison$ComparisonRow$Cell
 outer dsqlsim.report.Comparison$ComparisonRow
cons public init(java.lang.Double,java.lang.String,boolean)
meth public boolean best()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double value()
meth public java.lang.String text()
supr java.lang.Record
hfds best,text,value

CLSS public final static dsqlsim.report.Comparison$LeftOut
 outer dsqlsim.report.Comparison
cons public init(java.lang.String,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String architecture()
meth public java.lang.String reason()
supr java.lang.Record
hfds architecture,reason

CLSS public final static dsqlsim.report.Comparison$PromiseResult
 outer dsqlsim.report.Comparison
cons public init(java.lang.String,java.lang.String,java.lang.Double,dsqlsim.report.Comparison$PromiseVerdict,java.lang.String,java.lang.String)
meth public dsqlsim.report.Comparison$PromiseVerdict verdict()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double bound()
meth public java.lang.String architecture()
meth public java.lang.String found()
meth public java.lang.String promise()
meth public java.lang.String source()
supr java.lang.Record
hfds architecture,bound,found,promise,source,verdict

CLSS public final static !enum dsqlsim.report.Comparison$PromiseVerdict
 outer dsqlsim.report.Comparison
fld public final static dsqlsim.report.Comparison$PromiseVerdict HOLDS
fld public final static dsqlsim.report.Comparison$PromiseVerdict NOT_PROMISED
fld public final static dsqlsim.report.Comparison$PromiseVerdict UNKNOWN
fld public final static dsqlsim.report.Comparison$PromiseVerdict VIOLATED
meth public java.lang.String label()
meth public static dsqlsim.report.Comparison$PromiseVerdict valueOf(java.lang.String)
meth public static dsqlsim.report.Comparison$PromiseVerdict[] values()
supr java.lang.Enum<dsqlsim.report.Comparison$PromiseVerdict>

CLSS public final dsqlsim.report.ComparisonBuilder
meth public dsqlsim.report.Comparison build()
meth public dsqlsim.report.ComparisonBuilder designs(java.util.List<dsqlsim.report.Comparison$ComparedDesign>)
meth public dsqlsim.report.ComparisonBuilder differences(java.util.List<dsqlsim.report.MetricDifference>)
meth public dsqlsim.report.ComparisonBuilder format(int)
meth public dsqlsim.report.ComparisonBuilder leftOut(java.util.List<dsqlsim.report.Comparison$LeftOut>)
meth public dsqlsim.report.ComparisonBuilder load(java.lang.Double)
meth public dsqlsim.report.ComparisonBuilder objectives(java.util.List<dsqlsim.report.StatedObjective>)
meth public dsqlsim.report.ComparisonBuilder primary(java.lang.String)
meth public dsqlsim.report.ComparisonBuilder promises(java.util.List<dsqlsim.report.Comparison$PromiseResult>)
meth public dsqlsim.report.ComparisonBuilder repeat(int)
meth public dsqlsim.report.ComparisonBuilder reproduce(java.lang.String)
meth public dsqlsim.report.ComparisonBuilder results(java.util.List<dsqlsim.report.RunResult>)
meth public dsqlsim.report.ComparisonBuilder scenario(dsqlsim.report.RunResult$ScenarioSource)
meth public dsqlsim.report.ComparisonBuilder seed(long)
meth public dsqlsim.report.ComparisonBuilder table(java.util.List<dsqlsim.report.Comparison$ComparisonRow>)
meth public dsqlsim.report.ComparisonBuilder version(java.lang.String)
meth public dsqlsim.report.ComparisonBuilder warnings(java.util.List<java.lang.String>)
meth public dsqlsim.report.ComparisonBuilder workloadFingerprint(java.lang.String)
meth public dsqlsim.report.ComparisonBuilder worst(java.util.List<dsqlsim.report.WorstCase>)
supr java.lang.Object
hfds designs,differences,format,leftOut,load,objectives,primary,promises,repeat,reproduce,results,scenario,seed,table,version,warnings,workloadFingerprint,worst

CLSS public final dsqlsim.report.ComparisonReport
meth public static dsqlsim.report.ComposedReport brief(dsqlsim.report.Comparison)
meth public static dsqlsim.report.ComposedReport brief(dsqlsim.report.Comparison,boolean)
meth public static dsqlsim.report.ComposedReport certainty(dsqlsim.report.Comparison)
meth public static dsqlsim.report.ComposedReport headline(dsqlsim.report.Comparison)
meth public static dsqlsim.report.ComposedReport of(dsqlsim.report.Comparison)
supr java.lang.Object
hfds NOTES_SHOWN,columns,comparison,designs,repeated,rows,summary
hcls DesignError

CLSS public final dsqlsim.report.ComparisonSummary
cons public init(dsqlsim.report.Comparison,boolean)
innr public final static Row
meth public boolean primaryMisses()
meth public java.lang.String headline()
meth public java.lang.String objectives()
meth public java.lang.String sentence()
meth public java.lang.String title()
meth public java.util.List<dsqlsim.report.ComparisonSummary$Row> rows()
meth public java.util.List<dsqlsim.report.ComparisonSummary$Row> rowsByFault()
meth public java.util.List<java.lang.String> causes()
meth public java.util.List<java.lang.String> guesses()
meth public java.util.List<java.lang.String> untested()
meth public static boolean knowsOutages(dsqlsim.report.RunResult)
meth public static double longestOutage(dsqlsim.report.RunResult)
meth public static java.util.List<java.lang.Double> outages(dsqlsim.report.RunResult)
meth public static java.util.List<java.lang.Double> outages(dsqlsim.report.RunResult,dsqlsim.report.FaultResult,dsqlsim.report.FaultResult$RecoveryTime)
supr java.lang.Object
hfds NOTABLE_ABORT_RATE,columns,comparison,whole,worst

CLSS public final static dsqlsim.report.ComparisonSummary$Row
 outer dsqlsim.report.ComparisonSummary
cons public init(java.lang.String,java.util.List<java.lang.String>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String title()
meth public java.util.List<java.lang.String> cells()
supr java.lang.Record
hfds cells,title

CLSS public final dsqlsim.report.ComposedReport
cons public init(dsqlsim.report.ComposedReport$ReportHead,java.util.List<dsqlsim.report.ComposedReport$Section>)
innr public abstract interface static ReportBlock
innr public final static !enum Importance
innr public final static !enum Tone
innr public final static CommandToRepeat
innr public final static FileLines
innr public final static KeyFigures
innr public final static Phrase
innr public final static Picture
innr public final static Points
innr public final static ReportHead
innr public final static ReportText
innr public final static Section
innr public final static ShareLine
innr public final static SharesOverTime
innr public final static Stretches
meth public dsqlsim.report.ComposedReport$ReportHead head()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.report.ComposedReport$Section> sections()
supr java.lang.Record
hfds FAILURES_SHOWN,TITLE_LENGTH,head,sections

CLSS public final static dsqlsim.report.ComposedReport$CommandToRepeat
 outer dsqlsim.report.ComposedReport
cons public init(java.lang.String)
intf dsqlsim.report.ComposedReport$ReportBlock
meth public dsqlsim.report.ComposedReport$ReportBlock showing(java.util.Set<dsqlsim.report.ComposedReport$Importance>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String text()
supr java.lang.Record
hfds label,text

CLSS public final static dsqlsim.report.ComposedReport$FileLines
 outer dsqlsim.report.ComposedReport
cons public init(java.util.List<java.lang.String>)
intf dsqlsim.report.ComposedReport$ReportBlock
meth public boolean isEmpty()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<java.lang.String> lines()
supr java.lang.Record
hfds lines

CLSS public final static !enum dsqlsim.report.ComposedReport$Importance
 outer dsqlsim.report.ComposedReport
fld public final static dsqlsim.report.ComposedReport$Importance BRIEF
fld public final static dsqlsim.report.ComposedReport$Importance DETAIL
fld public final static dsqlsim.report.ComposedReport$Importance FIRST
fld public final static dsqlsim.report.ComposedReport$Importance FULL
meth public static dsqlsim.report.ComposedReport$Importance valueOf(java.lang.String)
meth public static dsqlsim.report.ComposedReport$Importance[] values()
supr java.lang.Enum<dsqlsim.report.ComposedReport$Importance>

CLSS public final static dsqlsim.report.ComposedReport$KeyFigures
 outer dsqlsim.report.ComposedReport
cons public init(java.util.List<dsqlsim.report.Headline>)
cons public init(java.util.List<dsqlsim.report.Headline>,java.lang.String)
intf dsqlsim.report.ComposedReport$ReportBlock
meth public boolean isEmpty()
meth public dsqlsim.report.ComposedReport$Importance importance()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String statistic()
meth public java.util.List<dsqlsim.report.Headline> figures()
supr java.lang.Record
hfds figures,statistic

CLSS public final static dsqlsim.report.ComposedReport$Phrase
 outer dsqlsim.report.ComposedReport
cons public init(java.lang.String,dsqlsim.report.ComposedReport$Tone,java.lang.String)
meth public dsqlsim.report.ComposedReport$Tone tone()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String drawing()
meth public java.lang.String text()
supr java.lang.Record
hfds drawing,text,tone

CLSS public final static dsqlsim.report.ComposedReport$Picture
 outer dsqlsim.report.ComposedReport
cons public init(java.lang.String,java.util.List<dsqlsim.report.Plot$LegendEntry>,java.util.function.Supplier<java.lang.String>)
intf dsqlsim.report.ComposedReport$ReportBlock
meth public dsqlsim.report.ComposedReport$Importance importance()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String caption()
meth public java.util.List<dsqlsim.report.Plot$LegendEntry> legend()
meth public java.util.function.Supplier<java.lang.String> drawing()
meth public static dsqlsim.report.ComposedReport$Picture ofEndpoints(java.lang.String,dsqlsim.report.Timeline,java.util.List<dsqlsim.report.ComposedReport$Stretches>,java.util.List<double[]>)
supr java.lang.Record
hfds caption,drawing,legend

CLSS public final static dsqlsim.report.ComposedReport$Points
 outer dsqlsim.report.ComposedReport
cons public init(java.util.List<dsqlsim.report.ComposedReport$ReportText>,int)
intf dsqlsim.report.ComposedReport$ReportBlock
meth public boolean isEmpty()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int most()
meth public java.util.List<dsqlsim.report.ComposedReport$ReportText> sentences()
supr java.lang.Record
hfds most,sentences

CLSS public abstract interface static dsqlsim.report.ComposedReport$ReportBlock
 outer dsqlsim.report.ComposedReport
meth public boolean isEmpty()
meth public dsqlsim.report.ComposedReport$Importance importance()
meth public dsqlsim.report.ComposedReport$ReportBlock showing(java.util.Set<dsqlsim.report.ComposedReport$Importance>)

CLSS public final static dsqlsim.report.ComposedReport$ReportHead
 outer dsqlsim.report.ComposedReport
cons public init(java.lang.String,dsqlsim.report.ComposedReport$Tone,java.lang.String,java.lang.String,java.lang.String,java.lang.String)
cons public init(java.lang.String,dsqlsim.report.ComposedReport$Tone,java.lang.String,java.lang.String,java.lang.String,java.lang.String,java.util.List<java.lang.String>)
meth public boolean hasLongTitle()
meth public dsqlsim.report.ComposedReport$Tone tone()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String answer()
meth public java.lang.String question()
meth public java.lang.String rest()
meth public java.lang.String subject()
meth public java.lang.String summary()
meth public java.lang.String title()
meth public java.lang.String verdict()
meth public java.util.List<java.lang.String> failures()
meth public java.util.List<java.lang.String> firstFailures()
supr java.lang.Record
hfds answer,failures,question,subject,summary,tone,verdict

CLSS public final static dsqlsim.report.ComposedReport$ReportText
 outer dsqlsim.report.ComposedReport
cons public init(dsqlsim.report.ComposedReport$Importance,java.util.List<dsqlsim.report.ComposedReport$Phrase>)
intf dsqlsim.report.ComposedReport$ReportBlock
meth public dsqlsim.report.ComposedReport$Importance importance()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.report.ComposedReport$Phrase> phrases()
supr java.lang.Record
hfds importance,phrases

CLSS public final static dsqlsim.report.ComposedReport$Section
 outer dsqlsim.report.ComposedReport
cons public init(java.lang.String,java.lang.String,dsqlsim.report.ComposedReport$Importance,java.lang.String,java.util.List<dsqlsim.report.ComposedReport$ReportBlock>,int)
cons public init(java.lang.String,java.lang.String,dsqlsim.report.ComposedReport$Importance,java.lang.String,java.util.List<dsqlsim.report.ComposedReport$ReportBlock>,int,boolean)
intf dsqlsim.report.ComposedReport$ReportBlock
meth public boolean folded()
meth public boolean isEmpty()
meth public dsqlsim.report.ComposedReport$Importance titled()
meth public dsqlsim.report.ComposedReport$Section showing(java.util.Set<dsqlsim.report.ComposedReport$Importance>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int most()
meth public java.lang.String id()
meth public java.lang.String label()
meth public java.lang.String lead()
meth public java.lang.String title()
meth public java.util.List<dsqlsim.report.ComposedReport$ReportBlock> blocks()
supr java.lang.Record
hfds blocks,folded,id,lead,most,title,titled

CLSS public final static dsqlsim.report.ComposedReport$ShareLine
 outer dsqlsim.report.ComposedReport
cons public init(java.lang.String,java.util.List<java.lang.Double>,java.lang.String)
cons public init(java.lang.String,java.util.List<java.lang.Double>,java.lang.String,java.util.List<java.lang.Double>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String name()
meth public java.lang.String note()
meth public java.util.List<java.lang.Double> late()
meth public java.util.List<java.lang.Double> shares()
supr java.lang.Record
hfds late,name,note,shares

CLSS public final static dsqlsim.report.ComposedReport$SharesOverTime
 outer dsqlsim.report.ComposedReport
cons public init(java.util.List<dsqlsim.report.ComposedReport$ShareLine>,java.util.List<dsqlsim.report.ComposedReport$Stretches>)
intf dsqlsim.report.ComposedReport$ReportBlock
meth public boolean isEmpty()
meth public dsqlsim.report.ComposedReport$Importance importance()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.report.ComposedReport$ShareLine> curves()
meth public java.util.List<dsqlsim.report.ComposedReport$Stretches> marks()
supr java.lang.Record
hfds curves,marks

CLSS public final static dsqlsim.report.ComposedReport$Stretches
 outer dsqlsim.report.ComposedReport
cons public init(java.lang.String,java.util.List<double[]>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String name()
meth public java.util.List<double[]> ends()
supr java.lang.Record
hfds ends,name

CLSS public final static !enum dsqlsim.report.ComposedReport$Tone
 outer dsqlsim.report.ComposedReport
fld public final static dsqlsim.report.ComposedReport$Tone BAD
fld public final static dsqlsim.report.ComposedReport$Tone GOOD
fld public final static dsqlsim.report.ComposedReport$Tone PLAIN
fld public final static dsqlsim.report.ComposedReport$Tone SOFT
fld public final static dsqlsim.report.ComposedReport$Tone STRONG
fld public final static dsqlsim.report.ComposedReport$Tone UNSURE
meth public boolean isVerdict()
meth public java.lang.String style()
meth public static dsqlsim.report.ComposedReport$Tone valueOf(java.lang.String)
meth public static dsqlsim.report.ComposedReport$Tone[] values()
supr java.lang.Enum<dsqlsim.report.ComposedReport$Tone>

CLSS public final dsqlsim.report.Contention
cons public init(java.util.List<dsqlsim.report.Contention$TransactionAborts>,java.util.List<dsqlsim.report.Contention$TableAborts>,java.util.List<dsqlsim.report.Contention$RowAborts>,java.util.List<dsqlsim.report.Contention$PairAborts>,long)
cons public init(java.util.List<dsqlsim.report.Contention$TransactionAborts>,java.util.List<dsqlsim.report.Contention$TableAborts>,java.util.List<dsqlsim.report.Contention$RowAborts>,java.util.List<dsqlsim.report.Contention$PairAborts>,long,java.lang.Double)
fld public final static java.lang.String UNKNOWN = "(unknown)"
innr public final static PairAborts
innr public final static RowAborts
innr public final static TableAborts
innr public final static TransactionAborts
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double weight()
meth public java.util.List<dsqlsim.report.Contention$PairAborts> pairs()
meth public java.util.List<dsqlsim.report.Contention$RowAborts> rows()
meth public java.util.List<dsqlsim.report.Contention$TableAborts> tables()
meth public java.util.List<dsqlsim.report.Contention$TransactionAborts> transactions()
meth public long injected()
meth public static java.util.Optional<java.lang.String> warning(dsqlsim.report.RunResult)
supr java.lang.Record
hfds HEAVY,injected,pairs,rows,tables,transactions,weight

CLSS public final static dsqlsim.report.Contention$PairAborts
 outer dsqlsim.report.Contention
cons public init(java.lang.String,int,java.lang.String,java.lang.String,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int step()
meth public java.lang.String loser()
meth public java.lang.String table()
meth public java.lang.String winner()
meth public long aborts()
supr java.lang.Record
hfds aborts,loser,step,table,winner

CLSS public final static dsqlsim.report.Contention$RowAborts
 outer dsqlsim.report.Contention
cons public init(java.lang.String,java.util.List<java.lang.Long>,long)
cons public init(java.lang.String,java.util.List<java.lang.Long>,long,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String leader()
meth public java.lang.String table()
meth public java.util.List<java.lang.Long> key()
meth public long aborts()
supr java.lang.Record
hfds aborts,key,leader,table

CLSS public final static dsqlsim.report.Contention$TableAborts
 outer dsqlsim.report.Contention
cons public init(java.lang.String,long,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String table()
meth public long aborts()
meth public long writes()
supr java.lang.Record
hfds aborts,table,writes

CLSS public final static dsqlsim.report.Contention$TransactionAborts
 outer dsqlsim.report.Contention
cons public init(java.lang.String,java.lang.String,long,long,long,java.lang.Double,java.util.Map<java.lang.String,java.lang.Long>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double abortRate()
meth public java.lang.String name()
meth public java.lang.String workload()
meth public java.util.Map<java.lang.String,java.lang.Long> aborted()
meth public long attempts()
meth public long committed()
meth public long gaveUp()
supr java.lang.Record
hfds abortRate,aborted,attempts,committed,gaveUp,name,workload

CLSS public final dsqlsim.report.CostEstimate
cons public init(java.lang.String,double,java.lang.String,double,java.util.List<dsqlsim.report.CostEstimate$Item>)
cons public init(java.lang.String,double,java.lang.String,double,java.util.List<dsqlsim.report.CostEstimate$Item>,java.lang.Boolean)
fld public final static java.lang.String ASSUMED = ", at an assumed price"
innr public final static Item
meth public double assumedAmount()
meth public double month()
meth public double total()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Boolean backupPlan()
meth public java.lang.String basis()
meth public java.lang.String currency()
meth public java.util.List<dsqlsim.report.CostEstimate$Item> items()
supr java.lang.Record
hfds backupPlan,basis,currency,items,month,total

CLSS public final static dsqlsim.report.CostEstimate$Item
 outer dsqlsim.report.CostEstimate
cons public init(java.lang.String,double,java.lang.String,double,java.lang.String,double,java.lang.String)
cons public init(java.lang.String,double,java.lang.String,double,java.lang.String,double,java.lang.String,java.lang.String)
meth public double amount()
meth public double price()
meth public double quantity()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String from()
meth public java.lang.String name()
meth public java.lang.String priceRegion()
meth public java.lang.String setting()
meth public java.lang.String unit()
supr java.lang.Record
hfds amount,from,name,price,priceRegion,quantity,setting,unit

CLSS public final dsqlsim.report.Degradation
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.String,double,double,boolean,dsqlsim.report.Degradation$UnservedShares,dsqlsim.report.Degradation$DegradationCause)
innr public final static DegradationCause
innr public final static UnservedShares
meth public boolean commitsAreSlower()
meth public boolean ended()
meth public double from()
meth public double seconds()
meth public dsqlsim.report.Degradation$DegradationCause cause()
meth public dsqlsim.report.Degradation$UnservedShares shares()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String operation()
meth public java.lang.String region()
meth public java.lang.String text()
meth public java.lang.String transaction()
meth public java.lang.String workload()
supr java.lang.Record
hfds MOSTLY,SLOWER_COMMITS,cause,ended,from,operation,region,seconds,shares,transaction,workload

CLSS public final static dsqlsim.report.Degradation$DegradationCause
 outer dsqlsim.report.Degradation
cons public init(java.lang.String,java.lang.String,java.lang.Double,java.lang.Double)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double commitAfter()
meth public java.lang.Double commitBefore()
meth public java.lang.String kind()
meth public java.lang.String subject()
supr java.lang.Record
hfds commitAfter,commitBefore,kind,subject

CLSS public final static dsqlsim.report.Degradation$UnservedShares
 outer dsqlsim.report.Degradation
cons public init(double,double,double,double)
meth public double failed()
meth public double ofAll()
meth public double ofWorkload()
meth public double unserved()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
supr java.lang.Record
hfds failed,ofAll,ofWorkload,unserved

CLSS public final dsqlsim.report.Diff
cons public init(int,dsqlsim.report.Diff$Side,dsqlsim.report.Diff$Side,dsqlsim.report.Diff$FirstEvent,java.util.List<dsqlsim.report.MetricDifference>,dsqlsim.report.Diff$TransactionChanges,java.util.List<java.lang.String>)
fld public final static int FORMAT = 1
innr public final static FirstEvent
innr public final static Side
innr public final static TransactionChanges
meth public dsqlsim.report.Diff$FirstEvent firstEvent()
meth public dsqlsim.report.Diff$Side a()
meth public dsqlsim.report.Diff$Side b()
meth public dsqlsim.report.Diff$TransactionChanges transactions()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int format()
meth public java.util.List<dsqlsim.report.MetricDifference> metrics()
meth public java.util.List<java.lang.String> warnings()
supr java.lang.Record
hfds a,b,firstEvent,format,metrics,outcome,transactions,warnings

CLSS public final static dsqlsim.report.Diff$FirstEvent
 outer dsqlsim.report.Diff
cons public init(java.lang.Long,double,java.lang.String,java.lang.String)
meth public double at()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Long number()
meth public java.lang.String a()
meth public java.lang.String b()
supr java.lang.Record
hfds a,at,b,number

CLSS public final static dsqlsim.report.Diff$Side
 outer dsqlsim.report.Diff
cons public init(java.lang.String,java.lang.String,java.lang.String,long,java.lang.String,java.lang.String,int)
cons public init(java.lang.String,java.lang.String,java.lang.String,long,java.lang.String,java.lang.String,java.lang.String,int)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int replications()
meth public java.lang.String architecture()
meth public java.lang.String fingerprint()
meth public java.lang.String label()
meth public java.lang.String model()
meth public java.lang.String scenario()
meth public java.lang.String version()
meth public long seed()
supr java.lang.Record
hfds architecture,fingerprint,label,model,replications,scenario,seed,version

CLSS public final static dsqlsim.report.Diff$TransactionChanges
 outer dsqlsim.report.Diff
cons public init(long,long,long,long,long,long,long,long,long,long,double,java.util.List<dsqlsim.report.Diff$TransactionChanges$Changed>)
innr public final static Changed
innr public final static Fate
meth public double delaySeconds()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.report.Diff$TransactionChanges$Changed> worst()
meth public long aborted()
meth public long delayed()
meth public long failed()
meth public long gaveUp()
meth public long hastened()
meth public long matched()
meth public long onlyA()
meth public long onlyB()
meth public long rescued()
meth public long same()
supr java.lang.Record
hfds aborted,delaySeconds,delayed,failed,gaveUp,hastened,matched,onlyA,onlyB,rescued,same,worst

CLSS public final static dsqlsim.report.Diff$TransactionChanges$Changed
 outer dsqlsim.report.Diff$TransactionChanges
cons public init(java.lang.String,java.lang.String,java.lang.String,double,dsqlsim.report.Diff$TransactionChanges$Fate,dsqlsim.report.Diff$TransactionChanges$Fate)
meth public double offered()
meth public dsqlsim.report.Diff$TransactionChanges$Fate a()
meth public dsqlsim.report.Diff$TransactionChanges$Fate b()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String change()
meth public java.lang.String id()
meth public java.lang.String workload()
supr java.lang.Record
hfds a,b,change,id,offered,workload

CLSS public final static dsqlsim.report.Diff$TransactionChanges$Fate
 outer dsqlsim.report.Diff$TransactionChanges
cons public init(java.lang.String,java.lang.Double,int,java.util.List<java.lang.String>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int attempts()
meth public java.lang.Double seconds()
meth public java.lang.String outcome()
meth public java.util.List<java.lang.String> causes()
supr java.lang.Record
hfds attempts,causes,outcome,seconds

CLSS public final dsqlsim.report.DiffReport
meth public static dsqlsim.report.ComposedReport of(dsqlsim.report.Diff)
supr java.lang.Object
hfds EXPECTATION,METRICS_NAMED,METRICS_SHOWN,MIXED,TRANSACTIONS_SHOWN,diff,outcome,runs,summaries
hcls SummaryRow

CLSS public final dsqlsim.report.Downtime
cons public init(java.lang.String,int,double,double,double,double,int,int,java.util.List<java.lang.String>,java.util.Map<java.lang.String,java.lang.String>)
cons public init(java.lang.String,int,double,double,double,double,int,int,java.util.List<java.lang.String>,java.util.Map<java.lang.String,java.lang.String>,dsqlsim.report.ServiceReturn,dsqlsim.report.OutageEvidence)
cons public init(java.lang.String,int,double,double,double,double,int,int,java.util.List<java.lang.String>,java.util.Map<java.lang.String,java.lang.String>,dsqlsim.report.ServiceReturn,dsqlsim.report.OutageEvidence,java.lang.Double)
meth public boolean partial()
meth public double failed()
meth public double first()
meth public double total()
meth public double unserved()
meth public dsqlsim.report.OutageEvidence evidence()
meth public dsqlsim.report.ServiceReturn service()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int clients()
meth public int count()
meth public int hungClients()
meth public java.lang.Double longest()
meth public java.lang.String transaction()
meth public java.util.List<java.lang.String> sharedWith()
meth public java.util.Map<java.lang.String,java.lang.String> timers()
supr java.lang.Record
hfds NEARLY_ALL,clients,count,evidence,failed,first,hungClients,longest,outages,service,sharedWith,timers,total,transaction,unserved

CLSS public final dsqlsim.report.DrillFacts
cons public init(boolean,double,boolean,double,dsqlsim.report.DrillFacts$CommitAudit)
cons public init(boolean,double,boolean,double,dsqlsim.report.DrillFacts$CommitAudit,java.lang.Double,java.util.List<java.lang.String>)
innr public final static CommitAudit
meth public boolean interrupted()
meth public boolean onSchedule()
meth public double loadScale()
meth public double longestDelay()
meth public dsqlsim.report.DrillFacts$CommitAudit audit()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double rtoError()
meth public java.lang.String whyUnverified()
meth public java.util.List<java.lang.String> commands()
supr java.lang.Record
hfds audit,commands,interrupted,loadScale,longestDelay,onSchedule,rtoError

CLSS public final static dsqlsim.report.DrillFacts$CommitAudit
 outer dsqlsim.report.DrillFacts
cons public init(long,long,long,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long acknowledged()
meth public long missing()
meth public long unknownAbsent()
meth public long unknownCommitted()
supr java.lang.Record
hfds acknowledged,missing,unknownAbsent,unknownCommitted

CLSS public final dsqlsim.report.EffectDetail
cons public init(boolean,dsqlsim.report.ServiceRecovery,java.lang.Double,dsqlsim.report.EffectDetail$TransactionToll,java.lang.Long)
cons public init(boolean,dsqlsim.report.ServiceRecovery,java.lang.Double,dsqlsim.report.EffectDetail$TransactionToll,java.lang.Long,java.lang.Double,boolean,dsqlsim.report.EffectDetail$RunExtremes)
cons public init(boolean,dsqlsim.report.ServiceRecovery,java.lang.Double,dsqlsim.report.EffectDetail$TransactionToll,java.lang.Long,java.lang.Double,boolean,dsqlsim.report.EffectDetail$RunExtremes,dsqlsim.report.Extent,dsqlsim.report.Extent,dsqlsim.report.SettledState)
cons public init(boolean,dsqlsim.report.ServiceRecovery,java.lang.Double,dsqlsim.report.EffectDetail$TransactionToll,java.lang.Long,java.lang.Double,boolean,dsqlsim.report.EffectDetail$RunExtremes,dsqlsim.report.Extent,dsqlsim.report.Extent,dsqlsim.report.SettledState,java.util.Map<java.lang.String,dsqlsim.report.Extent>)
fld public final static dsqlsim.report.EffectDetail NONE
fld public final static java.lang.String UNPLACED = "the file does not say where the application runs"
innr public final static RunExtremes
innr public final static TransactionToll
meth public boolean afterMistake()
meth public boolean permanent()
meth public dsqlsim.report.EffectDetail ofCell(dsqlsim.report.ServiceRecovery,dsqlsim.report.EffectDetail$TransactionToll)
meth public dsqlsim.report.EffectDetail ofCell(dsqlsim.report.ServiceRecovery,dsqlsim.report.EffectDetail$TransactionToll,java.lang.Double,dsqlsim.report.EffectDetail$RunExtremes)
meth public dsqlsim.report.EffectDetail withDataLoss(dsqlsim.report.Extent)
meth public dsqlsim.report.EffectDetail withSettled(dsqlsim.report.SettledState)
meth public dsqlsim.report.EffectDetail$RunExtremes extremes()
meth public dsqlsim.report.EffectDetail$TransactionToll transactions()
meth public dsqlsim.report.Extent dataLoss()
meth public dsqlsim.report.Extent downtime()
meth public dsqlsim.report.ServiceRecovery application()
meth public dsqlsim.report.SettledState settled()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double abortRate()
meth public java.lang.Double failback()
meth public java.lang.Long scale()
meth public java.util.Map<java.lang.String,dsqlsim.report.Extent> workloads()
supr java.lang.Record
hfds abortRate,afterMistake,application,dataLoss,downtime,extremes,failback,permanent,scale,settled,transactions,workloads

CLSS public final static dsqlsim.report.EffectDetail$RunExtremes
 outer dsqlsim.report.EffectDetail
cons public init(java.lang.Double,java.lang.Double,int,int)
cons public init(java.lang.Double,java.lang.Double,int,int,dsqlsim.report.Extent)
meth public dsqlsim.report.Extent downtime()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int missed()
meth public int runs()
meth public java.lang.Double rpo()
meth public java.lang.Double rto()
supr java.lang.Record
hfds downtime,missed,rpo,rto,runs

CLSS public final static dsqlsim.report.EffectDetail$TransactionToll
 outer dsqlsim.report.EffectDetail
cons public init(java.lang.Long,java.lang.Long,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Long failed()
meth public java.lang.Long lost()
meth public long inDoubt()
supr java.lang.Record
hfds failed,inDoubt,lost

CLSS public final dsqlsim.report.ErrorTable
meth public static java.lang.String label(dsqlsim.report.WorkloadResult$ErrorCount)
meth public static java.lang.String sqlState(dsqlsim.report.WorkloadResult$ErrorCount)
meth public static java.util.List<dsqlsim.report.WorkloadResult$ErrorCount> errors(dsqlsim.report.RunResult)
supr java.lang.Object

CLSS public final dsqlsim.report.Exemplar
cons public init(java.lang.String,java.lang.String,java.lang.String,double,java.util.List<dsqlsim.report.Exemplar$NodeLane>,java.util.List<dsqlsim.report.Exemplar$Arrow>,java.util.List<dsqlsim.report.Exemplar$Span>,java.util.List<dsqlsim.report.Exemplar$ClockReading>,java.util.List<dsqlsim.report.Exemplar$NodeMark>,dsqlsim.report.Exemplar$Span,java.util.List<dsqlsim.report.Exemplar$Step>)
innr public final static Arrow
innr public final static ClockReading
innr public final static NodeLane
innr public final static NodeMark
innr public final static Span
innr public final static Step
meth public double at()
meth public dsqlsim.report.Exemplar$Span conflict()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String kind()
meth public java.lang.String summary()
meth public java.lang.String title()
meth public java.util.List<dsqlsim.report.Exemplar$Arrow> arrows()
meth public java.util.List<dsqlsim.report.Exemplar$ClockReading> clocks()
meth public java.util.List<dsqlsim.report.Exemplar$NodeLane> lanes()
meth public java.util.List<dsqlsim.report.Exemplar$NodeMark> marks()
meth public java.util.List<dsqlsim.report.Exemplar$Span> spans()
meth public java.util.List<dsqlsim.report.Exemplar$Step> steps()
supr java.lang.Record
hfds arrows,at,clocks,conflict,kind,lanes,marks,spans,steps,summary,title

CLSS public final static dsqlsim.report.Exemplar$Arrow
 outer dsqlsim.report.Exemplar
cons public init(int,int,double,java.lang.Double,java.lang.Double,boolean,boolean,java.lang.String,int)
meth public boolean held()
meth public boolean other()
meth public double leaves()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int from()
meth public int step()
meth public int to()
meth public java.lang.Double arrives()
meth public java.lang.Double lost()
meth public java.lang.String name()
supr java.lang.Record
hfds arrives,from,held,leaves,lost,name,other,step,to

CLSS public final static dsqlsim.report.Exemplar$ClockReading
 outer dsqlsim.report.Exemplar
cons public init(int,double,double,double,double,java.lang.String,int)
meth public double at()
meth public double earliest()
meth public double latest()
meth public double timestamp()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int lane()
meth public int step()
meth public java.lang.String what()
supr java.lang.Record
hfds at,earliest,lane,latest,step,timestamp,what

CLSS public final static dsqlsim.report.Exemplar$NodeLane
 outer dsqlsim.report.Exemplar
cons public init(java.lang.String,java.lang.String,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String node()
meth public java.lang.String place()
meth public java.lang.String role()
supr java.lang.Record
hfds node,place,role

CLSS public final static dsqlsim.report.Exemplar$NodeMark
 outer dsqlsim.report.Exemplar
cons public init(int,double,java.lang.String,int)
meth public double at()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int lane()
meth public int step()
meth public java.lang.String what()
supr java.lang.Record
hfds at,lane,step,what

CLSS public final static dsqlsim.report.Exemplar$Span
 outer dsqlsim.report.Exemplar
cons public init(int,double,double,boolean,java.lang.String,int)
meth public boolean waits()
meth public double from()
meth public double to()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int lane()
meth public int step()
meth public java.lang.String what()
supr java.lang.Record
hfds from,lane,step,to,waits,what

CLSS public final static dsqlsim.report.Exemplar$Step
 outer dsqlsim.report.Exemplar
cons public init(double,java.lang.String)
meth public double at()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String text()
supr java.lang.Record
hfds at,text

CLSS public final dsqlsim.report.ExpectationResult
cons public init(java.lang.String,java.lang.Double,dsqlsim.report.Verdict,int,java.lang.String,java.lang.String)
cons public init(java.lang.String,java.lang.Double,dsqlsim.report.Verdict,int,java.lang.String,java.lang.String,java.lang.Double)
meth public dsqlsim.report.Verdict verdict()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int line()
meth public java.lang.Double value()
meth public java.lang.Double worst()
meth public java.lang.String found()
meth public java.lang.String text()
meth public java.lang.String unit()
meth public static dsqlsim.report.ExpectationResult over(java.util.List<dsqlsim.report.ExpectationResult>)
supr java.lang.Record
hfds found,line,text,unit,value,verdict,worst

CLSS public final dsqlsim.report.Extent
cons public init(dsqlsim.report.Extent$ExtentKind,double)
innr public final static !enum ExtentKind
meth public boolean is(dsqlsim.report.Extent$ExtentKind)
meth public double seconds()
meth public dsqlsim.report.Extent untilRepair()
meth public dsqlsim.report.Extent worse(dsqlsim.report.Extent)
meth public dsqlsim.report.Extent$ExtentKind kind()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String text()
meth public static dsqlsim.report.Extent of(double,boolean)
supr java.lang.Record
hfds kind,seconds

CLSS public final static !enum dsqlsim.report.Extent$ExtentKind
 outer dsqlsim.report.Extent
fld public final static dsqlsim.report.Extent$ExtentKind AT_LEAST
fld public final static dsqlsim.report.Extent$ExtentKind MEASURED
fld public final static dsqlsim.report.Extent$ExtentKind UNTIL_REPAIR
meth public static dsqlsim.report.Extent$ExtentKind valueOf(java.lang.String)
meth public static dsqlsim.report.Extent$ExtentKind[] values()
supr java.lang.Enum<dsqlsim.report.Extent$ExtentKind>

CLSS public final dsqlsim.report.FaultDetail
cons public init(dsqlsim.report.RpoExposure,java.lang.String,dsqlsim.report.FaultDetail$FailingLoad)
cons public init(dsqlsim.report.RpoExposure,java.lang.String,dsqlsim.report.FaultDetail$FailingLoad,dsqlsim.report.ServiceRecovery)
cons public init(dsqlsim.report.RpoExposure,java.lang.String,dsqlsim.report.FaultDetail$FailingLoad,dsqlsim.report.ServiceRecovery,dsqlsim.report.SettledState,dsqlsim.report.Extent,dsqlsim.report.Extent)
cons public init(dsqlsim.report.RpoExposure,java.lang.String,dsqlsim.report.FaultDetail$FailingLoad,dsqlsim.report.ServiceRecovery,dsqlsim.report.SettledState,dsqlsim.report.Extent,dsqlsim.report.Extent,dsqlsim.report.OpenQuestions,java.util.Map<java.lang.String,java.lang.String>)
fld public final static dsqlsim.report.FaultDetail NONE
innr public final static FailingLoad
meth public dsqlsim.report.Extent dataLoss()
meth public dsqlsim.report.Extent downtime()
meth public dsqlsim.report.FaultDetail withApplication(dsqlsim.report.ServiceRecovery)
meth public dsqlsim.report.FaultDetail withDetector(java.util.Map<java.lang.String,java.lang.String>)
meth public dsqlsim.report.FaultDetail withOpen(dsqlsim.report.OpenQuestions)
meth public dsqlsim.report.FaultDetail withSettled(dsqlsim.report.SettledState)
meth public dsqlsim.report.FaultDetail$FailingLoad failingLoad()
meth public dsqlsim.report.OpenQuestions open()
meth public dsqlsim.report.OpenQuestions questions()
meth public dsqlsim.report.RpoExposure exposure()
meth public dsqlsim.report.ServiceRecovery application()
meth public dsqlsim.report.SettledState settled()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double plannedEnd()
meth public java.lang.String notCompleted()
meth public java.lang.String whyUnverified()
meth public java.lang.String whyUnverifiedBriefly()
meth public java.util.Map<java.lang.String,java.lang.String> detector()
supr java.lang.Record
hfds application,dataLoss,detector,downtime,exposure,failingLoad,notCompleted,observed,open,plannedEnd,settled

CLSS public final static dsqlsim.report.FaultDetail$FailingLoad
 outer dsqlsim.report.FaultDetail
cons public init(double,double)
cons public init(double,double,java.lang.String,java.lang.String,boolean,java.lang.String,java.lang.String)
meth public boolean queueGrows()
meth public double required()
meth public double unserved()
meth public dsqlsim.report.FaultDetail$FailingLoad withRemedy(dsqlsim.report.PoolSize)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String cause()
meth public java.lang.String clause()
meth public java.lang.String operation()
meth public java.lang.String remedy()
meth public java.lang.String sentences()
meth public java.lang.String workload()
meth public static java.util.Optional<dsqlsim.report.FaultDetail$FailingLoad> of(dsqlsim.report.RunResult)
supr java.lang.Record
hfds cause,operation,queueGrows,remedy,required,unserved,workload

CLSS public final dsqlsim.report.FaultResult
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.String,double,java.lang.Double,java.util.List<dsqlsim.report.FaultResult$FaultWindow>,java.util.List<dsqlsim.report.FaultResult$RecoveryTime>,java.util.List<dsqlsim.report.FaultResult$RecoveryTime>,dsqlsim.report.FaultResult$RecoveryPoint,dsqlsim.report.FaultResult$ObjectiveResult)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.String,double,java.lang.Double,java.util.List<dsqlsim.report.FaultResult$FaultWindow>,java.util.List<dsqlsim.report.FaultResult$RecoveryTime>,java.util.List<dsqlsim.report.FaultResult$RecoveryTime>,dsqlsim.report.FaultResult$RecoveryPoint,dsqlsim.report.FaultResult$ObjectiveResult,java.util.List<dsqlsim.report.FaultResult$RecoveryTime>,java.util.List<dsqlsim.report.FaultResult$RecoveryTime>,java.lang.String,java.lang.Double,java.lang.String)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.String,double,java.lang.Double,java.util.List<dsqlsim.report.FaultResult$FaultWindow>,java.util.List<dsqlsim.report.FaultResult$RecoveryTime>,java.util.List<dsqlsim.report.FaultResult$RecoveryTime>,dsqlsim.report.FaultResult$RecoveryPoint,dsqlsim.report.FaultResult$ObjectiveResult,java.util.List<dsqlsim.report.FaultResult$RecoveryTime>,java.util.List<dsqlsim.report.FaultResult$RecoveryTime>,java.lang.String,java.lang.Double,java.lang.String,dsqlsim.report.MistakeResult)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.String,double,java.lang.Double,java.util.List<dsqlsim.report.FaultResult$FaultWindow>,java.util.List<dsqlsim.report.FaultResult$RecoveryTime>,java.util.List<dsqlsim.report.FaultResult$RecoveryTime>,dsqlsim.report.FaultResult$RecoveryPoint,dsqlsim.report.FaultResult$ObjectiveResult,java.util.List<dsqlsim.report.FaultResult$RecoveryTime>,java.util.List<dsqlsim.report.FaultResult$RecoveryTime>,java.lang.String,java.lang.Double,java.lang.String,dsqlsim.report.MistakeResult,java.lang.String)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.String,double,java.lang.Double,java.util.List<dsqlsim.report.FaultResult$FaultWindow>,java.util.List<dsqlsim.report.FaultResult$RecoveryTime>,java.util.List<dsqlsim.report.FaultResult$RecoveryTime>,dsqlsim.report.FaultResult$RecoveryPoint,dsqlsim.report.FaultResult$ObjectiveResult,java.util.List<dsqlsim.report.FaultResult$RecoveryTime>,java.util.List<dsqlsim.report.FaultResult$RecoveryTime>,java.lang.String,java.lang.Double,java.lang.String,dsqlsim.report.MistakeResult,java.lang.String,dsqlsim.report.FaultDetail)
innr public final static FaultWindow
innr public final static LostTransaction
innr public final static ObjectiveResult
innr public final static RecoveryPoint
innr public final static RecoveryRange
innr public final static RecoveryTime
innr public final static Slower
meth public boolean leavesDamage()
meth public double at()
meth public dsqlsim.report.Extent dataLoss()
meth public dsqlsim.report.Extent downtime()
meth public dsqlsim.report.FaultDetail detail()
meth public dsqlsim.report.FaultDetail findings()
meth public dsqlsim.report.FaultResult judged(dsqlsim.report.FaultResult$ObjectiveResult)
meth public dsqlsim.report.FaultResult notStarted(java.lang.String)
meth public dsqlsim.report.FaultResult with(java.util.List<dsqlsim.report.FaultResult$RecoveryTime>)
meth public dsqlsim.report.FaultResult withExtents(dsqlsim.report.Extent,dsqlsim.report.Extent)
meth public dsqlsim.report.FaultResult withMistake(dsqlsim.report.MistakeResult)
meth public dsqlsim.report.FaultResult withoutEffect(java.lang.String)
meth public dsqlsim.report.FaultResult$ObjectiveResult objective()
meth public dsqlsim.report.FaultResult$RecoveryPoint rpo()
meth public dsqlsim.report.FaultResultBuilder toBuilder()
meth public dsqlsim.report.MistakeResult mistake()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double failingBefore()
meth public java.lang.Double healed()
meth public java.lang.String description()
meth public java.lang.String disruption()
meth public java.lang.String id()
meth public java.lang.String kind()
meth public java.lang.String noEffect()
meth public java.lang.String rtoUnknown()
meth public java.lang.String unjudged()
meth public java.util.List<dsqlsim.report.FaultResult$FaultWindow> windows()
meth public java.util.List<dsqlsim.report.FaultResult$RecoveryTime> degraded()
meth public java.util.List<dsqlsim.report.FaultResult$RecoveryTime> endpointRto()
meth public java.util.List<dsqlsim.report.FaultResult$RecoveryTime> rto()
meth public java.util.List<dsqlsim.report.FaultResult$RecoveryTime> workloadRto()
meth public static dsqlsim.report.FaultResultBuilder builder()
supr java.lang.Record
hfds at,degraded,description,detail,disruption,endpointRto,failingBefore,healed,id,kind,mistake,noEffect,objective,rpo,rto,rtoUnknown,unjudged,windows,workloadRto

CLSS public final static dsqlsim.report.FaultResult$FaultWindow
 outer dsqlsim.report.FaultResult
cons public init(double,java.lang.Double)
meth public double at()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double healed()
supr java.lang.Record
hfds at,healed

CLSS public final static dsqlsim.report.FaultResult$LostTransaction
 outer dsqlsim.report.FaultResult
cons public init(java.lang.String,java.lang.String,double,java.util.List<java.lang.String>)
meth public double acknowledged()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String id()
meth public java.lang.String workload()
meth public java.util.List<java.lang.String> keys()
supr java.lang.Record
hfds acknowledged,id,keys,workload

CLSS public final static dsqlsim.report.FaultResult$ObjectiveResult
 outer dsqlsim.report.FaultResult
cons public init(java.lang.Double,java.lang.Double,java.lang.Double,dsqlsim.report.Verdict,dsqlsim.report.Verdict,dsqlsim.report.Verdict)
cons public init(java.lang.Double,java.lang.Double,java.lang.Double,dsqlsim.report.Verdict,dsqlsim.report.Verdict,dsqlsim.report.Verdict,java.lang.Double)
meth public dsqlsim.report.Verdict rpoVerdict()
meth public dsqlsim.report.Verdict rtoVerdict()
meth public dsqlsim.report.Verdict verdict()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double rpo()
meth public java.lang.Double rto()
meth public java.lang.Double served()
meth public java.lang.Double within()
meth public static dsqlsim.report.FaultResult$ObjectiveResult over(java.util.List<dsqlsim.report.FaultResult$ObjectiveResult>)
supr java.lang.Record
hfds rpo,rpoVerdict,rto,rtoVerdict,served,verdict,within

CLSS public final static dsqlsim.report.FaultResult$RecoveryPoint
 outer dsqlsim.report.FaultResult
cons public init(long,long,java.lang.Double,boolean,java.util.List<dsqlsim.report.FaultResult$LostTransaction>)
cons public init(long,long,java.lang.Double,boolean,java.util.List<dsqlsim.report.FaultResult$LostTransaction>,long,long,java.lang.Double)
cons public init(long,long,java.lang.Double,boolean,java.util.List<dsqlsim.report.FaultResult$LostTransaction>,long,long,java.lang.Double,long)
meth public boolean allUnavailable()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double lostSeconds()
meth public java.lang.Double seconds()
meth public java.util.List<dsqlsim.report.FaultResult$LostTransaction> transactions()
meth public long diverged()
meth public long lost()
meth public long overwritten()
meth public long stillUnavailable()
meth public long unavailable()
supr java.lang.Record
hfds allUnavailable,diverged,lost,lostSeconds,overwritten,seconds,stillUnavailable,transactions,unavailable

CLSS public final static dsqlsim.report.FaultResult$RecoveryRange
 outer dsqlsim.report.FaultResult
cons public init(java.lang.Double,java.lang.Double,java.util.List<java.lang.String>)
cons public init(java.lang.Double,java.lang.Double,java.util.List<java.lang.String>,java.util.List<java.lang.String>,java.lang.Integer)
cons public init(java.lang.Double,java.lang.Double,java.util.List<java.lang.String>,java.util.List<java.lang.String>,java.lang.Integer,dsqlsim.report.WaitMargin)
cons public init(java.lang.Double,java.lang.Double,java.util.List<java.lang.String>,java.util.List<java.lang.String>,java.lang.Integer,dsqlsim.report.WaitMargin,boolean,java.util.Map<java.lang.String,java.lang.String>)
meth public boolean orLess()
meth public dsqlsim.report.WaitMargin margin()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double high()
meth public java.lang.Double low()
meth public java.lang.Integer seeds()
meth public java.lang.String coverage()
meth public java.lang.String text()
meth public java.util.List<java.lang.String> restsOn()
meth public java.util.List<java.lang.String> varied()
meth public java.util.Map<java.lang.String,java.lang.String> slowEnd()
supr java.lang.Record
hfds high,low,margin,orLess,restsOn,seeds,slowEnd,varied

CLSS public final static dsqlsim.report.FaultResult$RecoveryTime
 outer dsqlsim.report.FaultResult
cons public init(java.lang.String,java.lang.String,java.lang.Double,java.lang.Double,boolean,java.util.Map<java.lang.String,java.lang.Double>,dsqlsim.report.FaultResult$Slower)
cons public init(java.lang.String,java.lang.String,java.lang.Double,java.lang.Double,boolean,java.util.Map<java.lang.String,java.lang.Double>,dsqlsim.report.FaultResult$Slower,dsqlsim.report.FaultResult$RecoveryRange)
cons public init(java.lang.String,java.lang.String,java.lang.Double,java.lang.Double,boolean,java.util.Map<java.lang.String,java.lang.Double>,dsqlsim.report.FaultResult$Slower,dsqlsim.report.FaultResult$RecoveryRange,java.lang.Double,java.lang.String,dsqlsim.report.Downtime)
meth public boolean recovered()
meth public dsqlsim.report.Downtime downtime()
meth public dsqlsim.report.FaultResult$RecoveryRange range()
meth public dsqlsim.report.FaultResult$RecoveryTime explainedBy(dsqlsim.report.OutageEvidence)
meth public dsqlsim.report.FaultResult$RecoveryTime ranging(dsqlsim.report.FaultResult$RecoveryRange)
meth public dsqlsim.report.FaultResult$Slower slower()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double from()
meth public java.lang.Double goodWithin()
meth public java.lang.Double seconds()
meth public java.lang.String operation()
meth public java.lang.String region()
meth public java.lang.String workload()
meth public java.util.Map<java.lang.String,java.lang.Double> parts()
supr java.lang.Record
hfds downtime,from,goodWithin,operation,parts,range,recovered,region,seconds,slower,workload

CLSS public final static dsqlsim.report.FaultResult$Slower
 outer dsqlsim.report.FaultResult
cons public init(java.lang.Double,java.lang.Double)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double before()
meth public java.lang.Double since()
supr java.lang.Record
hfds before,since

CLSS public final dsqlsim.report.FaultResultBuilder
meth public dsqlsim.report.FaultResult build()
meth public dsqlsim.report.FaultResultBuilder at(double)
meth public dsqlsim.report.FaultResultBuilder degraded(java.util.List<dsqlsim.report.FaultResult$RecoveryTime>)
meth public dsqlsim.report.FaultResultBuilder description(java.lang.String)
meth public dsqlsim.report.FaultResultBuilder detail(dsqlsim.report.FaultDetail)
meth public dsqlsim.report.FaultResultBuilder disruption(java.lang.String)
meth public dsqlsim.report.FaultResultBuilder endpointRto(java.util.List<dsqlsim.report.FaultResult$RecoveryTime>)
meth public dsqlsim.report.FaultResultBuilder failingBefore(java.lang.Double)
meth public dsqlsim.report.FaultResultBuilder healed(java.lang.Double)
meth public dsqlsim.report.FaultResultBuilder id(java.lang.String)
meth public dsqlsim.report.FaultResultBuilder kind(java.lang.String)
meth public dsqlsim.report.FaultResultBuilder mistake(dsqlsim.report.MistakeResult)
meth public dsqlsim.report.FaultResultBuilder noEffect(java.lang.String)
meth public dsqlsim.report.FaultResultBuilder objective(dsqlsim.report.FaultResult$ObjectiveResult)
meth public dsqlsim.report.FaultResultBuilder rpo(dsqlsim.report.FaultResult$RecoveryPoint)
meth public dsqlsim.report.FaultResultBuilder rto(java.util.List<dsqlsim.report.FaultResult$RecoveryTime>)
meth public dsqlsim.report.FaultResultBuilder rtoUnknown(java.lang.String)
meth public dsqlsim.report.FaultResultBuilder unjudged(java.lang.String)
meth public dsqlsim.report.FaultResultBuilder windows(java.util.List<dsqlsim.report.FaultResult$FaultWindow>)
meth public dsqlsim.report.FaultResultBuilder workloadRto(java.util.List<dsqlsim.report.FaultResult$RecoveryTime>)
supr java.lang.Object
hfds at,degraded,description,detail,disruption,endpointRto,failingBefore,healed,id,kind,mistake,noEffect,objective,rpo,rto,rtoUnknown,unjudged,windows,workloadRto

CLSS public final dsqlsim.report.Figures
fld public final static java.lang.String NONE = "-"
meth public static java.lang.String count(long)
meth public static java.lang.String counted(long,java.lang.String)
meth public static java.lang.String digits(double)
meth public static java.lang.String duration(java.lang.Double)
meth public static java.lang.String moment(double)
meth public static java.lang.String rate(java.lang.Double)
meth public static java.lang.String ratio(java.lang.Double)
meth public static java.lang.String share(java.lang.Double)
meth public static java.lang.String value(java.lang.Double,java.lang.String)
supr java.lang.Object

CLSS public final dsqlsim.report.FileOutput
innr public abstract interface static Content
innr public final static UnwritableOutputException
meth public static void makeFolder(java.nio.file.Path) throws dsqlsim.report.FileOutput$UnwritableOutputException
meth public static void requireWritable(java.nio.file.Path) throws dsqlsim.report.FileOutput$UnwritableOutputException
meth public static void write(java.nio.file.Path,byte[]) throws dsqlsim.report.FileOutput$UnwritableOutputException
meth public static void write(java.nio.file.Path,dsqlsim.report.FileOutput$Content) throws dsqlsim.report.FileOutput$UnwritableOutputException
supr java.lang.Object
hfds PART

CLSS public abstract interface static dsqlsim.report.FileOutput$Content
 outer dsqlsim.report.FileOutput
 anno 0 java.lang.FunctionalInterface()
meth public abstract void writeTo(java.io.OutputStream) throws java.io.IOException

CLSS public final static dsqlsim.report.FileOutput$UnwritableOutputException
 outer dsqlsim.report.FileOutput
meth public static dsqlsim.report.FileOutput$UnwritableOutputException of(java.nio.file.Path,java.io.IOException)
supr java.io.IOException
hfds serialVersionUID

CLSS public final dsqlsim.report.Gist
meth public static java.lang.String of(dsqlsim.report.AssessmentResult$MatrixCell)
meth public static java.lang.String of(dsqlsim.report.AssessmentResult)
meth public static java.lang.String of(dsqlsim.report.RunResult)
meth public static java.util.List<java.lang.String> sentences(dsqlsim.report.RunResult)
supr java.lang.Object
hfds RECONNECT_SECONDS

CLSS public final dsqlsim.report.Headline
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.String,dsqlsim.report.ComposedReport$Tone)
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.String,dsqlsim.report.ComposedReport$Tone,java.lang.String,dsqlsim.report.PassStatus)
meth public dsqlsim.report.ComposedReport$Tone tone()
meth public dsqlsim.report.PassStatus status()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String definition()
meth public java.lang.String label()
meth public java.lang.String note()
meth public java.lang.String objective()
meth public java.lang.String value()
meth public static dsqlsim.report.ComposedReport$Tone tone(dsqlsim.report.RunResult)
meth public static java.util.List<dsqlsim.report.Headline> of(dsqlsim.report.RunResult)
supr java.lang.Record
hfds TONES,definition,label,note,objective,status,tone,value

CLSS public final dsqlsim.report.HtmlReport
meth public boolean hasDegradation()
meth public boolean hasPlaces()
meth public boolean hasTimeline()
meth public boolean isMeasured()
meth public dsqlsim.report.ComposedReport$ReportHead head()
meth public dsqlsim.report.ReportTable timeTable()
meth public dsqlsim.report.RunResult result()
meth public java.lang.String availabilityTitle()
meth public java.lang.String bucket()
meth public java.lang.String contentPolicy()
meth public java.lang.String data()
meth public java.lang.String failover()
meth public java.lang.String link()
meth public java.lang.String picture()
meth public java.lang.String places()
meth public java.lang.String placesCaption()
meth public java.lang.String placesData()
meth public java.lang.String quorum()
meth public java.lang.String spaceTime(dsqlsim.report.Exemplar)
meth public java.lang.String style()
meth public java.util.List<dsqlsim.report.ComposedReport$Section> chapters()
meth public java.util.List<dsqlsim.report.ComposedReport$Section> sections()
meth public java.util.List<dsqlsim.report.Exemplar> exemplars()
meth public java.util.List<java.lang.String> anchors(dsqlsim.report.ComposedReport$Section)
meth public java.util.List<java.lang.String> scripts()
meth public java.util.Optional<dsqlsim.report.Exemplar> normalCommit()
meth public static java.lang.String render(dsqlsim.report.RunResult)
meth public static java.lang.String render(dsqlsim.report.RunResult,java.util.List<dsqlsim.report.Exemplar>,java.util.List<dsqlsim.report.Requirement>)
meth public static java.lang.String render(dsqlsim.report.RunResult,java.util.List<dsqlsim.report.Exemplar>,java.util.List<dsqlsim.report.Requirement>,java.lang.String)
supr java.lang.Object
hfds CHART_LIBRARY,SHOWN,TIME_ROWS_MAX,chapters,exemplars,failover,library,link,moments,report,result,topology

CLSS public final dsqlsim.report.Impact
cons public init(int,dsqlsim.report.RunResult$ScenarioSource,java.lang.String,long,java.lang.String,int,int,java.util.Map<java.lang.String,java.lang.Double>,java.util.List<dsqlsim.report.Impact$Tornado>,java.util.List<dsqlsim.report.Impact$Refused>,java.lang.String)
cons public init(int,dsqlsim.report.RunResult$ScenarioSource,java.lang.String,long,java.lang.String,java.lang.String,int,int,java.util.Map<java.lang.String,java.lang.Double>,java.util.List<dsqlsim.report.Impact$Tornado>,java.util.List<dsqlsim.report.Impact$Refused>,java.lang.String)
fld public final static int FORMAT = 1
innr public final static Bar
innr public final static End
innr public final static Refused
innr public final static Tornado
meth public dsqlsim.report.RunResult$ScenarioSource scenario()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int format()
meth public int repeat()
meth public int runs()
meth public java.lang.String architecture()
meth public java.lang.String model()
meth public java.lang.String ranges()
meth public java.lang.String reproduce()
meth public java.lang.String version()
meth public java.util.List<dsqlsim.report.Impact$Refused> refused()
meth public java.util.List<dsqlsim.report.Impact$Tornado> metrics()
meth public java.util.Map<java.lang.String,java.lang.Double> base()
meth public long seed()
supr java.lang.Record
hfds architecture,base,format,metrics,model,ranges,refused,repeat,reproduce,runs,scenario,seed,summary,version

CLSS public final static dsqlsim.report.Impact$Bar
 outer dsqlsim.report.Impact
cons public init(java.lang.String,java.lang.String,java.lang.String,dsqlsim.report.Impact$End,dsqlsim.report.Impact$End,java.lang.Double)
meth public dsqlsim.report.Impact$End high()
meth public dsqlsim.report.Impact$End low()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double swing()
meth public java.lang.String confidence()
meth public java.lang.String id()
meth public java.lang.String value()
supr java.lang.Record
hfds confidence,high,id,low,swing,value

CLSS public final static dsqlsim.report.Impact$End
 outer dsqlsim.report.Impact
cons public init(java.lang.String,java.lang.Double)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double value()
meth public java.lang.String setting()
supr java.lang.Record
hfds effect,setting,value

CLSS public final static dsqlsim.report.Impact$Refused
 outer dsqlsim.report.Impact
cons public init(java.lang.String,java.lang.String,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String id()
meth public java.lang.String reason()
meth public java.lang.String setting()
supr java.lang.Record
hfds id,reason,setting

CLSS public final static dsqlsim.report.Impact$Tornado
 outer dsqlsim.report.Impact
cons public init(java.lang.String,java.lang.String,java.util.List<dsqlsim.report.Impact$Bar>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String metric()
meth public java.lang.String unit()
meth public java.util.List<dsqlsim.report.Impact$Bar> entries()
supr java.lang.Record
hfds entries,metric,unit

CLSS public final dsqlsim.report.ImpactReport
meth public static dsqlsim.report.ComposedReport of(dsqlsim.report.Impact)
meth public static java.lang.String ranges(dsqlsim.report.RunResult)
supr java.lang.Object
hfds HALF_BAR,SHOWN,impact

CLSS public final dsqlsim.report.JUnitReport
meth public static java.lang.String render(dsqlsim.report.RunResult,java.util.List<dsqlsim.report.Requirement>)
supr java.lang.Object
hcls Ending,JUnitCase

CLSS public final dsqlsim.report.Judge
meth public static dsqlsim.report.ExpectationResult closeCall(dsqlsim.report.ExpectationResult)
meth public static dsqlsim.report.ExpectationResult unverified(dsqlsim.report.ExpectationResult,java.lang.String)
meth public static dsqlsim.report.FaultResult beforeDeadline(dsqlsim.report.FaultResult,boolean)
meth public static dsqlsim.report.FaultResult closeCall(dsqlsim.report.FaultResult,boolean,boolean)
meth public static dsqlsim.report.FaultResult neverRecovers(dsqlsim.report.FaultResult)
meth public static dsqlsim.report.FaultResult qualified(dsqlsim.report.FaultResult)
meth public static dsqlsim.report.FaultResult unaudited(dsqlsim.report.FaultResult)
meth public static dsqlsim.report.FaultResult untested(dsqlsim.report.FaultResult)
meth public static dsqlsim.report.FaultResult$ObjectiveResult objective(dsqlsim.report.StatedObjective,java.lang.Double,java.lang.Double,dsqlsim.report.MeasuredRange,dsqlsim.report.MeasuredRange)
meth public static dsqlsim.report.Ruling of(dsqlsim.report.Comparison)
meth public static dsqlsim.report.Ruling of(dsqlsim.report.RunResult)
meth public static dsqlsim.report.Ruling of(dsqlsim.report.RunResult,java.util.List<dsqlsim.report.Requirement>)
meth public static dsqlsim.report.RunResult$RunVerdict replications(java.util.List<dsqlsim.report.RunResult$RunVerdict>)
meth public static dsqlsim.report.RunResult$RunVerdict run(java.util.List<dsqlsim.report.SafetyResult>,java.util.List<dsqlsim.report.ExpectationResult>,java.util.List<dsqlsim.report.FaultResult>,java.util.List<dsqlsim.report.WorkloadResult>)
meth public static dsqlsim.report.Verdict architecture(dsqlsim.report.Verdict,java.util.List<dsqlsim.report.RunResult>,boolean)
meth public static dsqlsim.report.Verdict limit(java.lang.Double,dsqlsim.report.MeasuredRange)
meth public static dsqlsim.report.Verdict objectives(java.util.List<dsqlsim.report.FaultResult>,java.util.List<dsqlsim.report.WorkloadResult>)
meth public static dsqlsim.report.Verdict rpoVerdict(dsqlsim.report.FaultResult$ObjectiveResult)
meth public static dsqlsim.report.Verdict rtoVerdict(dsqlsim.report.FaultResult$ObjectiveResult)
meth public static dsqlsim.report.Verdict verdict(dsqlsim.report.Comparison,dsqlsim.report.WorstCase)
meth public static dsqlsim.report.Verdict worst(dsqlsim.report.Verdict,dsqlsim.report.Verdict)
meth public static dsqlsim.report.Verdict worst(java.util.Collection<dsqlsim.report.Verdict>)
meth public static dsqlsim.report.Verdict worst(java.util.List<dsqlsim.report.FaultResult>,java.util.function.Function<dsqlsim.report.FaultResult$ObjectiveResult,dsqlsim.report.Verdict>)
meth public static java.lang.String subject(java.util.Map<java.lang.String,dsqlsim.report.Verdict>,java.lang.String)
meth public static java.util.List<dsqlsim.report.FaultResult> withoutUntested(java.util.List<dsqlsim.report.FaultResult>)
meth public static java.util.List<dsqlsim.report.WorstCase> passing(dsqlsim.report.Comparison)
supr java.lang.Object
hfds WORST_FIRST

CLSS public final dsqlsim.report.MarkdownReport
meth public static java.lang.String render(dsqlsim.report.ComposedReport)
supr java.lang.Object
hfds folds,text

CLSS public final dsqlsim.report.MeasuredRange
cons public init(double,double)
meth public double least()
meth public double most()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public static dsqlsim.report.MeasuredRange atLeast(double)
meth public static dsqlsim.report.MeasuredRange exactly(double)
supr java.lang.Record
hfds least,most

CLSS public final dsqlsim.report.MermaidSequence
meth public static java.lang.String render(dsqlsim.report.Exemplar)
supr java.lang.Object
hcls Line

CLSS public final dsqlsim.report.MetricDifference
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.String,java.lang.Double,java.lang.Double,java.lang.Double,dsqlsim.report.Replications$Interval)
meth public boolean real()
meth public dsqlsim.report.Replications$Interval interval()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double a()
meth public java.lang.Double b()
meth public java.lang.Double difference()
meth public java.lang.String against()
meth public java.lang.String architecture()
meth public java.lang.String name()
meth public java.lang.String unit()
supr java.lang.Record
hfds a,against,architecture,b,difference,interval,name,unit

CLSS public final dsqlsim.report.MistakeResult
cons public init(java.lang.String,dsqlsim.report.MistakeResult$RestoreResult,java.lang.String)
fld public final static java.lang.String NOT_RESTORED = "not-restored"
fld public final static java.lang.String RESTORING = "restoring"
fld public final static java.lang.String SURVIVED = "survived"
fld public final static java.lang.String UNDONE = "undone"
innr public final static RestoreResult
meth public boolean lasts()
meth public dsqlsim.report.MistakeResult$RestoreResult restore()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String rejected()
meth public java.lang.String state()
supr java.lang.Record
hfds rejected,restore,state

CLSS public final static dsqlsim.report.MistakeResult$RestoreResult
 outer dsqlsim.report.MistakeResult
cons public init(java.lang.String,double,double,java.lang.Double,double,java.lang.Double,java.lang.String)
meth public double dataBytes()
meth public double ordered()
meth public double point()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double backupEvery()
meth public java.lang.Double repointed()
meth public java.lang.String from()
meth public java.lang.String pointInTimeSetting()
supr java.lang.Record
hfds backupEvery,dataBytes,from,ordered,point,pointInTimeSetting,repointed

CLSS public final dsqlsim.report.OpenQuestions
cons public init(java.util.List<dsqlsim.report.OpenQuestions$PendingChange>,dsqlsim.report.OpenQuestions$RtoDoubt,java.lang.Double)
fld public final static dsqlsim.report.OpenQuestions NONE
innr public final static !enum RtoDoubt
innr public final static PendingChange
meth public dsqlsim.report.OpenQuestions awaiting(java.util.List<dsqlsim.report.OpenQuestions$PendingChange>)
meth public dsqlsim.report.OpenQuestions$RtoDoubt doubt()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double chanceQueue()
meth public java.util.List<dsqlsim.report.OpenQuestions$PendingChange> pending()
meth public java.util.Optional<dsqlsim.report.OpenQuestions$PendingChange> threat()
supr java.lang.Record
hfds chanceQueue,doubt,pending

CLSS public final static dsqlsim.report.OpenQuestions$PendingChange
 outer dsqlsim.report.OpenQuestions
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.Double,java.lang.Long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double due()
meth public java.lang.Long duration()
meth public java.lang.String clause()
meth public java.lang.String kind()
meth public java.lang.String setting()
meth public java.lang.String text()
supr java.lang.Record
hfds due,duration,kind,setting,text

CLSS public final static !enum dsqlsim.report.OpenQuestions$RtoDoubt
 outer dsqlsim.report.OpenQuestions
fld public final static dsqlsim.report.OpenQuestions$RtoDoubt OTHER
fld public final static dsqlsim.report.OpenQuestions$RtoDoubt TOO_SHORT
fld public final static dsqlsim.report.OpenQuestions$RtoDoubt UNDECIDED_SHARE
meth public static dsqlsim.report.OpenQuestions$RtoDoubt valueOf(java.lang.String)
meth public static dsqlsim.report.OpenQuestions$RtoDoubt[] values()
supr java.lang.Enum<dsqlsim.report.OpenQuestions$RtoDoubt>

CLSS public final dsqlsim.report.OutageEvidence
cons public init(java.util.Map<java.lang.String,java.lang.String>,java.util.List<java.lang.String>,java.util.List<java.lang.String>,java.lang.String)
cons public init(java.util.Map<java.lang.String,java.lang.String>,java.util.List<java.lang.String>,java.util.List<java.lang.String>,java.lang.String,java.util.Map<java.lang.String,java.lang.Double>,dsqlsim.report.OutageEvidence$DecidingWait)
cons public init(java.util.Map<java.lang.String,java.lang.String>,java.util.List<java.lang.String>,java.util.List<java.lang.String>,java.lang.String,java.util.Map<java.lang.String,java.lang.Double>,dsqlsim.report.OutageEvidence$DecidingWait,java.util.List<java.lang.Double>)
cons public init(java.util.Map<java.lang.String,java.lang.String>,java.util.List<java.lang.String>,java.util.List<java.lang.String>,java.lang.String,java.util.Map<java.lang.String,java.lang.Double>,dsqlsim.report.OutageEvidence$DecidingWait,java.util.List<java.lang.Double>,java.util.List<dsqlsim.report.ParameterWait>)
fld public final static java.lang.String CONNECTION_LIMIT = "connection limit"
fld public final static java.lang.String FAILOVER_ROUTING = "failover-routing"
fld public final static java.lang.String POOL = "connection pool"
fld public final static java.lang.String RECONNECT = "reconnect"
fld public final static java.lang.String REGIONAL_FAILOVER = "regional-failover"
fld public final static java.lang.String RETRY = "retry"
fld public final static java.lang.String SECOND_REGION = "second-region"
innr public final static DecidingWait
meth public dsqlsim.report.OutageEvidence$DecidingWait waitedFor()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String cause()
meth public java.util.List<dsqlsim.report.ParameterWait> waits()
meth public java.util.List<java.lang.Double> spread()
meth public java.util.List<java.lang.String> remedies()
meth public java.util.List<java.lang.String> without()
meth public java.util.Map<java.lang.String,java.lang.Double> soFar()
meth public java.util.Map<java.lang.String,java.lang.String> subjects()
supr java.lang.Record
hfds cause,remedies,soFar,spread,subjects,waitedFor,waits,without

CLSS public final static dsqlsim.report.OutageEvidence$DecidingWait
 outer dsqlsim.report.OutageEvidence
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String condition()
meth public java.lang.String phase()
meth public java.lang.String setting()
meth public java.lang.String value()
supr java.lang.Record
hfds condition,phase,replays,setting,value

CLSS public final dsqlsim.report.OutageParts
meth public static java.lang.String label(java.lang.String)
meth public static java.lang.String sum(dsqlsim.report.FaultResult$RecoveryTime)
supr java.lang.Object

CLSS public final dsqlsim.report.OutageWithoutFault
cons public init(double,double,boolean,double,java.lang.String)
meth public boolean recovered()
meth public double from()
meth public double seconds()
meth public double unserved()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String unjudged()
supr java.lang.Record
hfds from,recovered,seconds,unjudged,unserved

CLSS public final dsqlsim.report.ParameterWait
cons public init(java.lang.String,java.lang.String,java.lang.String,double,double)
cons public init(java.lang.String,java.lang.String,java.lang.String,double,double,java.lang.String,java.lang.Double)
meth public double seconds()
meth public double slack()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double longest()
meth public java.lang.String phase()
meth public java.lang.String plausible()
meth public java.lang.String setting()
meth public java.lang.String step()
supr java.lang.Record
hfds longest,phase,plausible,seconds,setting,slack,step

CLSS public final !enum dsqlsim.report.PassStatus
fld public final static dsqlsim.report.PassStatus FAIL
fld public final static dsqlsim.report.PassStatus NO_OBJECTIVES
fld public final static dsqlsim.report.PassStatus PASS
fld public final static dsqlsim.report.PassStatus UNKNOWN
meth public dsqlsim.report.ComposedReport$Tone tone()
meth public java.lang.String label()
meth public java.lang.String text()
meth public static dsqlsim.report.PassStatus of(dsqlsim.report.Comparison)
meth public static dsqlsim.report.PassStatus of(dsqlsim.report.RunResult)
meth public static dsqlsim.report.PassStatus of(dsqlsim.report.Verdict)
meth public static dsqlsim.report.PassStatus valueOf(java.lang.String)
meth public static dsqlsim.report.PassStatus[] values()
supr java.lang.Enum<dsqlsim.report.PassStatus>
hfds label,tone

CLSS public final dsqlsim.report.Plot
innr public final static LegendEntry
meth public dsqlsim.report.Plot curve(java.lang.String,java.lang.String,java.util.List<double[]>)
meth public dsqlsim.report.Plot dot(int,java.lang.String,double,java.lang.String)
meth public dsqlsim.report.Plot named(java.lang.String,java.lang.String)
meth public dsqlsim.report.Plot points(java.lang.String,java.lang.String,java.util.List<double[]>)
meth public dsqlsim.report.Plot range(int,java.lang.String,double,double)
meth public java.lang.String svg(java.lang.String)
meth public java.util.List<dsqlsim.report.Plot$LegendEntry> legend()
meth public static dsqlsim.report.Plot axes(java.lang.String,double,java.lang.String,double)
meth public static dsqlsim.report.Plot rows(java.util.List<java.lang.String>,java.lang.String,double)
supr java.lang.Object
hfds HEIGHT,LEFT,NAMES,RIGHT,ROW,TOP,WIDTH,across,bottom,left,legend,svg,up

CLSS public final static dsqlsim.report.Plot$LegendEntry
 outer dsqlsim.report.Plot
cons public init(java.lang.String,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String name()
meth public java.lang.String style()
supr java.lang.Record
hfds name,style

CLSS public final dsqlsim.report.PoolSize
cons public init(int,java.lang.String,java.lang.Integer,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int size()
meth public java.lang.Integer needed()
meth public java.lang.String limit()
meth public java.lang.String source()
supr java.lang.Record
hfds limit,needed,size,source

CLSS public final dsqlsim.report.Replications
cons public init(int,java.util.List<dsqlsim.report.Replications$Scalar>)
cons public init(int,java.util.List<dsqlsim.report.Replications$Scalar>,java.util.List<dsqlsim.report.Replications$WorstRun>)
cons public init(int,java.util.List<dsqlsim.report.Replications$Scalar>,java.util.List<dsqlsim.report.Replications$WorstRun>,java.util.Map<java.lang.String,dsqlsim.report.SettledState>)
fld public final static dsqlsim.report.Replications ONE
fld public final static int SAMPLES_MAX = 10000
innr public final static Interval
innr public final static Samples
innr public final static Scalar
innr public final static WorstRun
meth public dsqlsim.report.Replications completed(java.util.List<dsqlsim.report.Replications$WorstRun>,java.util.Map<java.lang.String,dsqlsim.report.SettledState>,dsqlsim.report.RunEstimate)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int count()
meth public java.util.List<dsqlsim.report.Replications$Scalar> scalars()
meth public java.util.List<dsqlsim.report.Replications$Scalar> varied()
meth public java.util.List<dsqlsim.report.Replications$WorstRun> worst()
meth public java.util.Map<java.lang.String,dsqlsim.report.SettledState> settled()
supr java.lang.Record
hfds count,scalars,settled,summary,worst

CLSS public final static dsqlsim.report.Replications$Interval
 outer dsqlsim.report.Replications
cons public init(java.lang.Double,java.lang.Double)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double high()
meth public java.lang.Double low()
supr java.lang.Record
hfds high,low

CLSS public final static dsqlsim.report.Replications$Samples
 outer dsqlsim.report.Replications
intf java.util.RandomAccess
meth public double[] sorted()
meth public int size()
meth public java.lang.Double get(int)
meth public static dsqlsim.report.Replications$Samples of(double[],int)
supr java.util.AbstractList<java.lang.Double>
hfds values

CLSS public final static dsqlsim.report.Replications$Scalar
 outer dsqlsim.report.Replications
cons public init(java.lang.String,int,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,dsqlsim.report.Replications$Interval,java.util.List<java.lang.Double>)
cons public init(java.lang.String,java.lang.String,int,int,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,dsqlsim.report.Replications$Interval,java.util.List<java.lang.Double>)
meth public dsqlsim.report.Replications$Interval interval()
meth public dsqlsim.report.Replications$Scalar within(dsqlsim.report.Replications$Interval)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int count()
meth public int never()
meth public java.lang.Double max()
meth public java.lang.Double mean()
meth public java.lang.Double min()
meth public java.lang.Double p50()
meth public java.lang.Double p90()
meth public java.lang.Double p95()
meth public java.lang.Double p99()
meth public java.lang.Double sd()
meth public java.lang.String name()
meth public java.lang.String unit()
meth public java.util.List<java.lang.Double> values()
supr java.lang.Record
hfds count,interval,max,mean,min,name,never,p50,p90,p95,p99,sd,unit,values

CLSS public final static dsqlsim.report.Replications$WorstRun
 outer dsqlsim.report.Replications
cons public init(java.lang.String,long,dsqlsim.report.FaultResult$RecoveryTime)
meth public dsqlsim.report.FaultResult$RecoveryTime rto()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String fault()
meth public long seed()
supr java.lang.Record
hfds fault,rto,seed

CLSS public final !enum dsqlsim.report.ReportFormat
fld public final static dsqlsim.report.ReportFormat CSV
fld public final static dsqlsim.report.ReportFormat HTML
fld public final static dsqlsim.report.ReportFormat JSON
fld public final static dsqlsim.report.ReportFormat JUNIT
fld public final static dsqlsim.report.ReportFormat MARKDOWN
fld public final static dsqlsim.report.ReportFormat NOTE
fld public final static dsqlsim.report.ReportFormat PICTURE
fld public final static java.util.List<dsqlsim.report.ReportFormat> SHARED
innr public final static CsvReport
meth public byte[] bytes(dsqlsim.report.Comparison)
meth public byte[] bytes(dsqlsim.report.RunResult)
meth public byte[] bytes(dsqlsim.report.RunResult,java.util.List<dsqlsim.report.Exemplar>,java.util.List<dsqlsim.report.Requirement>)
meth public java.lang.String fileName()
meth public static dsqlsim.report.ReportFormat valueOf(java.lang.String)
meth public static dsqlsim.report.ReportFormat[] values()
supr java.lang.Enum<dsqlsim.report.ReportFormat>
hfds fileName
hcls AnswerNote

CLSS public final static dsqlsim.report.ReportFormat$CsvReport
 outer dsqlsim.report.ReportFormat
meth public static java.lang.String render(dsqlsim.report.RunResult)
supr java.lang.Object

CLSS public final dsqlsim.report.ReportPage
meth public boolean explainsItself()
meth public dsqlsim.report.ComposedReport$ReportHead head()
meth public java.lang.String contentPolicy()
meth public java.lang.String link()
meth public java.lang.String style()
meth public java.lang.String title()
meth public java.lang.String version()
meth public java.util.List<dsqlsim.report.ComposedReport$Section> sections()
meth public static java.lang.String render(dsqlsim.report.ComposedReport,java.lang.String)
meth public static java.lang.String render(dsqlsim.report.ComposedReport,java.lang.String,java.lang.String)
supr java.lang.Object
hfds link,report,version
hcls Template

CLSS public final dsqlsim.report.ReportTable
cons public init(dsqlsim.report.ComposedReport$Importance,java.lang.String,java.util.List<dsqlsim.report.ReportTable$TableColumn>,java.util.List<java.util.List<dsqlsim.report.ComposedReport$ReportText>>,int,boolean)
cons public init(dsqlsim.report.ComposedReport$Importance,java.lang.String,java.util.List<dsqlsim.report.ReportTable$TableColumn>,java.util.List<java.util.List<dsqlsim.report.ComposedReport$ReportText>>,int,boolean,boolean)
innr public final static !enum CellKind
innr public final static TableColumn
intf dsqlsim.report.ComposedReport$ReportBlock
meth public boolean alike()
meth public boolean isEmpty()
meth public boolean records()
meth public dsqlsim.report.ComposedReport$Importance importance()
meth public dsqlsim.report.ReportTable showing(java.util.Set<dsqlsim.report.ComposedReport$Importance>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int most()
meth public java.lang.String title()
meth public java.util.List<dsqlsim.report.ReportTable$TableColumn> columns()
meth public java.util.List<java.util.List<dsqlsim.report.ComposedReport$ReportText>> rows()
supr java.lang.Record
hfds alike,columns,importance,most,records,rows,title

CLSS public final static !enum dsqlsim.report.ReportTable$CellKind
 outer dsqlsim.report.ReportTable
fld public final static dsqlsim.report.ReportTable$CellKind CODE
fld public final static dsqlsim.report.ReportTable$CellKind FIGURE
fld public final static dsqlsim.report.ReportTable$CellKind NAME
fld public final static dsqlsim.report.ReportTable$CellKind PROSE
meth public java.lang.String style()
meth public static dsqlsim.report.ReportTable$CellKind valueOf(java.lang.String)
meth public static dsqlsim.report.ReportTable$CellKind[] values()
supr java.lang.Enum<dsqlsim.report.ReportTable$CellKind>

CLSS public final static dsqlsim.report.ReportTable$TableColumn
 outer dsqlsim.report.ReportTable
cons public init(java.lang.String,dsqlsim.report.ReportTable$CellKind,dsqlsim.report.ComposedReport$Importance)
meth public dsqlsim.report.ComposedReport$Importance importance()
meth public dsqlsim.report.ReportTable$CellKind kind()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String title()
supr java.lang.Record
hfds importance,kind,title

CLSS public final dsqlsim.report.Requirement
cons public init(java.lang.String,java.util.List<java.lang.String>)
cons public init(java.lang.String,java.util.List<java.lang.String>,boolean)
meth public boolean isMet()
meth public boolean judgesSystem()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String name()
meth public java.util.List<java.lang.String> unmet()
supr java.lang.Record
hfds judgesSystem,name,unmet

CLSS public final dsqlsim.report.ResultJson
fld public final static java.util.List<java.lang.String> FORMATS
innr public final static UnreadableResultException
meth public static <%0 extends java.lang.Object> {%%0} readLine(java.lang.String,java.lang.Class<{%%0}>) throws java.io.IOException
meth public static byte[] bytes(dsqlsim.report.RunResult)
meth public static dsqlsim.report.AssessmentResult readAssessment(java.lang.String) throws dsqlsim.report.ResultJson$UnreadableResultException
meth public static dsqlsim.report.RiskResult readRisk(java.lang.String) throws dsqlsim.report.ResultJson$UnreadableResultException
meth public static dsqlsim.report.RunResult read(java.lang.String) throws dsqlsim.report.ResultJson$UnreadableResultException
meth public static dsqlsim.report.SearchResult readSearch(java.lang.String) throws dsqlsim.report.ResultJson$UnreadableResultException
meth public static java.lang.String line(java.lang.Object)
meth public static java.lang.String schema()
meth public static java.lang.String schema(java.lang.String)
meth public static java.lang.String text(java.lang.Object)
meth public static java.lang.String write(dsqlsim.report.RunResult)
supr java.lang.Object
hfds MAPPER,WRITER
hcls Finite

CLSS public final static dsqlsim.report.ResultJson$UnreadableResultException
 outer dsqlsim.report.ResultJson
supr java.lang.Exception
hfds serialVersionUID

CLSS public final dsqlsim.report.RiskPage
meth public dsqlsim.report.ComposedReport$ReportHead head()
meth public dsqlsim.report.RiskResult result()
meth public java.lang.String causes()
meth public java.lang.String colour(int)
meth public java.lang.String contentPolicy()
meth public java.lang.String curves()
meth public java.lang.String losses()
meth public java.lang.String minutes()
meth public java.lang.String style()
meth public java.lang.String title()
meth public java.util.List<dsqlsim.report.ComposedReport$Section> sections()
meth public java.util.List<dsqlsim.report.RiskResult$RiskOfDesign> designs()
meth public java.util.List<java.lang.String> kinds()
meth public static java.lang.String render(dsqlsim.report.RiskResult,java.util.List<java.lang.Double>)
supr java.lang.Object
hfds INTERVAL_STYLE,report,result

CLSS public final dsqlsim.report.RiskReport
meth public static dsqlsim.report.ComposedReport of(dsqlsim.report.RiskResult,java.util.List<java.lang.Double>)
supr java.lang.Object
hfds ASSUMED,CAUSES_SHOWN,NOT_SEEN,longerThan,ran,result
hcls CauseOfDesign,ChangeOfDesign,FailuresOfDesign,ObjectiveOfDesign

CLSS public final dsqlsim.report.RiskResult
cons public init(int,dsqlsim.report.RunResult$ScenarioSource,long,java.lang.String,java.util.List<dsqlsim.report.RiskResult$FailureSource>,java.util.List<dsqlsim.report.RiskResult$RiskOfDesign>,java.util.List<dsqlsim.report.Comparison$LeftOut>,java.util.List<java.lang.String>,java.lang.String)
cons public init(int,dsqlsim.report.RunResult$ScenarioSource,long,java.lang.String,java.util.List<dsqlsim.report.RiskResult$FailureSource>,java.util.List<dsqlsim.report.RiskResult$RiskOfDesign>,java.util.List<dsqlsim.report.Comparison$LeftOut>,java.util.List<java.lang.String>,java.lang.String,java.lang.String)
fld public final static int FORMAT = 1
innr public final static BoundedFigure
innr public final static FailureSource
innr public final static JudgedObjective
innr public final static LongerAway
innr public final static NotRun
innr public final static OtherRate
innr public final static RiskOfDesign
innr public final static SavingChange
innr public final static ShareOfMinutes
innr public final static UnrecoveredFailure
meth public dsqlsim.report.RiskResult withWarnings(java.util.List<java.lang.String>)
meth public dsqlsim.report.RunResult$ScenarioSource scenario()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int format()
meth public java.lang.String primary()
meth public java.lang.String reproduce()
meth public java.lang.String version()
meth public java.util.List<dsqlsim.report.Comparison$LeftOut> leftOut()
meth public java.util.List<dsqlsim.report.RiskResult$FailureSource> failures()
meth public java.util.List<dsqlsim.report.RiskResult$RiskOfDesign> designs()
meth public java.util.List<java.lang.String> warnings()
meth public long seed()
supr java.lang.Record
hfds YEAR_MINUTES,designs,failures,format,inputs,leftOut,primary,reproduce,scenario,seed,version,warnings

CLSS public final static dsqlsim.report.RiskResult$BoundedFigure
 outer dsqlsim.report.RiskResult
cons public init(double,double,double)
meth public double high()
meth public double low()
meth public double mean()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
supr java.lang.Record
hfds high,low,mean

CLSS public final static dsqlsim.report.RiskResult$FailureSource
 outer dsqlsim.report.RiskResult
cons public init(java.lang.String,double,java.lang.String,double,boolean)
meth public boolean assumed()
meth public double mean()
meth public double perYear()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String lasts()
meth public java.lang.String what()
supr java.lang.Record
hfds assumed,lasts,mean,perYear,what

CLSS public final static dsqlsim.report.RiskResult$JudgedObjective
 outer dsqlsim.report.RiskResult
cons public init(dsqlsim.report.StatedObjective,java.lang.Double,java.lang.Double,dsqlsim.report.Verdict,dsqlsim.report.Verdict)
cons public init(dsqlsim.report.StatedObjective,java.lang.Double,java.lang.Double,dsqlsim.report.Verdict,dsqlsim.report.Verdict,dsqlsim.report.RunShare)
meth public dsqlsim.report.RunShare share()
meth public dsqlsim.report.StatedObjective objective()
meth public dsqlsim.report.Verdict rpoVerdict()
meth public dsqlsim.report.Verdict rtoVerdict()
meth public dsqlsim.report.Verdict verdict()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double rpo()
meth public java.lang.Double rto()
supr java.lang.Record
hfds objective,rpo,rpoVerdict,rto,rtoVerdict,share

CLSS public final static dsqlsim.report.RiskResult$LongerAway
 outer dsqlsim.report.RiskResult
cons public init(double,double,double,double)
meth public double high()
meth public double low()
meth public double mean()
meth public double than()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
supr java.lang.Record
hfds high,low,mean,than

CLSS public final static dsqlsim.report.RiskResult$NotRun
 outer dsqlsim.report.RiskResult
cons public init(java.util.List<java.lang.String>,double)
meth public double perYear()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<java.lang.String> what()
supr java.lang.Record
hfds perYear,what

CLSS public final static dsqlsim.report.RiskResult$OtherRate
 outer dsqlsim.report.RiskResult
cons public init(double,dsqlsim.report.RiskResult$BoundedFigure,dsqlsim.report.RiskResult$BoundedFigure,dsqlsim.report.RiskResult$BoundedFigure)
meth public double factor()
meth public dsqlsim.report.RiskResult$BoundedFigure anyLost()
meth public dsqlsim.report.RiskResult$BoundedFigure commitsLost()
meth public dsqlsim.report.RiskResult$BoundedFigure minutesAway()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
supr java.lang.Record
hfds anyLost,commitsLost,factor,minutesAway

CLSS public final static dsqlsim.report.RiskResult$RiskOfDesign
 outer dsqlsim.report.RiskResult
cons public init(java.lang.String,dsqlsim.report.RiskResult$BoundedFigure,dsqlsim.report.RiskResult$BoundedFigure,dsqlsim.report.RiskResult$BoundedFigure,java.util.List<dsqlsim.report.RiskResult$LongerAway>,java.util.List<dsqlsim.report.RiskResult$ShareOfMinutes>,java.util.List<dsqlsim.report.RiskResult$ShareOfMinutes>,java.util.List<dsqlsim.report.RiskResult$SavingChange>,java.util.List<dsqlsim.report.RiskResult$OtherRate>,int,java.lang.String)
cons public init(java.lang.String,dsqlsim.report.RiskResult$BoundedFigure,dsqlsim.report.RiskResult$BoundedFigure,dsqlsim.report.RiskResult$BoundedFigure,java.util.List<dsqlsim.report.RiskResult$LongerAway>,java.util.List<dsqlsim.report.RiskResult$ShareOfMinutes>,java.util.List<dsqlsim.report.RiskResult$ShareOfMinutes>,java.util.List<dsqlsim.report.RiskResult$SavingChange>,java.util.List<dsqlsim.report.RiskResult$OtherRate>,int,java.lang.String,dsqlsim.report.RiskResult$BoundedFigure,java.util.List<dsqlsim.report.RiskResult$JudgedObjective>,java.util.List<dsqlsim.report.RiskResult$NotRun>,boolean)
cons public init(java.lang.String,dsqlsim.report.RiskResult$BoundedFigure,dsqlsim.report.RiskResult$BoundedFigure,dsqlsim.report.RiskResult$BoundedFigure,java.util.List<dsqlsim.report.RiskResult$LongerAway>,java.util.List<dsqlsim.report.RiskResult$ShareOfMinutes>,java.util.List<dsqlsim.report.RiskResult$ShareOfMinutes>,java.util.List<dsqlsim.report.RiskResult$SavingChange>,java.util.List<dsqlsim.report.RiskResult$OtherRate>,int,java.lang.String,dsqlsim.report.RiskResult$BoundedFigure,java.util.List<dsqlsim.report.RiskResult$JudgedObjective>,java.util.List<dsqlsim.report.RiskResult$NotRun>,boolean,java.util.List<dsqlsim.report.RiskResult$UnrecoveredFailure>)
meth public boolean overwrites()
meth public dsqlsim.report.RiskResult$BoundedFigure anyLost()
meth public dsqlsim.report.RiskResult$BoundedFigure availability()
meth public dsqlsim.report.RiskResult$BoundedFigure commitsLost()
meth public dsqlsim.report.RiskResult$BoundedFigure minutesAway()
meth public dsqlsim.report.Verdict verdict()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int runs()
meth public java.lang.String architecture()
meth public java.lang.String error()
meth public java.util.List<dsqlsim.report.RiskResult$JudgedObjective> objectives()
meth public java.util.List<dsqlsim.report.RiskResult$LongerAway> longer()
meth public java.util.List<dsqlsim.report.RiskResult$NotRun> notRun()
meth public java.util.List<dsqlsim.report.RiskResult$OtherRate> rates()
meth public java.util.List<dsqlsim.report.RiskResult$SavingChange> changes()
meth public java.util.List<dsqlsim.report.RiskResult$ShareOfMinutes> causes()
meth public java.util.List<dsqlsim.report.RiskResult$ShareOfMinutes> parts()
meth public java.util.List<dsqlsim.report.RiskResult$UnrecoveredFailure> unrecovered()
meth public static dsqlsim.report.RiskResult$RiskOfDesign failed(java.lang.String,java.lang.String)
supr java.lang.Record
hfds anyLost,architecture,availability,causes,changes,commitsLost,error,longer,minutesAway,notRun,objectives,overwrites,parts,rates,runs,unrecovered

CLSS public final static dsqlsim.report.RiskResult$SavingChange
 outer dsqlsim.report.RiskResult
cons public init(java.lang.String,java.lang.String,java.lang.String,double)
meth public double saved()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String from()
meth public java.lang.String setting()
meth public java.lang.String to()
supr java.lang.Record
hfds from,saved,setting,to

CLSS public final static dsqlsim.report.RiskResult$ShareOfMinutes
 outer dsqlsim.report.RiskResult
cons public init(java.lang.String,double)
meth public double minutes()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String what()
supr java.lang.Record
hfds minutes,what

CLSS public final static dsqlsim.report.RiskResult$UnrecoveredFailure
 outer dsqlsim.report.RiskResult
cons public init(java.lang.String,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String reason()
meth public java.lang.String what()
supr java.lang.Record
hfds reason,what

CLSS public final dsqlsim.report.RpoExposure
cons public init(double,java.lang.String,java.lang.String)
fld public final static java.lang.String BACKUP_AGE = "backup-age"
fld public final static java.lang.String REPLICATION_LAG = "replication-lag"
fld public final static java.lang.String WRITE_CONFLICTS = "write-conflicts"
meth public double seconds()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String cause()
meth public java.lang.String label()
meth public java.lang.String remedy()
meth public java.lang.String sentence()
meth public java.lang.String setting()
meth public static dsqlsim.report.RpoExposure greater(dsqlsim.report.RpoExposure,dsqlsim.report.RpoExposure)
supr java.lang.Record
hfds cause,seconds,setting

CLSS public final dsqlsim.report.Ruling
cons public init(java.lang.String,dsqlsim.report.PassStatus,boolean,java.util.List<java.lang.String>)
meth public boolean violated()
meth public dsqlsim.report.PassStatus status()
meth public dsqlsim.report.RunResult$RunVerdict runVerdict()
meth public dsqlsim.report.Verdict verdict()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int exitStatus()
meth public java.lang.String architecture()
meth public java.util.List<java.lang.String> reasons()
supr java.lang.Record
hfds EXIT_MISSED,EXIT_VIOLATED,architecture,reasons,status,violated

CLSS public final dsqlsim.report.RunEstimate
cons public init(double,java.util.List<dsqlsim.report.RunEstimate$ShortenedPeriod>,java.util.List<java.lang.String>,java.lang.String,java.lang.String,java.util.List<java.lang.String>)
innr public final static ShortenedPeriod
meth public double scale()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String exact()
meth public java.lang.String label()
meth public java.lang.String note()
meth public java.lang.String unscaled()
meth public java.util.List<dsqlsim.report.RunEstimate$ShortenedPeriod> shortened()
meth public java.util.List<java.lang.String> closeCalls()
meth public java.util.List<java.lang.String> omittedChecks()
supr java.lang.Record
hfds closeCalls,exact,omittedChecks,scale,shortened,unscaled

CLSS public final static dsqlsim.report.RunEstimate$ShortenedPeriod
 outer dsqlsim.report.RunEstimate
cons public init(double,double)
meth public double from()
meth public double to()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
supr java.lang.Record
hfds from,to

CLSS public final dsqlsim.report.RunInputs
cons public init(java.lang.String,java.util.List<dsqlsim.report.RunInputs$WorkloadInputs>,java.lang.String,java.util.List<java.lang.String>,java.util.List<java.lang.String>)
cons public init(java.lang.String,java.util.List<dsqlsim.report.RunInputs$WorkloadInputs>,java.lang.String,java.util.List<java.lang.String>,java.util.List<java.lang.String>,java.util.List<dsqlsim.report.StatedObjective>)
innr public final static WorkloadInputs
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String system()
meth public java.lang.String yaml()
meth public java.util.List<dsqlsim.report.RunInputs$WorkloadInputs> workloads()
meth public java.util.List<dsqlsim.report.StatedObjective> replaced()
meth public java.util.List<java.lang.String> assumptions()
meth public java.util.List<java.lang.String> overrides()
supr java.lang.Record
hfds assumptions,overrides,replaced,system,workloads,yaml

CLSS public final static dsqlsim.report.RunInputs$WorkloadInputs
 outer dsqlsim.report.RunInputs
cons public init(java.lang.String,java.lang.String,java.util.List<java.lang.String>,java.util.List<java.lang.String>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String load()
meth public java.lang.String name()
meth public java.util.List<java.lang.String> defaults()
meth public java.util.List<java.lang.String> stated()
supr java.lang.Record
hfds defaults,load,name,stated

CLSS public final dsqlsim.report.RunReport
meth public static dsqlsim.report.ComposedReport brief(dsqlsim.report.RunResult,java.util.List<dsqlsim.report.Requirement>)
meth public static dsqlsim.report.ComposedReport of(dsqlsim.report.RunResult,java.util.List<dsqlsim.report.Requirement>)
supr java.lang.Object
hfds BY_TIME,EVENTS_MAX,EVIDENCE_SHOWN,FAULTS_SHOWN,HIGHLIGHTS_MAX,REPLICATED_SHOWN,result,summary

CLSS public final dsqlsim.report.RunResult
cons public init(int,dsqlsim.report.RunResult$ScenarioSource,dsqlsim.report.RunResult$RunSummary,dsqlsim.report.RunResult$RunVerdict,java.util.Map<java.lang.String,java.lang.Double>,java.util.List<dsqlsim.report.WorkloadResult>,java.util.List<dsqlsim.report.RunResult$RegionResult>,java.util.Map<java.lang.String,dsqlsim.report.WorkloadResult$LatencyStats>,java.util.Map<java.lang.String,java.lang.Long>,java.util.List<dsqlsim.report.RunResult$HotKey>,java.util.List<dsqlsim.report.RunResult$PhaseResult>,java.util.List<dsqlsim.report.FaultResult>,java.util.List<dsqlsim.report.RunResult$FailoverGap>,java.util.List<dsqlsim.report.RunResult$SystemEvent>,java.util.List<dsqlsim.report.SafetyResult>,java.util.List<dsqlsim.report.ExpectationResult>,dsqlsim.report.Timeline,dsqlsim.report.CostEstimate,java.util.List<dsqlsim.report.RunResult$AssumptionUse>,dsqlsim.report.Replications,dsqlsim.report.Diff,java.util.List<java.lang.String>)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
cons public init(int,dsqlsim.report.RunResult$ScenarioSource,dsqlsim.report.RunResult$RunSummary,dsqlsim.report.RunResult$RunVerdict,java.util.Map<java.lang.String,java.lang.Double>,java.util.List<dsqlsim.report.WorkloadResult>,java.util.List<dsqlsim.report.RunResult$RegionResult>,java.util.Map<java.lang.String,dsqlsim.report.WorkloadResult$LatencyStats>,java.util.Map<java.lang.String,java.lang.Long>,java.util.List<dsqlsim.report.RunResult$HotKey>,java.util.List<dsqlsim.report.RunResult$PhaseResult>,java.util.List<dsqlsim.report.FaultResult>,java.util.List<dsqlsim.report.RunResult$FailoverGap>,java.util.List<dsqlsim.report.RunResult$SystemEvent>,java.util.List<dsqlsim.report.SafetyResult>,java.util.List<dsqlsim.report.ExpectationResult>,dsqlsim.report.Timeline,dsqlsim.report.CostEstimate,java.util.List<dsqlsim.report.RunResult$AssumptionUse>,dsqlsim.report.Replications,dsqlsim.report.Diff,java.util.List<java.lang.String>,dsqlsim.report.Contention)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
cons public init(int,dsqlsim.report.RunResult$ScenarioSource,dsqlsim.report.RunResult$RunSummary,dsqlsim.report.RunResult$RunVerdict,java.util.Map<java.lang.String,java.lang.Double>,java.util.List<dsqlsim.report.WorkloadResult>,java.util.List<dsqlsim.report.RunResult$RegionResult>,java.util.Map<java.lang.String,dsqlsim.report.WorkloadResult$LatencyStats>,java.util.Map<java.lang.String,java.lang.Long>,java.util.List<dsqlsim.report.RunResult$HotKey>,java.util.List<dsqlsim.report.RunResult$PhaseResult>,java.util.List<dsqlsim.report.FaultResult>,java.util.List<dsqlsim.report.RunResult$FailoverGap>,java.util.List<dsqlsim.report.RunResult$SystemEvent>,java.util.List<dsqlsim.report.SafetyResult>,java.util.List<dsqlsim.report.ExpectationResult>,dsqlsim.report.Timeline,dsqlsim.report.CostEstimate,java.util.List<dsqlsim.report.RunResult$AssumptionUse>,dsqlsim.report.Replications,dsqlsim.report.Diff,java.util.List<java.lang.String>,dsqlsim.report.Contention,dsqlsim.report.ScalingResult)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
fld public final static int FORMAT = 1
innr public final static !enum RunVerdict
innr public final static AssumptionUse
innr public final static FailoverGap
innr public final static HotKey
innr public final static PhaseResult
innr public final static RegionResult
innr public final static RunSummary
innr public final static ScenarioSource
innr public final static SystemEvent
meth public boolean hasUnjudgedOutage()
meth public dsqlsim.report.Contention contention()
meth public dsqlsim.report.CostEstimate cost()
meth public dsqlsim.report.Diff twin()
meth public dsqlsim.report.Replications replications()
meth public dsqlsim.report.RunResult besideTwin(dsqlsim.report.Diff)
meth public dsqlsim.report.RunResult judged(java.util.List<dsqlsim.report.ExpectationResult>,java.util.List<dsqlsim.report.FaultResult>)
meth public dsqlsim.report.RunResult judged(java.util.List<dsqlsim.report.ExpectationResult>,java.util.List<dsqlsim.report.FaultResult>,java.util.List<dsqlsim.report.SafetyResult>)
meth public dsqlsim.report.RunResult with(dsqlsim.report.RunResult$RunSummary,dsqlsim.report.RunResult$RunVerdict,dsqlsim.report.Replications,java.util.List<java.lang.String>)
meth public dsqlsim.report.RunResult with(java.util.List<dsqlsim.report.FaultResult>)
meth public dsqlsim.report.RunResult$RunSummary run()
meth public dsqlsim.report.RunResult$RunVerdict verdict()
meth public dsqlsim.report.RunResult$ScenarioSource scenario()
meth public dsqlsim.report.RunResultBuilder toBuilder()
meth public dsqlsim.report.ScalingResult scaling()
meth public dsqlsim.report.Timeline timeline()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int format()
meth public java.util.List<dsqlsim.report.ExpectationResult> expectations()
meth public java.util.List<dsqlsim.report.FaultResult> faults()
meth public java.util.List<dsqlsim.report.RunResult$AssumptionUse> assumptions()
meth public java.util.List<dsqlsim.report.RunResult$FailoverGap> failoverGaps()
meth public java.util.List<dsqlsim.report.RunResult$HotKey> hotKeys()
meth public java.util.List<dsqlsim.report.RunResult$PhaseResult> phases()
meth public java.util.List<dsqlsim.report.RunResult$RegionResult> regions()
meth public java.util.List<dsqlsim.report.RunResult$SystemEvent> events()
meth public java.util.List<dsqlsim.report.SafetyResult> safety()
meth public java.util.List<dsqlsim.report.WorkloadResult> workloads()
meth public java.util.List<java.lang.String> warnings()
meth public java.util.List<java.util.Map<java.lang.String,java.lang.Double>> metricsByReplication()
meth public java.util.Map<java.lang.String,dsqlsim.report.WorkloadResult$LatencyStats> waits()
meth public java.util.Map<java.lang.String,java.lang.Double> metrics()
meth public java.util.Map<java.lang.String,java.lang.Long> incidents()
meth public java.util.Optional<dsqlsim.report.BaselineAnswer> baselineAnswer()
meth public long overwritten()
meth public static dsqlsim.report.RunResultBuilder builder()
supr java.lang.Record
hfds assumptions,baseline,contention,cost,events,expectations,failoverGaps,faults,format,hotKeys,incidents,metrics,phases,regions,replications,run,safety,scaling,scenario,timeline,twin,verdict,waits,warnings,workloads

CLSS public final static dsqlsim.report.RunResult$AssumptionUse
 outer dsqlsim.report.RunResult
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.String,boolean,java.lang.String)
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.String,boolean,java.lang.String,boolean)
meth public boolean assumed()
meth public boolean overridden()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String confidence()
meth public java.lang.String id()
meth public java.lang.String source()
meth public java.lang.String standard()
meth public java.lang.String value()
supr java.lang.Record
hfds assumed,confidence,id,overridden,source,standard,value

CLSS public final static dsqlsim.report.RunResult$FailoverGap
 outer dsqlsim.report.RunResult
cons public init(int,double,java.lang.Double,java.lang.Double,java.lang.String)
cons public init(int,double,java.lang.Double,java.lang.Double,java.lang.String,java.lang.Double,java.util.List<dsqlsim.report.ParameterWait>)
meth public double at()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int shard()
meth public java.lang.Double gap()
meth public java.lang.Double leaderGap()
meth public java.lang.Double pause()
meth public java.lang.String cause()
meth public java.util.List<dsqlsim.report.ParameterWait> waits()
supr java.lang.Record
hfds at,cause,gap,leaderGap,pause,shard,waits

CLSS public final static dsqlsim.report.RunResult$HotKey
 outer dsqlsim.report.RunResult
cons public init(java.lang.String,long,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String key()
meth public long aborts()
meth public long commits()
supr java.lang.Record
hfds aborts,commits,key

CLSS public final static dsqlsim.report.RunResult$PhaseResult
 outer dsqlsim.report.RunResult
cons public init(java.lang.String,double,double,java.util.List<dsqlsim.report.WorkloadResult>,java.util.List<dsqlsim.report.RunResult$RegionResult>)
meth public double from()
meth public double to()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String name()
meth public java.util.List<dsqlsim.report.RunResult$RegionResult> regions()
meth public java.util.List<dsqlsim.report.WorkloadResult> workloads()
supr java.lang.Record
hfds from,name,regions,to,workloads

CLSS public final static dsqlsim.report.RunResult$RegionResult
 outer dsqlsim.report.RunResult
cons public init(java.lang.String,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.util.Map<java.lang.String,dsqlsim.report.WorkloadResult$LatencyStats>,java.util.Map<java.lang.String,dsqlsim.report.WorkloadResult$LatencyStats>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double abortRate()
meth public java.lang.Double availability()
meth public java.lang.Double availabilityTime()
meth public java.lang.Double throughput()
meth public java.lang.String name()
meth public java.util.Map<java.lang.String,dsqlsim.report.WorkloadResult$LatencyStats> latency()
meth public java.util.Map<java.lang.String,dsqlsim.report.WorkloadResult$LatencyStats> waits()
supr java.lang.Record
hfds abortRate,availability,availabilityTime,latency,name,throughput,waits

CLSS public final static dsqlsim.report.RunResult$RunSummary
 outer dsqlsim.report.RunResult
cons public init(java.lang.String,boolean,java.lang.String,long,java.lang.String,java.lang.String,java.lang.String,double,double,long,long,java.lang.String)
cons public init(java.lang.String,boolean,java.lang.String,long,java.lang.String,java.lang.String,java.lang.String,java.lang.String,double,double,long,long,java.lang.String)
cons public init(java.lang.String,boolean,java.lang.String,long,java.lang.String,java.lang.String,java.lang.String,java.lang.String,double,double,long,long,java.lang.String,dsqlsim.report.DrillFacts)
cons public init(java.lang.String,boolean,java.lang.String,long,java.lang.String,java.lang.String,java.lang.String,java.lang.String,double,double,long,long,java.lang.String,dsqlsim.report.DrillFacts,dsqlsim.report.RunEstimate)
meth public boolean selfOperated()
meth public double simulated()
meth public double warmup()
meth public dsqlsim.report.DrillFacts measured()
meth public dsqlsim.report.RunEstimate estimate()
meth public dsqlsim.report.RunResult$RunSummary estimated(dsqlsim.report.RunEstimate)
meth public dsqlsim.report.RunResult$RunSummary measuredBy(dsqlsim.report.DrillFacts,java.lang.String)
meth public dsqlsim.report.RunResult$RunSummary reproducedBy(java.lang.String)
meth public dsqlsim.report.RunResult$RunSummary striking(java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String architecture()
meth public java.lang.String fingerprint()
meth public java.lang.String model()
meth public java.lang.String origin()
meth public java.lang.String reproduce()
meth public java.lang.String struck()
meth public java.lang.String version()
meth public java.lang.String workloadFingerprint()
meth public long events()
meth public long messages()
meth public long seed()
supr java.lang.Record
hfds architecture,estimate,events,fingerprint,measured,messages,model,reproduce,seed,selfOperated,simulated,struck,version,warmup,workloadFingerprint

CLSS public final static !enum dsqlsim.report.RunResult$RunVerdict
 outer dsqlsim.report.RunResult
fld public final static dsqlsim.report.RunResult$RunVerdict MET
fld public final static dsqlsim.report.RunResult$RunVerdict MISSED
fld public final static dsqlsim.report.RunResult$RunVerdict VIOLATED
meth public static dsqlsim.report.RunResult$RunVerdict valueOf(java.lang.String)
meth public static dsqlsim.report.RunResult$RunVerdict[] values()
supr java.lang.Enum<dsqlsim.report.RunResult$RunVerdict>

CLSS public final static dsqlsim.report.RunResult$ScenarioSource
 outer dsqlsim.report.RunResult
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.String)
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.String,dsqlsim.report.RunInputs)
meth public dsqlsim.report.RunInputs inputs()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String name()
meth public java.lang.String path()
meth public java.lang.String question()
meth public java.lang.String sha256()
supr java.lang.Record
hfds inputs,name,path,question,sha256

CLSS public final static dsqlsim.report.RunResult$SystemEvent
 outer dsqlsim.report.RunResult
cons public init(double,java.lang.String,java.lang.Integer,java.lang.String,java.lang.Long,java.lang.String)
cons public init(double,java.lang.String,java.lang.Integer,java.lang.String,java.lang.Long,java.lang.String,java.lang.String,java.lang.String)
cons public init(double,java.lang.String,java.lang.Integer,java.lang.String,java.lang.Long,java.lang.String,java.lang.String,java.lang.String,java.util.List<java.lang.String>)
meth public double at()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Integer shard()
meth public java.lang.Long epoch()
meth public java.lang.String detail()
meth public java.lang.String fault()
meth public java.lang.String node()
meth public java.lang.String subject()
meth public java.lang.String type()
meth public java.util.List<java.lang.String> timers()
supr java.lang.Record
hfds at,detail,epoch,fault,node,shard,subject,timers,type

CLSS public final dsqlsim.report.RunResultBuilder
meth public dsqlsim.report.RunResult build()
meth public dsqlsim.report.RunResultBuilder assumptions(java.util.List<dsqlsim.report.RunResult$AssumptionUse>)
meth public dsqlsim.report.RunResultBuilder contention(dsqlsim.report.Contention)
meth public dsqlsim.report.RunResultBuilder cost(dsqlsim.report.CostEstimate)
meth public dsqlsim.report.RunResultBuilder events(java.util.List<dsqlsim.report.RunResult$SystemEvent>)
meth public dsqlsim.report.RunResultBuilder expectations(java.util.List<dsqlsim.report.ExpectationResult>)
meth public dsqlsim.report.RunResultBuilder failoverGaps(java.util.List<dsqlsim.report.RunResult$FailoverGap>)
meth public dsqlsim.report.RunResultBuilder faults(java.util.List<dsqlsim.report.FaultResult>)
meth public dsqlsim.report.RunResultBuilder format(int)
meth public dsqlsim.report.RunResultBuilder hotKeys(java.util.List<dsqlsim.report.RunResult$HotKey>)
meth public dsqlsim.report.RunResultBuilder incidents(java.util.Map<java.lang.String,java.lang.Long>)
meth public dsqlsim.report.RunResultBuilder metrics(java.util.Map<java.lang.String,java.lang.Double>)
meth public dsqlsim.report.RunResultBuilder phases(java.util.List<dsqlsim.report.RunResult$PhaseResult>)
meth public dsqlsim.report.RunResultBuilder regions(java.util.List<dsqlsim.report.RunResult$RegionResult>)
meth public dsqlsim.report.RunResultBuilder replications(dsqlsim.report.Replications)
meth public dsqlsim.report.RunResultBuilder run(dsqlsim.report.RunResult$RunSummary)
meth public dsqlsim.report.RunResultBuilder safety(java.util.List<dsqlsim.report.SafetyResult>)
meth public dsqlsim.report.RunResultBuilder scaling(dsqlsim.report.ScalingResult)
meth public dsqlsim.report.RunResultBuilder scenario(dsqlsim.report.RunResult$ScenarioSource)
meth public dsqlsim.report.RunResultBuilder timeline(dsqlsim.report.Timeline)
meth public dsqlsim.report.RunResultBuilder twin(dsqlsim.report.Diff)
meth public dsqlsim.report.RunResultBuilder verdict(dsqlsim.report.RunResult$RunVerdict)
meth public dsqlsim.report.RunResultBuilder waits(java.util.Map<java.lang.String,dsqlsim.report.WorkloadResult$LatencyStats>)
meth public dsqlsim.report.RunResultBuilder warnings(java.util.List<java.lang.String>)
meth public dsqlsim.report.RunResultBuilder workloads(java.util.List<dsqlsim.report.WorkloadResult>)
supr java.lang.Object
hfds assumptions,baseline,contention,cost,events,expectations,failoverGaps,faults,format,hotKeys,incidents,metrics,phases,regions,replications,run,safety,scaling,scenario,timeline,twin,verdict,waits,warnings,workloads

CLSS public final dsqlsim.report.RunShare
cons public init(int,int,double,java.lang.String)
fld public final static java.lang.String MARGINAL = "marginal"
meth public boolean marginal()
meth public double required()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int met()
meth public int runs()
meth public java.lang.String reason()
meth public java.lang.String rule()
meth public java.lang.String text()
supr java.lang.Record
hfds ONE_RUN_SHARE,met,reason,required,runs

CLSS public final !enum dsqlsim.report.RunStatus
fld public final static dsqlsim.report.RunStatus FAIL
fld public final static dsqlsim.report.RunStatus NOTHING_EXPECTED
fld public final static dsqlsim.report.RunStatus PASS
fld public final static dsqlsim.report.RunStatus UNKNOWN
meth public static dsqlsim.report.RunStatus of(dsqlsim.report.RunResult)
meth public static dsqlsim.report.RunStatus valueOf(java.lang.String)
meth public static dsqlsim.report.RunStatus[] values()
supr java.lang.Enum<dsqlsim.report.RunStatus>

CLSS public final dsqlsim.report.SafetyResult
cons public init(java.lang.String,dsqlsim.report.SafetyResult$SafetyVerdict,java.lang.String,java.lang.String,long,boolean,java.util.Map<java.lang.String,java.lang.Long>,java.util.List<java.lang.String>)
innr public final static !enum SafetyVerdict
meth public boolean expected()
meth public boolean idle()
meth public dsqlsim.report.SafetyResult asExpected()
meth public dsqlsim.report.SafetyResult found(java.lang.String)
meth public dsqlsim.report.SafetyResult$SafetyVerdict verdict()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String check()
meth public java.lang.String effect()
meth public java.lang.String meaning()
meth public java.util.List<java.lang.String> evidence()
meth public java.util.Map<java.lang.String,java.lang.Long> anomalies()
meth public long examined()
supr java.lang.Record
hfds anomalies,check,effect,evidence,examined,expected,first,meaning,verdict

CLSS public final static !enum dsqlsim.report.SafetyResult$SafetyVerdict
 outer dsqlsim.report.SafetyResult
fld public final static dsqlsim.report.SafetyResult$SafetyVerdict NOT_PROMISED
fld public final static dsqlsim.report.SafetyResult$SafetyVerdict OK
fld public final static dsqlsim.report.SafetyResult$SafetyVerdict UNKNOWN
fld public final static dsqlsim.report.SafetyResult$SafetyVerdict VIOLATED
meth public static dsqlsim.report.SafetyResult$SafetyVerdict valueOf(java.lang.String)
meth public static dsqlsim.report.SafetyResult$SafetyVerdict[] values()
supr java.lang.Enum<dsqlsim.report.SafetyResult$SafetyVerdict>

CLSS public final dsqlsim.report.ScalingResult
cons public init(boolean,boolean,java.util.List<dsqlsim.report.ScalingResult$ClusterSize>,java.util.List<dsqlsim.report.ScalingResult$OverloadPeriod>,java.util.List<dsqlsim.report.ScalingResult$SurgeResponse>)
innr public final static ClusterSize
innr public final static OverloadPeriod
innr public final static SurgeResponse
meth public boolean autoPartitions()
meth public boolean autoShards()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.report.ScalingResult$ClusterSize> sizes()
meth public java.util.List<dsqlsim.report.ScalingResult$OverloadPeriod> overloads()
meth public java.util.List<dsqlsim.report.ScalingResult$SurgeResponse> surges()
supr java.lang.Record
hfds autoPartitions,autoShards,overloads,sizes,surges

CLSS public final static dsqlsim.report.ScalingResult$ClusterSize
 outer dsqlsim.report.ScalingResult
cons public init(double,int,int,int,java.lang.Double)
meth public double at()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int addedReplicas()
meth public int partitions()
meth public int shards()
meth public java.lang.Double throughput()
supr java.lang.Record
hfds addedReplicas,at,partitions,shards,throughput

CLSS public final static dsqlsim.report.ScalingResult$OverloadPeriod
 outer dsqlsim.report.ScalingResult
cons public init(java.lang.String,double,java.lang.Double,java.lang.String)
meth public double from()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double to()
meth public java.lang.String hotRow()
meth public java.lang.String resource()
supr java.lang.Record
hfds from,hotRow,resource,to

CLSS public final static dsqlsim.report.ScalingResult$SurgeResponse
 outer dsqlsim.report.ScalingResult
cons public init(java.lang.String,double,java.lang.Double)
meth public double at()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double catchUp()
meth public java.lang.String fault()
supr java.lang.Record
hfds at,catchUp,fault

CLSS public final dsqlsim.report.SearchResult
cons public init(java.lang.String,dsqlsim.report.Verdict,int,boolean,java.util.List<dsqlsim.report.SearchResult$SearchFinding>,java.util.List<dsqlsim.report.SearchResult$TargetCoverage>,java.util.List<java.lang.String>,java.lang.String,java.lang.String)
cons public init(java.lang.String,dsqlsim.report.Verdict,int,boolean,java.util.List<dsqlsim.report.SearchResult$SearchFinding>,java.util.List<dsqlsim.report.SearchResult$TargetCoverage>,java.util.List<java.lang.String>,java.lang.String,java.lang.String,int,java.lang.String,java.lang.String,java.lang.Long,java.util.List<java.lang.String>)
fld public final static int FORMAT = 1
innr public final static SearchFinding
innr public final static TargetCoverage
meth public boolean unplaced()
meth public dsqlsim.report.ComposedReport report()
meth public dsqlsim.report.Verdict verdict()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int exitStatus()
meth public int format()
meth public int runs()
meth public java.lang.Long seed()
meth public java.lang.String junit()
meth public java.lang.String limits()
meth public java.lang.String model()
meth public java.lang.String reproduce()
meth public java.lang.String scenario()
meth public java.lang.String version()
meth public java.util.List<dsqlsim.report.SearchResult$SearchFinding> findings()
meth public java.util.List<dsqlsim.report.SearchResult$TargetCoverage> coverage()
meth public java.util.List<java.lang.String> omitted()
meth public java.util.List<java.lang.String> warnings()
supr java.lang.Record
hfds coverage,findings,format,limits,model,omitted,reproduce,runs,scenario,seed,unplaced,verdict,version,warnings

CLSS public final static dsqlsim.report.SearchResult$SearchFinding
 outer dsqlsim.report.SearchResult
cons public init(java.lang.String,boolean,dsqlsim.report.Verdict,java.util.List<java.lang.String>,java.util.List<java.lang.String>,java.util.List<java.lang.String>,int,int,java.lang.String)
cons public init(java.lang.String,boolean,dsqlsim.report.Verdict,java.util.List<java.lang.String>,java.util.List<java.lang.String>,java.util.List<java.lang.String>,int,int,java.lang.String,boolean)
meth public boolean otherSeedsScaled()
meth public boolean violated()
meth public dsqlsim.report.Verdict verdict()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int otherSeeds()
meth public int otherSeedsFailed()
meth public java.lang.String cause()
meth public java.lang.String reproduce()
meth public java.util.List<java.lang.String> assumptions()
meth public java.util.List<java.lang.String> details()
meth public java.util.List<java.lang.String> faults()
meth public java.util.List<java.lang.String> lines()
supr java.lang.Record
hfds assumptions,cause,details,faults,otherSeeds,otherSeedsFailed,otherSeedsScaled,reproduce,verdict,violated

CLSS public final static dsqlsim.report.SearchResult$TargetCoverage
 outer dsqlsim.report.SearchResult
cons public init(java.lang.String,java.lang.String,long,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String kind()
meth public java.lang.String target()
meth public long failed()
meth public long passed()
supr java.lang.Record
hfds failed,kind,passed,target

CLSS public final dsqlsim.report.ServiceRecovery
cons public init(java.util.List<java.lang.String>,java.lang.Double,java.lang.Double,java.lang.String,java.lang.String)
meth public dsqlsim.report.ServiceRecovery reconciled()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double database()
meth public java.lang.Double service()
meth public java.lang.String databaseUnknown()
meth public java.lang.String sentences()
meth public java.lang.String serviceUnknown()
meth public java.util.List<java.lang.String> strategies()
supr java.lang.Record
hfds database,databaseUnknown,service,serviceUnknown,strategies

CLSS public final dsqlsim.report.ServiceReturn
cons public init(java.lang.Double,dsqlsim.report.Degradation)
meth public double weightedSeconds(double)
meth public dsqlsim.report.Degradation degradation()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double after()
meth public java.lang.String sentence()
meth public java.lang.String sentence(dsqlsim.report.Extent)
meth public static dsqlsim.report.ServiceReturn of(dsqlsim.report.FaultResult$RecoveryTime)
meth public static dsqlsim.report.ServiceReturn of(dsqlsim.report.FaultResult)
meth public static dsqlsim.report.ServiceReturn worst(java.util.List<dsqlsim.report.ServiceReturn>)
supr java.lang.Record
hfds after,degradation

CLSS public final dsqlsim.report.SettledState
cons public init(dsqlsim.report.SettledState$SettledStatus,double,double,java.util.List<dsqlsim.report.SettledState$StateChange>)
cons public init(dsqlsim.report.SettledState$SettledStatus,double,double,java.util.List<dsqlsim.report.SettledState$StateChange>,java.lang.Integer)
innr public final static !enum SettledStatus
innr public final static StateChange
innr public final static StateFigures
meth public double from()
meth public double to()
meth public dsqlsim.report.SettledState withAbortsOf(java.util.List<dsqlsim.report.SettledState>)
meth public dsqlsim.report.SettledState withAbortsOf(java.util.List<dsqlsim.report.SettledState>,java.util.List<dsqlsim.report.SettledState>)
meth public dsqlsim.report.SettledState$SettledStatus status()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Integer runs()
meth public java.util.List<dsqlsim.report.SettledState$StateChange> workloads()
meth public java.util.Optional<dsqlsim.report.SettledState$StateChange> of(java.lang.String)
meth public static java.util.Map<java.lang.String,dsqlsim.report.SettledState> byFault(java.util.List<dsqlsim.report.FaultResult>)
supr java.lang.Record
hfds from,runs,status,to,workloads

CLSS public final static !enum dsqlsim.report.SettledState$SettledStatus
 outer dsqlsim.report.SettledState
fld public final static dsqlsim.report.SettledState$SettledStatus NOT_RECOVERED
fld public final static dsqlsim.report.SettledState$SettledStatus QUEUE_GROWS
fld public final static dsqlsim.report.SettledState$SettledStatus REPAIRED
fld public final static dsqlsim.report.SettledState$SettledStatus SETTLED
fld public final static dsqlsim.report.SettledState$SettledStatus TOO_SHORT
meth public boolean isSteady()
meth public java.lang.String reason()
meth public static dsqlsim.report.SettledState$SettledStatus valueOf(java.lang.String)
meth public static dsqlsim.report.SettledState$SettledStatus[] values()
supr java.lang.Enum<dsqlsim.report.SettledState$SettledStatus>
hfds reason

CLSS public final static dsqlsim.report.SettledState$StateChange
 outer dsqlsim.report.SettledState
cons public init(java.lang.String,java.lang.Integer,dsqlsim.report.SettledState$StateFigures,dsqlsim.report.SettledState$StateFigures)
meth public dsqlsim.report.SettledState$StateFigures after()
meth public dsqlsim.report.SettledState$StateFigures before()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int abortTrend()
meth public java.lang.Integer pool()
meth public java.lang.String workload()
supr java.lang.Record
hfds after,before,commitMean,pool,workload

CLSS public final static dsqlsim.report.SettledState$StateFigures
 outer dsqlsim.report.SettledState
cons public init(long,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double)
cons public init(long,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.util.List<java.lang.Double>,java.lang.Double)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double abortRate()
meth public java.lang.Double commitP50()
meth public java.lang.Double commitP99()
meth public java.lang.Double connections()
meth public java.lang.Double effectiveAttempts()
meth public java.lang.Double served()
meth public java.util.List<java.lang.Double> abortRateInterval()
meth public long attempts()
supr java.lang.Record
hfds abortRate,abortRateInterval,attempts,commitP50,commitP99,connections,effectiveAttempts,served

CLSS public final dsqlsim.report.StatedObjective
cons public init(java.lang.String,java.lang.Double,java.lang.Double)
cons public init(java.lang.String,java.lang.Double,java.lang.Double,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double rpo()
meth public java.lang.Double rto()
meth public java.lang.String disruption()
meth public java.lang.String failure()
meth public static java.util.Optional<dsqlsim.report.StatedObjective> covering(java.util.List<dsqlsim.report.StatedObjective>,java.lang.String,java.lang.String)
supr java.lang.Record
hfds disruption,failure,rpo,rto

CLSS public final dsqlsim.report.Story
meth public static boolean isFailure(dsqlsim.report.SafetyResult)
meth public static boolean isMaintenance(dsqlsim.report.FaultResult)
meth public static boolean isStillDegraded(dsqlsim.report.FaultResult$RecoveryTime)
meth public static boolean wasRejected(dsqlsim.report.FaultResult)
meth public static java.lang.String found(dsqlsim.report.RunResult,dsqlsim.report.ExpectationResult)
meth public static java.lang.String happened(dsqlsim.report.RunResult$SystemEvent)
meth public static java.lang.String loss(dsqlsim.report.FaultResult)
meth public static java.lang.String rpo(dsqlsim.report.FaultResult$RecoveryPoint)
meth public static java.lang.String rto(dsqlsim.report.FaultResult$RecoveryTime)
meth public static java.lang.String slower(dsqlsim.report.FaultResult$RecoveryTime)
meth public static java.lang.String verdict(dsqlsim.report.RunResult)
meth public static java.lang.String what(dsqlsim.report.FaultResult)
meth public static java.util.List<dsqlsim.report.SafetyResult> violations(dsqlsim.report.RunResult)
meth public static java.util.List<java.lang.String> failures(dsqlsim.report.RunResult)
meth public static java.util.List<java.lang.String> recovery(dsqlsim.report.RunResult,dsqlsim.report.FaultResult)
meth public static java.util.List<java.lang.String> restores(dsqlsim.report.RunResult)
meth public static java.util.Optional<java.lang.String> certainty(dsqlsim.report.RunResult)
meth public static java.util.Optional<java.lang.String> leaders(dsqlsim.report.RunResult)
meth public static java.util.Optional<java.lang.String> why(dsqlsim.report.RunResult,dsqlsim.report.FaultResult)
meth public static long expectations(dsqlsim.report.RunResult,dsqlsim.report.Verdict)
supr java.lang.Object
hfds MAINTENANCE

CLSS public final dsqlsim.report.StudyPlan
cons public init(int,java.lang.String,java.lang.String,java.lang.String,java.lang.String,java.util.List<java.lang.String>,long,java.util.Map<java.lang.String,java.util.List<java.lang.String>>,dsqlsim.report.SweepResult$StudyDesign,int,java.util.Map<java.lang.String,java.lang.Double>,int,boolean,int)
cons public init(int,java.lang.String,java.lang.String,java.lang.String,java.lang.String,java.util.List<java.lang.String>,long,java.util.Map<java.lang.String,java.util.List<java.lang.String>>,dsqlsim.report.SweepResult$StudyDesign,int,java.util.Map<java.lang.String,java.lang.Double>,int,boolean,int,java.util.List<java.lang.String>)
cons public init(int,java.lang.String,java.lang.String,java.lang.String,java.util.List<java.lang.String>,long,java.util.Map<java.lang.String,java.util.List<java.lang.String>>,dsqlsim.report.SweepResult$StudyDesign,int,java.util.Map<java.lang.String,java.lang.Double>,int,boolean,int)
fld public final static int FORMAT = 1
intf java.io.Serializable
meth public boolean checks()
meth public dsqlsim.report.StudyPlan recording(java.util.List<java.lang.String>)
meth public dsqlsim.report.SweepResult$StudyDesign design()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int batch()
meth public int format()
meth public int least()
meth public int repeat()
meth public java.lang.String model()
meth public java.lang.String path()
meth public java.lang.String scenario()
meth public java.lang.String version()
meth public java.util.List<java.lang.String> metrics()
meth public java.util.List<java.lang.String> set()
meth public java.util.Map<java.lang.String,java.lang.Double> precision()
meth public java.util.Map<java.lang.String,java.util.List<java.lang.String>> vary()
meth public long seed()
supr java.lang.Record
hfds batch,checks,design,format,least,metrics,model,path,precision,repeat,scenario,seed,serialVersionUID,set,vary,version

CLSS public final dsqlsim.report.SweepReport
fld public final static java.util.List<java.lang.String> USUAL
meth public static dsqlsim.report.ComposedReport of(dsqlsim.report.SweepResult,java.util.Map<java.lang.String,java.lang.String>,java.util.List<java.lang.String>)
meth public static java.lang.String csv(dsqlsim.report.SweepResult)
supr java.lang.Object
hfds DRAWN_SHOWN,FLAT,NAMED,NOTABLE,asked,brief,hasFaults,metrics,pictures,rows,sweep,units

CLSS public final dsqlsim.report.SweepResult
cons public init(int,dsqlsim.report.RunResult$ScenarioSource,java.lang.String,long,java.lang.String,java.lang.String,java.util.Map<java.lang.String,java.util.List<java.lang.String>>,dsqlsim.report.SweepResult$StudyDesign,int,java.util.Map<java.lang.String,java.lang.Double>,java.util.List<dsqlsim.report.SweepResult$PathEffect>,java.util.List<dsqlsim.report.SweepResult$Point>,java.util.List<java.lang.String>,java.lang.String)
cons public init(int,dsqlsim.report.RunResult$ScenarioSource,java.lang.String,long,java.lang.String,java.util.Map<java.lang.String,java.util.List<java.lang.String>>,dsqlsim.report.SweepResult$StudyDesign,int,java.util.Map<java.lang.String,java.lang.Double>,java.util.List<dsqlsim.report.SweepResult$PathEffect>,java.util.List<dsqlsim.report.SweepResult$Point>,java.util.List<java.lang.String>,java.lang.String)
fld public final static int FORMAT = 1
innr public final static PairedDifference
innr public final static PathEffect
innr public final static Point
innr public final static StudyDesign
meth public boolean isEstimate()
meth public dsqlsim.report.RunResult$ScenarioSource scenario()
meth public dsqlsim.report.SweepResult$StudyDesign design()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int format()
meth public int repeat()
meth public java.lang.String architecture()
meth public java.lang.String model()
meth public java.lang.String reproduce()
meth public java.lang.String version()
meth public java.util.List<dsqlsim.report.SweepResult$PathEffect> effects()
meth public java.util.List<dsqlsim.report.SweepResult$Point> points()
meth public java.util.List<java.lang.String> warnings()
meth public java.util.Map<java.lang.String,java.lang.Double> precision()
meth public java.util.Map<java.lang.String,java.util.List<java.lang.String>> vary()
meth public long seed()
supr java.lang.Record
hfds architecture,design,effects,format,model,points,precision,repeat,reproduce,scenario,seed,vary,version,warnings

CLSS public final static dsqlsim.report.SweepResult$PairedDifference
 outer dsqlsim.report.SweepResult
cons public init(java.lang.String,java.lang.String,double,dsqlsim.report.Replications$Interval)
meth public double mean()
meth public dsqlsim.report.Replications$Interval interval()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String name()
meth public java.lang.String unit()
supr java.lang.Record
hfds interval,mean,name,unit

CLSS public final static dsqlsim.report.SweepResult$PathEffect
 outer dsqlsim.report.SweepResult
cons public init(java.lang.String,java.lang.String,double,dsqlsim.report.Replications$Interval,double,dsqlsim.report.Replications$Interval)
meth public double alone()
meth public double total()
meth public dsqlsim.report.Replications$Interval aloneInterval()
meth public dsqlsim.report.Replications$Interval totalInterval()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String metric()
meth public java.lang.String path()
supr java.lang.Record
hfds alone,aloneInterval,metric,path,total,totalInterval

CLSS public final static dsqlsim.report.SweepResult$Point
 outer dsqlsim.report.SweepResult
cons public init(java.util.Map<java.lang.String,java.lang.String>,int,int,int,int,java.util.List<dsqlsim.report.Replications$Scalar>,java.util.List<dsqlsim.report.SweepResult$PairedDifference>)
cons public init(java.util.Map<java.lang.String,java.lang.String>,int,int,int,int,java.util.List<dsqlsim.report.Replications$Scalar>,java.util.List<dsqlsim.report.SweepResult$PairedDifference>,int)
meth public dsqlsim.report.Replications$Scalar scalar(java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int failed()
meth public int met()
meth public int missed()
meth public int openLosses()
meth public int violated()
meth public java.util.List<dsqlsim.report.Replications$Scalar> scalars()
meth public java.util.List<dsqlsim.report.SweepResult$PairedDifference> differences()
meth public java.util.Map<java.lang.String,java.lang.String> values()
supr java.lang.Record
hfds LOSS_METRIC,differences,failed,met,missed,openLosses,scalars,summary,values,violated

CLSS public final static dsqlsim.report.SweepResult$StudyDesign
 outer dsqlsim.report.SweepResult
cons public init(java.lang.String,int)
fld public final static java.lang.String LATIN_HYPERCUBE = "latin-hypercube"
fld public final static java.lang.String SOBOL = "sobol"
intf java.io.Serializable
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int samples()
meth public java.lang.String kind()
supr java.lang.Record
hfds kind,samples,serialVersionUID

CLSS public final dsqlsim.report.TerminalReport
meth public static java.lang.String render(dsqlsim.report.ComposedReport,boolean,int)
supr java.lang.Object
hfds BESIDE,CURVE,CURVE_NAME,LABEL_WIDTH,LATE_NOTE,MORE,ink,label,screen,sparkline
hcls Sparkline

CLSS public final dsqlsim.report.Timeline
cons public init(double,double,java.util.List<dsqlsim.report.Timeline$Series>)
cons public init(double,double,java.util.List<dsqlsim.report.Timeline$Series>,java.util.List<dsqlsim.report.Timeline$Heatmap>,dsqlsim.report.Timeline$SystemMap)
innr public final static Heatmap
innr public final static Series
innr public final static SystemMap
meth public double bucket()
meth public double from()
meth public dsqlsim.report.Timeline with(dsqlsim.report.Timeline$SystemMap)
meth public dsqlsim.report.Timeline$SystemMap topology()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.report.Timeline$Heatmap> heatmaps()
meth public java.util.List<dsqlsim.report.Timeline$Series> series()
supr java.lang.Record
hfds bucket,from,heatmaps,series,steps,topology

CLSS public final static dsqlsim.report.Timeline$Heatmap
 outer dsqlsim.report.Timeline
cons public init(java.lang.String,java.lang.String,double,java.util.List<java.lang.Double>,java.util.List<java.util.List<java.lang.Integer>>)
meth public double bucket()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String name()
meth public java.lang.String workload()
meth public java.util.List<java.lang.Double> bounds()
meth public java.util.List<java.util.List<java.lang.Integer>> counts()
supr java.lang.Record
hfds bounds,bucket,counts,name,workload

CLSS public final static dsqlsim.report.Timeline$Series
 outer dsqlsim.report.Timeline
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.String,java.util.List<java.lang.Double>)
cons public init(java.lang.String,java.lang.String,java.lang.String,java.util.List<java.lang.Double>)
fld public final static java.lang.String ABORTED = "aborted"
fld public final static java.lang.String AVAILABILITY = "availability"
fld public final static java.lang.String AVAILABILITY_TIME = "availability-time"
fld public final static java.lang.String CLOCK_BOUND = "clock-bound"
fld public final static java.lang.String COMMITTED = "committed"
fld public final static java.lang.String FAILED = "failed"
fld public final static java.lang.String GAVE_UP = "gave-up"
fld public final static java.lang.String LATE = "late"
fld public final static java.lang.String LATENCY_P50 = "latency-p50"
fld public final static java.lang.String LATENCY_P90 = "latency-p90"
fld public final static java.lang.String LATENCY_P99 = "latency-p99"
fld public final static java.lang.String OFFERED = "offered"
fld public final static java.lang.String REPLICA_LAG = "replica-lag"
fld public final static java.lang.String WATERMARK_LAG = "watermark-lag"
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String name()
meth public java.lang.String region()
meth public java.lang.String unit()
meth public java.lang.String workload()
meth public java.util.List<java.lang.Double> values()
supr java.lang.Record
hfds name,region,unit,values,workload

CLSS public final static dsqlsim.report.Timeline$SystemMap
 outer dsqlsim.report.Timeline
cons public init(java.util.List<dsqlsim.report.Timeline$SystemMap$PlacedRegion>,java.util.List<dsqlsim.report.Timeline$SystemMap$Part>,java.util.List<dsqlsim.report.Timeline$SystemMap$State>)
innr public final static Part
innr public final static PlacedRegion
innr public final static State
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.report.Timeline$SystemMap$Part> parts()
meth public java.util.List<dsqlsim.report.Timeline$SystemMap$PlacedRegion> regions()
meth public java.util.List<dsqlsim.report.Timeline$SystemMap$State> states()
supr java.lang.Record
hfds parts,regions,replicas,routes,states

CLSS public final static dsqlsim.report.Timeline$SystemMap$Part
 outer dsqlsim.report.Timeline$SystemMap
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.String,java.lang.Integer)
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.String,java.lang.Integer,boolean)
meth public boolean spare()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Integer shard()
meth public java.lang.String name()
meth public java.lang.String region()
meth public java.lang.String role()
meth public java.lang.String zone()
supr java.lang.Record
hfds name,region,role,shard,spare,zone

CLSS public final static dsqlsim.report.Timeline$SystemMap$PlacedRegion
 outer dsqlsim.report.Timeline$SystemMap
cons public init(java.lang.String,boolean,java.util.List<java.lang.String>)
meth public boolean witness()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String name()
meth public java.util.List<java.lang.String> zones()
supr java.lang.Record
hfds name,witness,zones

CLSS public final static dsqlsim.report.Timeline$SystemMap$State
 outer dsqlsim.report.Timeline$SystemMap
cons public init(double,java.util.List<java.lang.String>,java.util.List<java.lang.String>,java.util.List<java.util.List<java.lang.String>>)
cons public init(double,java.util.List<java.lang.String>,java.util.List<java.lang.String>,java.util.List<java.util.List<java.lang.String>>,java.util.List<java.util.List<java.lang.String>>,java.util.List<java.lang.String>)
meth public double at()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<java.lang.String> degraded()
meth public java.util.List<java.lang.String> down()
meth public java.util.List<java.lang.String> still()
meth public java.util.List<java.util.List<java.lang.String>> cuts()
meth public java.util.List<java.util.List<java.lang.String>> lossy()
supr java.lang.Record
hfds at,cuts,degraded,down,lossy,still

CLSS public final dsqlsim.report.ValidationReport
cons public init(java.lang.String,java.lang.String,java.lang.String,java.util.List<dsqlsim.report.ValidationReport$Curve>,java.util.List<dsqlsim.report.ValidationReport$ValidationRow>,java.util.List<java.lang.String>)
innr public final static Curve
innr public final static ValidationRow
meth public boolean missed(java.util.List<dsqlsim.report.ValidationReport$ValidationRow>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String anchor(dsqlsim.report.ValidationReport$Curve)
meth public java.lang.String contentPolicy()
meth public java.lang.String plain(java.lang.String)
meth public java.lang.String render()
meth public java.lang.String seeds()
meth public java.lang.String size()
meth public java.lang.String style()
meth public java.lang.String verdict()
meth public java.lang.String version()
meth public java.util.List<dsqlsim.report.ValidationReport$Curve> curves()
meth public java.util.List<dsqlsim.report.ValidationReport$ValidationRow> rows()
meth public java.util.List<java.lang.String> remains()
meth public java.util.Map<java.lang.String,java.util.List<dsqlsim.report.ValidationReport$ValidationRow>> cases()
meth public long missed()
supr java.lang.Record
hfds curves,remains,rows,seeds,size,version

CLSS public final static dsqlsim.report.ValidationReport$Curve
 outer dsqlsim.report.ValidationReport
cons public init(java.lang.String,java.lang.String,dsqlsim.report.Plot)
meth public dsqlsim.report.Plot plot()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String text()
meth public java.lang.String title()
supr java.lang.Record
hfds plot,text,title

CLSS public final static dsqlsim.report.ValidationReport$ValidationRow
 outer dsqlsim.report.ValidationReport
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.String,java.lang.String,java.lang.String,java.lang.String,java.lang.Double,java.lang.String,java.lang.String,long,java.lang.String,java.lang.Double)
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.String,java.lang.String,java.lang.String,java.lang.String,java.lang.Double,java.lang.String,java.lang.String,long,java.lang.String,java.lang.Double,java.lang.String)
fld public final static java.lang.String FULL = "full"
fld public final static java.lang.String SMALL = "small"
meth public boolean holds()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double cpu()
meth public java.lang.Double value()
meth public java.lang.String expected()
meth public java.lang.String id()
meth public java.lang.String kind()
meth public java.lang.String measured()
meth public java.lang.String model()
meth public java.lang.String size()
meth public java.lang.String source()
meth public java.lang.String title()
meth public java.lang.String tolerance()
meth public java.lang.String verdict()
meth public java.lang.String what()
meth public long seed()
supr java.lang.Record
hfds cpu,expected,id,kind,measured,model,seed,size,source,title,tolerance,value,verdict,what

CLSS public final !enum dsqlsim.report.Verdict
fld public final static dsqlsim.report.Verdict MET
fld public final static dsqlsim.report.Verdict MISSED
fld public final static dsqlsim.report.Verdict UNKNOWN
meth public static dsqlsim.report.Verdict valueOf(java.lang.String)
meth public static dsqlsim.report.Verdict[] values()
supr java.lang.Enum<dsqlsim.report.Verdict>

CLSS public final dsqlsim.report.VerdictWords
meth public static dsqlsim.report.ComposedReport$Tone tone(dsqlsim.report.RunResult$RunVerdict)
meth public static java.lang.String definition(java.lang.String)
meth public static java.lang.String expected(dsqlsim.report.RunResult)
meth public static java.lang.String of(dsqlsim.report.SafetyResult)
meth public static java.lang.String of(dsqlsim.report.Verdict)
meth public static java.lang.String phase(java.lang.String)
supr java.lang.Object
hfds DEFINITIONS

CLSS public final dsqlsim.report.WaitMargin
cons public init(java.lang.String,double,java.util.Map<java.lang.String,java.lang.String>,boolean)
meth public boolean reversed()
meth public double limit()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String step()
meth public java.util.Map<java.lang.String,java.lang.String> settings()
supr java.lang.Record
hfds limit,reversed,settings,step

CLSS public final dsqlsim.report.WorkloadInterval
cons public init(double,double,dsqlsim.report.WorkloadInterval$IntervalService,long,long,java.lang.Long,long,java.lang.Double,java.util.List<java.lang.Double>,java.util.Map<java.lang.String,dsqlsim.report.WorkloadResult$LatencyStats>)
cons public init(double,double,dsqlsim.report.WorkloadInterval$IntervalService,long,long,java.lang.Long,long,java.lang.Double,java.util.List<java.lang.Double>,java.util.Map<java.lang.String,dsqlsim.report.WorkloadResult$LatencyStats>,java.lang.Double)
fld public final static java.lang.String COMMIT = "commit"
fld public final static java.lang.String READ = "read-transaction"
fld public final static java.lang.String WRITE = "write-transaction"
innr public final static !enum IntervalService
meth public double from()
meth public double to()
meth public dsqlsim.report.WorkloadInterval$IntervalService service()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double abortRate()
meth public java.lang.Double connections()
meth public java.lang.Long late()
meth public java.util.List<java.lang.Double> abortRateInterval()
meth public java.util.Map<java.lang.String,dsqlsim.report.WorkloadResult$LatencyStats> latency()
meth public long attempts()
meth public long failed()
meth public long requests()
supr java.lang.Record
hfds abortRate,abortRateInterval,attempts,connections,failed,from,late,latency,requests,service,to

CLSS public final static !enum dsqlsim.report.WorkloadInterval$IntervalService
 outer dsqlsim.report.WorkloadInterval
fld public final static dsqlsim.report.WorkloadInterval$IntervalService DEGRADED
fld public final static dsqlsim.report.WorkloadInterval$IntervalService INTERMITTENT
fld public final static dsqlsim.report.WorkloadInterval$IntervalService OUTAGE
fld public final static dsqlsim.report.WorkloadInterval$IntervalService SERVED
meth public static dsqlsim.report.WorkloadInterval$IntervalService valueOf(java.lang.String)
meth public static dsqlsim.report.WorkloadInterval$IntervalService[] values()
supr java.lang.Enum<dsqlsim.report.WorkloadInterval$IntervalService>

CLSS public final dsqlsim.report.WorkloadPeriod
cons public init(dsqlsim.report.WorkloadPeriod$PeriodKind,java.lang.String,dsqlsim.report.SettledState$SettledStatus,double,double,java.lang.Double,dsqlsim.report.SettledState$StateFigures)
innr public final static !enum PeriodKind
meth public double from()
meth public double to()
meth public dsqlsim.report.SettledState$SettledStatus status()
meth public dsqlsim.report.SettledState$StateFigures figures()
meth public dsqlsim.report.WorkloadPeriod pooled(dsqlsim.report.SettledState,dsqlsim.report.SettledState$StateChange)
meth public dsqlsim.report.WorkloadPeriod$PeriodKind kind()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double commitMean()
meth public java.lang.String fault()
supr java.lang.Record
hfds commitMean,fault,figures,from,kind,status,to

CLSS public final static !enum dsqlsim.report.WorkloadPeriod$PeriodKind
 outer dsqlsim.report.WorkloadPeriod
fld public final static dsqlsim.report.WorkloadPeriod$PeriodKind AFTER_REPAIR
fld public final static dsqlsim.report.WorkloadPeriod$PeriodKind BEFORE
fld public final static dsqlsim.report.WorkloadPeriod$PeriodKind WITH_FAULT
meth public static dsqlsim.report.WorkloadPeriod$PeriodKind valueOf(java.lang.String)
meth public static dsqlsim.report.WorkloadPeriod$PeriodKind[] values()
supr java.lang.Enum<dsqlsim.report.WorkloadPeriod$PeriodKind>

CLSS public final dsqlsim.report.WorkloadResult
cons public init(java.lang.String,java.lang.String,dsqlsim.report.WorkloadResult$Transactions,dsqlsim.report.WorkloadResult$Attempts,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.util.Map<java.lang.String,dsqlsim.report.WorkloadResult$LatencyStats>)
cons public init(java.lang.String,java.lang.String,dsqlsim.report.WorkloadResult$Transactions,dsqlsim.report.WorkloadResult$Attempts,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.util.Map<java.lang.String,dsqlsim.report.WorkloadResult$LatencyStats>,java.util.List<dsqlsim.report.WorkloadResult$ErrorCount>)
cons public init(java.lang.String,java.lang.String,dsqlsim.report.WorkloadResult$Transactions,dsqlsim.report.WorkloadResult$Attempts,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.util.Map<java.lang.String,dsqlsim.report.WorkloadResult$LatencyStats>,java.util.List<dsqlsim.report.WorkloadResult$ErrorCount>,dsqlsim.report.OutageWithoutFault)
cons public init(java.lang.String,java.lang.String,dsqlsim.report.WorkloadResult$Transactions,dsqlsim.report.WorkloadResult$Attempts,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.util.Map<java.lang.String,dsqlsim.report.WorkloadResult$LatencyStats>,java.util.List<dsqlsim.report.WorkloadResult$ErrorCount>,dsqlsim.report.OutageWithoutFault,java.util.Map<java.lang.String,java.lang.Integer>)
cons public init(java.lang.String,java.lang.String,dsqlsim.report.WorkloadResult$Transactions,dsqlsim.report.WorkloadResult$Attempts,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.util.Map<java.lang.String,dsqlsim.report.WorkloadResult$LatencyStats>,java.util.List<dsqlsim.report.WorkloadResult$ErrorCount>,dsqlsim.report.OutageWithoutFault,java.util.Map<java.lang.String,java.lang.Integer>,dsqlsim.report.PoolSize,java.util.List<dsqlsim.report.WorkloadPeriod>)
cons public init(java.lang.String,java.lang.String,dsqlsim.report.WorkloadResult$Transactions,dsqlsim.report.WorkloadResult$Attempts,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.util.Map<java.lang.String,dsqlsim.report.WorkloadResult$LatencyStats>,java.util.List<dsqlsim.report.WorkloadResult$ErrorCount>,dsqlsim.report.OutageWithoutFault,java.util.Map<java.lang.String,java.lang.Integer>,dsqlsim.report.PoolSize,java.util.List<dsqlsim.report.WorkloadPeriod>,java.util.List<dsqlsim.report.WorkloadInterval>)
innr public final static Aborts
innr public final static Attempts
innr public final static ErrorCount
innr public final static Failures
innr public final static LatencyStats
innr public final static Transactions
meth public dsqlsim.report.OutageWithoutFault outageWithoutFault()
meth public dsqlsim.report.PoolSize pool()
meth public dsqlsim.report.WorkloadResult withIntervals(java.util.List<dsqlsim.report.WorkloadInterval>)
meth public dsqlsim.report.WorkloadResult withPeriods(java.util.List<dsqlsim.report.WorkloadPeriod>)
meth public dsqlsim.report.WorkloadResult withPool(dsqlsim.report.PoolSize,java.util.Map<java.lang.String,java.lang.Integer>)
meth public dsqlsim.report.WorkloadResult withPoolByZone(java.util.Map<java.lang.String,java.lang.Integer>)
meth public dsqlsim.report.WorkloadResult$Attempts attempts()
meth public dsqlsim.report.WorkloadResult$Transactions transactions()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double abortRate()
meth public java.lang.Double availability()
meth public java.lang.Double availabilityTime()
meth public java.lang.Double retryAmplification()
meth public java.lang.Double throughput()
meth public java.lang.String name()
meth public java.lang.String region()
meth public java.util.List<dsqlsim.report.WorkloadInterval> intervals()
meth public java.util.List<dsqlsim.report.WorkloadPeriod> periods()
meth public java.util.List<dsqlsim.report.WorkloadResult$ErrorCount> errors()
meth public java.util.Map<java.lang.String,dsqlsim.report.WorkloadResult$LatencyStats> latency()
meth public java.util.Map<java.lang.String,java.lang.Integer> poolByZone()
supr java.lang.Record
hfds abortRate,attempts,availability,availabilityTime,errors,intervals,latency,name,outageWithoutFault,periods,pool,poolByZone,region,retryAmplification,throughput,transactions

CLSS public final static dsqlsim.report.WorkloadResult$Aborts
 outer dsqlsim.report.WorkloadResult
cons public init(long,long,long,long,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long deadlock()
meth public long limit()
meth public long occCatalog()
meth public long occData()
meth public long snapshotTooOld()
meth public long total()
supr java.lang.Record
hfds deadlock,limit,occCatalog,occData,snapshotTooOld

CLSS public final static dsqlsim.report.WorkloadResult$Attempts
 outer dsqlsim.report.WorkloadResult
cons public init(long,long,long,dsqlsim.report.WorkloadResult$Aborts,dsqlsim.report.WorkloadResult$Failures,long)
meth public dsqlsim.report.WorkloadResult$Aborts aborted()
meth public dsqlsim.report.WorkloadResult$Failures failed()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long abandoned()
meth public long committed()
meth public long total()
meth public long unknown()
supr java.lang.Record
hfds abandoned,aborted,committed,failed,total,unknown

CLSS public final static dsqlsim.report.WorkloadResult$ErrorCount
 outer dsqlsim.report.WorkloadResult
cons public init(java.lang.String,java.lang.String,java.lang.String,long,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String cause()
meth public java.lang.String code()
meth public java.lang.String sqlstate()
meth public long attempts()
meth public long transactions()
supr java.lang.Record
hfds attempts,cause,code,sqlstate,transactions

CLSS public final static dsqlsim.report.WorkloadResult$Failures
 outer dsqlsim.report.WorkloadResult
cons public init(long,long,long)
cons public init(long,long,long,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long connection()
meth public long timeout()
meth public long total()
meth public long unavailable()
meth public long undefinedTable()
supr java.lang.Record
hfds connection,timeout,unavailable,undefinedTable

CLSS public final static dsqlsim.report.WorkloadResult$LatencyStats
 outer dsqlsim.report.WorkloadResult
cons public init(long,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double)
fld public final static dsqlsim.report.WorkloadResult$LatencyStats NONE
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double max()
meth public java.lang.Double mean()
meth public java.lang.Double min()
meth public java.lang.Double p50()
meth public java.lang.Double p90()
meth public java.lang.Double p99()
meth public java.lang.Double p999()
meth public java.lang.Double sd()
meth public long count()
supr java.lang.Record
hfds count,max,mean,min,p50,p90,p99,p999,sd

CLSS public final static dsqlsim.report.WorkloadResult$Transactions
 outer dsqlsim.report.WorkloadResult
cons public init(long,long,long,long,long)
cons public init(long,long,long,long,long,java.lang.Long)
cons public init(long,long,long,long,long,java.lang.Long,java.lang.Double)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double slowest()
meth public java.lang.Long late()
meth public long duplicates()
meth public long gaveUp()
meth public long offered()
meth public long open()
meth public long succeeded()
supr java.lang.Record
hfds duplicates,gaveUp,late,offered,open,slowest,succeeded

CLSS public final dsqlsim.report.WorstCase
cons public init(java.lang.String,java.lang.String,dsqlsim.report.Verdict,java.lang.Long,java.lang.Long,java.lang.Boolean,java.lang.Double,java.lang.Double,java.lang.Boolean,java.util.Map<java.lang.String,java.lang.Double>,java.lang.Long,java.util.Map<java.lang.String,java.lang.Double>,java.util.Map<java.lang.String,java.lang.Double>,java.lang.Double,java.lang.Double,dsqlsim.report.FaultResult$RecoveryRange,java.lang.String)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
cons public init(java.lang.String,java.lang.String,dsqlsim.report.Verdict,java.lang.Long,java.lang.Long,java.lang.Boolean,java.lang.Double,java.lang.Double,java.lang.Boolean,java.util.Map<java.lang.String,java.lang.Double>,java.lang.Long,java.util.Map<java.lang.String,java.lang.Double>,java.util.Map<java.lang.String,java.lang.Double>,java.lang.Double,java.lang.Double,dsqlsim.report.FaultResult$RecoveryRange,java.lang.String,dsqlsim.report.WorstCase$CaseDetail)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
cons public init(java.lang.String,java.lang.String,dsqlsim.report.Verdict,java.lang.Long,java.lang.Long,java.lang.Boolean,java.lang.Double,java.lang.Double,java.lang.Boolean,java.util.Map<java.lang.String,java.lang.Double>,java.lang.Long,java.util.Map<java.lang.String,java.lang.Double>,java.util.Map<java.lang.String,java.lang.Double>,java.lang.Double,java.lang.Double,dsqlsim.report.FaultResult$RecoveryRange,java.lang.String,dsqlsim.report.WorstCase$CaseDetail,dsqlsim.report.CaseFindings)
innr public final static CaseDetail
meth public boolean leavesDamage()
meth public boolean ran()
meth public dsqlsim.report.CaseFindings findings()
meth public dsqlsim.report.CaseFindings findingsOrNone()
meth public dsqlsim.report.FaultResult$RecoveryRange range()
meth public dsqlsim.report.ServiceReturn service()
meth public dsqlsim.report.Verdict verdict()
meth public dsqlsim.report.WorstCase costing(java.lang.Double)
meth public dsqlsim.report.WorstCase orWorse(dsqlsim.report.WorstCase)
meth public dsqlsim.report.WorstCase ranging(dsqlsim.report.FaultResult$RecoveryRange)
meth public dsqlsim.report.WorstCase$CaseDetail detail()
meth public dsqlsim.report.WorstCaseBuilder toBuilder()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Boolean allUnavailable()
meth public java.lang.Boolean recovered()
meth public java.lang.Double costMonth()
meth public java.lang.Double minutesAway()
meth public java.lang.Double rpo()
meth public java.lang.Double rto()
meth public java.lang.Long lost()
meth public java.lang.Long overwritten()
meth public java.lang.Long unavailable()
meth public java.lang.String architecture()
meth public java.lang.String error()
meth public java.lang.String struck()
meth public java.util.List<java.lang.String> failedObjectives()
meth public java.util.Map<java.lang.String,java.lang.Double> commitP50()
meth public java.util.Map<java.lang.String,java.lang.Double> commitP50Struck()
meth public java.util.Map<java.lang.String,java.lang.Double> parts()
meth public static dsqlsim.report.WorstCase failed(java.lang.String,java.lang.String)
meth public static dsqlsim.report.WorstCaseBuilder builder()
supr java.lang.Record
hfds allUnavailable,architecture,commitP50,commitP50Struck,costMonth,detail,error,findings,lost,minutesAway,overwritten,parts,range,recovered,rpo,rto,struck,unavailable,verdict

CLSS public final static dsqlsim.report.WorstCase$CaseDetail
 outer dsqlsim.report.WorstCase
cons public init(dsqlsim.report.Verdict,dsqlsim.report.Verdict,java.lang.Double,java.util.Map<java.lang.String,java.lang.Double>,boolean,boolean,java.lang.Double)
cons public init(dsqlsim.report.Verdict,dsqlsim.report.Verdict,java.lang.Double,java.util.Map<java.lang.String,java.lang.Double>,boolean,boolean,java.lang.Double,boolean)
meth public boolean damaged()
meth public boolean extended()
meth public boolean restoredFromBackup()
meth public dsqlsim.report.Verdict rpoVerdict()
meth public dsqlsim.report.Verdict rtoVerdict()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double availabilityTime()
meth public java.lang.Double loadReducedAt()
meth public java.util.Map<java.lang.String,java.lang.Double> rtoByRegion()
supr java.lang.Record
hfds availabilityTime,damaged,extended,loadReducedAt,restoredFromBackup,rpoVerdict,rtoByRegion,rtoVerdict

CLSS public final dsqlsim.report.WorstCaseBuilder
meth public dsqlsim.report.WorstCase build()
meth public dsqlsim.report.WorstCaseBuilder allUnavailable(java.lang.Boolean)
meth public dsqlsim.report.WorstCaseBuilder architecture(java.lang.String)
meth public dsqlsim.report.WorstCaseBuilder commitP50(java.util.Map<java.lang.String,java.lang.Double>)
meth public dsqlsim.report.WorstCaseBuilder commitP50Struck(java.util.Map<java.lang.String,java.lang.Double>)
meth public dsqlsim.report.WorstCaseBuilder costMonth(java.lang.Double)
meth public dsqlsim.report.WorstCaseBuilder detail(dsqlsim.report.WorstCase$CaseDetail)
meth public dsqlsim.report.WorstCaseBuilder error(java.lang.String)
meth public dsqlsim.report.WorstCaseBuilder findings(dsqlsim.report.CaseFindings)
meth public dsqlsim.report.WorstCaseBuilder lost(java.lang.Long)
meth public dsqlsim.report.WorstCaseBuilder minutesAway(java.lang.Double)
meth public dsqlsim.report.WorstCaseBuilder overwritten(java.lang.Long)
meth public dsqlsim.report.WorstCaseBuilder parts(java.util.Map<java.lang.String,java.lang.Double>)
meth public dsqlsim.report.WorstCaseBuilder range(dsqlsim.report.FaultResult$RecoveryRange)
meth public dsqlsim.report.WorstCaseBuilder recovered(java.lang.Boolean)
meth public dsqlsim.report.WorstCaseBuilder rpo(java.lang.Double)
meth public dsqlsim.report.WorstCaseBuilder rto(java.lang.Double)
meth public dsqlsim.report.WorstCaseBuilder struck(java.lang.String)
meth public dsqlsim.report.WorstCaseBuilder unavailable(java.lang.Long)
meth public dsqlsim.report.WorstCaseBuilder verdict(dsqlsim.report.Verdict)
supr java.lang.Object
hfds allUnavailable,architecture,commitP50,commitP50Struck,costMonth,detail,error,findings,lost,minutesAway,overwritten,parts,range,recovered,rpo,rto,struck,unavailable,verdict

CLSS abstract interface dsqlsim.report.package-info

CLSS public java.io.IOException
cons public init()
cons public init(java.lang.String)
cons public init(java.lang.String,java.lang.Throwable)
cons public init(java.lang.Throwable)
supr java.lang.Exception
hfds serialVersionUID

CLSS public abstract interface java.io.Serializable

CLSS public abstract interface java.lang.Cloneable

CLSS public abstract interface java.lang.Comparable<%0 extends java.lang.Object>
meth public abstract int compareTo({java.lang.Comparable%0})

CLSS public abstract java.lang.Enum<%0 extends java.lang.Enum<{java.lang.Enum%0}>>
cons protected init(java.lang.String,int)
innr public final static EnumDesc
intf java.io.Serializable
intf java.lang.Comparable<{java.lang.Enum%0}>
intf java.lang.constant.Constable
meth protected final java.lang.Object clone() throws java.lang.CloneNotSupportedException
meth protected final void finalize()
meth public final boolean equals(java.lang.Object)
meth public final int compareTo({java.lang.Enum%0})
meth public final int hashCode()
meth public final int ordinal()
meth public final java.lang.Class<{java.lang.Enum%0}> getDeclaringClass()
meth public final java.lang.String name()
meth public final java.util.Optional<java.lang.Enum$EnumDesc<{java.lang.Enum%0}>> describeConstable()
meth public java.lang.String toString()
meth public static <%0 extends java.lang.Enum<{%%0}>> {%%0} valueOf(java.lang.Class<{%%0}>,java.lang.String)
supr java.lang.Object
hfds name,ordinal

CLSS public java.lang.Exception
cons protected init(java.lang.String,java.lang.Throwable,boolean,boolean)
cons public init()
cons public init(java.lang.String)
cons public init(java.lang.String,java.lang.Throwable)
cons public init(java.lang.Throwable)
supr java.lang.Throwable
hfds serialVersionUID

CLSS public abstract interface !annotation java.lang.FunctionalInterface
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[TYPE])
intf java.lang.annotation.Annotation

CLSS public abstract interface java.lang.Iterable<%0 extends java.lang.Object>
meth public abstract java.util.Iterator<{java.lang.Iterable%0}> iterator()
meth public java.util.Spliterator<{java.lang.Iterable%0}> spliterator()
meth public void forEach(java.util.function.Consumer<? super {java.lang.Iterable%0}>)

CLSS public java.lang.Object
cons public init()
meth protected java.lang.Object clone() throws java.lang.CloneNotSupportedException
meth protected void finalize() throws java.lang.Throwable
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="9")
meth public boolean equals(java.lang.Object)
meth public final java.lang.Class<?> getClass()
meth public final void notify()
meth public final void notifyAll()
meth public final void wait() throws java.lang.InterruptedException
meth public final void wait(long) throws java.lang.InterruptedException
meth public final void wait(long,int) throws java.lang.InterruptedException
meth public int hashCode()
meth public java.lang.String toString()

CLSS public abstract java.lang.Record
cons protected init()
meth public abstract boolean equals(java.lang.Object)
meth public abstract int hashCode()
meth public abstract java.lang.String toString()
supr java.lang.Object

CLSS public java.lang.Throwable
cons protected init(java.lang.String,java.lang.Throwable,boolean,boolean)
cons public init()
cons public init(java.lang.String)
cons public init(java.lang.String,java.lang.Throwable)
cons public init(java.lang.Throwable)
intf java.io.Serializable
meth public final java.lang.Throwable[] getSuppressed()
meth public final void addSuppressed(java.lang.Throwable)
meth public java.lang.StackTraceElement[] getStackTrace()
meth public java.lang.String getLocalizedMessage()
meth public java.lang.String getMessage()
meth public java.lang.String toString()
meth public java.lang.Throwable fillInStackTrace()
meth public java.lang.Throwable getCause()
meth public java.lang.Throwable initCause(java.lang.Throwable)
meth public void printStackTrace()
meth public void printStackTrace(java.io.PrintStream)
meth public void printStackTrace(java.io.PrintWriter)
meth public void setStackTrace(java.lang.StackTraceElement[])
supr java.lang.Object
hfds CAUSE_CAPTION,EMPTY_THROWABLE_ARRAY,NULL_CAUSE_MESSAGE,SELF_SUPPRESSION_MESSAGE,SUPPRESSED_CAPTION,SUPPRESSED_SENTINEL,UNASSIGNED_STACK,backtrace,cause,depth,detailMessage,serialVersionUID,stackTrace,suppressedExceptions
hcls PrintStreamOrWriter,SentinelHolder,WrappedPrintStream,WrappedPrintWriter

CLSS public abstract interface java.lang.annotation.Annotation
meth public abstract boolean equals(java.lang.Object)
meth public abstract int hashCode()
meth public abstract java.lang.Class<? extends java.lang.annotation.Annotation> annotationType()
meth public abstract java.lang.String toString()

CLSS public abstract interface !annotation java.lang.annotation.Documented
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE])
intf java.lang.annotation.Annotation

CLSS public abstract interface !annotation java.lang.annotation.Retention
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE])
intf java.lang.annotation.Annotation
meth public abstract java.lang.annotation.RetentionPolicy value()

CLSS public abstract interface !annotation java.lang.annotation.Target
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE])
intf java.lang.annotation.Annotation
meth public abstract java.lang.annotation.ElementType[] value()

CLSS public abstract interface java.lang.constant.Constable
meth public abstract java.util.Optional<? extends java.lang.constant.ConstantDesc> describeConstable()

CLSS public abstract java.util.AbstractCollection<%0 extends java.lang.Object>
cons protected init()
intf java.util.Collection<{java.util.AbstractCollection%0}>
meth public <%0 extends java.lang.Object> {%%0}[] toArray({%%0}[])
meth public abstract int size()
meth public abstract java.util.Iterator<{java.util.AbstractCollection%0}> iterator()
meth public boolean add({java.util.AbstractCollection%0})
meth public boolean addAll(java.util.Collection<? extends {java.util.AbstractCollection%0}>)
meth public boolean contains(java.lang.Object)
meth public boolean containsAll(java.util.Collection<?>)
meth public boolean isEmpty()
meth public boolean remove(java.lang.Object)
meth public boolean removeAll(java.util.Collection<?>)
meth public boolean retainAll(java.util.Collection<?>)
meth public java.lang.Object[] toArray()
meth public java.lang.String toString()
meth public void clear()
supr java.lang.Object

CLSS public abstract java.util.AbstractList<%0 extends java.lang.Object>
cons protected init()
fld protected int modCount
intf java.util.List<{java.util.AbstractList%0}>
meth protected void removeRange(int,int)
meth public abstract {java.util.AbstractList%0} get(int)
meth public boolean add({java.util.AbstractList%0})
meth public boolean addAll(int,java.util.Collection<? extends {java.util.AbstractList%0}>)
meth public boolean equals(java.lang.Object)
meth public int hashCode()
meth public int indexOf(java.lang.Object)
meth public int lastIndexOf(java.lang.Object)
meth public java.util.Iterator<{java.util.AbstractList%0}> iterator()
meth public java.util.List<{java.util.AbstractList%0}> subList(int,int)
meth public java.util.ListIterator<{java.util.AbstractList%0}> listIterator()
meth public java.util.ListIterator<{java.util.AbstractList%0}> listIterator(int)
meth public void add(int,{java.util.AbstractList%0})
meth public void clear()
meth public {java.util.AbstractList%0} remove(int)
meth public {java.util.AbstractList%0} set(int,{java.util.AbstractList%0})
supr java.util.AbstractCollection<{java.util.AbstractList%0}>
hcls Itr,ListItr,RandomAccessSpliterator,RandomAccessSubList,SubList

CLSS public abstract java.util.AbstractMap<%0 extends java.lang.Object, %1 extends java.lang.Object>
cons protected init()
innr public static SimpleEntry
innr public static SimpleImmutableEntry
intf java.util.Map<{java.util.AbstractMap%0},{java.util.AbstractMap%1}>
meth protected java.lang.Object clone() throws java.lang.CloneNotSupportedException
meth public abstract java.util.Set<java.util.Map$Entry<{java.util.AbstractMap%0},{java.util.AbstractMap%1}>> entrySet()
meth public boolean containsKey(java.lang.Object)
meth public boolean containsValue(java.lang.Object)
meth public boolean equals(java.lang.Object)
meth public boolean isEmpty()
meth public int hashCode()
meth public int size()
meth public java.lang.String toString()
meth public java.util.Collection<{java.util.AbstractMap%1}> values()
meth public java.util.Set<{java.util.AbstractMap%0}> keySet()
meth public void clear()
meth public void putAll(java.util.Map<? extends {java.util.AbstractMap%0},? extends {java.util.AbstractMap%1}>)
meth public {java.util.AbstractMap%1} get(java.lang.Object)
meth public {java.util.AbstractMap%1} put({java.util.AbstractMap%0},{java.util.AbstractMap%1})
meth public {java.util.AbstractMap%1} remove(java.lang.Object)
supr java.lang.Object
hfds keySet,values

CLSS public java.util.ArrayList<%0 extends java.lang.Object>
cons public init()
cons public init(int)
cons public init(java.util.Collection<? extends {java.util.ArrayList%0}>)
intf java.io.Serializable
intf java.lang.Cloneable
intf java.util.List<{java.util.ArrayList%0}>
intf java.util.RandomAccess
meth protected void removeRange(int,int)
meth public <%0 extends java.lang.Object> {%%0}[] toArray({%%0}[])
meth public boolean add({java.util.ArrayList%0})
meth public boolean addAll(int,java.util.Collection<? extends {java.util.ArrayList%0}>)
meth public boolean addAll(java.util.Collection<? extends {java.util.ArrayList%0}>)
meth public boolean contains(java.lang.Object)
meth public boolean equals(java.lang.Object)
meth public boolean isEmpty()
meth public boolean remove(java.lang.Object)
meth public boolean removeAll(java.util.Collection<?>)
meth public boolean removeIf(java.util.function.Predicate<? super {java.util.ArrayList%0}>)
meth public boolean retainAll(java.util.Collection<?>)
meth public int hashCode()
meth public int indexOf(java.lang.Object)
meth public int lastIndexOf(java.lang.Object)
meth public int size()
meth public java.lang.Object clone()
meth public java.lang.Object[] toArray()
meth public java.util.Iterator<{java.util.ArrayList%0}> iterator()
meth public java.util.List<{java.util.ArrayList%0}> subList(int,int)
meth public java.util.ListIterator<{java.util.ArrayList%0}> listIterator()
meth public java.util.ListIterator<{java.util.ArrayList%0}> listIterator(int)
meth public java.util.Spliterator<{java.util.ArrayList%0}> spliterator()
meth public void add(int,{java.util.ArrayList%0})
meth public void clear()
meth public void ensureCapacity(int)
meth public void forEach(java.util.function.Consumer<? super {java.util.ArrayList%0}>)
meth public void replaceAll(java.util.function.UnaryOperator<{java.util.ArrayList%0}>)
meth public void sort(java.util.Comparator<? super {java.util.ArrayList%0}>)
meth public void trimToSize()
meth public {java.util.ArrayList%0} get(int)
meth public {java.util.ArrayList%0} remove(int)
meth public {java.util.ArrayList%0} set(int,{java.util.ArrayList%0})
supr java.util.AbstractList<{java.util.ArrayList%0}>
hfds DEFAULTCAPACITY_EMPTY_ELEMENTDATA,DEFAULT_CAPACITY,EMPTY_ELEMENTDATA,elementData,serialVersionUID,size
hcls ArrayListSpliterator,Itr,ListItr,SubList

CLSS public abstract interface java.util.Collection<%0 extends java.lang.Object>
intf java.lang.Iterable<{java.util.Collection%0}>
meth public <%0 extends java.lang.Object> {%%0}[] toArray(java.util.function.IntFunction<{%%0}[]>)
meth public abstract <%0 extends java.lang.Object> {%%0}[] toArray({%%0}[])
meth public abstract boolean add({java.util.Collection%0})
meth public abstract boolean addAll(java.util.Collection<? extends {java.util.Collection%0}>)
meth public abstract boolean contains(java.lang.Object)
meth public abstract boolean containsAll(java.util.Collection<?>)
meth public abstract boolean equals(java.lang.Object)
meth public abstract boolean isEmpty()
meth public abstract boolean remove(java.lang.Object)
meth public abstract boolean removeAll(java.util.Collection<?>)
meth public abstract boolean retainAll(java.util.Collection<?>)
meth public abstract int hashCode()
meth public abstract int size()
meth public abstract java.lang.Object[] toArray()
meth public abstract java.util.Iterator<{java.util.Collection%0}> iterator()
meth public abstract void clear()
meth public boolean removeIf(java.util.function.Predicate<? super {java.util.Collection%0}>)
meth public java.util.Spliterator<{java.util.Collection%0}> spliterator()
meth public java.util.stream.Stream<{java.util.Collection%0}> parallelStream()
meth public java.util.stream.Stream<{java.util.Collection%0}> stream()

CLSS public java.util.HashMap<%0 extends java.lang.Object, %1 extends java.lang.Object>
cons public init()
cons public init(int)
cons public init(int,float)
cons public init(java.util.Map<? extends {java.util.HashMap%0},? extends {java.util.HashMap%1}>)
intf java.io.Serializable
intf java.lang.Cloneable
intf java.util.Map<{java.util.HashMap%0},{java.util.HashMap%1}>
meth public boolean containsKey(java.lang.Object)
meth public boolean containsValue(java.lang.Object)
meth public boolean isEmpty()
meth public boolean remove(java.lang.Object,java.lang.Object)
meth public boolean replace({java.util.HashMap%0},{java.util.HashMap%1},{java.util.HashMap%1})
meth public int size()
meth public java.lang.Object clone()
meth public java.util.Collection<{java.util.HashMap%1}> values()
meth public java.util.Set<java.util.Map$Entry<{java.util.HashMap%0},{java.util.HashMap%1}>> entrySet()
meth public java.util.Set<{java.util.HashMap%0}> keySet()
meth public void clear()
meth public void forEach(java.util.function.BiConsumer<? super {java.util.HashMap%0},? super {java.util.HashMap%1}>)
meth public void putAll(java.util.Map<? extends {java.util.HashMap%0},? extends {java.util.HashMap%1}>)
meth public void replaceAll(java.util.function.BiFunction<? super {java.util.HashMap%0},? super {java.util.HashMap%1},? extends {java.util.HashMap%1}>)
meth public {java.util.HashMap%1} compute({java.util.HashMap%0},java.util.function.BiFunction<? super {java.util.HashMap%0},? super {java.util.HashMap%1},? extends {java.util.HashMap%1}>)
meth public {java.util.HashMap%1} computeIfAbsent({java.util.HashMap%0},java.util.function.Function<? super {java.util.HashMap%0},? extends {java.util.HashMap%1}>)
meth public {java.util.HashMap%1} computeIfPresent({java.util.HashMap%0},java.util.function.BiFunction<? super {java.util.HashMap%0},? super {java.util.HashMap%1},? extends {java.util.HashMap%1}>)
meth public {java.util.HashMap%1} get(java.lang.Object)
meth public {java.util.HashMap%1} getOrDefault(java.lang.Object,{java.util.HashMap%1})
meth public {java.util.HashMap%1} merge({java.util.HashMap%0},{java.util.HashMap%1},java.util.function.BiFunction<? super {java.util.HashMap%1},? super {java.util.HashMap%1},? extends {java.util.HashMap%1}>)
meth public {java.util.HashMap%1} put({java.util.HashMap%0},{java.util.HashMap%1})
meth public {java.util.HashMap%1} putIfAbsent({java.util.HashMap%0},{java.util.HashMap%1})
meth public {java.util.HashMap%1} remove(java.lang.Object)
meth public {java.util.HashMap%1} replace({java.util.HashMap%0},{java.util.HashMap%1})
supr java.util.AbstractMap<{java.util.HashMap%0},{java.util.HashMap%1}>
hfds DEFAULT_INITIAL_CAPACITY,DEFAULT_LOAD_FACTOR,MAXIMUM_CAPACITY,MIN_TREEIFY_CAPACITY,TREEIFY_THRESHOLD,UNTREEIFY_THRESHOLD,entrySet,loadFactor,modCount,serialVersionUID,size,table,threshold
hcls EntryIterator,EntrySet,EntrySpliterator,HashIterator,HashMapSpliterator,KeyIterator,KeySet,KeySpliterator,Node,TreeNode,UnsafeHolder,ValueIterator,ValueSpliterator,Values

CLSS public java.util.LinkedHashMap<%0 extends java.lang.Object, %1 extends java.lang.Object>
cons public init()
cons public init(int)
cons public init(int,float)
cons public init(int,float,boolean)
cons public init(java.util.Map<? extends {java.util.LinkedHashMap%0},? extends {java.util.LinkedHashMap%1}>)
intf java.util.Map<{java.util.LinkedHashMap%0},{java.util.LinkedHashMap%1}>
meth protected boolean removeEldestEntry(java.util.Map$Entry<{java.util.LinkedHashMap%0},{java.util.LinkedHashMap%1}>)
meth public boolean containsValue(java.lang.Object)
meth public java.util.Collection<{java.util.LinkedHashMap%1}> values()
meth public java.util.Set<java.util.Map$Entry<{java.util.LinkedHashMap%0},{java.util.LinkedHashMap%1}>> entrySet()
meth public java.util.Set<{java.util.LinkedHashMap%0}> keySet()
meth public void clear()
meth public void forEach(java.util.function.BiConsumer<? super {java.util.LinkedHashMap%0},? super {java.util.LinkedHashMap%1}>)
meth public void replaceAll(java.util.function.BiFunction<? super {java.util.LinkedHashMap%0},? super {java.util.LinkedHashMap%1},? extends {java.util.LinkedHashMap%1}>)
meth public {java.util.LinkedHashMap%1} get(java.lang.Object)
meth public {java.util.LinkedHashMap%1} getOrDefault(java.lang.Object,{java.util.LinkedHashMap%1})
supr java.util.HashMap<{java.util.LinkedHashMap%0},{java.util.LinkedHashMap%1}>
hfds accessOrder,head,serialVersionUID,tail
hcls Entry,LinkedEntryIterator,LinkedEntrySet,LinkedHashIterator,LinkedKeyIterator,LinkedKeySet,LinkedValueIterator,LinkedValues

CLSS public abstract interface java.util.List<%0 extends java.lang.Object>
intf java.util.Collection<{java.util.List%0}>
meth public !varargs static <%0 extends java.lang.Object> java.util.List<{%%0}> of({%%0}[])
 anno 0 java.lang.SafeVarargs()
meth public abstract <%0 extends java.lang.Object> {%%0}[] toArray({%%0}[])
meth public abstract boolean add({java.util.List%0})
meth public abstract boolean addAll(int,java.util.Collection<? extends {java.util.List%0}>)
meth public abstract boolean addAll(java.util.Collection<? extends {java.util.List%0}>)
meth public abstract boolean contains(java.lang.Object)
meth public abstract boolean containsAll(java.util.Collection<?>)
meth public abstract boolean equals(java.lang.Object)
meth public abstract boolean isEmpty()
meth public abstract boolean remove(java.lang.Object)
meth public abstract boolean removeAll(java.util.Collection<?>)
meth public abstract boolean retainAll(java.util.Collection<?>)
meth public abstract int hashCode()
meth public abstract int indexOf(java.lang.Object)
meth public abstract int lastIndexOf(java.lang.Object)
meth public abstract int size()
meth public abstract java.lang.Object[] toArray()
meth public abstract java.util.Iterator<{java.util.List%0}> iterator()
meth public abstract java.util.List<{java.util.List%0}> subList(int,int)
meth public abstract java.util.ListIterator<{java.util.List%0}> listIterator()
meth public abstract java.util.ListIterator<{java.util.List%0}> listIterator(int)
meth public abstract void add(int,{java.util.List%0})
meth public abstract void clear()
meth public abstract {java.util.List%0} get(int)
meth public abstract {java.util.List%0} remove(int)
meth public abstract {java.util.List%0} set(int,{java.util.List%0})
meth public java.util.Spliterator<{java.util.List%0}> spliterator()
meth public static <%0 extends java.lang.Object> java.util.List<{%%0}> copyOf(java.util.Collection<? extends {%%0}>)
meth public static <%0 extends java.lang.Object> java.util.List<{%%0}> of()
meth public static <%0 extends java.lang.Object> java.util.List<{%%0}> of({%%0})
meth public static <%0 extends java.lang.Object> java.util.List<{%%0}> of({%%0},{%%0})
meth public static <%0 extends java.lang.Object> java.util.List<{%%0}> of({%%0},{%%0},{%%0})
meth public static <%0 extends java.lang.Object> java.util.List<{%%0}> of({%%0},{%%0},{%%0},{%%0})
meth public static <%0 extends java.lang.Object> java.util.List<{%%0}> of({%%0},{%%0},{%%0},{%%0},{%%0})
meth public static <%0 extends java.lang.Object> java.util.List<{%%0}> of({%%0},{%%0},{%%0},{%%0},{%%0},{%%0})
meth public static <%0 extends java.lang.Object> java.util.List<{%%0}> of({%%0},{%%0},{%%0},{%%0},{%%0},{%%0},{%%0})
meth public static <%0 extends java.lang.Object> java.util.List<{%%0}> of({%%0},{%%0},{%%0},{%%0},{%%0},{%%0},{%%0},{%%0})
meth public static <%0 extends java.lang.Object> java.util.List<{%%0}> of({%%0},{%%0},{%%0},{%%0},{%%0},{%%0},{%%0},{%%0},{%%0})
meth public static <%0 extends java.lang.Object> java.util.List<{%%0}> of({%%0},{%%0},{%%0},{%%0},{%%0},{%%0},{%%0},{%%0},{%%0},{%%0})
meth public void replaceAll(java.util.function.UnaryOperator<{java.util.List%0}>)
meth public void sort(java.util.Comparator<? super {java.util.List%0}>)

CLSS public abstract interface java.util.Map<%0 extends java.lang.Object, %1 extends java.lang.Object>
innr public abstract interface static Entry
meth public !varargs static <%0 extends java.lang.Object, %1 extends java.lang.Object> java.util.Map<{%%0},{%%1}> ofEntries(java.util.Map$Entry<? extends {%%0},? extends {%%1}>[])
 anno 0 java.lang.SafeVarargs()
meth public abstract boolean containsKey(java.lang.Object)
meth public abstract boolean containsValue(java.lang.Object)
meth public abstract boolean equals(java.lang.Object)
meth public abstract boolean isEmpty()
meth public abstract int hashCode()
meth public abstract int size()
meth public abstract java.util.Collection<{java.util.Map%1}> values()
meth public abstract java.util.Set<java.util.Map$Entry<{java.util.Map%0},{java.util.Map%1}>> entrySet()
meth public abstract java.util.Set<{java.util.Map%0}> keySet()
meth public abstract void clear()
meth public abstract void putAll(java.util.Map<? extends {java.util.Map%0},? extends {java.util.Map%1}>)
meth public abstract {java.util.Map%1} get(java.lang.Object)
meth public abstract {java.util.Map%1} put({java.util.Map%0},{java.util.Map%1})
meth public abstract {java.util.Map%1} remove(java.lang.Object)
meth public boolean remove(java.lang.Object,java.lang.Object)
meth public boolean replace({java.util.Map%0},{java.util.Map%1},{java.util.Map%1})
meth public static <%0 extends java.lang.Object, %1 extends java.lang.Object> java.util.Map$Entry<{%%0},{%%1}> entry({%%0},{%%1})
meth public static <%0 extends java.lang.Object, %1 extends java.lang.Object> java.util.Map<{%%0},{%%1}> copyOf(java.util.Map<? extends {%%0},? extends {%%1}>)
meth public static <%0 extends java.lang.Object, %1 extends java.lang.Object> java.util.Map<{%%0},{%%1}> of()
meth public static <%0 extends java.lang.Object, %1 extends java.lang.Object> java.util.Map<{%%0},{%%1}> of({%%0},{%%1})
meth public static <%0 extends java.lang.Object, %1 extends java.lang.Object> java.util.Map<{%%0},{%%1}> of({%%0},{%%1},{%%0},{%%1})
meth public static <%0 extends java.lang.Object, %1 extends java.lang.Object> java.util.Map<{%%0},{%%1}> of({%%0},{%%1},{%%0},{%%1},{%%0},{%%1})
meth public static <%0 extends java.lang.Object, %1 extends java.lang.Object> java.util.Map<{%%0},{%%1}> of({%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1})
meth public static <%0 extends java.lang.Object, %1 extends java.lang.Object> java.util.Map<{%%0},{%%1}> of({%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1})
meth public static <%0 extends java.lang.Object, %1 extends java.lang.Object> java.util.Map<{%%0},{%%1}> of({%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1})
meth public static <%0 extends java.lang.Object, %1 extends java.lang.Object> java.util.Map<{%%0},{%%1}> of({%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1})
meth public static <%0 extends java.lang.Object, %1 extends java.lang.Object> java.util.Map<{%%0},{%%1}> of({%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1})
meth public static <%0 extends java.lang.Object, %1 extends java.lang.Object> java.util.Map<{%%0},{%%1}> of({%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1})
meth public static <%0 extends java.lang.Object, %1 extends java.lang.Object> java.util.Map<{%%0},{%%1}> of({%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1},{%%0},{%%1})
meth public void forEach(java.util.function.BiConsumer<? super {java.util.Map%0},? super {java.util.Map%1}>)
meth public void replaceAll(java.util.function.BiFunction<? super {java.util.Map%0},? super {java.util.Map%1},? extends {java.util.Map%1}>)
meth public {java.util.Map%1} compute({java.util.Map%0},java.util.function.BiFunction<? super {java.util.Map%0},? super {java.util.Map%1},? extends {java.util.Map%1}>)
meth public {java.util.Map%1} computeIfAbsent({java.util.Map%0},java.util.function.Function<? super {java.util.Map%0},? extends {java.util.Map%1}>)
meth public {java.util.Map%1} computeIfPresent({java.util.Map%0},java.util.function.BiFunction<? super {java.util.Map%0},? super {java.util.Map%1},? extends {java.util.Map%1}>)
meth public {java.util.Map%1} getOrDefault(java.lang.Object,{java.util.Map%1})
meth public {java.util.Map%1} merge({java.util.Map%0},{java.util.Map%1},java.util.function.BiFunction<? super {java.util.Map%1},? super {java.util.Map%1},? extends {java.util.Map%1}>)
meth public {java.util.Map%1} putIfAbsent({java.util.Map%0},{java.util.Map%1})
meth public {java.util.Map%1} replace({java.util.Map%0},{java.util.Map%1})

CLSS public abstract interface java.util.RandomAccess

