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

CLSS public abstract interface dsqlsim.architecture.Architecture
innr public final static !enum Family
innr public final static RegionSpan
innr public final static Setup
meth public abstract dsqlsim.architecture.Architecture$Family family()
meth public abstract dsqlsim.architecture.Architecture$RegionSpan span()
meth public abstract dsqlsim.architecture.Deployment deploy(dsqlsim.world.World,dsqlsim.architecture.Architecture$Setup)
meth public abstract dsqlsim.architecture.Guarantees guarantees(dsqlsim.architecture.Architecture$Setup)
meth public abstract java.lang.String name()
meth public abstract java.lang.String roleWithDisk()
meth public abstract java.util.List<java.lang.String> roles()
meth public abstract java.util.Set<java.lang.String> settings()
meth public boolean canHave(dsqlsim.ledger.PlantedBug)
meth public boolean runsSteps()
meth public boolean selfOperated()
meth public double trivialQueryNanos(dsqlsim.ledger.Settings)

CLSS public final static !enum dsqlsim.architecture.Architecture$Family
 outer dsqlsim.architecture.Architecture
fld public final static dsqlsim.architecture.Architecture$Family ACTIVE_ACTIVE
fld public final static dsqlsim.architecture.Architecture$Family AURORA
fld public final static dsqlsim.architecture.Architecture$Family DSQL
fld public final static dsqlsim.architecture.Architecture$Family OTHER
fld public final static dsqlsim.architecture.Architecture$Family SELF_MANAGED
meth public static dsqlsim.architecture.Architecture$Family valueOf(java.lang.String)
meth public static dsqlsim.architecture.Architecture$Family[] values()
supr java.lang.Enum<dsqlsim.architecture.Architecture$Family>

CLSS public final static dsqlsim.architecture.Architecture$RegionSpan
 outer dsqlsim.architecture.Architecture
cons public init(int,int,boolean)
fld public final static dsqlsim.architecture.Architecture$RegionSpan ONE
meth public boolean needsWitness(int)
meth public boolean several()
meth public boolean witness()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int least()
meth public int most()
supr java.lang.Record
hfds least,most,witness

CLSS public final static dsqlsim.architecture.Architecture$Setup
 outer dsqlsim.architecture.Architecture
cons public init(dsqlsim.ledger.Settings,int,int,boolean,boolean)
cons public init(dsqlsim.ledger.Settings,int,int,boolean,boolean,boolean,boolean)
meth public boolean autoPartitions()
meth public boolean autoShards()
meth public boolean readers()
meth public boolean serializable()
meth public dsqlsim.ledger.Settings settings()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int partitions()
meth public int shardOf(int)
meth public int shards()
supr java.lang.Record
hfds autoPartitions,autoShards,partitions,readers,serializable,settings,shards

CLSS public final dsqlsim.architecture.Architectures
meth public static dsqlsim.architecture.Architecture of(dsqlsim.architecture.Architecture$Family,boolean)
meth public static java.util.List<dsqlsim.architecture.Architecture> all()
meth public static java.util.List<java.lang.String> names()
meth public static java.util.Optional<dsqlsim.architecture.Architecture> find(java.lang.String)
meth public static java.util.Optional<dsqlsim.architecture.Architecture> find(java.lang.String,int)
supr java.lang.Object
hfds ALL

CLSS public abstract interface dsqlsim.architecture.Client
meth public abstract void answered(dsqlsim.architecture.Connection,dsqlsim.txn.Attempt,int)
meth public abstract void began(dsqlsim.architecture.Connection,dsqlsim.txn.Attempt)
meth public abstract void committed(dsqlsim.architecture.Connection,dsqlsim.txn.Attempt)
meth public abstract void connected(dsqlsim.architecture.Connection)
meth public abstract void lost(dsqlsim.architecture.Connection)
meth public abstract void refused(dsqlsim.architecture.Connection)
meth public abstract void rejected(dsqlsim.architecture.Connection,dsqlsim.txn.Attempt,dsqlsim.txn.Outcome)
meth public abstract void unknown(dsqlsim.architecture.Connection,dsqlsim.txn.Attempt)
meth public void lostWithError(dsqlsim.architecture.Connection)
meth public void turnedAway(dsqlsim.architecture.Connection)

CLSS public final dsqlsim.architecture.ClientMessages
innr public abstract interface static ServerEnd
innr public abstract static Answer
innr public abstract static Exchange
innr public abstract static Opening
innr public abstract static Question
innr public final static !enum ClientRequest
innr public final static Connected
supr java.lang.Object

CLSS public abstract static dsqlsim.architecture.ClientMessages$Answer<%0 extends dsqlsim.world.Node, %1 extends dsqlsim.architecture.ClientMessages$ServerEnd>
 outer dsqlsim.architecture.ClientMessages
cons protected init()
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
cons protected init({dsqlsim.architecture.ClientMessages$Answer%1},dsqlsim.txn.Attempt,int,int)
fld protected int what
fld public dsqlsim.txn.Outcome outcome
fld public final static int ANSWERED = 1
fld public final static int BEGAN = 0
fld public final static int COMMITTED = 2
fld public final static int REJECTED = 3
fld public final static int UNKNOWN = 4
fld public int journal
fld public long commit
fld public long sequence
fld public long start
meth protected final boolean implicit()
meth protected final long identity()
meth protected final void describe(dsqlsim.world.Subject)
meth protected final void set({dsqlsim.architecture.ClientMessages$Answer%1},dsqlsim.txn.Attempt,int,int)
meth protected void deliver()
meth public boolean answers(int)
supr dsqlsim.architecture.ClientMessages$Exchange<{dsqlsim.architecture.ClientMessages$Answer%0},{dsqlsim.architecture.ClientMessages$Answer%1}>

CLSS public final static !enum dsqlsim.architecture.ClientMessages$ClientRequest
 outer dsqlsim.architecture.ClientMessages
fld public final static dsqlsim.architecture.ClientMessages$ClientRequest BEGIN
fld public final static dsqlsim.architecture.ClientMessages$ClientRequest CLOSE
fld public final static dsqlsim.architecture.ClientMessages$ClientRequest COMMIT
fld public final static dsqlsim.architecture.ClientMessages$ClientRequest ROLLBACK
fld public final static dsqlsim.architecture.ClientMessages$ClientRequest STATEMENT
meth public static dsqlsim.architecture.ClientMessages$ClientRequest valueOf(java.lang.String)
meth public static dsqlsim.architecture.ClientMessages$ClientRequest[] values()
supr java.lang.Enum<dsqlsim.architecture.ClientMessages$ClientRequest>

CLSS public final static dsqlsim.architecture.ClientMessages$Connected
 outer dsqlsim.architecture.ClientMessages
cons public init(dsqlsim.architecture.Connection,dsqlsim.architecture.ClientMessages$ServerEnd,int)
meth protected void brokeOff()
meth protected void deliver()
meth public static dsqlsim.architecture.ClientMessages$Connected full(dsqlsim.architecture.Connection,int)
supr dsqlsim.architecture.ClientMessages$Opening<dsqlsim.architecture.ClientSites$ClientSite>
hfds full,session

CLSS public abstract static dsqlsim.architecture.ClientMessages$Exchange<%0 extends dsqlsim.world.Node, %1 extends dsqlsim.architecture.ClientMessages$ServerEnd>
 outer dsqlsim.architecture.ClientMessages
fld protected int statement
fld protected {dsqlsim.architecture.ClientMessages$Exchange%1} session
fld public dsqlsim.txn.Attempt attempt
meth protected final void brokeOff()
meth protected java.lang.Object flow()
supr dsqlsim.world.Message<{dsqlsim.architecture.ClientMessages$Exchange%0}>

CLSS public abstract static dsqlsim.architecture.ClientMessages$Opening<%0 extends dsqlsim.world.Node>
 outer dsqlsim.architecture.ClientMessages
cons protected init(dsqlsim.architecture.Connection,int)
fld protected final dsqlsim.architecture.Connection connection
meth protected final int kind()
meth protected final long identity()
meth protected java.lang.Object flow()
supr dsqlsim.world.Message<{dsqlsim.architecture.ClientMessages$Opening%0}>
hfds kind

CLSS public abstract static dsqlsim.architecture.ClientMessages$Question<%0 extends dsqlsim.world.Node, %1 extends dsqlsim.architecture.ClientMessages$ServerEnd>
 outer dsqlsim.architecture.ClientMessages
cons protected init()
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
cons protected init({dsqlsim.architecture.ClientMessages$Question%1},dsqlsim.txn.Attempt,dsqlsim.architecture.ClientMessages$ClientRequest,int)
fld protected dsqlsim.architecture.ClientMessages$ClientRequest what
meth protected final boolean implicit()
meth protected final long identity()
meth protected final void describe(dsqlsim.world.Subject)
meth protected final void set({dsqlsim.architecture.ClientMessages$Question%1},dsqlsim.txn.Attempt,dsqlsim.architecture.ClientMessages$ClientRequest,int)
supr dsqlsim.architecture.ClientMessages$Exchange<{dsqlsim.architecture.ClientMessages$Question%0},{dsqlsim.architecture.ClientMessages$Question%1}>

CLSS public abstract interface static dsqlsim.architecture.ClientMessages$ServerEnd
 outer dsqlsim.architecture.ClientMessages
meth public abstract boolean over()
meth public abstract dsqlsim.architecture.Connection connection()
meth public abstract void brokeOff()

CLSS public final dsqlsim.architecture.ClientSites
cons public init(dsqlsim.world.World)
innr public final static ClientSite
meth public dsqlsim.architecture.ClientSites$ClientSite of(dsqlsim.architecture.Connection)
meth public static dsqlsim.architecture.ClientSites everywhere(dsqlsim.world.World)
meth public void add(int,int)
supr java.lang.Object
hfds byRegion,world

CLSS public final static dsqlsim.architecture.ClientSites$ClientSite
 outer dsqlsim.architecture.ClientSites
cons public init(dsqlsim.world.World,java.lang.String,int,int)
cons public init(dsqlsim.world.World,java.lang.String,int,int,boolean)
meth protected void onCrash()
meth protected void onRestart()
meth public boolean failsWithPlace()
meth public boolean hosts(dsqlsim.architecture.Connection)
meth public boolean outside()
meth public boolean runsApplication()
meth public long handshake(dsqlsim.architecture.Connection,dsqlsim.world.Node)
meth public void deployApplication()
supr dsqlsim.world.Node
hfds instance,runsApplication

CLSS public final dsqlsim.architecture.Connection
cons public init(long,int,int,int,int,boolean,dsqlsim.architecture.Client)
cons public init(long,int,int,int,int,dsqlsim.architecture.Client)
fld public boolean established
fld public boolean exceededRate
fld public boolean keptWhenReadOnly
fld public boolean longLived
fld public boolean ofProxy
fld public boolean refusedWrite
fld public boolean retired
fld public boolean silent
fld public boolean usesJava
fld public dsqlsim.architecture.ClientSites$ClientSite instance
fld public dsqlsim.txn.Attempt attempt
fld public final boolean readers
fld public final dsqlsim.architecture.Client client
fld public final int clientRegion
fld public final int clientZone
fld public final int endpoint
fld public final int workload
fld public final long id
fld public int servingRegion
fld public int siteRegion
fld public java.lang.Object front
fld public java.lang.Object server
fld public java.util.List<java.lang.String> failoverRegions
fld public java.util.function.BooleanSupplier reachesHost
fld public java.util.function.IntToDoubleFunction offeredRate
fld public long appliedDeadAfterNanos
fld public long deadAfterNanos
fld public long handshakeNanos
fld public long initialUntilNanos
fld public long openedAt
fld public long serverMaxAgeNanos
meth public long silenceLimit(long)
supr java.lang.Object

CLSS public final dsqlsim.architecture.DeadConnection
meth protected int kind()
meth protected int node()
meth protected void fire()
meth public static boolean answers(dsqlsim.world.World,dsqlsim.world.Node,dsqlsim.world.Node)
meth public static void afterPartition(dsqlsim.world.World,dsqlsim.world.Node,dsqlsim.world.Node,long,dsqlsim.kernel.Event)
meth public static void afterPowerLoss(dsqlsim.world.World,dsqlsim.world.Node,dsqlsim.world.Node,long,dsqlsim.kernel.Event)
supr dsqlsim.kernel.Event
hfds FIRST_INTERVAL_NANOS,KIND,LONGEST_INTERVAL_NANOS,broken,client,host,intervalNanos,remainingNanos,world

CLSS public abstract interface dsqlsim.architecture.Deployment
fld public final static java.lang.String CAVEAT = "the abort rate and the commit latency can be too low: "
fld public final static java.lang.String NO_SUCH_ACTION = "this architecture has no such action"
innr public final static Belief
innr public final static Footprint
innr public final static UnsafeCommits
innr public final static Waiting
meth public abstract dsqlsim.architecture.Deployment$Footprint footprint()
meth public abstract dsqlsim.architecture.Gateway gateway()
meth public abstract dsqlsim.architecture.Injections injections()
meth public abstract dsqlsim.txn.Survivors survivors()
meth public abstract void dropConnections(boolean[],double,long)
meth public abstract void loseDisk(dsqlsim.world.Node)
meth public boolean ignores(java.lang.String)
meth public boolean plays(dsqlsim.world.Node,java.lang.String)
meth public boolean waitsForStandby()
meth public dsqlsim.architecture.Deployment$Waiting waiting()
meth public dsqlsim.architecture.Outlook outlook(long)
meth public java.util.List<dsqlsim.architecture.Deployment$Belief> beliefs()
meth public java.util.List<java.lang.Long> backupTimes()
meth public java.util.List<java.lang.String> caveats()
meth public java.util.List<java.lang.String> stoppedForGood()
meth public java.util.Optional<dsqlsim.architecture.Deployment$UnsafeCommits> unsafeCommits()
meth public java.util.Optional<dsqlsim.architecture.Maintenance> maintenance()
meth public java.util.Optional<dsqlsim.architecture.Outlook$BackupAge> restoredBackupAge()
meth public java.util.Optional<java.lang.String> leaderRegion(int)
meth public java.util.Optional<java.lang.String> operate(java.lang.String,java.util.Map<java.lang.String,java.lang.String>)
meth public java.util.Optional<java.lang.String> waitsUntil(dsqlsim.world.Node,dsqlsim.txn.Attempt)
meth public java.util.OptionalInt primaryRegion()
meth public java.util.OptionalLong volumeLostAtNanos()
meth public long backlogLimitNanos()
meth public long takeovers()
meth public void announceReboot(dsqlsim.world.Node)
meth public void audit()
meth public void noteLostLeaders()
meth public void onRestored()

CLSS public final static dsqlsim.architecture.Deployment$Belief
 outer dsqlsim.architecture.Deployment
cons public init(java.lang.String,java.lang.String,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String about()
meth public java.lang.String holds()
meth public java.lang.String place()
supr java.lang.Record
hfds about,holds,place

CLSS public final static dsqlsim.architecture.Deployment$Footprint
 outer dsqlsim.architecture.Deployment
cons public init(dsqlsim.architecture.Deployment$Footprint$Compute,int,int,int,int)
innr public final static !enum Compute
meth public dsqlsim.architecture.Deployment$Footprint$Compute compute()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int copiesBilled()
meth public int machines()
meth public int sentTo()
meth public int writesBilled()
supr java.lang.Record
hfds compute,copiesBilled,machines,sentTo,writesBilled

CLSS public final static !enum dsqlsim.architecture.Deployment$Footprint$Compute
 outer dsqlsim.architecture.Deployment$Footprint
fld public final static dsqlsim.architecture.Deployment$Footprint$Compute CAPACITY
fld public final static dsqlsim.architecture.Deployment$Footprint$Compute INSTANCES
fld public final static dsqlsim.architecture.Deployment$Footprint$Compute REQUESTS
meth public static dsqlsim.architecture.Deployment$Footprint$Compute valueOf(java.lang.String)
meth public static dsqlsim.architecture.Deployment$Footprint$Compute[] values()
supr java.lang.Enum<dsqlsim.architecture.Deployment$Footprint$Compute>

CLSS public final static dsqlsim.architecture.Deployment$UnsafeCommits
 outer dsqlsim.architecture.Deployment
cons public init(dsqlsim.architecture.Deployment$UnsafeCommits$SafetyGap,double,java.lang.String,dsqlsim.architecture.Deployment$UnsafeCommits$LossCondition)
fld public final static double LAG_QUANTILE = 0.99
innr public final static !enum LossCondition
innr public final static !enum SafetyGap
meth public double seconds()
meth public dsqlsim.architecture.Deployment$UnsafeCommits$LossCondition lostIf()
meth public dsqlsim.architecture.Deployment$UnsafeCommits$SafetyGap gap()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String setting()
supr java.lang.Record
hfds gap,lostIf,seconds,setting

CLSS public final static !enum dsqlsim.architecture.Deployment$UnsafeCommits$LossCondition
 outer dsqlsim.architecture.Deployment$UnsafeCommits
fld public final static dsqlsim.architecture.Deployment$UnsafeCommits$LossCondition ALWAYS
fld public final static dsqlsim.architecture.Deployment$UnsafeCommits$LossCondition FORCED_FAILOVER
fld public final static dsqlsim.architecture.Deployment$UnsafeCommits$LossCondition TAKEOVER
fld public final static dsqlsim.architecture.Deployment$UnsafeCommits$LossCondition TAKEOVER_OR_STILL_DOWN
meth public static dsqlsim.architecture.Deployment$UnsafeCommits$LossCondition valueOf(java.lang.String)
meth public static dsqlsim.architecture.Deployment$UnsafeCommits$LossCondition[] values()
supr java.lang.Enum<dsqlsim.architecture.Deployment$UnsafeCommits$LossCondition>

CLSS public final static !enum dsqlsim.architecture.Deployment$UnsafeCommits$SafetyGap
 outer dsqlsim.architecture.Deployment$UnsafeCommits
fld public final static dsqlsim.architecture.Deployment$UnsafeCommits$SafetyGap BACKUP_AGE
fld public final static dsqlsim.architecture.Deployment$UnsafeCommits$SafetyGap DIVERGENCE
fld public final static dsqlsim.architecture.Deployment$UnsafeCommits$SafetyGap LATE_ARRIVAL
fld public final static dsqlsim.architecture.Deployment$UnsafeCommits$SafetyGap REPLICATION_LAG
meth public static dsqlsim.architecture.Deployment$UnsafeCommits$SafetyGap valueOf(java.lang.String)
meth public static dsqlsim.architecture.Deployment$UnsafeCommits$SafetyGap[] values()
supr java.lang.Enum<dsqlsim.architecture.Deployment$UnsafeCommits$SafetyGap>

CLSS public final static dsqlsim.architecture.Deployment$Waiting
 outer dsqlsim.architecture.Deployment
cons public init(java.util.List<java.lang.String>,java.util.List<java.lang.String>,boolean,boolean)
fld public final static dsqlsim.architecture.Deployment$Waiting NOBODY
meth public boolean possible()
meth public boolean stalled()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<java.lang.String> lagging()
meth public java.util.List<java.lang.String> sentences()
supr java.lang.Record
hfds lagging,possible,sentences,stalled

CLSS public abstract interface dsqlsim.architecture.Gateway
meth public abstract void begin(dsqlsim.architecture.Connection)
meth public abstract void close(dsqlsim.architecture.Connection)
meth public abstract void commit(dsqlsim.architecture.Connection)
meth public abstract void connect(dsqlsim.architecture.Connection)
meth public abstract void rollback(dsqlsim.architecture.Connection)
meth public abstract void statement(dsqlsim.architecture.Connection,int)

CLSS public final dsqlsim.architecture.Guarantees
cons public init(boolean,java.util.Set<java.lang.String>,java.util.List<dsqlsim.architecture.Guarantees$Bound>)
innr public final static Bound
meth public boolean most()
meth public boolean promises(java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.architecture.Guarantees$Bound> bounds()
meth public java.util.Set<java.lang.String> checks()
meth public static dsqlsim.architecture.Guarantees allBut(java.util.Set<java.lang.String>,java.util.List<dsqlsim.architecture.Guarantees$Bound>)
meth public static dsqlsim.architecture.Guarantees only(java.util.Set<java.lang.String>,java.util.List<dsqlsim.architecture.Guarantees$Bound>)
supr java.lang.Record
hfds bounds,checks,most

CLSS public final static dsqlsim.architecture.Guarantees$Bound
 outer dsqlsim.architecture.Guarantees
cons public init(java.lang.String,java.lang.String,double,java.lang.String)
meth public double seconds()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String disruption()
meth public java.lang.String metric()
meth public java.lang.String source()
supr java.lang.Record
hfds disruption,metric,seconds,source

CLSS public final dsqlsim.architecture.Injections
cons public init()
innr public final static Conflicts
innr public final static Refusals
meth public boolean drillBreaks(dsqlsim.architecture.Connection,long)
meth public boolean drillRefuses(dsqlsim.architecture.Connection)
meth public boolean invalidatesCatalog(long,int,int)
meth public boolean refuses(long,int)
meth public boolean refusesConnections()
meth public boolean rejectsCommits()
meth public double refusedShare(int)
meth public dsqlsim.txn.Outcome conflict(long)
meth public int catalogVersion()
meth public int removals()
meth public void add(dsqlsim.architecture.Injections$Conflicts)
meth public void add(dsqlsim.architecture.Injections$Refusals)
meth public void addDrill(dsqlsim.architecture.Injections$Refusals,long)
meth public void changeCatalog(double,long)
meth public void remove(java.lang.Object)
supr java.lang.Object
hfds catalogChanges,conflicts,drills,refusals,removals
hcls CatalogChange,Drill

CLSS public final static dsqlsim.architecture.Injections$Conflicts
 outer dsqlsim.architecture.Injections
cons public init(double,dsqlsim.txn.Outcome,long)
meth public double share()
meth public dsqlsim.txn.Outcome outcome()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long key()
supr java.lang.Record
hfds key,outcome,share

CLSS public final static dsqlsim.architecture.Injections$Refusals
 outer dsqlsim.architecture.Injections
cons public init(boolean[],double,long)
meth public boolean[] endpoints()
meth public double share()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long key()
supr java.lang.Record
hfds endpoints,key,share

CLSS public abstract interface dsqlsim.architecture.Maintenance
fld public final static long DEFAULT_NANOS = -1
innr public abstract interface static Listener
meth public abstract boolean schemaChanged()
meth public abstract java.util.Optional<java.lang.String> switchToGreen(long,long,dsqlsim.architecture.Maintenance$Listener)
meth public abstract java.util.Optional<java.lang.String> upgrade(boolean,long,dsqlsim.architecture.Maintenance$Listener)
meth public abstract void createGreen()

CLSS public abstract interface static dsqlsim.architecture.Maintenance$Listener
 outer dsqlsim.architecture.Maintenance
 anno 0 java.lang.FunctionalInterface()
meth public abstract void ended(java.util.Optional<java.lang.String>)

CLSS public final dsqlsim.architecture.Outlook
cons public init(boolean,boolean,long)
fld public final static dsqlsim.architecture.Outlook UNKNOWN
fld public final static long NONE = 9223372036854775807
innr public final static BackupAge
meth public !varargs static long whileRunning(long,long,long[])
meth public boolean busy()
meth public boolean down()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long deadlineNanos()
supr java.lang.Record
hfds MARGIN_NANOS,busy,deadlineNanos,down

CLSS public final static dsqlsim.architecture.Outlook$BackupAge
 outer dsqlsim.architecture.Outlook
cons public init(double,double)
meth public double maxSeconds()
meth public double meanSeconds()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
supr java.lang.Record
hfds maxSeconds,meanSeconds

CLSS public abstract dsqlsim.architecture.SessionGateway
cons protected init(dsqlsim.world.World,dsqlsim.architecture.ClientSites)
fld protected final dsqlsim.world.World world
intf dsqlsim.architecture.Gateway
meth protected abstract void ask(dsqlsim.architecture.Connection,dsqlsim.architecture.ClientMessages$ClientRequest,int)
meth protected final dsqlsim.architecture.ClientSites$ClientSite site(dsqlsim.architecture.Connection)
meth public final void commit(dsqlsim.architecture.Connection)
meth public final void rollback(dsqlsim.architecture.Connection)
meth public final void statement(dsqlsim.architecture.Connection,int)
meth public void begin(dsqlsim.architecture.Connection)
meth public void close(dsqlsim.architecture.Connection)
supr java.lang.Object
hfds sites

CLSS public final dsqlsim.architecture.Topology
cons public init(dsqlsim.architecture.Architecture,dsqlsim.world.Geography,int,int)
cons public init(dsqlsim.architecture.Architecture,dsqlsim.world.Geography,int,int,boolean,boolean,boolean)
meth public boolean autoPartitions()
meth public boolean autoShards()
meth public boolean multiRegion()
meth public boolean newCluster()
meth public dsqlsim.architecture.Architecture design()
meth public dsqlsim.architecture.Topology home()
meth public dsqlsim.architecture.Topology on(dsqlsim.architecture.Architecture)
meth public dsqlsim.architecture.Topology sized(int,int)
meth public dsqlsim.world.Geography places()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int partitions()
meth public int shards()
supr java.lang.Record
hfds autoPartitions,autoShards,design,newCluster,partitions,places,shards

CLSS public final dsqlsim.architecture.aurora.Aurora
intf dsqlsim.architecture.Architecture
meth public boolean canHave(dsqlsim.ledger.PlantedBug)
meth public boolean runsSteps()
meth public double trivialQueryNanos(dsqlsim.ledger.Settings)
meth public dsqlsim.architecture.Architecture$Family family()
meth public dsqlsim.architecture.Architecture$RegionSpan span()
meth public dsqlsim.architecture.Deployment deploy(dsqlsim.world.World,dsqlsim.architecture.Architecture$Setup)
meth public dsqlsim.architecture.Guarantees guarantees(dsqlsim.architecture.Architecture$Setup)
meth public java.lang.String name()
meth public java.lang.String roleWithDisk()
meth public java.util.List<java.lang.String> roles()
meth public java.util.Set<java.lang.String> settings()
meth public static dsqlsim.architecture.aurora.Aurora global()
meth public static dsqlsim.architecture.aurora.Aurora multiAz()
supr java.lang.Object
hfds GLOBAL_ROLES,RESILIENCE,ROLES,global,name

CLSS abstract interface dsqlsim.architecture.aurora.package-info

CLSS public final dsqlsim.architecture.dsql.Dsql
intf dsqlsim.architecture.Architecture
meth public boolean canHave(dsqlsim.ledger.PlantedBug)
meth public boolean runsSteps()
meth public double trivialQueryNanos(dsqlsim.ledger.Settings)
meth public dsqlsim.architecture.Architecture$Family family()
meth public dsqlsim.architecture.Architecture$RegionSpan span()
meth public dsqlsim.architecture.Deployment deploy(dsqlsim.world.World,dsqlsim.architecture.Architecture$Setup)
meth public dsqlsim.architecture.Guarantees guarantees(dsqlsim.architecture.Architecture$Setup)
meth public java.lang.String name()
meth public java.lang.String roleWithDisk()
meth public java.util.List<java.lang.String> roles()
meth public java.util.Set<java.lang.String> settings()
meth public static dsqlsim.architecture.dsql.Dsql multiRegion()
meth public static dsqlsim.architecture.dsql.Dsql singleRegion()
supr java.lang.Object
hfds multiRegion,name

CLSS abstract interface dsqlsim.architecture.dsql.package-info

CLSS public final dsqlsim.architecture.lww.Lww
cons public init()
intf dsqlsim.architecture.Architecture
meth public boolean canHave(dsqlsim.ledger.PlantedBug)
meth public boolean runsSteps()
meth public double trivialQueryNanos(dsqlsim.ledger.Settings)
meth public dsqlsim.architecture.Architecture$Family family()
meth public dsqlsim.architecture.Architecture$RegionSpan span()
meth public dsqlsim.architecture.Deployment deploy(dsqlsim.world.World,dsqlsim.architecture.Architecture$Setup)
meth public dsqlsim.architecture.Guarantees guarantees(dsqlsim.architecture.Architecture$Setup)
meth public java.lang.String name()
meth public java.lang.String roleWithDisk()
meth public java.util.List<java.lang.String> roles()
meth public java.util.Set<java.lang.String> settings()
supr java.lang.Object
hfds SOURCE

CLSS abstract interface dsqlsim.architecture.lww.package-info

CLSS abstract interface dsqlsim.architecture.package-info

CLSS public final dsqlsim.architecture.selfmanaged.SelfManaged
cons public init()
intf dsqlsim.architecture.Architecture
meth public boolean canHave(dsqlsim.ledger.PlantedBug)
meth public boolean runsSteps()
meth public boolean selfOperated()
meth public double trivialQueryNanos(dsqlsim.ledger.Settings)
meth public dsqlsim.architecture.Architecture$Family family()
meth public dsqlsim.architecture.Architecture$RegionSpan span()
meth public dsqlsim.architecture.Deployment deploy(dsqlsim.world.World,dsqlsim.architecture.Architecture$Setup)
meth public dsqlsim.architecture.Guarantees guarantees(dsqlsim.architecture.Architecture$Setup)
meth public java.lang.String name()
meth public java.lang.String roleWithDisk()
meth public java.util.List<java.lang.String> roles()
meth public java.util.Set<java.lang.String> settings()
supr java.lang.Object
hfds SOURCE

CLSS abstract interface dsqlsim.architecture.selfmanaged.package-info

CLSS public final dsqlsim.check.Checkers
cons public init(dsqlsim.measure.DurabilityAudit,dsqlsim.check.Checkers$Limits,boolean)
innr public final static Limits
intf dsqlsim.txn.Observer
meth public java.util.List<dsqlsim.report.SafetyResult> results(java.util.function.Predicate<java.lang.String>)
meth public static java.util.List<java.lang.String> ids()
meth public void appended(int,long,long,long,long,int[],long)
meth public void became(java.lang.String,java.lang.String,java.lang.String,java.lang.String,int,long)
meth public void broke(java.lang.String,java.lang.String,long,long,long)
meth public void catalogChanged(long)
meth public void clockLied(int,long,long)
meth public void connecting(int,int,int,long,long)
meth public void delivered(int,int,long,long,long,int[],long)
meth public void ended(dsqlsim.txn.Attempt)
meth public void finish(long)
meth public void finished(long,dsqlsim.txn.Attempt,boolean,int)
meth public void finishedWithoutAttempt(long,int,int,dsqlsim.txn.Plan,long,long)
meth public void forgetOldRows(java.util.List<dsqlsim.txn.Survivors$Copy>,long)
meth public void held(java.lang.String,long)
meth public void inherited(int,long,long,long,long,int[],long)
meth public void journal(int,int,int)
meth public void leads(int,int,long,long)
meth public void members(long,int,long,long)
meth public void offered(int,int,long,dsqlsim.txn.Plan,long)
meth public void promised(int,int,long,long)
meth public void read(java.util.List<dsqlsim.txn.Survivors$Copy>,long)
meth public void refused(long,int,dsqlsim.txn.Outcome,long,long)
meth public void released(int,long,long)
meth public void restored(int,int,long,long)
meth public void started(dsqlsim.txn.Attempt)
meth public void stored(int,int,long,long,long)
supr java.lang.Object
hfds all,catalog,clocks,decisions,deliveries,ends,entries,leaders,promises,refusals,releases,rows,states,storage,transactions,writers

CLSS public final static dsqlsim.check.Checkers$Limits
 outer dsqlsim.check.Checkers
cons public init(double,double,double,long,long,long)
fld public final static dsqlsim.check.Checkers$Limits NONE
meth public double bytes()
meth public double rowSize()
meth public double rows()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long age()
meth public long conflictWindow()
meth public long retention()
supr java.lang.Record
hfds age,bytes,conflictWindow,retention,rowSize,rows

CLSS public final dsqlsim.check.DurableCommits
cons public init(dsqlsim.check.DurableCommits$DurableListener)
innr public abstract interface static DurableListener
intf dsqlsim.txn.Observer
meth public void appended(int,long,long,long,long,int[],long)
meth public void inherited(int,long,long,long,long,int[],long)
meth public void journal(int,int,int)
meth public void leads(int,int,long,long)
meth public void stored(int,int,long,long,long)
supr java.lang.Object
hfds entries

CLSS public abstract interface static dsqlsim.check.DurableCommits$DurableListener
 outer dsqlsim.check.DurableCommits
 anno 0 java.lang.FunctionalInterface()
meth public abstract void durable(long,long)

CLSS abstract interface dsqlsim.check.package-info

CLSS public final dsqlsim.cli.AssumptionsCommand
cons public init()
intf java.util.concurrent.Callable<java.lang.Integer>
meth public java.lang.Integer call() throws dsqlsim.report.FileOutput$UnwritableOutputException,dsqlsim.scenario.InvalidScenario,java.lang.InterruptedException
supr java.lang.Object
hfds files,impact,metrics,options,prefix,repeat,spec
hcls AssumptionList,DocumentedAssumption

CLSS public final dsqlsim.cli.CheckCommand
cons public init()
intf java.util.concurrent.Callable<java.lang.Integer>
meth public java.lang.Integer call() throws dsqlsim.report.FileOutput$UnwritableOutputException
supr java.lang.Object
hfds files,json,overrides,quiet,spec
hcls CheckSummary,CheckedFile

CLSS public final dsqlsim.cli.CompareCommand
cons public init()
intf java.util.concurrent.Callable<java.lang.Integer>
meth public java.lang.Integer call() throws dsqlsim.report.FileOutput$UnwritableOutputException,dsqlsim.scenario.InvalidScenario,java.lang.InterruptedException
supr java.lang.Object
hfds REPEAT_MAX,architectures,argument,asWritten,files,full,options,repeat,spec

CLSS public final dsqlsim.cli.CompletionCommand
cons public init()
intf java.util.concurrent.Callable<java.lang.Integer>
meth public java.lang.Integer call()
supr java.lang.Object
hfds spec

CLSS public final dsqlsim.cli.DecideCommand
cons public init()
intf java.util.concurrent.Callable<java.lang.Integer>
meth public java.lang.Integer call() throws dsqlsim.report.FileOutput$UnwritableOutputException,dsqlsim.scenario.InvalidScenario,java.lang.InterruptedException
supr java.lang.Object
hfds architectures,client,files,force,full,load,options,regions,repeat,rowSize,rpo,rto,save,spec,workload

CLSS public final dsqlsim.cli.DiffCommand
cons public init()
intf java.util.concurrent.Callable<java.lang.Integer>
meth public java.lang.Integer call() throws dsqlsim.report.FileOutput$UnwritableOutputException,dsqlsim.scenario.InvalidScenario,java.lang.InterruptedException
supr java.lang.Object
hfds REPEAT_MAX,arguments,files,options,repeat,spec,texts,without
hcls Running

CLSS public final dsqlsim.cli.ExploreCommand
cons public init()
intf java.util.concurrent.Callable<java.lang.Integer>
meth public java.lang.Integer call() throws dsqlsim.scenario.InvalidScenario,java.io.IOException,java.lang.InterruptedException
meth public void by(dsqlsim.run.Workers)
supr java.lang.Object
hfds KILL_SEEDS,OBJECTIVE_RUNS,RUNS,SAVE_EVERY,SHORTEST_NANOS,architecture,argument,budget,bug,estimate,excluded,html,json,junit,killTable,kinds,objectives,out,overrides,quiet,runs,seed,spec,threads,time,unshrunk,verify,workers

CLSS public final dsqlsim.cli.FaultsCommand
cons public init()
intf java.util.concurrent.Callable<java.lang.Integer>
meth public java.lang.Integer call() throws dsqlsim.report.FileOutput$UnwritableOutputException
supr java.lang.Object
hfds json,kind,spec
hcls DocumentedFault,FaultList

CLSS public final dsqlsim.cli.HistoryCommand
cons public init()
intf java.util.concurrent.Callable<java.lang.Integer>
meth public java.lang.Integer call() throws dsqlsim.report.FileOutput$UnwritableOutputException,dsqlsim.scenario.InvalidScenario
supr java.lang.Object
hfds BAD_USAGE,OK,UNKNOWN,VIOLATED,file,json,model,quiet,spec
hcls HistoryVerdicts,Judged

CLSS public final dsqlsim.cli.InitCommand
cons public init()
intf java.util.concurrent.Callable<java.lang.Integer>
meth public java.lang.Integer call() throws dsqlsim.report.FileOutput$UnwritableOutputException,dsqlsim.scenario.InvalidScenario
supr java.lang.Object
hfds SCHEMA,file,force,json,name,spec
hcls CreatedFiles

CLSS public final dsqlsim.cli.LabCommand
cons public init()
intf java.util.concurrent.Callable<java.lang.Integer>
meth public java.lang.Integer call() throws java.lang.InterruptedException
supr java.lang.Object
hfds port,spec

CLSS public final dsqlsim.cli.ListCommand
cons public init()
intf java.util.concurrent.Callable<java.lang.Integer>
meth public java.lang.Integer call() throws dsqlsim.report.FileOutput$UnwritableOutputException,dsqlsim.scenario.InvalidScenario
supr java.lang.Object
hfds json,spec,words
hcls Bundled,ScenarioList

CLSS public final dsqlsim.cli.Main
meth public !varargs static int run(dsqlsim.run.Workers,java.lang.String[])
meth public static void main(java.lang.String[])
supr java.lang.Object
hfds BAD_INPUT,COMMANDS,EXIT_STATUS,INTERNAL_ERROR,NARROWEST
hcls Commands

CLSS public final dsqlsim.cli.MetricsCommand
cons public init()
intf java.util.concurrent.Callable<java.lang.Integer>
meth public java.lang.Integer call() throws dsqlsim.report.FileOutput$UnwritableOutputException
supr java.lang.Object
hfds json,spec
hcls DocumentedMetric,MetricList

CLSS public final dsqlsim.cli.RegionsCommand
cons public init()
intf java.util.concurrent.Callable<java.lang.Integer>
meth public java.lang.Integer call() throws dsqlsim.report.FileOutput$UnwritableOutputException
supr java.lang.Object
hfds IN_A_LINE,SETTINGS,json,region,spec
hcls Place,RegionList,RoundTrip

CLSS public final dsqlsim.cli.ReplayCommand
cons public init()
intf java.util.concurrent.Callable<java.lang.Integer>
meth public java.lang.Integer call() throws dsqlsim.scenario.InvalidScenario
supr java.lang.Object
hfds VIOLATED,awaitsOperator,budget,file,objectives,overrides,quiet,spec

CLSS public final dsqlsim.cli.RiskCommand
cons public init()
intf java.util.concurrent.Callable<java.lang.Integer>
meth public java.lang.Integer call() throws dsqlsim.report.FileOutput$UnwritableOutputException,dsqlsim.scenario.InvalidScenario,java.lang.InterruptedException
meth public void by(dsqlsim.run.Workers)
supr java.lang.Object
hfds RUNS_MAX,architectures,argument,folder,full,html,json,longerThan,markdown,options,runs,spec,workers

CLSS public final dsqlsim.cli.RunCommand
cons public init()
intf java.util.concurrent.Callable<java.lang.Integer>
meth public java.lang.Integer call() throws dsqlsim.report.FileOutput$UnwritableOutputException,dsqlsim.scenario.InvalidScenario,java.lang.InterruptedException
supr java.lang.Object
hfds MISSED,NOT_DETERMINISTIC,SEVERITY,VIOLATED,again,arguments,baseline,compared,estimate,files,governing,history,link,noChecks,quiet,ranges,repeat,spec,standard,studies,threads,traces,transactions,verbose,verify,without

CLSS public final dsqlsim.cli.SampleCommand
cons public init()
intf java.util.concurrent.Callable<java.lang.Integer>
meth public java.lang.Integer call()
supr java.lang.Object
hfds BAD_USAGE,NANOS,N_MAX,QUANTILES,distribution,json,n,quiet,seed,spec
hcls DrawStatistics

CLSS public final dsqlsim.cli.SchemaCommand
cons public init()
intf java.util.concurrent.Callable<java.lang.Integer>
meth public java.lang.Integer call() throws dsqlsim.report.FileOutput$UnwritableOutputException
supr java.lang.Object
hfds SCENARIO,json,kind,spec

CLSS public final dsqlsim.cli.ShowCommand
cons public init()
intf java.util.concurrent.Callable<java.lang.Integer>
meth public java.lang.Integer call() throws dsqlsim.report.FileOutput$UnwritableOutputException,dsqlsim.scenario.InvalidScenario
supr java.lang.Object
hfds json,name,spec

CLSS public final dsqlsim.cli.SweepCommand
cons public init()
intf java.util.concurrent.Callable<java.lang.Integer>
meth public java.lang.Integer call() throws dsqlsim.report.FileOutput$UnwritableOutputException,dsqlsim.scenario.InvalidScenario,java.lang.InterruptedException
supr java.lang.Object
hfds DIGIT_GROUP,RUNS_MAX,VIOLATED,argument,csv,estimate,files,latinHypercube,metrics,options,out,repeat,sobol,spec,state,studies,vary

CLSS public final dsqlsim.cli.ValidateCommand
cons public init()
intf java.util.concurrent.Callable<java.lang.Integer>
meth public java.lang.Integer call() throws dsqlsim.report.FileOutput$UnwritableOutputException,dsqlsim.scenario.InvalidScenario,java.lang.InterruptedException
supr java.lang.Object
hfds full,html,ids,json,markdown,merged,quiet,seeds,spec
hcls Processor

CLSS abstract interface dsqlsim.cli.package-info

CLSS public final dsqlsim.compare.DecisionFile
cons public init(java.util.List<java.lang.String>,double,java.lang.String,java.lang.String)
cons public init(java.util.List<java.lang.String>,double,java.lang.String,java.lang.String,java.util.List<java.lang.String>)
fld public final static java.lang.String PATH = "decision.yaml"
meth public double perSecond()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String rpo()
meth public java.lang.String rto()
meth public java.lang.String text()
meth public java.lang.String text(dsqlsim.compare.OwnWorkload)
meth public java.lang.String text(dsqlsim.compare.OwnWorkload,java.lang.String)
meth public java.util.List<java.lang.String> client()
meth public java.util.List<java.lang.String> regions()
supr java.lang.Record
hfds ZONES,client,perSecond,regions,rpo,rto

CLSS public final dsqlsim.compare.Decisions
cons public init(dsqlsim.scenario.Scenario,java.util.List<java.lang.String>)
meth public dsqlsim.scenario.Scenario scenario()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<java.lang.String> notes()
meth public static dsqlsim.compare.Decisions in(dsqlsim.scenario.Scenario,dsqlsim.architecture.Architecture)
meth public static long outcomeNanos(dsqlsim.scenario.Scenario,dsqlsim.architecture.Architecture)
supr java.lang.Record
hfds notes,scenario

CLSS public final dsqlsim.compare.DesignComparison
cons public init(dsqlsim.scenario.Scenario,java.util.List<dsqlsim.compare.Fit>,long,int,boolean,dsqlsim.run.Options)
innr public final static !enum Depth
meth public double estimatedSeconds()
meth public dsqlsim.compare.DesignComparison at(dsqlsim.compare.DesignComparison$Depth)
meth public dsqlsim.compare.DesignComparison followingLongRecoveries()
meth public dsqlsim.compare.DesignComparison judgedByShare()
meth public dsqlsim.report.Comparison ranged(dsqlsim.report.Comparison,dsqlsim.run.Tasks) throws java.lang.InterruptedException
meth public dsqlsim.report.Comparison ranged(dsqlsim.report.Comparison,int) throws java.lang.InterruptedException
meth public dsqlsim.report.Comparison run(dsqlsim.run.Tasks,java.util.function.DoubleConsumer,java.util.function.Consumer<dsqlsim.report.Comparison>) throws java.lang.InterruptedException
meth public dsqlsim.report.Comparison run(int,java.util.function.DoubleConsumer) throws java.lang.InterruptedException
meth public dsqlsim.report.Comparison run(int,java.util.function.DoubleConsumer,java.util.function.Consumer<dsqlsim.report.Comparison>) throws java.lang.InterruptedException
supr java.lang.Object
hfds asWritten,byShare,depth,fits,longest,models,options,repeat,scenario,seed

CLSS public final static !enum dsqlsim.compare.DesignComparison$Depth
 outer dsqlsim.compare.DesignComparison
fld public final static dsqlsim.compare.DesignComparison$Depth FULL
fld public final static dsqlsim.compare.DesignComparison$Depth HEADLINE
fld public final static dsqlsim.compare.DesignComparison$Depth WORST_IN_FULL
meth public static dsqlsim.compare.DesignComparison$Depth valueOf(java.lang.String)
meth public static dsqlsim.compare.DesignComparison$Depth[] values()
supr java.lang.Enum<dsqlsim.compare.DesignComparison$Depth>

CLSS public final dsqlsim.compare.Fit
cons public init(dsqlsim.architecture.Architecture,dsqlsim.scenario.Scenario,java.util.List<java.lang.String>,java.lang.String)
meth public boolean fits()
meth public dsqlsim.architecture.Architecture architecture()
meth public dsqlsim.compare.Fit assuming(java.lang.String,java.lang.String)
meth public dsqlsim.scenario.Scenario scenario()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String reason()
meth public java.util.List<java.lang.String> changes()
meth public java.util.Optional<dsqlsim.scenario.Scenario> failing(java.lang.String)
meth public static dsqlsim.compare.Fit of(dsqlsim.scenario.Scenario,dsqlsim.architecture.Architecture)
meth public static java.util.List<dsqlsim.compare.Fit> all(dsqlsim.scenario.Scenario)
supr java.lang.Record
hfds architecture,changes,reason,scenario

CLSS public final dsqlsim.compare.ImpactStudy
cons public init(dsqlsim.scenario.Scenario,long,int,java.util.List<java.lang.String>,dsqlsim.run.Options)
fld public final static java.util.List<java.lang.String> USUAL
meth public dsqlsim.report.Impact run(java.lang.String,int,java.util.function.DoubleConsumer) throws java.lang.InterruptedException
supr java.lang.Object
hfds RTO,SEEDS,base,metrics,options,repeat,seed
hcls Variant

CLSS public final dsqlsim.compare.Metrics
meth public static java.util.Map<java.lang.String,java.lang.String> units(dsqlsim.report.SweepResult)
meth public static java.util.Optional<java.lang.String> problem(java.lang.String)
supr java.lang.Object

CLSS public final dsqlsim.compare.Objectives
meth public static dsqlsim.report.StatedObjective stated(dsqlsim.scenario.Scenario$Objective,java.lang.String)
meth public static java.util.List<dsqlsim.report.StatedObjective> stated(dsqlsim.scenario.Scenario)
supr java.lang.Object

CLSS public final dsqlsim.compare.OwnWorkload
cons public init(dsqlsim.scenario.Scenario,java.lang.Double)
meth public double perSecond()
supr java.lang.Object
hfds CLIENT_ID,CLIENT_KEYS,ROUND_TRIP_NANOS,STATEMENTS_COVERED,TIMEOUT_NANOS,TRANSACTION_KEYS,file,load,source

CLSS public final dsqlsim.compare.RecoveryRanges
meth public static dsqlsim.report.RunResult add(dsqlsim.report.RunResult,dsqlsim.scenario.Scenario,long,dsqlsim.run.Tasks,java.util.function.DoubleConsumer) throws java.lang.InterruptedException
meth public static dsqlsim.report.RunResult add(dsqlsim.report.RunResult,dsqlsim.scenario.Scenario,long,int) throws java.lang.InterruptedException
meth public static java.util.List<java.lang.String> coupled(java.lang.String)
supr java.lang.Object
hfds realVerdicts,runs,scenario,seed
hcls RunKey

CLSS public final dsqlsim.compare.Regressions
meth public int compared()
meth public java.util.List<java.lang.String> found()
meth public java.util.Optional<java.lang.String> noiseWarning()
meth public static dsqlsim.compare.Regressions between(dsqlsim.report.RunResult,dsqlsim.report.RunResult,double)
supr java.lang.Object
hfds COMMIT_WAIT,USUAL_TOLERANCE,backlog,before,changes,compared,noisy,now,test,tolerance

CLSS public final dsqlsim.compare.RunDiff
innr public final static SeededScenario
meth public dsqlsim.report.Diff diff()
meth public dsqlsim.report.RunResult first()
meth public dsqlsim.report.RunResult second()
meth public dsqlsim.report.RunResult twin(java.util.List<java.lang.String>)
meth public static dsqlsim.compare.RunDiff of(dsqlsim.compare.RunDiff$SeededScenario,dsqlsim.compare.RunDiff$SeededScenario,int,dsqlsim.run.Options,int,java.util.function.DoubleConsumer) throws java.lang.InterruptedException
meth public static dsqlsim.compare.RunDiff ofFiles(java.lang.String,dsqlsim.report.RunResult,java.lang.String,dsqlsim.report.RunResult)
meth public static dsqlsim.compare.RunDiff ofTwin(dsqlsim.compare.RunDiff$SeededScenario,java.util.List<java.lang.String>,int,dsqlsim.run.Options,int,java.util.function.DoubleConsumer) throws java.lang.InterruptedException
meth public static java.util.Optional<java.lang.String> modelWarning(java.lang.String,dsqlsim.report.RunResult,java.lang.String,dsqlsim.report.RunResult)
supr java.lang.Object
hfds diff,first,second
hcls ComparedSide,Matching

CLSS public final static dsqlsim.compare.RunDiff$SeededScenario
 outer dsqlsim.compare.RunDiff
cons public init(java.lang.String,dsqlsim.scenario.Scenario,long)
meth public dsqlsim.compare.RunDiff$SeededScenario control(java.util.List<java.lang.String>,int)
meth public dsqlsim.scenario.Scenario scenario()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String label()
meth public long seed()
supr java.lang.Record
hfds label,scenario,seed

CLSS abstract interface dsqlsim.compare.package-info

CLSS public final dsqlsim.engine.EngineConfig
cons public init(dsqlsim.ledger.Settings,boolean)
fld public final double maxConnections
fld public final dsqlsim.engine.EngineConfig$SqlIsolation isolation
fld public final dsqlsim.kernel.Distribution connectTime
fld public final dsqlsim.kernel.Distribution statementTime
fld public final dsqlsim.kernel.Distribution writeTime
fld public final int capacity
fld public final long deadlockTimeout
fld public final long keepAlive
fld public final long lockTimeout
fld public final long retention
innr public final static !enum SqlIsolation
meth public static int servers(double)
supr java.lang.Object
hfds ENDLESS,bug,bulkThreshold,connectCpu,locksReads,oneSnapshot,rowTime,scale,tracksReads

CLSS public final static !enum dsqlsim.engine.EngineConfig$SqlIsolation
 outer dsqlsim.engine.EngineConfig
fld public final static dsqlsim.engine.EngineConfig$SqlIsolation READ_COMMITTED
fld public final static dsqlsim.engine.EngineConfig$SqlIsolation REPEATABLE_READ
fld public final static dsqlsim.engine.EngineConfig$SqlIsolation SERIALIZABLE
meth public static dsqlsim.engine.EngineConfig$SqlIsolation valueOf(java.lang.String)
meth public static dsqlsim.engine.EngineConfig$SqlIsolation[] values()
supr java.lang.Enum<dsqlsim.engine.EngineConfig$SqlIsolation>

CLSS public abstract dsqlsim.engine.Instance
cons protected init(dsqlsim.world.World,dsqlsim.engine.EngineConfig,java.lang.String,java.lang.String,int,int,int)
fld protected dsqlsim.txn.RowVersions rows
fld protected long lastLsn
fld protected long lastTimestamp
fld public final dsqlsim.engine.EngineConfig config
meth protected abstract boolean accepts()
meth protected abstract boolean writes()
meth protected abstract int journal()
meth protected abstract long snapshot(dsqlsim.engine.SqlSession)
meth protected abstract void append(dsqlsim.engine.Redo)
meth protected boolean divert(dsqlsim.engine.SqlSession,dsqlsim.txn.Attempt,dsqlsim.architecture.ClientMessages$ClientRequest,int)
meth protected boolean ignoresConnections()
meth protected boolean readable(dsqlsim.engine.SqlSession)
meth protected boolean writesFor(dsqlsim.engine.SqlSession)
meth protected dsqlsim.kernel.TimerLane keepAlive(dsqlsim.engine.SqlSession)
meth protected dsqlsim.txn.Outcome refusal(dsqlsim.txn.Attempt)
meth protected final <%0 extends dsqlsim.world.Node> void send({%%0},dsqlsim.world.Message<{%%0}>)
meth protected final boolean hasRowLocks()
meth protected final dsqlsim.engine.Redo log(long,int[],dsqlsim.engine.SqlSession)
meth protected final dsqlsim.engine.SqlSession accept(dsqlsim.architecture.Connection,dsqlsim.world.Node,dsqlsim.engine.SqlSession)
meth protected final dsqlsim.kernel.TimerLane lane(long)
meth protected final java.lang.String queueName(java.lang.String)
meth protected final java.util.List<dsqlsim.engine.SqlSession> sessions()
meth protected final long draw(long,long)
meth protected final void abandonTransactions()
meth protected final void drop(dsqlsim.engine.SqlSession)
meth protected final void dropAll()
meth protected final void install(dsqlsim.engine.Redo)
meth protected final void loseSessions()
meth protected final void refuseWrite(dsqlsim.engine.SqlSession,boolean)
meth protected final void resetForgottenSessions()
meth protected final void send(dsqlsim.engine.SqlMessages$SqlReply,dsqlsim.world.Node,long)
meth protected final void write(dsqlsim.engine.Redo)
meth protected java.lang.String queueName()
meth protected long nextTimestamp()
meth protected long silence(dsqlsim.architecture.Connection)
meth protected long throttled(long,double)
meth protected void ended(dsqlsim.engine.SqlSession)
meth protected void forwardBroke(dsqlsim.engine.SqlSession,dsqlsim.engine.SqlSession)
meth protected void forwarded(dsqlsim.engine.SqlSession,dsqlsim.engine.SqlMessages$SqlReply)
meth protected void installed(dsqlsim.engine.Redo)
meth protected void onCrash()
meth protected void onRestart()
meth protected void turnAway(dsqlsim.engine.SqlSession)
meth public final boolean awaitsDeadClient()
meth public final long now()
meth public final void drop(double,long,boolean[])
supr dsqlsim.world.Node
hfds RETRANSMITTED_AFTER,cpuShares,deadlockLane,dependencies,forgotten,keepAliveLane,lockLane,locks,processors,sessions,tableLocks

CLSS public final dsqlsim.engine.Redo
fld public dsqlsim.txn.Version[] versions
fld public final int[] rows
fld public final long appendedAt
fld public final long attempt
fld public final long lsn
fld public final long timestamp
fld public long durableAt
meth public void orphan()
supr java.lang.Object
hfds NOTHING,exclusiveFrom,newFrom,session

CLSS public final dsqlsim.engine.RowLocks
cons public init()
innr public abstract static Locker
meth public boolean acquire(dsqlsim.engine.RowLocks$Locker,int,boolean)
meth public boolean deadlocked(dsqlsim.engine.RowLocks$Locker)
meth public void clear()
meth public void release(dsqlsim.engine.RowLocks$Locker)
meth public void withdraw(dsqlsim.engine.RowLocks$Locker)
supr java.lang.Object
hfds graph,locks,unused
hcls RowLock,WaitGraph

CLSS public abstract static dsqlsim.engine.RowLocks$Locker
 outer dsqlsim.engine.RowLocks
cons public init()
meth protected abstract void granted()
meth public final boolean waitsForLock()
meth public final int locksHeld()
supr java.lang.Object
hfds ahead,behind,count,held,searched,waitingFor,wants

CLSS public final dsqlsim.engine.SqlGateway
cons public init(dsqlsim.world.World,dsqlsim.engine.SqlGateway$Directory,dsqlsim.architecture.Injections)
innr public abstract interface static Directory
meth protected void ask(dsqlsim.architecture.Connection,dsqlsim.architecture.ClientMessages$ClientRequest,int)
meth public void begin(dsqlsim.architecture.Connection)
meth public void close(dsqlsim.architecture.Connection)
meth public void connect(dsqlsim.architecture.Connection)
supr dsqlsim.architecture.SessionGateway
hfds AT_ONCE,RETRY_KIND,directory,injections
hcls ClientEnd

CLSS public abstract interface static dsqlsim.engine.SqlGateway$Directory
 outer dsqlsim.engine.SqlGateway
meth public abstract dsqlsim.engine.Instance forConnection(dsqlsim.architecture.Connection,dsqlsim.architecture.ClientSites$ClientSite)
meth public abstract dsqlsim.engine.Instance forReading(dsqlsim.architecture.Connection,dsqlsim.architecture.ClientSites$ClientSite)
meth public boolean isRebuilding(dsqlsim.engine.Instance)
meth public boolean movesToPrimary(dsqlsim.architecture.Connection)
meth public boolean needsReader()
meth public long retryAfterNanos(dsqlsim.engine.Instance,int)

CLSS public final dsqlsim.engine.SqlMessages
innr public final static SqlReply
supr java.lang.Object
hcls ConnectionBroken,ConnectionRefused,NotTaken,SqlConnect,SqlConnected,SqlKinds,SqlOpen,SqlRequest

CLSS public final static dsqlsim.engine.SqlMessages$SqlReply
 outer dsqlsim.engine.SqlMessages
meth protected int kind()
meth protected void deliver()
meth public boolean ends()
meth public boolean isBegin()
meth public dsqlsim.engine.SqlMessages$SqlReply from(dsqlsim.engine.SqlSession)
meth public static dsqlsim.engine.SqlMessages$SqlReply began(dsqlsim.engine.SqlSession,dsqlsim.txn.Attempt,long)
meth public static dsqlsim.engine.SqlMessages$SqlReply rejected(dsqlsim.engine.SqlSession,dsqlsim.txn.Attempt,dsqlsim.txn.Outcome)
meth public static dsqlsim.engine.SqlMessages$SqlReply unknown(dsqlsim.engine.SqlSession,dsqlsim.txn.Attempt)
supr dsqlsim.architecture.ClientMessages$Answer<dsqlsim.world.Node,dsqlsim.engine.SqlSession>

CLSS public final dsqlsim.engine.SqlSession
fld public final dsqlsim.architecture.Connection connection
fld public final dsqlsim.engine.Instance instance
fld public final dsqlsim.engine.SqlSession origin
fld public final dsqlsim.world.Node peer
fld public java.lang.Object attachment
intf dsqlsim.architecture.ClientMessages$ServerEnd
meth protected void granted()
meth public boolean over()
meth public dsqlsim.architecture.Connection connection()
meth public dsqlsim.txn.Attempt attempt()
meth public int turn()
meth public void ask(dsqlsim.txn.Attempt,dsqlsim.architecture.ClientMessages$ClientRequest,int)
meth public void brokeOff()
meth public void goOn(int)
meth public void reject(dsqlsim.txn.Outcome)
supr dsqlsim.engine.RowLocks$Locker
hfds REFUSED_AFTER,access,attempt,committing,config,dead,execute,hasSnapshot,holds,keepAlive,lockWait,plan,readOnly,repeatableRead,rules,snapshot,start,statement,tracked,turn,unreadableSince,usedAccesses,usedPlan
hcls Execute,IdleCheck,SessionEvent

CLSS abstract interface dsqlsim.engine.package-info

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

CLSS public final !enum dsqlsim.explore.Budget
fld public final static dsqlsim.explore.Budget ANY
fld public final static dsqlsim.explore.Budget LIES
fld public final static dsqlsim.explore.Budget SURVIVABLE
meth public java.lang.String label()
meth public static dsqlsim.explore.Budget valueOf(java.lang.String)
meth public static dsqlsim.explore.Budget[] values()
meth public static java.util.Optional<dsqlsim.explore.Budget> of(java.lang.String)
supr java.lang.Enum<dsqlsim.explore.Budget>

CLSS public final dsqlsim.explore.Exploration
cons public init(dsqlsim.explore.Request,dsqlsim.explore.Totals,java.util.function.Consumer<dsqlsim.explore.Totals>)
meth public dsqlsim.explore.Exploration by(dsqlsim.run.Workers)
meth public dsqlsim.explore.Totals run() throws java.lang.InterruptedException
meth public dsqlsim.report.SearchResult explained(boolean,java.util.function.UnaryOperator<java.lang.String>,java.lang.String)
meth public dsqlsim.report.SearchResult saved(boolean,java.lang.String)
meth public dsqlsim.report.SearchResult stored(dsqlsim.explore.StateFile,java.lang.String)
meth public java.lang.String omittedChecks()
meth public java.lang.String searchOptions()
meth public static java.lang.String drawn(long,int,dsqlsim.explore.Budget)
supr java.lang.Object
hfds TOGETHER,dice,early,endNanos,failure,last,misses,next,progress,request,search,totals,workers

CLSS public final dsqlsim.explore.ExploreReport
cons public init(dsqlsim.explore.Request,dsqlsim.explore.Totals)
meth public java.util.List<java.lang.String> lines()
meth public java.util.Map<java.lang.String,java.util.Map<java.lang.String,java.lang.Long>> coverage()
supr java.lang.Object
hfds INTERESTING,STATE_NAMES,request,rows,totals
hcls PossibleRows

CLSS public final dsqlsim.explore.KillTable
cons public init(java.nio.file.Path,java.nio.file.Path,long,int,int,int)
meth public void write(java.util.function.Consumer<java.lang.String>) throws java.io.IOException,java.lang.InterruptedException
supr java.lang.Object
hfds INTRODUCTION,file,firstSeed,runs,scenarios,seeds,threads
hcls Example

CLSS public final dsqlsim.explore.Request
cons public init(long,int,long,dsqlsim.explore.Budget,dsqlsim.ledger.PlantedBug,dsqlsim.scenario.Scenario,java.lang.String,boolean,boolean,int)
cons public init(long,int,long,dsqlsim.explore.Budget,dsqlsim.ledger.PlantedBug,dsqlsim.scenario.Scenario,java.lang.String,boolean,boolean,int,java.util.List<java.lang.String>)
meth public boolean dsql()
meth public boolean untilFound()
meth public boolean verify()
meth public dsqlsim.architecture.Architecture design()
meth public dsqlsim.explore.Budget budget()
meth public dsqlsim.ledger.PlantedBug bug()
meth public dsqlsim.scenario.Scenario base()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int runs()
meth public int threads()
meth public java.lang.String architecture()
meth public java.util.List<java.lang.String> failureKinds()
meth public long nanos()
meth public long seed()
meth public static dsqlsim.explore.Request ofObjectives(dsqlsim.scenario.Scenario,java.util.List<java.lang.String>,int,long)
supr java.lang.Record
hfds architecture,base,budget,bug,failureKinds,nanos,runs,seed,threads,untilFound,verify

CLSS public final dsqlsim.explore.StateFile
cons public init(java.nio.file.Path,dsqlsim.explore.Request)
meth public dsqlsim.explore.Totals read() throws java.io.IOException
meth public java.lang.String model()
meth public java.lang.String version()
meth public java.util.Optional<java.lang.String> otherModel()
meth public void write(dsqlsim.explore.Totals) throws dsqlsim.report.FileOutput$UnwritableOutputException
supr java.lang.Object
hfds INPUTS,MAPPER,folder,model,path,request,version
hcls SavedExploration

CLSS public final dsqlsim.explore.Totals
cons public init()
innr public final static Finding
meth public double bound()
meth public int runs()
meth public int violated()
meth public java.util.List<dsqlsim.explore.Totals$Finding> findings()
meth public java.util.Map<java.lang.String,java.lang.Integer> kinds()
meth public java.util.Map<java.lang.String,java.lang.Long> events()
meth public java.util.Map<java.lang.String,java.util.Map<java.lang.String,java.lang.Long>> states()
meth public java.util.Map<java.lang.String,long[]> cells()
meth public long fired()
supr java.lang.Object
hfds coverage,events,findings,fired,kinds,runs,violated
hcls ExploredRun

CLSS public final static dsqlsim.explore.Totals$Finding
 outer dsqlsim.explore.Totals
cons public init(int,java.lang.String,java.lang.String,java.util.List<java.lang.String>,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int number()
meth public java.lang.String anomaly()
meth public java.lang.String check()
meth public java.lang.String text()
meth public java.util.List<java.lang.String> evidence()
supr java.lang.Record
hfds anomaly,check,evidence,number,text

CLSS public final dsqlsim.explore.ViolationFile
meth public static java.lang.String budgetOption(dsqlsim.explore.Request)
meth public static java.lang.String command(java.lang.String,dsqlsim.explore.Totals$Finding,dsqlsim.explore.Request)
meth public static java.nio.file.Path stored(java.nio.file.Path,dsqlsim.explore.Totals$Finding,dsqlsim.explore.Request) throws dsqlsim.report.FileOutput$UnwritableOutputException
meth public static java.nio.file.Path writeNumbered(java.nio.file.Path,dsqlsim.explore.Totals$Finding,dsqlsim.explore.Request,boolean) throws dsqlsim.report.FileOutput$UnwritableOutputException
meth public static java.nio.file.Path writeNumbered(java.nio.file.Path,java.lang.String,java.util.function.Function<java.nio.file.Path,byte[]>) throws dsqlsim.report.FileOutput$UnwritableOutputException
meth public static void write(java.nio.file.Path,dsqlsim.explore.Totals$Finding,dsqlsim.explore.Request,boolean) throws dsqlsim.report.FileOutput$UnwritableOutputException
supr java.lang.Object

CLSS public final dsqlsim.explore.ViolationStory
meth public boolean quorumLost()
meth public boolean violated()
meth public java.util.List<java.lang.String> checks()
meth public java.util.List<java.lang.String> excerpt()
meth public java.util.List<java.lang.String> sentences()
meth public static dsqlsim.explore.ViolationStory of(dsqlsim.scenario.Scenario,dsqlsim.explore.Budget)
supr java.lang.Object
hfds NAMED_MAX,budget,names,quorumLost,recorded,scenario,violations
hcls SpaceTime,StoryRecorder

CLSS abstract interface dsqlsim.explore.package-info

CLSS public final !enum dsqlsim.expression.Builtin
fld public final static dsqlsim.expression.Builtin ABS
fld public final static dsqlsim.expression.Builtin ADD
fld public final static dsqlsim.expression.Builtin AND
fld public final static dsqlsim.expression.Builtin AT_LEAST
fld public final static dsqlsim.expression.Builtin AT_MOST
fld public final static dsqlsim.expression.Builtin BIT_AND
fld public final static dsqlsim.expression.Builtin BIT_OR
fld public final static dsqlsim.expression.Builtin BIT_XOR
fld public final static dsqlsim.expression.Builtin CASE
fld public final static dsqlsim.expression.Builtin DIVIDE
fld public final static dsqlsim.expression.Builtin DOUBLE
fld public final static dsqlsim.expression.Builtin EQUAL
fld public final static dsqlsim.expression.Builtin EXP
fld public final static dsqlsim.expression.Builtin GREATER
fld public final static dsqlsim.expression.Builtin GREATEST
fld public final static dsqlsim.expression.Builtin HASH
fld public final static dsqlsim.expression.Builtin HASH_FNV1A
fld public final static dsqlsim.expression.Builtin INT
fld public final static dsqlsim.expression.Builtin LEAST
fld public final static dsqlsim.expression.Builtin LESS
fld public final static dsqlsim.expression.Builtin LN
fld public final static dsqlsim.expression.Builtin MULTIPLY
fld public final static dsqlsim.expression.Builtin NEGATE
fld public final static dsqlsim.expression.Builtin NOT
fld public final static dsqlsim.expression.Builtin NOT_EQUAL
fld public final static dsqlsim.expression.Builtin OR
fld public final static dsqlsim.expression.Builtin PERMUTE
fld public final static dsqlsim.expression.Builtin PI
fld public final static dsqlsim.expression.Builtin POW
fld public final static dsqlsim.expression.Builtin RANDOM
fld public final static dsqlsim.expression.Builtin RANDOM_EXPONENTIAL
fld public final static dsqlsim.expression.Builtin RANDOM_GAUSSIAN
fld public final static dsqlsim.expression.Builtin RANDOM_ZIPFIAN
fld public final static dsqlsim.expression.Builtin REMAINDER
fld public final static dsqlsim.expression.Builtin SHIFT_LEFT
fld public final static dsqlsim.expression.Builtin SHIFT_RIGHT
fld public final static dsqlsim.expression.Builtin SQRT
fld public final static dsqlsim.expression.Builtin SUBTRACT
meth public boolean acceptsDecimal(int)
meth public boolean isRandom()
meth public java.lang.String symbol()
meth public long apply(long,long)
meth public static dsqlsim.expression.Builtin valueOf(java.lang.String)
meth public static dsqlsim.expression.Builtin[] values()
supr java.lang.Enum<dsqlsim.expression.Builtin>
hfds PRIMARY,fewestArguments,mostArguments,precedence,symbol

CLSS public final dsqlsim.expression.Evaluator
cons public init()
innr public abstract interface static Formula
meth public dsqlsim.expression.Evaluator$Formula assignment(java.lang.String,dsqlsim.expression.Expression)
meth public dsqlsim.expression.Evaluator$Formula compile(dsqlsim.expression.Expression)
meth public long failures()
meth public long[] input(java.lang.String,long,long)
supr java.lang.Object
hfds ZIPF_TABLE_MAX,cells,failures,names,randomCalls,ranges
hcls DecimalFormula,Sampler

CLSS public abstract interface static dsqlsim.expression.Evaluator$Formula
 outer dsqlsim.expression.Evaluator
 anno 0 java.lang.FunctionalInterface()
meth public abstract long value(long)

CLSS public abstract interface dsqlsim.expression.Expression
innr public final static Call
innr public final static DecimalLiteral
innr public final static Literal
innr public final static Variable
meth public abstract int offset()
meth public boolean isDecimal()
meth public dsqlsim.expression.Expression substitute(java.util.function.Function<dsqlsim.expression.Expression$Variable,dsqlsim.expression.Expression>)
meth public java.util.List<java.lang.String> variables()

CLSS public final static dsqlsim.expression.Expression$Call
 outer dsqlsim.expression.Expression
cons public init(dsqlsim.expression.Builtin,java.util.List<dsqlsim.expression.Expression>,int)
intf dsqlsim.expression.Expression
meth public dsqlsim.expression.Builtin builtin()
meth public dsqlsim.expression.Expression argument(int)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public int offset()
meth public java.lang.String toString()
meth public java.util.List<dsqlsim.expression.Expression> arguments()
supr java.lang.Record
hfds arguments,builtin,offset

CLSS public final static dsqlsim.expression.Expression$DecimalLiteral
 outer dsqlsim.expression.Expression
cons public init(java.lang.String,int)
intf dsqlsim.expression.Expression
meth public double value()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public int offset()
meth public java.lang.String text()
meth public java.lang.String toString()
supr java.lang.Record
hfds offset,text

CLSS public final static dsqlsim.expression.Expression$Literal
 outer dsqlsim.expression.Expression
cons public init(long,int)
intf dsqlsim.expression.Expression
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public int offset()
meth public java.lang.String toString()
meth public long value()
supr java.lang.Record
hfds offset,value

CLSS public final static dsqlsim.expression.Expression$Variable
 outer dsqlsim.expression.Expression
cons public init(java.lang.String,int)
intf dsqlsim.expression.Expression
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public int offset()
meth public java.lang.String name()
meth public java.lang.String toString()
supr java.lang.Record
hfds name,offset

CLSS public final dsqlsim.expression.ExpressionParser
cons public init(java.lang.String)
meth public boolean accept(java.lang.String)
meth public boolean atEnd()
meth public dsqlsim.expression.Expression expression()
meth public dsqlsim.expression.InvalidExpression unexpected(java.lang.String)
meth public int offset()
meth public java.lang.String name(java.lang.String)
meth public static boolean isVariableName(java.lang.String)
meth public static dsqlsim.expression.Expression parse(java.lang.String)
meth public static dsqlsim.expression.Expression parsePgbench(java.lang.String)
supr java.lang.Object
hfds NESTING_MAX,OPERATORS_MAX,QUOTED_MAX,SYNONYMS,at,colons,nesting,operators,text

CLSS public final dsqlsim.expression.InvalidExpression
cons public init(java.lang.String,int)
meth public int offset()
supr java.lang.IllegalArgumentException
hfds offset,serialVersionUID

CLSS public final dsqlsim.expression.ValueRanges
cons public init()
innr public final static Bounds
meth public boolean isDefined(java.lang.String)
meth public dsqlsim.expression.ValueRanges$Bounds define(java.lang.String,dsqlsim.expression.Expression)
meth public dsqlsim.expression.ValueRanges$Bounds of(dsqlsim.expression.Expression)
meth public long countMax(dsqlsim.expression.Expression,dsqlsim.expression.Expression)
meth public void define(java.lang.String,long,long)
supr java.lang.Object
hfds GAUSSIAN_MIN,SKEW_MAX,calls,decimals,unknowns,variables
hcls LinearValue

CLSS public final static dsqlsim.expression.ValueRanges$Bounds
 outer dsqlsim.expression.ValueRanges
cons public init(long,long)
meth public boolean isConstant()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long max()
meth public long min()
supr java.lang.Record
hfds max,min

CLSS abstract interface dsqlsim.expression.package-info

CLSS public abstract interface dsqlsim.fault.Action
innr public abstract interface static Healing
innr public final static !enum FaultEffect
innr public final static InjectionStep
meth public abstract dsqlsim.fault.Action$Healing begin(dsqlsim.fault.RunningSystem)
meth public abstract dsqlsim.fault.Disruption disruption()
meth public dsqlsim.fault.Action moved(java.util.function.UnaryOperator<dsqlsim.fault.Target>)
meth public dsqlsim.fault.Action sampled(dsqlsim.ledger.Settings,long)
meth public dsqlsim.fault.Action$FaultEffect effect()
meth public java.lang.String describe()
meth public java.lang.String workload()
meth public java.util.List<dsqlsim.fault.Action$InjectionStep> steps(dsqlsim.architecture.Topology,dsqlsim.ledger.Settings,long,long)
meth public java.util.List<dsqlsim.fault.Target> targets()
meth public java.util.Optional<java.lang.String> withoutDuration()

CLSS public final static !enum dsqlsim.fault.Action$FaultEffect
 outer dsqlsim.fault.Action
fld public final static dsqlsim.fault.Action$FaultEffect BACKLOG
fld public final static dsqlsim.fault.Action$FaultEffect CONSTANT
fld public final static dsqlsim.fault.Action$FaultEffect DELAYED
fld public final static dsqlsim.fault.Action$FaultEffect RANDOM
fld public final static dsqlsim.fault.Action$FaultEffect SLOWDOWN
meth public boolean canBeHidden()
meth public boolean fluctuates()
meth public static dsqlsim.fault.Action$FaultEffect valueOf(java.lang.String)
meth public static dsqlsim.fault.Action$FaultEffect[] values()
supr java.lang.Enum<dsqlsim.fault.Action$FaultEffect>

CLSS public abstract interface static dsqlsim.fault.Action$Healing
 outer dsqlsim.fault.Action
 anno 0 java.lang.FunctionalInterface()
fld public final static dsqlsim.fault.Action$Healing NOTHING
meth public abstract void heal()

CLSS public final static dsqlsim.fault.Action$InjectionStep
 outer dsqlsim.fault.Action
cons public init(long,long,dsqlsim.fault.Action)
meth public dsqlsim.fault.Action action()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long afterNanos()
meth public long lastsNanos()
supr java.lang.Record
hfds action,afterNanos,lastsNanos

CLSS public final dsqlsim.fault.BlueGreen
cons public init(long,long)
intf dsqlsim.fault.MaintenanceAction
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String describe()
meth public java.util.Optional<java.lang.String> start(dsqlsim.architecture.Maintenance,long,dsqlsim.architecture.Maintenance$Listener)
meth public long leadNanos()
meth public long timeoutNanos()
meth public void prepare(dsqlsim.architecture.Maintenance)
supr java.lang.Record
hfds KIND,TIMEOUT_MAX_NANOS,TIMEOUT_MIN_NANOS,leadNanos,timeoutNanos

CLSS public final dsqlsim.fault.ClockFault
cons public init(java.util.List<dsqlsim.fault.Target>,dsqlsim.fault.ClockFault$ClockTrouble)
innr public abstract interface static ClockTrouble
innr public final static ClockStep
innr public final static Disrupt
innr public final static Drift
innr public final static Lie
innr public final static LoseSync
intf dsqlsim.fault.Action
meth public dsqlsim.fault.Action moved(java.util.function.UnaryOperator<dsqlsim.fault.Target>)
meth public dsqlsim.fault.Action$Healing begin(dsqlsim.fault.RunningSystem)
meth public dsqlsim.fault.ClockFault$ClockTrouble wrong()
meth public dsqlsim.fault.Disruption disruption()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String describe()
meth public java.util.List<dsqlsim.fault.Target> targets()
supr java.lang.Record
hfds KIND,targets,wrong

CLSS public final static dsqlsim.fault.ClockFault$ClockStep
 outer dsqlsim.fault.ClockFault
cons public init(long)
intf dsqlsim.fault.ClockFault$ClockTrouble
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String describe()
meth public long nanos()
supr java.lang.Record
hfds nanos

CLSS public abstract interface static dsqlsim.fault.ClockFault$ClockTrouble
 outer dsqlsim.fault.ClockFault
meth public abstract java.lang.String describe()

CLSS public final static dsqlsim.fault.ClockFault$Disrupt
 outer dsqlsim.fault.ClockFault
cons public init()
intf dsqlsim.fault.ClockFault$ClockTrouble
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String describe()
supr java.lang.Record

CLSS public final static dsqlsim.fault.ClockFault$Drift
 outer dsqlsim.fault.ClockFault
cons public init(double)
intf dsqlsim.fault.ClockFault$ClockTrouble
meth public double ppm()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String describe()
supr java.lang.Record
hfds ppm

CLSS public final static dsqlsim.fault.ClockFault$Lie
 outer dsqlsim.fault.ClockFault
cons public init(long)
intf dsqlsim.fault.ClockFault$ClockTrouble
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String describe()
meth public long nanos()
supr java.lang.Record
hfds nanos

CLSS public final static dsqlsim.fault.ClockFault$LoseSync
 outer dsqlsim.fault.ClockFault
cons public init()
intf dsqlsim.fault.ClockFault$ClockTrouble
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String describe()
supr java.lang.Record

CLSS public final dsqlsim.fault.Conflict
cons public init(double,dsqlsim.txn.Outcome)
intf dsqlsim.fault.Action
meth public double share()
meth public dsqlsim.fault.Action$FaultEffect effect()
meth public dsqlsim.fault.Action$Healing begin(dsqlsim.fault.RunningSystem)
meth public dsqlsim.fault.Disruption disruption()
meth public dsqlsim.txn.Outcome outcome()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String describe()
supr java.lang.Record
hfds KIND,outcome,share

CLSS public final dsqlsim.fault.ConnectionFailure
cons public init(java.util.List<dsqlsim.fault.Target>,double,java.lang.String)
cons public init(java.util.List<dsqlsim.fault.Target>,double,java.lang.String,long)
intf dsqlsim.fault.Action
meth public boolean isDrill()
meth public double share()
meth public dsqlsim.fault.Action moved(java.util.function.UnaryOperator<dsqlsim.fault.Target>)
meth public dsqlsim.fault.Action sampled(dsqlsim.ledger.Settings,long)
meth public dsqlsim.fault.Action$FaultEffect effect()
meth public dsqlsim.fault.Action$Healing begin(dsqlsim.fault.RunningSystem)
meth public dsqlsim.fault.Disruption disruption()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String describe()
meth public java.lang.String mode()
meth public java.util.List<dsqlsim.fault.Target> endpoints()
meth public java.util.List<dsqlsim.fault.Target> targets()
meth public long onsetNanos()
supr java.lang.Record
hfds FIS,KIND,endpoints,mode,onsetNanos,share

CLSS public final dsqlsim.fault.Crash
cons public init(java.util.List<dsqlsim.fault.Target>)
intf dsqlsim.fault.Action
meth public dsqlsim.fault.Action moved(java.util.function.UnaryOperator<dsqlsim.fault.Target>)
meth public dsqlsim.fault.Action$FaultEffect effect()
meth public dsqlsim.fault.Action$Healing begin(dsqlsim.fault.RunningSystem)
meth public dsqlsim.fault.Disruption disruption()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.fault.Target> targets()
supr java.lang.Record
hfds KIND,targets

CLSS public final dsqlsim.fault.DiskFault
cons public init(java.util.List<dsqlsim.fault.Target>,dsqlsim.fault.DiskFault$DiskTrouble,double)
innr public final static !enum DiskTrouble
intf dsqlsim.fault.Action
meth public double factor()
meth public dsqlsim.fault.Action moved(java.util.function.UnaryOperator<dsqlsim.fault.Target>)
meth public dsqlsim.fault.Action$FaultEffect effect()
meth public dsqlsim.fault.Action$Healing begin(dsqlsim.fault.RunningSystem)
meth public dsqlsim.fault.DiskFault$DiskTrouble wrong()
meth public dsqlsim.fault.Disruption disruption()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String describe()
meth public java.util.List<dsqlsim.fault.Target> targets()
supr java.lang.Record
hfds KIND,factor,targets,wrong
hcls Way

CLSS public final static !enum dsqlsim.fault.DiskFault$DiskTrouble
 outer dsqlsim.fault.DiskFault
fld public final static dsqlsim.fault.DiskFault$DiskTrouble LOSE
fld public final static dsqlsim.fault.DiskFault$DiskTrouble SLOW
fld public final static dsqlsim.fault.DiskFault$DiskTrouble STALL
meth public static dsqlsim.fault.DiskFault$DiskTrouble valueOf(java.lang.String)
meth public static dsqlsim.fault.DiskFault$DiskTrouble[] values()
supr java.lang.Enum<dsqlsim.fault.DiskFault$DiskTrouble>

CLSS public final !enum dsqlsim.fault.Disruption
fld public final static dsqlsim.fault.Disruption APPLICATION
fld public final static dsqlsim.fault.Disruption INFRASTRUCTURE
fld public final static dsqlsim.fault.Disruption REGION
fld public final static dsqlsim.fault.Disruption ZONE
meth public java.lang.String label()
meth public static dsqlsim.fault.Disruption valueOf(java.lang.String)
meth public static dsqlsim.fault.Disruption[] values()
supr java.lang.Enum<dsqlsim.fault.Disruption>

CLSS public final dsqlsim.fault.Dns
cons public init(java.lang.String,java.util.List<dsqlsim.fault.Target>)
intf dsqlsim.fault.Action
meth public dsqlsim.fault.Action moved(java.util.function.UnaryOperator<dsqlsim.fault.Target>)
meth public dsqlsim.fault.Action$Healing begin(dsqlsim.fault.RunningSystem)
meth public dsqlsim.fault.Disruption disruption()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String describe()
meth public java.lang.String what()
meth public java.util.List<dsqlsim.fault.Target> endpoints()
meth public java.util.List<dsqlsim.fault.Target> targets()
supr java.lang.Record
hfds EMPTY,KIND,WHATS,endpoints,what

CLSS public final dsqlsim.fault.Fault
cons public init(java.lang.String,java.lang.String,long,long,long,int,dsqlsim.fault.Disruption,dsqlsim.fault.Action,int)
fld public final static long LASTS = -1
meth public boolean lasts()
meth public dsqlsim.fault.Action action()
meth public dsqlsim.fault.Action$Healing begin(dsqlsim.fault.RunningSystem)
meth public dsqlsim.fault.Disruption disruption()
meth public dsqlsim.fault.Fault moved(java.util.function.UnaryOperator<dsqlsim.fault.Target>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int count()
meth public int line()
meth public java.lang.String id()
meth public java.lang.String kind()
meth public long atNanos()
meth public long everyNanos()
meth public long forNanos()
supr java.lang.Record
hfds action,atNanos,count,disruption,everyNanos,forNanos,id,kind,line

CLSS public final dsqlsim.fault.FaultKind
cons public init(java.lang.String,java.lang.String,java.lang.String,java.util.Map<dsqlsim.architecture.Architecture$Family,dsqlsim.fault.FaultKind$Meaning>,java.util.function.BiFunction<dsqlsim.yaml.Cursor,dsqlsim.fault.Targets$FaultScope,dsqlsim.fault.Action>)
innr public final static Meaning
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String example()
meth public java.lang.String meaningFor(dsqlsim.architecture.Architecture)
meth public java.lang.String name()
meth public java.lang.String summary()
meth public java.util.Map<dsqlsim.architecture.Architecture$Family,dsqlsim.fault.FaultKind$Meaning> meanings()
meth public java.util.function.BiFunction<dsqlsim.yaml.Cursor,dsqlsim.fault.Targets$FaultScope,dsqlsim.fault.Action> parser()
supr java.lang.Record
hfds example,meanings,name,parser,summary

CLSS public final static dsqlsim.fault.FaultKind$Meaning
 outer dsqlsim.fault.FaultKind
cons public init(java.lang.String,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String oneRegion()
meth public java.lang.String several()
supr java.lang.Record
hfds oneRegion,several

CLSS public final dsqlsim.fault.FaultSchedule
innr public final static Occurrence
meth public static java.util.List<dsqlsim.fault.FaultSchedule$Occurrence> of(java.util.List<dsqlsim.fault.Fault>,dsqlsim.architecture.Topology,dsqlsim.ledger.Settings,long,long)
supr java.lang.Object
hcls Targeting

CLSS public final static dsqlsim.fault.FaultSchedule$Occurrence
 outer dsqlsim.fault.FaultSchedule
fld public final dsqlsim.fault.Action action
fld public final int fault
fld public final long at
fld public final long until
fld public final static long NEVER = 9223372036854775807
meth public java.lang.String target(dsqlsim.fault.Action)
meth public java.util.Optional<dsqlsim.fault.FaultSchedule$Occurrence> successor(dsqlsim.fault.RunningSystem)
meth public void begin(dsqlsim.fault.RunningSystem)
meth public void begin(dsqlsim.fault.RunningSystem,java.util.function.UnaryOperator<dsqlsim.fault.Target>)
meth public void end()
supr java.lang.Object
hfds chosen,healing,places,restarts,runEnd,targeting

CLSS public final dsqlsim.fault.Faults
meth public static java.util.Collection<dsqlsim.fault.FaultKind> all()
meth public static java.util.Optional<dsqlsim.fault.FaultKind> find(java.lang.String)
supr java.lang.Object
hfds ALL

CLSS public final dsqlsim.fault.HeldClockBound
cons public init(java.util.List<dsqlsim.fault.Target>,long)
intf dsqlsim.fault.Action
meth public dsqlsim.fault.Action moved(java.util.function.UnaryOperator<dsqlsim.fault.Target>)
meth public dsqlsim.fault.Action$Healing begin(dsqlsim.fault.RunningSystem)
meth public dsqlsim.fault.Disruption disruption()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String describe()
meth public java.util.List<dsqlsim.fault.Target> targets()
meth public long boundNanos()
supr java.lang.Record
hfds boundNanos,targets

CLSS public final dsqlsim.fault.HotKeys
cons public init(java.lang.String,double,int)
cons public init(java.lang.String,double,int,java.lang.String)
intf dsqlsim.fault.Action
meth public double share()
meth public dsqlsim.fault.Action$FaultEffect effect()
meth public dsqlsim.fault.Action$Healing begin(dsqlsim.fault.RunningSystem)
meth public dsqlsim.fault.Disruption disruption()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int keys()
meth public java.lang.String describe()
meth public java.lang.String table()
meth public java.lang.String workload()
supr java.lang.Record
hfds KIND,keys,share,table,workload

CLSS public final dsqlsim.fault.Impair
cons public init(java.util.List<dsqlsim.fault.Target>,java.util.List<dsqlsim.fault.Target>,dsqlsim.fault.Impair$Impairment)
innr public final static Impairment
intf dsqlsim.fault.Action
meth public dsqlsim.fault.Action moved(java.util.function.UnaryOperator<dsqlsim.fault.Target>)
meth public dsqlsim.fault.Action$FaultEffect effect()
meth public dsqlsim.fault.Action$Healing begin(dsqlsim.fault.RunningSystem)
meth public dsqlsim.fault.Disruption disruption()
meth public dsqlsim.fault.Impair$Impairment impairment()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String describe()
meth public java.util.List<dsqlsim.fault.Target> other()
meth public java.util.List<dsqlsim.fault.Target> side()
meth public java.util.List<dsqlsim.fault.Target> targets()
supr java.lang.Record
hfds KIND,impairment,other,side

CLSS public final static dsqlsim.fault.Impair$Impairment
 outer dsqlsim.fault.Impair
cons public init(dsqlsim.kernel.Distribution,dsqlsim.kernel.Distribution,double,double,double,boolean,boolean)
meth public boolean clients()
meth public boolean datagrams()
meth public double duplicate()
meth public double loss()
meth public double share()
meth public dsqlsim.kernel.Distribution delay()
meth public dsqlsim.kernel.Distribution jitter()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
supr java.lang.Record
hfds clients,datagrams,delay,duplicate,jitter,loss,share

CLSS public final dsqlsim.fault.Load
cons public init(java.lang.String,double)
intf dsqlsim.fault.Action
meth public double factor()
meth public dsqlsim.fault.Action$FaultEffect effect()
meth public dsqlsim.fault.Action$Healing begin(dsqlsim.fault.RunningSystem)
meth public dsqlsim.fault.Disruption disruption()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String describe()
meth public java.lang.String workload()
supr java.lang.Record
hfds KIND,factor,workload

CLSS public abstract interface dsqlsim.fault.MaintenanceAction
intf dsqlsim.fault.Action
meth public abstract java.util.Optional<java.lang.String> start(dsqlsim.architecture.Maintenance,long,dsqlsim.architecture.Maintenance$Listener)
meth public dsqlsim.fault.Action$FaultEffect effect()
meth public dsqlsim.fault.Action$Healing begin(dsqlsim.fault.RunningSystem)
meth public dsqlsim.fault.Disruption disruption()
meth public long leadNanos()
meth public void prepare(dsqlsim.architecture.Maintenance)

CLSS public final dsqlsim.fault.Mistake
cons public init(boolean,java.lang.String)
intf dsqlsim.fault.Action
meth public boolean dropsTable()
meth public dsqlsim.fault.Action$Healing begin(dsqlsim.fault.RunningSystem)
meth public dsqlsim.fault.Disruption disruption()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String describe()
meth public java.lang.String table()
meth public java.util.Optional<java.lang.String> withoutDuration()
supr java.lang.Record
hfds BAD_WRITE,DROP_TABLE,dropsTable,table

CLSS public final dsqlsim.fault.Operate
cons public init(java.lang.String,dsqlsim.fault.Target,long)
cons public init(java.lang.String,dsqlsim.fault.Target,long,boolean)
intf dsqlsim.fault.Action
meth public boolean derivesType()
meth public dsqlsim.fault.Action moved(java.util.function.UnaryOperator<dsqlsim.fault.Target>)
meth public dsqlsim.fault.Action$FaultEffect effect()
meth public dsqlsim.fault.Action$Healing begin(dsqlsim.fault.RunningSystem)
meth public dsqlsim.fault.Disruption disruption()
meth public dsqlsim.fault.Target to()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String what()
meth public java.util.List<dsqlsim.fault.Target> targets()
meth public long decisionNanos()
supr java.lang.Record
hfds FAILOVER,SWITCHOVER,decisionNanos,derivesType,to,what

CLSS public final dsqlsim.fault.Outage
cons public init(java.util.List<dsqlsim.fault.Target>)
intf dsqlsim.fault.Action
meth public dsqlsim.fault.Action moved(java.util.function.UnaryOperator<dsqlsim.fault.Target>)
meth public dsqlsim.fault.Action$FaultEffect effect()
meth public dsqlsim.fault.Action$Healing begin(dsqlsim.fault.RunningSystem)
meth public dsqlsim.fault.Disruption disruption()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.fault.Target> targets()
supr java.lang.Record
hfds REGION,ZONE,targets

CLSS public final dsqlsim.fault.Partition
cons public init(java.util.List<dsqlsim.fault.Target>,java.util.List<dsqlsim.fault.Target>,dsqlsim.fault.Partition$Direction,boolean)
cons public init(java.util.List<dsqlsim.fault.Target>,java.util.List<dsqlsim.fault.Target>,dsqlsim.fault.Partition$Direction,boolean,boolean)
innr public final static !enum Direction
intf dsqlsim.fault.Action
meth public boolean clients()
meth public boolean clientsOnly()
meth public dsqlsim.fault.Action moved(java.util.function.UnaryOperator<dsqlsim.fault.Target>)
meth public dsqlsim.fault.Action$FaultEffect effect()
meth public dsqlsim.fault.Action$Healing begin(dsqlsim.fault.RunningSystem)
meth public dsqlsim.fault.Disruption disruption()
meth public dsqlsim.fault.Partition$Direction direction()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String describe()
meth public java.util.List<dsqlsim.fault.Target> other()
meth public java.util.List<dsqlsim.fault.Target> side()
meth public java.util.List<dsqlsim.fault.Target> targets()
supr java.lang.Record
hfds CLIENTS,KIND,ONLY,clients,clientsOnly,direction,other,side
hcls Sides

CLSS public final static !enum dsqlsim.fault.Partition$Direction
 outer dsqlsim.fault.Partition
fld public final static dsqlsim.fault.Partition$Direction BOTH
fld public final static dsqlsim.fault.Partition$Direction INBOUND
fld public final static dsqlsim.fault.Partition$Direction OUTBOUND
meth public java.lang.String label()
meth public static dsqlsim.fault.Partition$Direction valueOf(java.lang.String)
meth public static dsqlsim.fault.Partition$Direction[] values()
supr java.lang.Enum<dsqlsim.fault.Partition$Direction>

CLSS public final dsqlsim.fault.Pause
cons public init(java.util.List<dsqlsim.fault.Target>)
intf dsqlsim.fault.Action
meth public dsqlsim.fault.Action moved(java.util.function.UnaryOperator<dsqlsim.fault.Target>)
meth public dsqlsim.fault.Action$Healing begin(dsqlsim.fault.RunningSystem)
meth public dsqlsim.fault.Disruption disruption()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.fault.Target> targets()
supr java.lang.Record
hfds KIND,targets

CLSS public final dsqlsim.fault.RandomFaults
cons public init(java.util.List<java.lang.String>,java.util.List<dsqlsim.fault.Target>,long,long,boolean,long)
intf dsqlsim.fault.Action
meth public boolean survivable()
meth public dsqlsim.fault.Action moved(java.util.function.UnaryOperator<dsqlsim.fault.Target>)
meth public dsqlsim.fault.Action$Healing begin(dsqlsim.fault.RunningSystem)
meth public dsqlsim.fault.Disruption disruption()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.fault.Action$InjectionStep> steps(dsqlsim.architecture.Topology,dsqlsim.ledger.Settings,long,long)
meth public java.util.List<dsqlsim.fault.Target> targets()
meth public java.util.List<dsqlsim.fault.Target> units()
meth public java.util.List<java.lang.String> kinds()
meth public long mtbfNanos()
meth public long mttrNanos()
meth public long settleNanos()
supr java.lang.Record
hfds COUNT_MAX,KIND,SECOND,kinds,mtbfNanos,mttrNanos,settleNanos,survivable,units
hcls RandomKinds

CLSS public final dsqlsim.fault.Reboot
cons public init(java.util.List<dsqlsim.fault.Target>)
intf dsqlsim.fault.Action
meth public dsqlsim.fault.Action moved(java.util.function.UnaryOperator<dsqlsim.fault.Target>)
meth public dsqlsim.fault.Action$FaultEffect effect()
meth public dsqlsim.fault.Action$Healing begin(dsqlsim.fault.RunningSystem)
meth public dsqlsim.fault.Disruption disruption()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.fault.Action$InjectionStep> steps(dsqlsim.architecture.Topology,dsqlsim.ledger.Settings,long,long)
meth public java.util.List<dsqlsim.fault.Target> targets()
meth public java.util.Optional<java.lang.String> withoutDuration()
supr java.lang.Record
hfds KIND,STOP_NANOS,targets

CLSS public final dsqlsim.fault.Restore
cons public init(java.util.Map<java.lang.String,java.lang.String>,long)
fld public final static java.lang.String BACKUP = "backup"
fld public final static java.lang.String FROM = "from"
fld public final static java.lang.String LATEST = "latest"
fld public final static java.lang.String NAME = "restore"
fld public final static java.lang.String POINT = "point"
fld public final static java.lang.String POINT_IN_TIME = "point-in-time"
fld public final static java.lang.String TO = "to"
intf dsqlsim.fault.Action
meth public dsqlsim.fault.Action$Healing begin(dsqlsim.fault.RunningSystem)
meth public dsqlsim.fault.Disruption disruption()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String describe()
meth public java.util.Map<java.lang.String,java.lang.String> parameters()
meth public java.util.Optional<java.lang.String> withoutDuration()
meth public long decisionNanos()
meth public static java.util.Map<java.lang.String,java.lang.String> parseOperation(dsqlsim.yaml.Cursor,dsqlsim.architecture.Topology)
meth public static java.util.Optional<java.lang.Long> pointNanos(java.util.Map<java.lang.String,java.lang.String>)
supr java.lang.Record
hfds KIND,LATEST_NANOS,SOURCE,decisionNanos,parameters

CLSS public final dsqlsim.fault.Roles
fld public final static java.lang.String ADJUDICATOR = "adjudicator"
fld public final static java.lang.String ADJUDICATOR_LEADER = "adjudicator-leader"
fld public final static java.lang.String APPLICATION = "application"
fld public final static java.lang.String CROSSBAR = "crossbar"
fld public final static java.lang.String JOURNAL = "journal"
fld public final static java.lang.String QUERY_PROCESSOR = "query-processor"
fld public final static java.lang.String STORAGE = "storage"
fld public final static java.util.List<java.lang.String> AROUND
meth public static java.util.List<java.lang.String> known(dsqlsim.architecture.Architecture)
supr java.lang.Object

CLSS public final dsqlsim.fault.RollingRestart
cons public init(dsqlsim.fault.Target,int,long,long)
cons public init(dsqlsim.fault.Target,int,long,long,boolean)
intf dsqlsim.fault.Action
meth public boolean includesAddedNodes()
meth public dsqlsim.fault.Action moved(java.util.function.UnaryOperator<dsqlsim.fault.Target>)
meth public dsqlsim.fault.Action$Healing begin(dsqlsim.fault.RunningSystem)
meth public dsqlsim.fault.Disruption disruption()
meth public dsqlsim.fault.RollingRestart sizedFor(dsqlsim.architecture.Topology)
meth public dsqlsim.fault.Target target()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int nodes()
meth public java.util.List<dsqlsim.fault.Action$InjectionStep> steps(dsqlsim.architecture.Topology,dsqlsim.ledger.Settings,long,long)
meth public java.util.List<dsqlsim.fault.Target> targets()
meth public long downNanos()
meth public long gapNanos()
supr java.lang.Record
hfds EFFECT,EFFECT_ON_DSQL,GROWING_ROLES,KIND,downNanos,gapNanos,includesAddedNodes,nodes,target

CLSS public final dsqlsim.fault.RunningSystem
cons public init(dsqlsim.world.World,dsqlsim.architecture.Deployment,dsqlsim.workload.Clients,dsqlsim.fault.RunningSystem$Orders,java.util.function.BiFunction<java.lang.String,java.util.List<dsqlsim.fault.Target>,java.lang.Runnable>)
innr public abstract interface static DataRecovery
innr public abstract interface static Orders
meth public boolean aimed()
meth public boolean hit()
meth public java.util.function.BooleanSupplier usesImpairedLinks()
meth public void beginOf(java.lang.String,long,long)
meth public void recoverWith(dsqlsim.fault.RunningSystem$DataRecovery)
meth public void shareFirstEndpoint()
supr java.lang.Object
hfds aimed,beforeStrike,clients,deployment,draws,endsAt,faultId,hit,impairing,initialNodes,key,names,oneEndpoint,orders,power,recovery,world

CLSS public abstract interface static dsqlsim.fault.RunningSystem$DataRecovery
 outer dsqlsim.fault.RunningSystem
meth public abstract void damage(java.lang.String,dsqlsim.fault.Mistake)
meth public abstract void noticed(java.lang.String,dsqlsim.fault.Restore)

CLSS public abstract interface static dsqlsim.fault.RunningSystem$Orders
 outer dsqlsim.fault.RunningSystem
 anno 0 java.lang.FunctionalInterface()
meth public abstract void give(long,java.lang.String,java.util.Map<java.lang.String,java.lang.String>)

CLSS public final dsqlsim.fault.SchemaChange
cons public init(double)
cons public init(double,dsqlsim.fault.SchemaChange$Locking)
innr public final static Locking
intf dsqlsim.fault.Action
meth public double share()
meth public dsqlsim.fault.Action$Healing begin(dsqlsim.fault.RunningSystem)
meth public dsqlsim.fault.Disruption disruption()
meth public dsqlsim.fault.SchemaChange$Locking locking()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String describe()
supr java.lang.Record
hfds DEFAULT_HOLD_NANOS,DEFAULT_RETRY_NANOS,KIND,LOCKS,locking,share

CLSS public final static dsqlsim.fault.SchemaChange$Locking
 outer dsqlsim.fault.SchemaChange
cons public init(java.lang.String,long,long,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String table()
meth public long holdNanos()
meth public long retryNanos()
meth public long timeoutNanos()
supr java.lang.Record
hfds holdNanos,retryNanos,table,timeoutNanos

CLSS public final dsqlsim.fault.Slow
cons public init(java.util.List<dsqlsim.fault.Target>,double)
intf dsqlsim.fault.Action
meth public double factor()
meth public dsqlsim.fault.Action moved(java.util.function.UnaryOperator<dsqlsim.fault.Target>)
meth public dsqlsim.fault.Action$FaultEffect effect()
meth public dsqlsim.fault.Action$Healing begin(dsqlsim.fault.RunningSystem)
meth public dsqlsim.fault.Disruption disruption()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String describe()
meth public java.util.List<dsqlsim.fault.Target> targets()
supr java.lang.Record
hfds KIND,factor,targets

CLSS public final dsqlsim.fault.Target
cons public init(java.lang.String,java.lang.String,java.lang.String,int,int,double)
meth public boolean contains(dsqlsim.world.Node,dsqlsim.world.Geography)
meth public boolean isPlace()
meth public double share()
meth public dsqlsim.fault.Target in(java.lang.String,java.lang.String)
meth public dsqlsim.fault.Target ofShard(int)
meth public dsqlsim.fault.Target picking(int)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public int pick()
meth public int shard()
meth public java.lang.String region()
meth public java.lang.String role()
meth public java.lang.String toString()
meth public java.lang.String zone()
meth public static dsqlsim.fault.Target region(java.lang.String)
meth public static dsqlsim.fault.Target role(java.lang.String)
meth public static dsqlsim.fault.Target zone(java.lang.String,java.lang.String)
supr java.lang.Record
hfds pick,region,role,shard,share,zone

CLSS public final dsqlsim.fault.Targets
innr public final static FaultScope
meth public static dsqlsim.fault.Target place(dsqlsim.yaml.Cursor,dsqlsim.fault.Targets$FaultScope)
meth public static java.util.List<dsqlsim.fault.Target> parse(dsqlsim.yaml.Cursor,dsqlsim.fault.Targets$FaultScope)
supr java.lang.Object
hcls Nodes,Workloads

CLSS public final static dsqlsim.fault.Targets$FaultScope
 outer dsqlsim.fault.Targets
cons public init(dsqlsim.architecture.Topology,java.util.List<java.lang.String>)
cons public init(dsqlsim.architecture.Topology,java.util.List<java.lang.String>,java.util.List<java.lang.String>)
meth public dsqlsim.architecture.Topology topology()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<java.lang.String> tables()
meth public java.util.List<java.lang.String> workloads()
supr java.lang.Record
hfds tables,topology,workloads

CLSS public final dsqlsim.fault.Upgrade
cons public init(boolean)
intf dsqlsim.fault.MaintenanceAction
meth public boolean major()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String describe()
meth public java.util.Optional<java.lang.String> start(dsqlsim.architecture.Maintenance,long,dsqlsim.architecture.Maintenance$Listener)
supr java.lang.Record
hfds KIND,VERSION,major

CLSS abstract interface dsqlsim.fault.package-info

CLSS public final dsqlsim.history.Histories
meth public static java.util.List<dsqlsim.history.History> read(java.lang.String,java.lang.String) throws dsqlsim.history.History$MalformedHistoryException
meth public static java.util.List<dsqlsim.history.History> read(java.lang.String,java.lang.String,java.util.function.Consumer<java.lang.String>) throws dsqlsim.history.History$MalformedHistoryException
supr java.lang.Object
hfds FENCE,JSON_START

CLSS public final dsqlsim.history.History
cons public init(java.lang.String,java.util.Map<java.lang.String,java.lang.String>,java.util.List<dsqlsim.history.History$Txn>)
innr public final static MalformedHistoryException
innr public final static Op
innr public final static Txn
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String name()
meth public java.util.List<dsqlsim.history.History$Txn> txns()
meth public java.util.Map<java.lang.String,java.lang.String> init()
supr java.lang.Record
hfds init,name,txns

CLSS public final static dsqlsim.history.History$MalformedHistoryException
 outer dsqlsim.history.History
supr java.lang.Exception
hfds serialVersionUID

CLSS public final static dsqlsim.history.History$Op
 outer dsqlsim.history.History
cons public init(dsqlsim.history.History$Op$OperationKind,java.lang.String,java.lang.String,java.util.List<java.lang.String>)
innr public final static !enum OperationKind
meth public dsqlsim.history.History$Op$OperationKind kind()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String key()
meth public java.lang.String value()
meth public java.util.List<java.lang.String> list()
supr java.lang.Record
hfds key,kind,list,value

CLSS public final static !enum dsqlsim.history.History$Op$OperationKind
 outer dsqlsim.history.History$Op
fld public final static dsqlsim.history.History$Op$OperationKind APPEND
fld public final static dsqlsim.history.History$Op$OperationKind READ
fld public final static dsqlsim.history.History$Op$OperationKind WRITE
meth public static dsqlsim.history.History$Op$OperationKind valueOf(java.lang.String)
meth public static dsqlsim.history.History$Op$OperationKind[] values()
supr java.lang.Enum<dsqlsim.history.History$Op$OperationKind>

CLSS public final static dsqlsim.history.History$Txn
 outer dsqlsim.history.History
cons public init(java.lang.String,java.lang.String,double,double,dsqlsim.history.History$Txn$TransactionStatus,java.util.List<dsqlsim.history.History$Op>)
cons public init(java.lang.String,java.lang.String,double,double,dsqlsim.history.History$Txn$TransactionStatus,java.util.List<dsqlsim.history.History$Op>,double,double,dsqlsim.history.History$Txn$Origin,boolean)
innr public final static !enum TransactionStatus
innr public final static Origin
meth public boolean lost()
meth public double commit()
meth public double committedAt()
meth public double snapshotAt()
meth public double start()
meth public dsqlsim.history.History$Txn$Origin origin()
meth public dsqlsim.history.History$Txn$TransactionStatus status()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String id()
meth public java.lang.String session()
meth public java.util.List<dsqlsim.history.History$Op> ops()
supr java.lang.Record
hfds commit,committedAt,id,lost,ops,origin,session,snapshotAt,start,status

CLSS public final static dsqlsim.history.History$Txn$Origin
 outer dsqlsim.history.History$Txn
cons public init(java.lang.String,java.lang.String,java.lang.String,double)
meth public double offered()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String kind()
meth public java.lang.String region()
meth public java.lang.String transaction()
supr java.lang.Record
hfds kind,offered,region,transaction

CLSS public final static !enum dsqlsim.history.History$Txn$TransactionStatus
 outer dsqlsim.history.History$Txn
fld public final static dsqlsim.history.History$Txn$TransactionStatus ABORTED
fld public final static dsqlsim.history.History$Txn$TransactionStatus COMMITTED
fld public final static dsqlsim.history.History$Txn$TransactionStatus UNKNOWN
meth public static dsqlsim.history.History$Txn$TransactionStatus valueOf(java.lang.String)
meth public static dsqlsim.history.History$Txn$TransactionStatus[] values()
supr java.lang.Enum<dsqlsim.history.History$Txn$TransactionStatus>

CLSS public final dsqlsim.history.HistoryChecker
innr public final static Judgement
meth public static dsqlsim.history.HistoryChecker$Judgement check(dsqlsim.history.History,dsqlsim.history.Model)
supr java.lang.Object

CLSS public final static dsqlsim.history.HistoryChecker$Judgement
 outer dsqlsim.history.HistoryChecker
cons public init(dsqlsim.history.HistoryChecker$Judgement$HistoryVerdict,java.lang.String,java.util.List<java.lang.String>)
innr public final static !enum HistoryVerdict
meth public dsqlsim.history.HistoryChecker$Judgement$HistoryVerdict verdict()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String anomaly()
meth public java.util.List<java.lang.String> cycle()
supr java.lang.Record
hfds FINE,anomaly,cycle,verdict

CLSS public final static !enum dsqlsim.history.HistoryChecker$Judgement$HistoryVerdict
 outer dsqlsim.history.HistoryChecker$Judgement
fld public final static dsqlsim.history.HistoryChecker$Judgement$HistoryVerdict OK
fld public final static dsqlsim.history.HistoryChecker$Judgement$HistoryVerdict UNKNOWN
fld public final static dsqlsim.history.HistoryChecker$Judgement$HistoryVerdict VIOLATED
meth public static dsqlsim.history.HistoryChecker$Judgement$HistoryVerdict valueOf(java.lang.String)
meth public static dsqlsim.history.HistoryChecker$Judgement$HistoryVerdict[] values()
supr java.lang.Enum<dsqlsim.history.HistoryChecker$Judgement$HistoryVerdict>

CLSS public final dsqlsim.history.HistoryWriter
meth public static java.lang.String edn(dsqlsim.history.History)
meth public static java.lang.String json(dsqlsim.history.History)
supr java.lang.Object
hcls TransactionEvent

CLSS public final !enum dsqlsim.history.Model
fld public final static dsqlsim.history.Model ANSI_SI
fld public final static dsqlsim.history.Model EXACT_TIMESTAMPS
fld public final static dsqlsim.history.Model SERIALIZABLE
fld public final static dsqlsim.history.Model SESSION_SI
fld public final static dsqlsim.history.Model SNAPSHOT_ISOLATION
fld public final static dsqlsim.history.Model STRICT_SERIALIZABLE
fld public final static dsqlsim.history.Model STRONG_SI
meth public java.lang.String label()
meth public static dsqlsim.history.Model valueOf(java.lang.String)
meth public static dsqlsim.history.Model[] values()
meth public static java.util.List<java.lang.String> labels()
meth public static java.util.Optional<dsqlsim.history.Model> find(java.lang.String)
supr java.lang.Enum<dsqlsim.history.Model>
hfds needsTime,serial

CLSS abstract interface dsqlsim.history.package-info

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

CLSS public abstract dsqlsim.kernel.Distribution
cons public init()
fld public final static dsqlsim.kernel.Distribution ZERO
fld public final static long MAX_NANOS = 1152921504606846976
meth public abstract double cdf(double)
meth public abstract double mean()
meth public abstract dsqlsim.kernel.Distribution scaled(double)
meth public abstract java.lang.String toString()
meth public abstract long sample(long)
meth public boolean isConstant()
meth public boolean isZero()
meth public dsqlsim.kernel.Distribution plus(double)
meth public long median()
meth public long quantile(double)
meth public static dsqlsim.kernel.Distribution absNormal(double,double)
meth public static dsqlsim.kernel.Distribution constant(double)
meth public static dsqlsim.kernel.Distribution constant(long)
meth public static dsqlsim.kernel.Distribution exponential(double)
meth public static dsqlsim.kernel.Distribution lognormal(double,double)
meth public static dsqlsim.kernel.Distribution lognormalByMean(double,double)
meth public static dsqlsim.kernel.Distribution mix(java.util.List<java.lang.Double>,java.util.List<dsqlsim.kernel.Distribution>)
meth public static dsqlsim.kernel.Distribution pareto(double,double)
meth public static dsqlsim.kernel.Distribution uniform(double,double)
meth public static dsqlsim.kernel.Distribution weibull(double,double)
supr java.lang.Object
hfds median
hcls Constant,Mix,Shifted,Uniform

CLSS public final dsqlsim.kernel.DistributionParser
innr public final static MalformedDistribution
meth public static dsqlsim.kernel.Distribution parse(java.lang.String)
meth public static dsqlsim.kernel.Distribution parseUnitless(java.lang.String)
supr java.lang.Object
hfds A_DURATION,A_LAW,A_NAME,DEPTH_MAX,SECOND,depth,scanner,unitless
hcls Scanner

CLSS public final static dsqlsim.kernel.DistributionParser$MalformedDistribution
 outer dsqlsim.kernel.DistributionParser
meth public int offset()
supr java.lang.IllegalArgumentException
hfds offset,serialVersionUID

CLSS public final dsqlsim.kernel.Divisor
cons public init(int)
meth public int quotient(int)
meth public int remainder(int)
supr java.lang.Object
hfds inverse,shift,value

CLSS public final dsqlsim.kernel.Draws
cons public init(dsqlsim.kernel.Distribution,int,long)
meth public double distance()
meth public double lag1()
meth public double mean()
meth public double variance()
meth public long max()
meth public long min()
meth public long quantile(double)
supr java.lang.Object
hfds lag1,law,mean,sorted,variance

CLSS public final dsqlsim.kernel.Durations
meth public static double unit(java.lang.String)
meth public static java.lang.String format(double)
supr java.lang.Object
hfds NANOS,SECOND,UNITS

CLSS public abstract dsqlsim.kernel.Event
cons public init()
innr public final static Deferred
meth protected abstract int kind()
meth protected abstract void fire()
meth protected boolean routine()
meth protected int node()
meth public final boolean pending()
supr java.lang.Object
hfds next,place,previous,rank,slot,time
hcls WaitingEvents

CLSS public final static dsqlsim.kernel.Event$Deferred
 outer dsqlsim.kernel.Event
cons public init(int,java.lang.Runnable)
meth protected int kind()
meth protected void fire()
supr dsqlsim.kernel.Event
hfds action,kind

CLSS public final dsqlsim.kernel.ExpiringMap
cons public init(long)
meth public long get(long)
meth public long size()
meth public void put(long,long,long)
supr java.lang.Object
hfds LATEST,SEARCHES,SERIES,SERIES_BIT,earlier,generationFrom,generationSince,highest,highestPut,latest,latestFrom,pairs,searched,sortedInBefore,span

CLSS public final dsqlsim.kernel.Invariant
meth public static void check(boolean,java.lang.String)
meth public static void check(boolean,java.lang.String,long)
supr java.lang.Object

CLSS public final dsqlsim.kernel.LongMap
cons public init()
fld public final static long ABSENT = -9223372036854775808
meth public boolean contains(long)
meth public int size()
meth public long get(long)
meth public long remove(long)
meth public void clear()
meth public void put(long,long)
supr java.lang.Object
hfds cells,size

CLSS public final dsqlsim.kernel.LongObjectMap<%0 extends java.lang.Object>
cons public init()
meth public dsqlsim.kernel.LongObjectMap<{dsqlsim.kernel.LongObjectMap%0}> copy()
meth public int size()
meth public void clear()
meth public void put(long,{dsqlsim.kernel.LongObjectMap%0})
meth public void remove(long)
meth public {dsqlsim.kernel.LongObjectMap%0} get(long)
supr java.lang.Object
hfds keys,size,values

CLSS public final dsqlsim.kernel.LongQueue
cons public init()
meth public boolean isEmpty()
meth public dsqlsim.kernel.LongQueue copy()
meth public long end()
meth public long first()
meth public long get(long)
meth public void add(long)
meth public void dropFirst(int)
meth public void dropLast(int)
supr java.lang.Object
hfds PAGE,PAGE_BITS,end,first,pages,spare

CLSS public final dsqlsim.kernel.Numeral
cons public init(java.lang.String,int)
meth public double value()
meth public dsqlsim.kernel.Numeral timesTenTo(int)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int end()
meth public java.lang.String decimal()
meth public java.math.BigDecimal exact()
meth public static dsqlsim.kernel.Numeral at(java.lang.String,int,boolean)
meth public static java.lang.String ascii(java.lang.String)
supr java.lang.Record
hfds EXPONENT_DIGITS_MAX,FULL_WIDTH_SHIFT,GROUP,LENGTH_MAX,decimal,end

CLSS public final dsqlsim.kernel.Randomness
meth public static double uniform(long)
meth public static long below(long,long)
meth public static long key(long,java.lang.String)
meth public static long key(long,long)
meth public static long mix(long)
supr java.lang.Object
hfds GOLDEN

CLSS public final dsqlsim.kernel.Recycler<%0 extends dsqlsim.kernel.Event>
cons public init(java.util.function.Supplier<{dsqlsim.kernel.Recycler%0}>)
meth public void giveBack({dsqlsim.kernel.Recycler%0})
meth public {dsqlsim.kernel.Recycler%0} take()
supr java.lang.Object
hfds maker,spare

CLSS public final dsqlsim.kernel.RowTable
cons public init(int)
fld public final static int NOWHERE = -1
meth public dsqlsim.kernel.RowTable copy()
meth public int find(int)
meth public int next(int)
meth public int reach(int)
meth public long at(int)
meth public long at(int,int)
meth public long get(int)
meth public void forget(int,long)
meth public void remove(int)
meth public void set(int,int,long)
meth public void set(int,long)
supr java.lang.Object
hfds DENSE_FROM,DENSE_MAX,GROUP_BITS,KEY,LISTED,NUMBER,PAGE,PAGE_BITS,UNUSED,dense,denseRows,listed,page,pageCount,pages,width

CLSS public final dsqlsim.kernel.Simulation
cons public init(long)
fld public final static long LAST_NANOS = 4611686018427387904
innr public abstract interface static EventListener
innr public final static SimulationFailure
meth public boolean mayRunAhead(long)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public long ahead(long,dsqlsim.kernel.Event)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public long aheadUntil()
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public long fired()
meth public long idleUntil()
meth public long nextEventNanos()
meth public long now()
meth public long pendingCount()
meth public long seed()
meth public void after(long,dsqlsim.kernel.Event)
meth public void at(long,dsqlsim.kernel.Event)
meth public void cancel(dsqlsim.kernel.Event)
meth public void inTurnOf(long,long,dsqlsim.kernel.Event)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public void onEvent(dsqlsim.kernel.Simulation$EventListener)
meth public void poll(java.lang.Runnable)
meth public void resume()
meth public void runUntil(long)
meth public void stop()
supr java.lang.Object
hfds AHEAD_MAX,FEW,POLL_EVERY_EVENTS,aheadRank,aheadUntil,far,farNotBefore,fired,horizon,listener,listensAfter,near,nextPollEvent,now,pending,poll,seed,sequence,stopped,turn

CLSS public abstract interface static dsqlsim.kernel.Simulation$EventListener
 outer dsqlsim.kernel.Simulation
 anno 0 java.lang.FunctionalInterface()
meth public abstract void fired(long,long,int,int)
meth public long after()

CLSS public final static dsqlsim.kernel.Simulation$SimulationFailure
 outer dsqlsim.kernel.Simulation
meth public int kind()
meth public int node()
meth public long number()
meth public long seed()
meth public long timeNanos()
supr java.lang.RuntimeException
hfds kind,node,number,seed,serialVersionUID,timeNanos

CLSS public final dsqlsim.kernel.Station
cons public init(int)
fld public final static int UNLIMITED = 2147483647
meth public double utilisation(long)
meth public int present(long)
meth public java.math.BigInteger busyNanos(long)
meth public java.math.BigInteger presentNanos(long)
meth public java.math.BigInteger stayNanos()
meth public long admit(long,long)
meth public long admitted()
meth public long backlog(long)
meth public long omittedWaitNanos(double)
meth public static dsqlsim.kernel.Station withBooks(int)
meth public void charge(long,long,int)
meth public void clear(long)
supr java.lang.Object
hfds AVERAGED_NANOS,MAX_SLACK_NANOS,MAX_STEADY_UTILIZATION,SCALED_SURCHARGE,SLACK_JOBS,admitted,bookedUntil,busy,chargedUntil,departures,freeAt,keepsBooks,lastChargedAt,present,realWork,realWorkSquared,servers,simulatedWork,slackNanos,stays
hcls LongHeap

CLSS public final dsqlsim.kernel.TimerLane
cons public init(dsqlsim.kernel.Simulation,long)
meth public long lengthNanos()
meth public void cancel(dsqlsim.kernel.Event)
meth public void start(dsqlsim.kernel.Event)
supr java.lang.Object
hfds alarm,first,last,lengthNanos,simulation
hcls LaneAlarm

CLSS public final dsqlsim.kernel.TokenBucket
cons public init(double,double)
meth public boolean take(long)
meth public double available(long)
meth public void add(double)
meth public void skipTo(long)
supr java.lang.Object
hfds TOKEN,capacity,filledAt,level,perSecond

CLSS public final dsqlsim.kernel.WideSum
cons public init()
meth public java.math.BigInteger value()
meth public void add(dsqlsim.kernel.WideSum)
meth public void add(long)
meth public void addProduct(long,long)
meth public void clear()
supr java.lang.Object
hfds high,low

CLSS public final dsqlsim.kernel.WrittenDuration
meth public int end()
meth public java.math.BigDecimal exactNanos()
meth public static dsqlsim.kernel.WrittenDuration at(java.lang.String,int)
meth public static int afterRangeMark(java.lang.String,int)
supr java.lang.Object
hfds CLOCK_TAIL,RANGE_MARKS,SEPARATORS,end,numbers,units

CLSS public abstract dsqlsim.kernel.Zipf
innr public final static AliasTable
meth public abstract long rank(long)
meth public static dsqlsim.kernel.Zipf of(long,double)
meth public static dsqlsim.kernel.Zipf withoutTable(long,double)
supr java.lang.Object
hcls Flat,RejectionInversion,ZipfTable

CLSS public final static dsqlsim.kernel.Zipf$AliasTable
 outer dsqlsim.kernel.Zipf
cons public init(double[])
fld public final static int SIZE_MAX = 4194304
meth public int draw(long)
meth public int size()
supr java.lang.Object
hfds ALIAS,ALIAS_BITS,cells

CLSS abstract interface dsqlsim.kernel.package-info

CLSS public final dsqlsim.kit.AnyScenario
meth public !varargs static net.jqwik.api.Arbitrary<dsqlsim.kit.Dsqlsim> failuresExcept(dsqlsim.kit.Dsqlsim,java.lang.String[])
meth public !varargs static net.jqwik.api.Arbitrary<dsqlsim.kit.Dsqlsim> failuresOf(dsqlsim.kit.Dsqlsim,java.lang.String[])
meth public static net.jqwik.api.Arbitrary<dsqlsim.kit.Dsqlsim> ofDsql()
meth public static net.jqwik.api.Arbitrary<java.lang.String> fault()
meth public static net.jqwik.api.Arbitrary<java.lang.String> topology()
meth public static net.jqwik.api.Arbitrary<java.lang.String> workload()
supr java.lang.Object
hfds HEALED_MS

CLSS public final dsqlsim.kit.AssessmentOutcome
meth public dsqlsim.kit.AssessmentOutcome hasSafeMargins()
meth public dsqlsim.kit.AssessmentOutcome meetsObjectives()
meth public dsqlsim.kit.AssessmentOutcome survives(java.lang.String)
meth public dsqlsim.kit.Dsqlsim scenario(java.lang.String)
meth public dsqlsim.report.AssessmentResult result()
meth public java.util.Optional<dsqlsim.kit.Dsqlsim> remedied()
supr java.lang.Object
hfds files

CLSS public final dsqlsim.kit.Dsqlsim
meth public !varargs dsqlsim.kit.AssessmentOutcome assess(dsqlsim.report.AssessmentStage,java.lang.String[])
meth public !varargs dsqlsim.kit.AssessmentOutcome assess(dsqlsim.report.AssessmentStage,java.util.List<java.lang.String>,java.lang.String[])
meth public !varargs dsqlsim.kit.AssessmentOutcome assess(java.lang.String[])
meth public !varargs dsqlsim.kit.SearchOutcome explore(int,long,java.lang.String[])
meth public dsqlsim.kit.Dsqlsim estimated()
meth public dsqlsim.kit.Dsqlsim seed(long)
meth public dsqlsim.kit.Dsqlsim set(java.lang.String,java.lang.String)
meth public dsqlsim.kit.Dsqlsim with(java.lang.String)
meth public dsqlsim.kit.RunOutcome run()
meth public java.lang.String toString()
meth public static dsqlsim.kit.Dsqlsim drawn(long,int)
meth public static dsqlsim.kit.Dsqlsim scenario(java.lang.String)
meth public static dsqlsim.kit.Dsqlsim yaml(java.lang.String)
supr java.lang.Object
hfds PROGRESS_TRIES,WARNED,additions,failure,overrides,stored,text

CLSS public abstract dsqlsim.kit.Outcome
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public abstract dsqlsim.kit.Outcome hasCommitted(java.lang.String,long)
meth public abstract dsqlsim.kit.Outcome hasNoViolation()
meth public abstract dsqlsim.kit.Outcome meetsExpectations()
meth public abstract dsqlsim.kit.Outcome violates(java.lang.String)
meth public abstract dsqlsim.report.RunResult result()
supr java.lang.Object
hcls OutcomeSource

CLSS public final dsqlsim.kit.RunOutcome
meth public dsqlsim.kit.RunOutcome hasCommitted(java.lang.String,long)
meth public dsqlsim.kit.RunOutcome hasNoViolation()
meth public dsqlsim.kit.RunOutcome meets(java.lang.String)
meth public dsqlsim.kit.RunOutcome meetsExpectations()
meth public dsqlsim.kit.RunOutcome meetsObjectives()
meth public dsqlsim.kit.RunOutcome violates(java.lang.String)
meth public dsqlsim.report.RunResult result()
supr dsqlsim.kit.Outcome
hfds asserted,exact,run
hcls FinishedRun,MissedObjectiveError

CLSS public final dsqlsim.kit.SearchOutcome
meth public dsqlsim.kit.SearchOutcome meetsObjectives()
meth public dsqlsim.report.SearchResult result()
meth public java.lang.String toString()
supr java.lang.Object
hfds result

CLSS abstract interface dsqlsim.kit.package-info

CLSS public final dsqlsim.lab.LabEngine
meth public static java.lang.String breakpoints()
meth public static java.lang.String check(java.lang.String,java.lang.String,java.util.List<java.lang.String>)
meth public static java.lang.String compare(java.lang.String,java.lang.String,java.util.List<java.lang.String>,dsqlsim.run.Tasks,java.util.function.DoubleConsumer) throws dsqlsim.scenario.InvalidScenario,java.lang.InterruptedException
meth public static java.lang.String diff(dsqlsim.scenario.Scenario,dsqlsim.scenario.Scenario,java.util.function.DoubleConsumer)
meth public static java.lang.String gallery()
meth public static java.lang.String model()
meth public static java.lang.String pull(java.lang.String,java.lang.String,double)
meth public static java.lang.String ranges(java.lang.String,java.lang.String,java.util.List<java.lang.String>,dsqlsim.run.Tasks,java.util.function.DoubleConsumer) throws dsqlsim.scenario.InvalidScenario,java.lang.InterruptedException
meth public static java.lang.String regions()
meth public static java.lang.String run(java.lang.String,java.lang.String,java.util.List<java.lang.String>,java.util.function.DoubleConsumer) throws dsqlsim.scenario.InvalidScenario
meth public static java.lang.String schema()
meth public static java.lang.String step(java.lang.String,java.lang.String,java.util.List<java.lang.String>,java.lang.String,double,java.lang.String,boolean,java.util.function.DoubleConsumer) throws dsqlsim.scenario.InvalidScenario
supr java.lang.Object
hfds FIRST_RUN,RECENT,RECENT_MAX

CLSS public final dsqlsim.lab.LabLink
fld public final static int PORT = 8137
fld public final static java.lang.String HERE = "http://127.0.0.1:8137/"
meth public static java.lang.String to(java.lang.String,dsqlsim.scenario.Scenario,long)
supr java.lang.Object
hfds STORED_MAX

CLSS abstract interface dsqlsim.lab.package-info

CLSS public final dsqlsim.ledger.Assumption
cons public init(java.lang.String,dsqlsim.ledger.Kind,java.lang.String,java.lang.String,java.lang.String,java.util.List<java.lang.String>,java.lang.String,java.lang.String,dsqlsim.ledger.Assumption$Confidence,java.lang.String,java.lang.String,java.lang.String,java.lang.String,java.lang.String)
innr public final static !enum Confidence
meth public dsqlsim.ledger.Assumption$Confidence confidence()
meth public dsqlsim.ledger.Kind kind()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String awsMulti()
meth public java.lang.String awsSingle()
meth public java.lang.String calibratedTo()
meth public java.lang.String high()
meth public java.lang.String id()
meth public java.lang.String ideal()
meth public java.lang.String low()
meth public java.lang.String note()
meth public java.lang.String part()
meth public java.lang.String source()
meth public java.lang.String standard(dsqlsim.ledger.Preset,boolean)
meth public java.lang.String unit()
meth public java.lang.String usualSpelling(java.lang.String)
meth public java.util.List<java.lang.String> words()
meth public java.util.Optional<java.lang.String> problem(java.lang.String)
supr java.lang.Record
hfds awsMulti,awsSingle,calibratedTo,confidence,high,id,ideal,kind,low,note,part,source,unit,words

CLSS public final static !enum dsqlsim.ledger.Assumption$Confidence
 outer dsqlsim.ledger.Assumption
fld public final static dsqlsim.ledger.Assumption$Confidence DOCUMENTED
fld public final static dsqlsim.ledger.Assumption$Confidence ENGINEER
fld public final static dsqlsim.ledger.Assumption$Confidence INFERRED
fld public final static dsqlsim.ledger.Assumption$Confidence MEASURED
meth public java.lang.String label()
meth public static dsqlsim.ledger.Assumption$Confidence valueOf(java.lang.String)
meth public static dsqlsim.ledger.Assumption$Confidence[] values()
supr java.lang.Enum<dsqlsim.ledger.Assumption$Confidence>

CLSS public final dsqlsim.ledger.AwsRegion
cons public init(java.lang.String,java.lang.String,double,double)
meth public double latitude()
meth public double longitude()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String city()
meth public java.lang.String name()
meth public static java.util.List<dsqlsim.ledger.AwsRegion> all()
meth public static java.util.Optional<dsqlsim.ledger.AwsRegion> at(java.lang.String)
meth public static java.util.Optional<dsqlsim.ledger.AwsRegion> find(java.lang.String)
meth public static java.util.Optional<java.lang.String> meant(java.lang.String)
supr java.lang.Record
hfds ALL,EARTH_KM,FIBRE_KM_PER_SECOND,city,latitude,longitude,name

CLSS public final !enum dsqlsim.ledger.Kind
fld public final static dsqlsim.ledger.Kind CAPACITY
fld public final static dsqlsim.ledger.Kind CHOICE
fld public final static dsqlsim.ledger.Kind DISTRIBUTION
fld public final static dsqlsim.ledger.Kind DURATION
fld public final static dsqlsim.ledger.Kind FACTOR
fld public final static dsqlsim.ledger.Kind NUMBER
fld public final static dsqlsim.ledger.Kind OFFSET
fld public final static dsqlsim.ledger.Kind PPM
fld public final static dsqlsim.ledger.Kind RANGE
fld public final static dsqlsim.ledger.Kind RATE
fld public final static dsqlsim.ledger.Kind REGION
fld public final static dsqlsim.ledger.Kind SHARE
fld public final static dsqlsim.ledger.Kind SIZE
meth public java.lang.String expected()
meth public java.lang.String label()
meth public static dsqlsim.ledger.Kind valueOf(java.lang.String)
meth public static dsqlsim.ledger.Kind[] values()
supr java.lang.Enum<dsqlsim.ledger.Kind>
hfds expected,label

CLSS public final dsqlsim.ledger.Ledger
meth public static java.lang.String highWhenIdle(dsqlsim.ledger.Assumption)
meth public static java.util.Collection<dsqlsim.ledger.Assumption> all()
meth public static java.util.Collection<java.lang.String> ids()
meth public static java.util.Optional<dsqlsim.ledger.Assumption> find(java.lang.String)
meth public static java.util.Optional<java.lang.String> problem(java.lang.String,java.lang.String)
supr java.lang.Object
hfds ENTRIES,READER

CLSS public final !enum dsqlsim.ledger.PlantedBug
fld public final static dsqlsim.ledger.PlantedBug ACK_BEFORE_QUORUM
fld public final static dsqlsim.ledger.PlantedBug ADOPTS_THE_LONGEST_LOG
fld public final static dsqlsim.ledger.PlantedBug ALREADY_COMMITTED_TOO_SOON
fld public final static dsqlsim.ledger.PlantedBug ANSWER_THE_UNAWARE
fld public final static dsqlsim.ledger.PlantedBug BELIEVES_A_DISRUPTED_CLOCK
fld public final static dsqlsim.ledger.PlantedBug BELIEVE_OLD_ABORT
fld public final static dsqlsim.ledger.PlantedBug BLUE_GREEN_SKIPS_CATCH_UP
fld public final static dsqlsim.ledger.PlantedBug BOUND_IGNORES_DRIFT
fld public final static dsqlsim.ledger.PlantedBug CONFLICTS_OF_NEIGHBOURS
fld public final static dsqlsim.ledger.PlantedBug COUNTS_VOID_GRANTS
fld public final static dsqlsim.ledger.PlantedBug CROSSBAR_RESTARTS_BY_THE_CLOCK
fld public final static dsqlsim.ledger.PlantedBug CROSSBAR_SKIPS_JOURNAL
fld public final static dsqlsim.ledger.PlantedBug CROSSBAR_TRUSTS_ONE_REPLICA
fld public final static dsqlsim.ledger.PlantedBug ENGINE_REFERENCE_BLOCKS_UPDATE
fld public final static dsqlsim.ledger.PlantedBug ENGINE_REFERENCE_IGNORES_DELETE
fld public final static dsqlsim.ledger.PlantedBug ENGINE_REFERENCE_TAKES_NO_LOCK
fld public final static dsqlsim.ledger.PlantedBug ENGINE_SNAPSHOT_AT_BEGIN
fld public final static dsqlsim.ledger.PlantedBug ENGINE_SSI_IGNORES_COMMITTED_READS
fld public final static dsqlsim.ledger.PlantedBug ENGINE_SSI_SKIPS_COMMIT_CHECK
fld public final static dsqlsim.ledger.PlantedBug ENGINE_WAITS_FOR_CHANGED_ROW
fld public final static dsqlsim.ledger.PlantedBug ENTRYWISE_ADOPTION
fld public final static dsqlsim.ledger.PlantedBug EPOCH_GRANTED_TWICE
fld public final static dsqlsim.ledger.PlantedBug FLOOR_IGNORES_LEASE
fld public final static dsqlsim.ledger.PlantedBug FORGET_PROMISE
fld public final static dsqlsim.ledger.PlantedBug LAGGARD_NOT_REPLACED
fld public final static dsqlsim.ledger.PlantedBug LEARNER_VOTES
fld public final static dsqlsim.ledger.PlantedBug NONE
fld public final static dsqlsim.ledger.PlantedBug NO_COMMIT_WAIT
fld public final static dsqlsim.ledger.PlantedBug NO_CONFLICT_CHECK
fld public final static dsqlsim.ledger.PlantedBug NO_FENCING
fld public final static dsqlsim.ledger.PlantedBug NO_FLOOR_IN_VOTE
fld public final static dsqlsim.ledger.PlantedBug NO_RECHECK
fld public final static dsqlsim.ledger.PlantedBug NO_TAU_MAX
fld public final static dsqlsim.ledger.PlantedBug PARTIAL_REPLAY
fld public final static dsqlsim.ledger.PlantedBug READMIT_WATERMARK_NOW
fld public final static dsqlsim.ledger.PlantedBug REFUSES_WHAT_IT_FORGOT
fld public final static dsqlsim.ledger.PlantedBug RELEASES_OVER_A_GAP
fld public final static dsqlsim.ledger.PlantedBug REPLAY_OWN_JOURNAL_ONLY
fld public final static dsqlsim.ledger.PlantedBug RETRY_APPLIED_TWICE
fld public final static dsqlsim.ledger.PlantedBug SERVE_BELOW_WATERMARK
fld public final static dsqlsim.ledger.PlantedBug SHOWS_WHAT_IS_TO_COME
fld public final static dsqlsim.ledger.PlantedBug SNAPSHOT_THROUGH_A_CUT
fld public final static dsqlsim.ledger.PlantedBug STORAGE_SKIPS_REPLAYS
fld public final static dsqlsim.ledger.PlantedBug TIMEOUT_INCLUDES_THE_WAIT
fld public final static dsqlsim.ledger.PlantedBug TWO_WRITERS
fld public final static dsqlsim.ledger.PlantedBug VECTOR_CLOCK_TOTAL_ORDER
fld public final static dsqlsim.ledger.PlantedBug VOLATILE_GRANTS
fld public final static dsqlsim.ledger.PlantedBug VOTE_PAST_LEASE
meth public boolean ofLockingEngine()
meth public boolean ofReadDependencies()
meth public java.lang.String label()
meth public static dsqlsim.ledger.PlantedBug of(java.lang.String)
meth public static dsqlsim.ledger.PlantedBug valueOf(java.lang.String)
meth public static dsqlsim.ledger.PlantedBug[] values()
meth public static java.lang.String[] labels()
supr java.lang.Enum<dsqlsim.ledger.PlantedBug>

CLSS public final !enum dsqlsim.ledger.Preset
fld public final static dsqlsim.ledger.Preset AWS
fld public final static dsqlsim.ledger.Preset IDEAL
meth public java.lang.String label()
meth public static dsqlsim.ledger.Preset valueOf(java.lang.String)
meth public static dsqlsim.ledger.Preset[] values()
supr java.lang.Enum<dsqlsim.ledger.Preset>

CLSS public final dsqlsim.ledger.RegionLatency
cons public init(java.lang.String,java.lang.String,long,long,java.lang.String,java.lang.String)
fld public final static java.lang.String DETOUR = "network.detour"
meth public boolean isAssumed()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String from()
meth public java.lang.String measured()
meth public java.lang.String source()
meth public java.lang.String to()
meth public long p50Nanos()
meth public long p99Nanos()
meth public static java.util.List<dsqlsim.ledger.RegionLatency> all()
meth public static java.util.Optional<dsqlsim.ledger.RegionLatency> between(java.lang.String,java.lang.String)
meth public static java.util.Optional<dsqlsim.ledger.RegionLatency> between(java.lang.String,java.lang.String,dsqlsim.ledger.Settings)
supr java.lang.Record
hfds DETOUR_BASE,MEASURED,SOURCE,TABLE,from,measured,p50Nanos,p99Nanos,source,to

CLSS public final dsqlsim.ledger.RegionSet
cons public init(java.lang.String,java.util.List<java.lang.String>,java.util.List<java.lang.String>,java.lang.String)
meth public boolean has(java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String name()
meth public java.lang.String source()
meth public java.util.List<java.lang.String> assumed()
meth public java.util.List<java.lang.String> documented()
meth public java.util.List<java.lang.String> members()
meth public static boolean canPeer(java.lang.String)
meth public static boolean hasDsql(java.lang.String)
meth public static boolean isDocumented(java.util.Collection<java.lang.String>)
meth public static java.util.List<dsqlsim.ledger.RegionSet> all()
meth public static java.util.Optional<java.lang.String> witnessOf(java.util.Collection<java.lang.String>)
supr java.lang.Record
hfds ALL,ENTRIES,SINGLE_REGION,assumed,documented,name,source

CLSS public final dsqlsim.ledger.SettingBounds
fld public final static long PERIOD_MIN_NANOS = 100000
meth public static java.util.Map<java.lang.String,java.lang.String> all()
meth public static long periodNanos(dsqlsim.ledger.Settings$Setting)
supr java.lang.Object
hfds BOUNDS
hcls ValidRange

CLSS public final dsqlsim.ledger.Settings
innr public final static Setting
meth public boolean asked(java.lang.String)
meth public boolean inherits(java.lang.String)
meth public boolean on(java.lang.String)
meth public boolean overridden(java.lang.String)
meth public boolean stated(java.lang.String)
meth public double number(java.lang.String)
meth public dsqlsim.kernel.Distribution distribution(java.lang.String)
meth public dsqlsim.ledger.Settings remembering()
meth public dsqlsim.ledger.Settings under(dsqlsim.ledger.Preset,boolean)
meth public dsqlsim.ledger.Settings with(java.lang.String,java.lang.String)
meth public dsqlsim.ledger.Settings withDefault(java.lang.String,java.lang.String)
meth public java.lang.String text(java.lang.String)
meth public java.lang.String written(java.lang.String)
meth public java.util.List<dsqlsim.ledger.Settings$Setting> all()
meth public long nanos(java.lang.String)
meth public long[] range(java.lang.String)
meth public static dsqlsim.ledger.Settings of(dsqlsim.ledger.Preset,boolean,java.util.Map<java.lang.String,java.lang.String>)
meth public void unasked(java.lang.Runnable)
supr java.lang.Object
hfds ELECTION_TIMEOUT,INHERITED,KEEPALIVE,SIGNS_PER_TIMEOUT,asked,closed,guesses,scale,settings,values

CLSS public final static dsqlsim.ledger.Settings$Setting
 outer dsqlsim.ledger.Settings
cons public init(dsqlsim.ledger.Assumption,java.lang.String,boolean)
meth public boolean overridden()
meth public dsqlsim.ledger.Assumption assumption()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String text()
supr java.lang.Record
hfds assumption,overridden,text

CLSS public final dsqlsim.ledger.Shapes
fld public final static dsqlsim.yaml.Shape<dsqlsim.kernel.Distribution> DISTRIBUTION
meth public static dsqlsim.yaml.Shape<java.lang.String> region(java.util.List<java.lang.String>)
supr java.lang.Object

CLSS abstract interface dsqlsim.ledger.package-info

CLSS public abstract interface dsqlsim.measure.ContentionSubjects
meth public abstract boolean hasMixOfSteps(int)
meth public abstract int kindOf(long)
meth public abstract int ownerOf(int)
meth public abstract int tableOf(int)
meth public abstract int workloadOf(long)
meth public abstract java.util.List<java.lang.Long> keyOf(int)
meth public abstract java.util.List<java.lang.String> tables()
meth public abstract java.util.List<java.lang.String> transactions(int)
meth public java.util.Optional<java.lang.String> leaderRegion(int)

CLSS public final dsqlsim.measure.DurabilityAudit
innr public final static AuditAlone
meth public java.lang.String evidence()
meth public long examined()
meth public long lost()
meth public long stillUnavailable()
meth public void tell(java.util.function.LongConsumer)
meth public void watch(dsqlsim.txn.RestoredCluster)
supr java.lang.Object
hfds STEPS,acknowledged,blockedSince,byFault,charged,current,examined,journals,lastWithCopy,lasts,listener,previous,previousInjection,recovering,rollbacks,survivors,unexplained
hcls AcknowledgedCommits,Audited

CLSS public final static dsqlsim.measure.DurabilityAudit$AuditAlone
 outer dsqlsim.measure.DurabilityAudit
cons public init(int,dsqlsim.txn.Survivors)
intf dsqlsim.txn.Observer
meth public dsqlsim.measure.DurabilityAudit audit()
meth public void ended(dsqlsim.txn.Attempt)
meth public void finish()
meth public void injected(int,long)
supr java.lang.Object
hfds audit

CLSS public final dsqlsim.measure.ExpectationEvaluator
cons public init(dsqlsim.measure.Measures)
innr public final static Expected
meth public java.util.List<dsqlsim.report.ExpectationResult> evaluate(java.util.List<dsqlsim.measure.ExpectationEvaluator$Expected>)
meth public static java.util.List<dsqlsim.report.SafetyResult> mark(java.util.List<dsqlsim.report.SafetyResult>,java.util.List<dsqlsim.measure.ExpectationEvaluator$Expected>)
supr java.lang.Object
hfds measures

CLSS public final static dsqlsim.measure.ExpectationEvaluator$Expected
 outer dsqlsim.measure.ExpectationEvaluator
cons public init(java.lang.String,java.lang.String,java.util.List<java.lang.String>,java.util.function.DoublePredicate,java.lang.String,boolean,java.lang.String,int)
cons public init(java.lang.String,java.lang.String,java.util.List<java.lang.String>,java.util.function.DoublePredicate,java.lang.String,boolean,java.lang.String,int,double)
meth public boolean equal()
meth public double limit()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int line()
meth public java.lang.String metric()
meth public java.lang.String phase()
meth public java.lang.String text()
meth public java.lang.String verdict()
meth public java.util.List<java.lang.String> arguments()
meth public java.util.function.DoublePredicate bound()
supr java.lang.Record
hfds arguments,bound,equal,limit,line,metric,phase,text,verdict

CLSS public final dsqlsim.measure.MeasurePlan
cons public init(long,long,long,java.util.List<java.lang.String>,java.util.List<dsqlsim.measure.MeasurePlan$MeasuredWorkload>,java.util.List<dsqlsim.measure.MeasurePlan$FaultEntry>)
cons public init(long,long,long,java.util.List<java.lang.String>,java.util.List<dsqlsim.measure.MeasurePlan$MeasuredWorkload>,java.util.List<dsqlsim.measure.MeasurePlan$FaultEntry>,dsqlsim.measure.MeasurePlan$Engine)
fld public final static long NONE = 9223372036854775807
innr public final static !enum Engine
innr public final static FaultEntry
innr public final static MeasuredWorkload
innr public final static ObjectiveTarget
meth public boolean timed()
meth public dsqlsim.measure.MeasurePlan$Engine engine()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.measure.MeasurePlan$FaultEntry> faults()
meth public java.util.List<dsqlsim.measure.MeasurePlan$MeasuredWorkload> workloads()
meth public java.util.List<java.lang.String> regions()
meth public long durationNanos()
meth public long stopAttempts()
meth public long warmupNanos()
supr java.lang.Record
hfds durationNanos,engine,faults,regions,stopAttempts,warmupNanos,workloads

CLSS public final static !enum dsqlsim.measure.MeasurePlan$Engine
 outer dsqlsim.measure.MeasurePlan
fld public final static dsqlsim.measure.MeasurePlan$Engine AURORA
fld public final static dsqlsim.measure.MeasurePlan$Engine DSQL
fld public final static dsqlsim.measure.MeasurePlan$Engine DSQL_LEASE_ELECTIONS
fld public final static dsqlsim.measure.MeasurePlan$Engine OTHER
fld public final static dsqlsim.measure.MeasurePlan$Engine RDS
fld public final static dsqlsim.measure.MeasurePlan$Engine SELF_MANAGED
meth public static dsqlsim.measure.MeasurePlan$Engine valueOf(java.lang.String)
meth public static dsqlsim.measure.MeasurePlan$Engine[] values()
supr java.lang.Enum<dsqlsim.measure.MeasurePlan$Engine>

CLSS public final static dsqlsim.measure.MeasurePlan$FaultEntry
 outer dsqlsim.measure.MeasurePlan
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.String,long)
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.String,long,boolean,double,long,java.lang.String)
meth public boolean slowIsServed()
meth public double servedShare()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String description()
meth public java.lang.String disruption()
meth public java.lang.String id()
meth public java.lang.String kind()
meth public java.lang.String order()
meth public long rtoNanos()
meth public long withinNanos()
supr java.lang.Record
hfds DEFAULT_SERVED_SHARE,description,disruption,id,kind,order,rtoNanos,servedShare,slowIsServed,withinNanos

CLSS public final static dsqlsim.measure.MeasurePlan$MeasuredWorkload
 outer dsqlsim.measure.MeasurePlan
cons public init(java.lang.String,int,long,int,boolean)
cons public init(java.lang.String,int,long,int,boolean,long,int,java.util.List<java.lang.String>)
meth public boolean byName()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int clients()
meth public int kinds()
meth public int region()
meth public java.lang.String name()
meth public java.util.List<java.lang.String> transactions()
meth public long deadlineNanos()
meth public long timeoutNanos()
supr java.lang.Record
hfds byName,clients,deadlineNanos,kinds,name,region,timeoutNanos,transactions

CLSS public final static dsqlsim.measure.MeasurePlan$ObjectiveTarget
 outer dsqlsim.measure.MeasurePlan
cons public init(java.lang.String,java.lang.Double,java.lang.Double)
cons public init(java.lang.String,java.lang.Double,java.lang.Double,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double rpoSeconds()
meth public java.lang.Double rtoSeconds()
meth public java.lang.String disruption()
meth public java.lang.String fault()
supr java.lang.Record
hfds disruption,fault,rpoSeconds,rtoSeconds

CLSS public final dsqlsim.measure.Measures
cons public init(dsqlsim.measure.Recorder,java.util.List<dsqlsim.report.SafetyResult>,java.lang.Double)
meth public boolean reachedConnectionLimit()
meth public boolean reachedConnectionRate()
meth public dsqlsim.measure.Measures withTails(double)
meth public dsqlsim.report.MeasuredRange range(java.lang.String,java.util.List<java.lang.String>,java.lang.String)
meth public java.lang.Double value(java.lang.String)
meth public java.lang.Double value(java.lang.String,java.util.List<java.lang.String>,java.lang.String)
meth public java.lang.String verdict(java.lang.String)
meth public java.util.Optional<java.util.List<java.lang.Double>> abortRateInterval(java.util.List<java.lang.String>,java.lang.String)
meth public long offered(java.util.List<java.lang.String>,java.lang.String)
supr java.lang.Object
hfds NAME,cost,recorder,safety,tail,tallies
hcls PhaseClients

CLSS public final dsqlsim.measure.Metric
innr public final static !enum Argument
innr public final static !enum Better
innr public final static !enum Restriction
innr public final static !enum Topic
innr public final static !enum Unit
meth public boolean needsArgument()
meth public boolean takes(dsqlsim.measure.Metric$Argument)
meth public dsqlsim.measure.Metric$Better better()
meth public dsqlsim.measure.Metric$Restriction restriction()
meth public dsqlsim.measure.Metric$Topic topic()
meth public dsqlsim.measure.Metric$Unit unit()
meth public java.lang.String description()
meth public java.lang.String name()
meth public java.lang.String title()
meth public java.lang.String usage()
meth public java.util.List<dsqlsim.measure.Metric$Argument> arguments()
supr java.lang.Object
hfds arguments,better,bounds,description,name,restriction,title,topic,unit,value

CLSS public final static !enum dsqlsim.measure.Metric$Argument
 outer dsqlsim.measure.Metric
fld public final static dsqlsim.measure.Metric$Argument CHECK
fld public final static dsqlsim.measure.Metric$Argument EVENT
fld public final static dsqlsim.measure.Metric$Argument OPERATION
fld public final static dsqlsim.measure.Metric$Argument REGION
fld public final static dsqlsim.measure.Metric$Argument REGION_OR_WORKLOAD
fld public final static dsqlsim.measure.Metric$Argument TABLE
meth public static dsqlsim.measure.Metric$Argument valueOf(java.lang.String)
meth public static dsqlsim.measure.Metric$Argument[] values()
supr java.lang.Enum<dsqlsim.measure.Metric$Argument>

CLSS public final static !enum dsqlsim.measure.Metric$Better
 outer dsqlsim.measure.Metric
fld public final static dsqlsim.measure.Metric$Better HIGHER
fld public final static dsqlsim.measure.Metric$Better LOWER
fld public final static dsqlsim.measure.Metric$Better NEITHER
meth public static dsqlsim.measure.Metric$Better valueOf(java.lang.String)
meth public static dsqlsim.measure.Metric$Better[] values()
supr java.lang.Enum<dsqlsim.measure.Metric$Better>

CLSS public final static !enum dsqlsim.measure.Metric$Restriction
 outer dsqlsim.measure.Metric
fld public final static dsqlsim.measure.Metric$Restriction ANY
fld public final static dsqlsim.measure.Metric$Restriction FAULTS
fld public final static dsqlsim.measure.Metric$Restriction NONE
meth public static dsqlsim.measure.Metric$Restriction valueOf(java.lang.String)
meth public static dsqlsim.measure.Metric$Restriction[] values()
supr java.lang.Enum<dsqlsim.measure.Metric$Restriction>

CLSS public final static !enum dsqlsim.measure.Metric$Topic
 outer dsqlsim.measure.Metric
fld public final static dsqlsim.measure.Metric$Topic ANOMALIES
fld public final static dsqlsim.measure.Metric$Topic AVAILABILITY
fld public final static dsqlsim.measure.Metric$Topic COMMITS
fld public final static dsqlsim.measure.Metric$Topic CONFLICTS
fld public final static dsqlsim.measure.Metric$Topic COST
fld public final static dsqlsim.measure.Metric$Topic FAILURES
fld public final static dsqlsim.measure.Metric$Topic LOSS
fld public final static dsqlsim.measure.Metric$Topic NONE
fld public final static dsqlsim.measure.Metric$Topic READS
fld public final static dsqlsim.measure.Metric$Topic RECOVERY
fld public final static dsqlsim.measure.Metric$Topic TRANSACTIONS
meth public static dsqlsim.measure.Metric$Topic valueOf(java.lang.String)
meth public static dsqlsim.measure.Metric$Topic[] values()
supr java.lang.Enum<dsqlsim.measure.Metric$Topic>

CLSS public final static !enum dsqlsim.measure.Metric$Unit
 outer dsqlsim.measure.Metric
fld public final static dsqlsim.measure.Metric$Unit COUNT
fld public final static dsqlsim.measure.Metric$Unit DURATION
fld public final static dsqlsim.measure.Metric$Unit MONEY
fld public final static dsqlsim.measure.Metric$Unit RATE
fld public final static dsqlsim.measure.Metric$Unit RATIO
fld public final static dsqlsim.measure.Metric$Unit SHARE
fld public final static dsqlsim.measure.Metric$Unit VERDICT
meth public java.lang.String label()
meth public java.lang.String symbol()
meth public static dsqlsim.measure.Metric$Unit valueOf(java.lang.String)
meth public static dsqlsim.measure.Metric$Unit[] values()
supr java.lang.Enum<dsqlsim.measure.Metric$Unit>
hfds symbol

CLSS public final dsqlsim.measure.MetricCatalog
fld public final static java.util.List<java.lang.String> EVENTS
fld public final static java.util.List<java.lang.String> OPERATIONS
fld public final static java.util.List<java.lang.String> STATISTICS
fld public final static java.util.List<java.lang.String> VERDICTS
meth public static java.lang.String unit(java.lang.String)
meth public static java.util.Collection<dsqlsim.measure.Metric> all()
meth public static java.util.Collection<java.lang.String> names()
meth public static java.util.Optional<dsqlsim.measure.Metric> find(java.lang.String)
meth public static java.util.Optional<dsqlsim.measure.Metric> ofValue(java.lang.String)
supr java.lang.Object
hfds METRICS

CLSS public final dsqlsim.measure.Recorder
cons public init(dsqlsim.measure.MeasurePlan,dsqlsim.txn.Survivors)
intf dsqlsim.txn.Observer
meth public boolean changedBetweenSamples()
meth public boolean measuredEveryRecovery()
meth public dsqlsim.measure.DurabilityAudit audit()
meth public java.util.List<java.lang.Long> changesBetweenSamples()
meth public java.util.List<java.lang.Long> injectionTimes(int)
meth public long outageTrigger(long)
meth public void abandoned(long,int,long)
meth public void acknowledged(int,long,long)
meth public void answered(dsqlsim.txn.Attempt,dsqlsim.txn.Operation,long,long)
meth public void applied(long,long)
meth public void became(java.lang.String,java.lang.String,java.lang.String,java.lang.String,int,long)
meth public void blameOn(dsqlsim.measure.ContentionSubjects)
meth public void cacheRead(int,boolean,long)
meth public void clocks(java.util.function.IntToDoubleFunction)
meth public void commitWaited(int,long,long,long)
meth public void connected(int,int,int,long,long,long,boolean)
meth public void connecting(int,int,int,long,long)
meth public void counted(dsqlsim.txn.Incident,int,long)
meth public void delivered(int,int,long,long,long,int[],long)
meth public void ended(dsqlsim.txn.Attempt)
meth public void faultsChanged(long)
meth public void finish(long)
meth public void finishWithoutFaults(long)
meth public void finished(long,dsqlsim.txn.Attempt,boolean,int)
meth public void finishedWithoutAttempt(long,int,int,dsqlsim.txn.Plan,long,long)
meth public void happened(java.lang.String,int,int,long,long)
meth public void healed(int,long)
meth public void injected(int,long)
meth public void leads(int,int,long,long)
meth public void loadChanged(boolean,long)
meth public void lockWaited(int,long,long)
meth public void measureSettledPhases()
meth public void noted(java.lang.String,java.lang.String,java.lang.String,long)
meth public void offered(int,int,long,dsqlsim.txn.Plan,long)
meth public void onAttempt(java.util.function.Consumer<dsqlsim.txn.Attempt>)
meth public void onCommit(java.util.function.Consumer<dsqlsim.txn.Attempt>)
meth public void operate(java.lang.String,java.lang.Runnable)
meth public void places(java.util.function.IntUnaryOperator)
meth public void promised(int,int,long,long)
meth public void queued(java.lang.String,long,long)
meth public void readWaited(int,long,long)
meth public void replicated(int,long,long)
meth public void saturated(java.lang.String,int,long,long)
meth public void sent(dsqlsim.txn.Attempt)
meth public void started(dsqlsim.txn.Attempt)
meth public void turnedAway(long)
meth public void waitInterrupted(java.lang.String,int,long,long)
meth public void watchReplicaLag(java.util.function.IntToDoubleFunction)
meth public void watchSize(dsqlsim.report.ScalingResult)
supr java.lang.Object
hfds HIT,MISS,actions,audit,blockers,cacheReads,clientWaits,clients,contention,database,endNanos,growth,hotKeys,incidents,leaders,ledShards,marks,normal,onAttempt,onCommit,ordered,orderedAt,overwrites,phases,plan,poolWaits,recoveries,refusedConnections,regionOfNode,rejectedAt,router,runner,scale,step,timeline,traits,unserved,usageBefore,usageWhole,waits,weights,windows,withoutFaults
hcls Unserved

CLSS public final dsqlsim.measure.ReplicationScalars
cons public init()
meth public dsqlsim.report.Replications result()
meth public static dsqlsim.report.Replications$Interval interval(org.apache.commons.math3.stat.descriptive.SummaryStatistics)
meth public static dsqlsim.report.Replications$Scalar scalar(java.lang.String,double[],int)
meth public static java.util.List<dsqlsim.report.Replications$Scalar> of(java.util.List<java.util.Map<java.lang.String,java.lang.Double>>)
meth public void add(java.util.Map<java.lang.String,java.lang.Double>)
supr java.lang.Object
hfds BOTH_SIDES,columns,count

CLSS public final dsqlsim.measure.ResultBuilder
cons public init(dsqlsim.measure.Recorder,dsqlsim.measure.ResultBuilder$Names)
innr public abstract interface static Names
meth public double connectionsNeeded(int,int)
meth public double poolWaitShare(int)
meth public double waitForConnection(int)
meth public dsqlsim.measure.Usage usage()
meth public dsqlsim.report.Contention contention()
meth public dsqlsim.report.ScalingResult scaling()
meth public dsqlsim.report.Timeline timeline()
meth public java.util.List<dsqlsim.measure.UsersAway> away()
meth public java.util.List<dsqlsim.report.FaultResult> faults(java.util.List<dsqlsim.measure.MeasurePlan$ObjectiveTarget>)
meth public java.util.List<dsqlsim.report.FaultResult> rejectedOperations(java.util.List<dsqlsim.measure.MeasurePlan$ObjectiveTarget>)
meth public java.util.List<dsqlsim.report.FaultResult> withSettledStates(java.util.List<dsqlsim.report.FaultResult>,java.util.function.IntFunction<java.lang.Integer>)
meth public java.util.List<dsqlsim.report.RunResult$FailoverGap> failoverGaps()
meth public java.util.List<dsqlsim.report.RunResult$HotKey> hotKeys()
meth public java.util.List<dsqlsim.report.RunResult$PhaseResult> phases()
meth public java.util.List<dsqlsim.report.RunResult$RegionResult> regions()
meth public java.util.List<dsqlsim.report.RunResult$SystemEvent> events()
meth public java.util.List<dsqlsim.report.WorkloadResult> withPeriods(java.util.List<dsqlsim.report.WorkloadResult>)
meth public java.util.List<dsqlsim.report.WorkloadResult> workloads()
meth public java.util.List<dsqlsim.report.WorkloadResult> workloads(java.util.List<dsqlsim.measure.MeasurePlan$ObjectiveTarget>)
meth public java.util.List<java.lang.String> saturationWarnings()
meth public java.util.List<java.lang.String> unserved(java.util.function.DoubleSupplier)
meth public java.util.List<java.lang.String> warnings()
meth public java.util.Map<java.lang.String,dsqlsim.report.WorkloadResult$LatencyStats> waits()
meth public java.util.Map<java.lang.String,java.lang.Long> incidents()
supr java.lang.Object
hfds names,plan,recorder

CLSS public abstract interface static dsqlsim.measure.ResultBuilder$Names
 outer dsqlsim.measure.ResultBuilder
meth public abstract java.lang.String key(int)
meth public abstract java.lang.String node(int)

CLSS public final dsqlsim.measure.Scalars
meth public static java.util.Map<java.lang.String,java.lang.Double> of(dsqlsim.measure.Measures,dsqlsim.measure.MeasurePlan)
supr java.lang.Object
hfds WHOLE,measures,plan,values

CLSS public final dsqlsim.measure.Usage
cons public init(java.lang.String,double,long,long,long,long,long)
cons public init(java.lang.String,double,long,long,long,long,long,java.util.List<dsqlsim.measure.Usage$SizeCount>)
innr public final static SizeCount
meth public double seconds()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String phase()
meth public java.util.List<dsqlsim.measure.Usage$SizeCount> sizes()
meth public long commits()
meth public long fruitless()
meth public long reading()
meth public long rowsWritten()
meth public long statements()
meth public long writing()
supr java.lang.Record
hfds fruitless,phase,reading,rowsWritten,seconds,sizes,statements,writing

CLSS public final static dsqlsim.measure.Usage$SizeCount
 outer dsqlsim.measure.Usage
cons public init(int,int,int,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int indexEntries()
meth public int rowsRead()
meth public int rowsWritten()
meth public long attempts()
supr java.lang.Record
hfds attempts,indexEntries,rowsRead,rowsWritten

CLSS public final dsqlsim.measure.UsersAway
cons public init(double,double)
cons public init(double,double,double)
meth public double from()
meth public double to()
meth public double unserved()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
supr java.lang.Record
hfds from,to,unserved

CLSS abstract interface dsqlsim.measure.package-info

CLSS public final dsqlsim.parquet.ParquetColumn
cons public init(java.lang.String,dsqlsim.parquet.ParquetColumn$ValueKind)
fld public final static int NULL = -1
innr public final static !enum ValueKind
meth public int number(int)
meth public int size()
meth public java.lang.Object get(int)
meth public java.lang.String name()
meth public java.util.List<java.lang.Object> distinct()
meth public void add(java.lang.Object)
supr java.lang.Object
hfds distinct,kind,name,numbers,rows,size

CLSS public final static !enum dsqlsim.parquet.ParquetColumn$ValueKind
 outer dsqlsim.parquet.ParquetColumn
fld public final static dsqlsim.parquet.ParquetColumn$ValueKind NUMBER
fld public final static dsqlsim.parquet.ParquetColumn$ValueKind TEXT
fld public final static dsqlsim.parquet.ParquetColumn$ValueKind WHOLE
meth public static dsqlsim.parquet.ParquetColumn$ValueKind valueOf(java.lang.String)
meth public static dsqlsim.parquet.ParquetColumn$ValueKind[] values()
supr java.lang.Enum<dsqlsim.parquet.ParquetColumn$ValueKind>
hfds code,type

CLSS public final dsqlsim.parquet.ParquetFile
meth public static byte[] write(java.util.List<dsqlsim.parquet.ParquetColumn>,java.lang.String)
meth public static java.util.Map<java.lang.String,dsqlsim.parquet.ParquetColumn> read(byte[]) throws java.io.IOException
supr java.lang.Object
hfds BY_DICTIONARY,DATA_PAGE,DICTIONARY_PAGE,LEVELS,MAGIC,OPTIONAL,PLAIN
hcls PackedNumbers

CLSS abstract interface dsqlsim.parquet.package-info

CLSS public final dsqlsim.pgbench.ImportItem
cons public init(java.lang.String,int,java.lang.String,dsqlsim.pgbench.ImportItem$ImportFate,java.lang.String)
innr public final static !enum ImportFate
meth public dsqlsim.pgbench.ImportItem$ImportFate fate()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int line()
meth public java.lang.String file()
meth public java.lang.String located()
meth public java.lang.String reason()
meth public java.lang.String text()
supr java.lang.Record
hfds fate,file,line,reason,text

CLSS public final static !enum dsqlsim.pgbench.ImportItem$ImportFate
 outer dsqlsim.pgbench.ImportItem
fld public final static dsqlsim.pgbench.ImportItem$ImportFate APPROXIMATED
fld public final static dsqlsim.pgbench.ImportItem$ImportFate EXACT
fld public final static dsqlsim.pgbench.ImportItem$ImportFate IRRELEVANT
fld public final static dsqlsim.pgbench.ImportItem$ImportFate UNSUPPORTED
meth public static dsqlsim.pgbench.ImportItem$ImportFate valueOf(java.lang.String)
meth public static dsqlsim.pgbench.ImportItem$ImportFate[] values()
supr java.lang.Enum<dsqlsim.pgbench.ImportItem$ImportFate>

CLSS public final dsqlsim.pgbench.ImportOptions
cons public init(long,java.util.Map<java.lang.String,java.lang.String>,int,double,long,int)
cons public init(long,java.util.Map<java.lang.String,java.lang.String>,int,double,long,int,boolean,boolean)
cons public init(long,java.util.Map<java.lang.String,java.lang.String>,int,double,long,int,boolean,boolean,boolean)
cons public init(long,java.util.Map<java.lang.String,java.lang.String>,int,double,long,int,boolean,boolean,boolean,int)
fld public final static int UNSTATED_THREADS = 2147483647
meth public boolean isClosedLoop()
meth public boolean reconnects()
meth public boolean replacesAttempts()
meth public boolean replacesLoad()
meth public double rate()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int clients()
meth public int maxTries()
meth public int threads()
meth public java.util.Map<java.lang.String,java.lang.String> defines()
meth public long scale()
meth public long seconds()
supr java.lang.Record
hfds clients,defines,maxTries,rate,reconnects,replacesAttempts,replacesLoad,scale,seconds,threads

CLSS public final dsqlsim.pgbench.LogImport
cons public init(java.util.List<dsqlsim.pgbench.PgbenchImport$SqlFile>,java.lang.String)
meth public boolean isEmpty()
meth public dsqlsim.pgbench.LogImport withoutSimulation()
meth public dsqlsim.pgbench.LogReport report()
meth public java.lang.String scenario(java.lang.String,java.lang.String,boolean) throws dsqlsim.scenario.InvalidScenario
meth public java.util.List<java.lang.String> incompleteness()
meth public java.util.List<java.lang.String> obstacles()
meth public void read(java.lang.String,java.io.InputStream) throws java.io.IOException
supr java.lang.Object
hfds OVERLAP_MICROS,SECONDS_MAX,SECONDS_MIN,SIMULATED_TRANSACTIONS,STATEMENT_CAVEATS_MAX,atStartOfFile,isolation,misfits,reader,schemaItems,schemaRefusals,selectsDatabase,simulates,traffic,warnings,workload

CLSS public final dsqlsim.pgbench.LogReport
cons public init(double,long,long,double,double,java.lang.String,java.util.List<dsqlsim.pgbench.LogReport$LoggedType>,java.util.List<dsqlsim.pgbench.LogReport$LoggedItem>,java.util.List<dsqlsim.pgbench.LogReport$ExceededLimit>,java.util.List<java.lang.String>)
cons public init(double,long,long,double,double,java.lang.String,java.util.List<dsqlsim.pgbench.LogReport$LoggedType>,java.util.List<dsqlsim.pgbench.LogReport$LoggedItem>,java.util.List<dsqlsim.pgbench.LogReport$ExceededLimit>,java.util.List<java.lang.String>,dsqlsim.pgbench.MigrationReport)
innr public final static ExceededLimit
innr public final static LoggedItem
innr public final static LoggedType
meth public double modelledAttemptShare()
meth public double modelledStatementShare()
meth public double seconds()
meth public dsqlsim.pgbench.MigrationReport dsql()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String isolation()
meth public java.util.List<dsqlsim.pgbench.LogReport$ExceededLimit> limits()
meth public java.util.List<dsqlsim.pgbench.LogReport$LoggedItem> items()
meth public java.util.List<dsqlsim.pgbench.LogReport$LoggedType> types()
meth public java.util.List<java.lang.String> warnings()
meth public long attempts()
meth public long cutOff()
supr java.lang.Record
hfds attempts,cutOff,dsql,isolation,items,limits,modelledAttemptShare,modelledStatementShare,seconds,types,warnings

CLSS public final static dsqlsim.pgbench.LogReport$ExceededLimit
 outer dsqlsim.pgbench.LogReport
cons public init(java.lang.String,java.lang.String,long,double,double,java.lang.String)
meth public double allowed()
meth public double largest()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String limit()
meth public java.lang.String transaction()
meth public java.lang.String unit()
meth public long attempts()
supr java.lang.Record
hfds allowed,attempts,largest,limit,transaction,unit

CLSS public final static dsqlsim.pgbench.LogReport$LoggedItem
 outer dsqlsim.pgbench.LogReport
cons public init(java.lang.String,int,java.lang.String,long,double,dsqlsim.pgbench.ImportItem$ImportFate,java.lang.String)
meth public double share()
meth public dsqlsim.pgbench.ImportItem$ImportFate fate()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int line()
meth public java.lang.String file()
meth public java.lang.String reason()
meth public java.lang.String text()
meth public long count()
supr java.lang.Record
hfds count,fate,file,line,reason,share,text

CLSS public final static dsqlsim.pgbench.LogReport$LoggedType
 outer dsqlsim.pgbench.LogReport
cons public init(java.lang.String,long,double,java.lang.Double)
meth public double attemptsPerSecond()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double abortRate()
meth public java.lang.String name()
meth public long attempts()
supr java.lang.Record
hfds abortRate,attempts,attemptsPerSecond,name

CLSS public final dsqlsim.pgbench.MigrationReport
cons public init(java.util.List<dsqlsim.pgbench.MigrationReport$RefusedRule>,java.util.List<dsqlsim.pgbench.MigrationReport$RefusedRule>,double,java.util.List<dsqlsim.pgbench.MigrationReport$TypeAborts>,boolean,dsqlsim.pgbench.MigrationReport$UserOutcome,dsqlsim.pgbench.MigrationReport$UserOutcome,dsqlsim.pgbench.MigrationReport$UserOutcome,double,java.util.List<java.lang.String>)
innr public final static RefusedRule
innr public final static TypeAborts
innr public final static UserOutcome
meth public boolean showsRetries()
meth public double modelledShare()
meth public double refusedShare()
meth public dsqlsim.pgbench.MigrationReport$UserOutcome logged()
meth public dsqlsim.pgbench.MigrationReport$UserOutcome withRetries()
meth public dsqlsim.pgbench.MigrationReport$UserOutcome withoutRetries()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.pgbench.MigrationReport$RefusedRule> logRefusals()
meth public java.util.List<dsqlsim.pgbench.MigrationReport$RefusedRule> schemaRefusals()
meth public java.util.List<dsqlsim.pgbench.MigrationReport$TypeAborts> aborts()
meth public java.util.List<java.lang.String> uncheckedWrites()
supr java.lang.Record
hfds aborts,logRefusals,logged,modelledShare,refusedShare,schemaRefusals,showsRetries,uncheckedWrites,withRetries,withoutRetries

CLSS public final static dsqlsim.pgbench.MigrationReport$RefusedRule
 outer dsqlsim.pgbench.MigrationReport
cons public init(java.lang.String,java.lang.String,java.lang.String,int,long,double,java.lang.String)
cons public init(java.lang.String,java.lang.String,java.lang.String,int,long,double,java.lang.String,java.util.List<java.lang.String>,boolean)
meth public boolean mechanical()
meth public double share()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int line()
meth public java.lang.String file()
meth public java.lang.String instead()
meth public java.lang.String message()
meth public java.lang.String rule()
meth public java.util.List<java.lang.String> tables()
meth public long statements()
supr java.lang.Record
hfds file,instead,line,mechanical,message,rule,share,statements,tables

CLSS public final static dsqlsim.pgbench.MigrationReport$TypeAborts
 outer dsqlsim.pgbench.MigrationReport
cons public init(java.lang.String,double,double,java.util.Map<java.lang.String,java.lang.Double>,boolean,boolean)
cons public init(java.lang.String,double,double,java.util.Map<java.lang.String,java.lang.Double>,boolean,boolean,boolean)
meth public boolean mayBeHigher()
meth public boolean mayBeLower()
meth public boolean readOnly()
meth public double abortRate()
meth public double abortRateWithoutRetries()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String transaction()
meth public java.util.Map<java.lang.String,java.lang.Double> tables()
supr java.lang.Record
hfds abortRate,abortRateWithoutRetries,mayBeHigher,mayBeLower,readOnly,tables,transaction

CLSS public final static dsqlsim.pgbench.MigrationReport$UserOutcome
 outer dsqlsim.pgbench.MigrationReport
cons public init(double,java.lang.Double,java.lang.Double)
meth public double failedShare()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double p50Seconds()
meth public java.lang.Double p99Seconds()
supr java.lang.Record
hfds failedShare,p50Seconds,p99Seconds

CLSS public final dsqlsim.pgbench.PgbenchImport
cons public init(java.util.List<dsqlsim.pgbench.PgbenchImport$SqlFile>,java.util.List<dsqlsim.pgbench.PgbenchImport$SqlFile>,dsqlsim.pgbench.ImportOptions)
fld public final static java.util.List<java.lang.String> BUILTIN_SCRIPTS
innr public final static SqlFile
meth public boolean isEmpty()
meth public java.lang.String scenario(java.lang.String,java.lang.String) throws dsqlsim.scenario.InvalidScenario
meth public java.util.List<dsqlsim.pgbench.ImportItem> items()
supr java.lang.Object
hfds isolation,items,options,translated,workload

CLSS public final static dsqlsim.pgbench.PgbenchImport$SqlFile
 outer dsqlsim.pgbench.PgbenchImport
cons public init(java.lang.String,java.lang.String,int)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int weight()
meth public java.lang.String name()
meth public java.lang.String text()
meth public static dsqlsim.pgbench.PgbenchImport$SqlFile builtin(java.lang.String,int)
supr java.lang.Record
hfds name,text,weight

CLSS abstract interface dsqlsim.pgbench.package-info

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

CLSS public final dsqlsim.restore.Restores
cons public init(dsqlsim.world.World,dsqlsim.ledger.Settings,dsqlsim.architecture.Architecture,dsqlsim.architecture.Deployment,dsqlsim.architecture.Gateway,dsqlsim.workload.Keyspace,java.util.List<dsqlsim.fault.Fault>)
intf dsqlsim.fault.RunningSystem$DataRecovery
intf dsqlsim.txn.RestoredCluster
meth public boolean holds(int,long)
meth public boolean isDamaged()
meth public boolean movesRegion(java.util.Map<java.lang.String,java.lang.String>)
meth public dsqlsim.architecture.Gateway gateway()
meth public dsqlsim.report.MistakeResult result(java.lang.String)
meth public dsqlsim.report.RpoExposure exposure(int,double)
meth public dsqlsim.txn.RestoredCluster$Damage damage(int)
meth public java.util.List<dsqlsim.txn.RestoredCluster$Rollback> rollbacks()
meth public java.util.Optional<dsqlsim.architecture.Outlook$BackupAge> restoredCopyAge()
meth public java.util.Optional<java.lang.String> order(java.util.Map<java.lang.String,java.lang.String>)
meth public long deadlineNanos()
meth public static boolean hasCopies(dsqlsim.ledger.Settings,dsqlsim.architecture.Architecture)
meth public static boolean namesData(java.util.Map<java.lang.String,java.lang.String>)
meth public void damage(java.lang.String,dsqlsim.fault.Mistake)
meth public void failBackupsWhileIdle(java.util.function.LongUnaryOperator)
meth public void faultsChanged()
meth public void noticed(java.lang.String,dsqlsim.fault.Restore)
supr java.lang.Object
hfds MIN_ERROR_NANOS,faultIds,faults,gate,jobs,lastRejection,lastRejectionNanos,move,openRestores,policy,regions,replacement,stopsWrites,tables,world

CLSS abstract interface dsqlsim.restore.package-info

CLSS public final dsqlsim.risk.DesignRisk
cons public init(java.util.List<dsqlsim.risk.Episodes$Hazard>,dsqlsim.risk.DesignRisk$FailingSystem,long,dsqlsim.risk.DesignRisk$Effort)
innr public abstract interface static FailingSystem
innr public final static Effort
innr public final static Year
meth public double saved(dsqlsim.risk.DesignRisk$FailingSystem,int) throws java.lang.InterruptedException
meth public dsqlsim.risk.DesignRisk run(int,java.util.function.DoubleConsumer) throws java.lang.InterruptedException
meth public dsqlsim.risk.DesignRisk$Year year(double,double[])
meth public int runs()
meth public java.util.Map<java.lang.String,java.lang.Double> causes()
meth public java.util.Map<java.lang.String,java.lang.Double> parts()
supr java.lang.Object
hfds CLOSE_SECONDS,PATIENCE_SECONDS,SAVING_LEVEL,SAVING_PAIRS,WATCHED_LEAST,WORTH_A_RUN,WORTH_A_WORD,effort,hazards,kinds,lasting,lengths,seed,settled,system,unchangedMinutes,usual,watched
hcls PlannedRun

CLSS public final static dsqlsim.risk.DesignRisk$Effort
 outer dsqlsim.risk.DesignRisk
cons public init(int,double,double)
meth public double settledSeconds()
meth public double watchedSeconds()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int runs()
supr java.lang.Record
hfds runs,settledSeconds,watchedSeconds

CLSS public abstract interface static dsqlsim.risk.DesignRisk$FailingSystem
 outer dsqlsim.risk.DesignRisk
 anno 0 java.lang.FunctionalInterface()
meth public abstract dsqlsim.risk.EpisodeOutcome suffer(dsqlsim.risk.Episode,double,long)
meth public dsqlsim.risk.EpisodeOutcome sufferAtFullLoad(dsqlsim.risk.Episode,double,long)

CLSS public final static dsqlsim.risk.DesignRisk$Year
 outer dsqlsim.risk.DesignRisk
cons public init(dsqlsim.risk.Estimate,dsqlsim.risk.Estimate,dsqlsim.risk.Estimate,java.util.List<dsqlsim.risk.Estimate>)
meth public dsqlsim.risk.Estimate anyLost()
meth public dsqlsim.risk.Estimate commitsLost()
meth public dsqlsim.risk.Estimate minutesAway()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.risk.Estimate> longer()
supr java.lang.Record
hfds anyLost,commitsLost,longer,minutesAway

CLSS public final dsqlsim.risk.Episode
cons public init(java.util.List<dsqlsim.risk.Episode$Failure>)
innr public final static Failure
intf java.io.Serializable
meth public double length()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.risk.Episode$Failure> failures()
supr java.lang.Record
hfds failures

CLSS public final static dsqlsim.risk.Episode$Failure
 outer dsqlsim.risk.Episode
cons public init(int,double,double)
intf java.io.Serializable
meth public double from()
meth public double to()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int hazard()
supr java.lang.Record
hfds from,hazard,to

CLSS public final dsqlsim.risk.EpisodeOutcome
cons public init(dsqlsim.risk.Episode,java.util.List<dsqlsim.risk.EpisodeOutcome$AwayTime>,long,long,java.util.Map<java.lang.String,java.lang.Double>)
cons public init(dsqlsim.risk.Episode,java.util.List<dsqlsim.risk.EpisodeOutcome$AwayTime>,long,long,java.util.Map<java.lang.String,java.lang.Double>,double,boolean,java.util.List<java.lang.Integer>)
cons public init(dsqlsim.risk.Episode,java.util.List<dsqlsim.risk.EpisodeOutcome$AwayTime>,long,long,java.util.Map<java.lang.String,java.lang.Double>,double,boolean,java.util.List<java.lang.Integer>,dsqlsim.risk.EpisodeOutcome$LastingOutage,boolean)
innr public final static AwayTime
innr public final static LastingOutage
intf java.io.Serializable
meth public boolean failingLoad()
meth public boolean overwrites()
meth public double rpo()
meth public dsqlsim.risk.Episode run()
meth public dsqlsim.risk.EpisodeOutcome$LastingOutage lasting()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.risk.EpisodeOutcome$AwayTime> away()
meth public java.util.List<java.lang.Integer> interrupted()
meth public java.util.Map<java.lang.String,java.lang.Double> parts()
meth public long acknowledged()
meth public long lost()
supr java.lang.Record
hfds AT_ONCE,CLOSE,DOWN_SHARE,FAULT,acknowledged,away,failingLoad,interrupted,lasting,lost,overwrites,parts,rpo,run
hcls TimesAway

CLSS public final static dsqlsim.risk.EpisodeOutcome$AwayTime
 outer dsqlsim.risk.EpisodeOutcome
cons public init(double,double)
cons public init(double,double,double)
intf java.io.Serializable
meth public double from()
meth public double to()
meth public double unserved()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
supr java.lang.Record
hfds from,to,unserved

CLSS public final static dsqlsim.risk.EpisodeOutcome$LastingOutage
 outer dsqlsim.risk.EpisodeOutcome
cons public init(java.lang.String,java.lang.String)
intf java.io.Serializable
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String phase()
meth public java.lang.String reason()
supr java.lang.Record
hfds phase,reason

CLSS public final dsqlsim.risk.Estimate
cons public init(double,double,double)
meth public double high()
meth public double low()
meth public double mean()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
supr java.lang.Record
hfds high,low,mean

CLSS public final dsqlsim.risk.LostRegions
meth public static dsqlsim.report.Comparison costing(dsqlsim.report.Comparison,dsqlsim.scenario.Scenario)
supr java.lang.Object
hfds KIND
hcls RegionLoss

CLSS public final dsqlsim.risk.RiskFolder
innr public final static RiskPlan
meth public long storedRuns() throws java.io.IOException
meth public static dsqlsim.risk.RiskFolder open(java.nio.file.Path,dsqlsim.risk.RiskFolder$RiskPlan) throws java.io.IOException
meth public static java.util.Optional<dsqlsim.report.RiskResult> finishedByAnotherModel(java.nio.file.Path,dsqlsim.risk.RiskFolder$RiskPlan)
meth public static java.util.Optional<java.lang.String> refusal(java.nio.file.Path,dsqlsim.risk.RiskFolder$RiskPlan)
supr java.lang.Object
hfds PLAN,RESULT,RUNS,STUDY_PLAN,folder

CLSS public final static dsqlsim.risk.RiskFolder$RiskPlan
 outer dsqlsim.risk.RiskFolder
cons public init(java.lang.String,java.lang.String,java.lang.String,java.util.List<java.lang.String>,long,int,java.util.List<java.lang.String>,boolean)
meth public boolean full()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int runs()
meth public java.lang.String model()
meth public java.lang.String scenario()
meth public java.lang.String version()
meth public java.util.List<java.lang.String> architectures()
meth public java.util.List<java.lang.String> set()
meth public long seed()
supr java.lang.Record
hfds architectures,full,model,runs,scenario,seed,set,version

CLSS public final dsqlsim.risk.RiskStudy
cons public init(dsqlsim.scenario.Scenario,long,int,java.util.List<java.lang.Double>)
meth public double estimatedSeconds(java.util.List<dsqlsim.compare.Fit>)
meth public dsqlsim.report.RiskResult run(java.util.List<dsqlsim.compare.Fit>,java.lang.String,int,java.util.function.DoubleConsumer) throws java.lang.InterruptedException
meth public dsqlsim.risk.RiskFolder$RiskPlan plan(java.util.List<dsqlsim.compare.Fit>)
meth public dsqlsim.risk.RiskStudy by(dsqlsim.run.Workers)
meth public dsqlsim.risk.RiskStudy inFull()
meth public dsqlsim.risk.RiskStudy storedIn(dsqlsim.risk.RiskFolder)
supr java.lang.Object
hfds CURVE,DECISION,OTHER_RATES,WORTH_A_RUN,failures,folder,hazards,longerThan,runs,scenario,seed,shorten,workers

CLSS abstract interface dsqlsim.risk.package-info

CLSS public final dsqlsim.run.Bill
meth public static dsqlsim.report.CostEstimate of(dsqlsim.architecture.Deployment$Footprint,dsqlsim.measure.Usage,long,dsqlsim.ledger.Settings)
supr java.lang.Object
hfds EXAMPLES,EXAMPLE_ROWS,GB,HOUR,IO_BYTES,LEAST_GLOBAL,MAX_RETENTION_NANOS,PROVISIONED_PRICE,PROXY_LEAST_ACU,PROXY_LEAST_VCPU,data,footprint,items,month,planned,prices,rds,readsOnReaders,server,settings,times,usage

CLSS public final dsqlsim.run.Experiment
innr public abstract interface static EarlyEnd
innr public final static SafetyRun
meth public static dsqlsim.architecture.Guarantees guarantees(dsqlsim.scenario.Scenario,dsqlsim.architecture.Architecture)
meth public static dsqlsim.report.RunResult run(dsqlsim.scenario.Scenario,dsqlsim.architecture.Architecture,long,dsqlsim.run.Options)
meth public static dsqlsim.run.Experiment$SafetyRun check(dsqlsim.scenario.Scenario,dsqlsim.architecture.Architecture,long,dsqlsim.run.Options)
meth public static dsqlsim.run.Experiment$SafetyRun check(dsqlsim.scenario.Scenario,dsqlsim.architecture.Architecture,long,dsqlsim.run.Options,dsqlsim.run.Experiment$EarlyEnd)
meth public static dsqlsim.run.Trial driven(dsqlsim.scenario.Scenario,dsqlsim.architecture.Architecture,long,dsqlsim.run.Options,java.util.function.BiConsumer<dsqlsim.kernel.Simulation,dsqlsim.workload.Clients>)
meth public static dsqlsim.run.Trial trial(dsqlsim.scenario.Scenario,dsqlsim.architecture.Architecture,long,dsqlsim.run.Options)
meth public static long finalDurationNanos(dsqlsim.scenario.Scenario,long)
meth public static long seedOf(long,int)
supr java.lang.Object
hfds MAX_SLICE_NANOS,SLICES,architecture,blockers,clients,controlEvents,deployment,driven,estimate,faults,followed,keyspace,knownChanges,listeners,obstacles,operators,options,pending,places,plan,reducedLoad,rehearsal,restores,runbook,sampled,scenario,setup,simulation,skippedChanges,stopped,surroundings,world

CLSS public abstract interface static dsqlsim.run.Experiment$EarlyEnd
 outer dsqlsim.run.Experiment
 anno 0 java.lang.FunctionalInterface()
fld public final static dsqlsim.run.Experiment$EarlyEnd NEVER
meth public abstract boolean isReached(long,java.util.function.Supplier<dsqlsim.architecture.Deployment$Waiting>)

CLSS public final static dsqlsim.run.Experiment$SafetyRun
 outer dsqlsim.run.Experiment
cons public init(java.util.List<dsqlsim.report.SafetyResult>,long,java.lang.String,dsqlsim.architecture.Deployment$Waiting,boolean)
meth public boolean endedEarly()
meth public dsqlsim.architecture.Deployment$Waiting waiting()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String fingerprint()
meth public java.util.List<dsqlsim.report.SafetyResult> safety()
meth public long events()
supr java.lang.Record
hfds endedEarly,events,fingerprint,safety,waiting

CLSS public final dsqlsim.run.HistoryRecorder
cons public init(dsqlsim.scenario.Scenario,int)
intf dsqlsim.txn.Observer
meth public boolean whole()
meth public dsqlsim.history.History lists(java.lang.String)
meth public dsqlsim.history.History registers(java.lang.String)
meth public void ended(dsqlsim.txn.Attempt)
meth public void lost(long)
meth public void started(dsqlsim.txn.Attempt)
supr java.lang.Object
hfds NOTHING,attempts,busy,committedAt,lost,most,sessionOf,whole,workloads

CLSS public final dsqlsim.run.Latest<%0 extends java.lang.Object, %1 extends java.lang.Object>
cons public init()
meth public {dsqlsim.run.Latest%1} of({dsqlsim.run.Latest%0},java.util.function.Function<{dsqlsim.run.Latest%0},{dsqlsim.run.Latest%1}>)
supr java.lang.Object
hfds key,value

CLSS public final dsqlsim.run.LiveRun
cons public init(dsqlsim.scenario.Scenario,dsqlsim.txn.Observer)
meth public boolean drillRefuses(dsqlsim.architecture.Connection)
meth public boolean hasScheduledFaults()
meth public boolean isUndisturbed()
meth public dsqlsim.architecture.Gateway gateway()
meth public dsqlsim.kernel.Event after(long,java.lang.Runnable)
meth public dsqlsim.kernel.Event afterSimulated(long,java.lang.Runnable)
meth public dsqlsim.world.World world()
meth public long skippedNanos()
meth public long unavailableCommits()
meth public static boolean supports(dsqlsim.fault.Fault)
meth public static dsqlsim.measure.MeasurePlan$FaultEntry measured(dsqlsim.scenario.Scenario,java.lang.String,dsqlsim.fault.Fault)
meth public void afterRoutine(long,java.lang.Runnable)
meth public void finish()
meth public void healAll()
meth public void inject(dsqlsim.fault.Fault,long,java.lang.Runnable)
meth public void keepAwake()
meth public void skip(long)
supr java.lang.Object
hfds AWAKE_NANOS,EVENT_KIND,FAULT_LEAD_NANOS,RECOVERY_CHECK_NANOS,active,clock,due,gateway,healings,injections,lastFaultChangeNanos,nextRecoveryCheckNanos,recovering,run,system

CLSS public final dsqlsim.run.ModelId
meth public static java.lang.String current()
meth public static java.lang.String describe(java.lang.String)
supr java.lang.Object
hfds CURRENT,REFERENCE_RUNS

CLSS public final dsqlsim.run.Observers
cons public init(dsqlsim.txn.Observer,dsqlsim.txn.Observer)
intf dsqlsim.txn.Observer
meth public void abandoned(long,int,long)
meth public void acknowledged(int,long,long)
meth public void answered(dsqlsim.txn.Attempt,dsqlsim.txn.Operation,long,long)
meth public void appended(int,long,long,long,long,int[],long)
meth public void applied(long,long)
meth public void became(java.lang.String,java.lang.String,java.lang.String,java.lang.String,int,long)
meth public void broke(java.lang.String,java.lang.String,long,long,long)
meth public void cacheRead(int,boolean,long)
meth public void catalogChanged(long)
meth public void clockLied(int,long,long)
meth public void commitWaited(int,long,long,long)
meth public void connected(int,int,int,long,long,long,boolean)
meth public void connecting(int,int,int,long,long)
meth public void counted(dsqlsim.txn.Incident,int,long)
meth public void delivered(int,int,long,long,long,int[],long)
meth public void ended(dsqlsim.txn.Attempt)
meth public void finished(long,dsqlsim.txn.Attempt,boolean,int)
meth public void finishedWithoutAttempt(long,int,int,dsqlsim.txn.Plan,long,long)
meth public void happened(java.lang.String,int,int,long,long)
meth public void healed(int,long)
meth public void held(java.lang.String,long)
meth public void inherited(int,long,long,long,long,int[],long)
meth public void injected(int,long)
meth public void journal(int,int,int)
meth public void leads(int,int,long,long)
meth public void lockWaited(int,long,long)
meth public void lost(long)
meth public void members(long,int,long,long)
meth public void noted(java.lang.String,java.lang.String,java.lang.String,long)
meth public void offered(int,int,long,dsqlsim.txn.Plan,long)
meth public void promised(int,int,long,long)
meth public void queued(java.lang.String,long,long)
meth public void readWaited(int,long,long)
meth public void refused(long,int,dsqlsim.txn.Outcome,long,long)
meth public void released(int,long,long)
meth public void replicated(int,long,long)
meth public void restored(int,int,long,long)
meth public void saturated(java.lang.String,int,long,long)
meth public void sent(dsqlsim.txn.Attempt)
meth public void started(dsqlsim.txn.Attempt)
meth public void stored(int,int,long,long,long)
meth public void turnedAway(long)
meth public void waitInterrupted(java.lang.String,int,long,long)
supr java.lang.Object
hfds first,second

CLSS public final dsqlsim.run.Options
cons public init(boolean,boolean,dsqlsim.kernel.Simulation$EventListener,dsqlsim.txn.Observer,java.util.List<dsqlsim.trace.Tracer>,java.util.function.DoubleConsumer)
cons public init(boolean,boolean,dsqlsim.kernel.Simulation$EventListener,dsqlsim.txn.Observer,java.util.List<dsqlsim.trace.Tracer>,java.util.function.DoubleConsumer,boolean)
cons public init(boolean,boolean,dsqlsim.kernel.Simulation$EventListener,dsqlsim.txn.Observer,java.util.List<dsqlsim.trace.Tracer>,java.util.function.DoubleConsumer,boolean,boolean)
fld public final static dsqlsim.run.Options STANDARD
meth public boolean checks()
meth public boolean controlRuns()
meth public boolean measured()
meth public boolean settledPhases()
meth public dsqlsim.kernel.Simulation$EventListener listener()
meth public dsqlsim.run.Options listening(dsqlsim.kernel.Simulation$EventListener)
meth public dsqlsim.run.Options measuring(java.util.List<java.lang.String>)
meth public dsqlsim.run.Options observing(dsqlsim.txn.Observer)
meth public dsqlsim.run.Options reporting(java.util.function.DoubleConsumer)
meth public dsqlsim.run.Options tracing(java.util.List<dsqlsim.trace.Tracer>)
meth public dsqlsim.run.Options unmeasured()
meth public dsqlsim.run.Options withoutChecks()
meth public dsqlsim.run.Options withoutControlRuns()
meth public dsqlsim.txn.Observer observer()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.trace.Tracer> tracers()
meth public java.util.function.DoubleConsumer progress()
supr java.lang.Record
hfds checks,controlRuns,listener,measured,observer,progress,settledPhases,tracers

CLSS public final dsqlsim.run.Parallel
meth public static <%0 extends java.lang.Object> java.util.List<{%%0}> map(int,int,java.util.function.IntFunction<{%%0}>,java.util.function.DoubleConsumer) throws java.lang.InterruptedException
meth public static dsqlsim.run.Tasks on(int)
meth public static void drain(int,java.util.function.Supplier<java.lang.Runnable>) throws java.lang.InterruptedException
supr java.lang.Object

CLSS public final dsqlsim.run.Plug
cons public init(java.lang.String,java.lang.String,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String fault()
meth public java.lang.String label()
meth public java.lang.String what()
meth public static java.util.List<dsqlsim.run.Plug> of(dsqlsim.scenario.Scenario)
supr java.lang.Record
hfds fault,label,what

CLSS public final dsqlsim.run.ProgramVersion
fld public final static java.lang.String NUMBER
supr java.lang.Object

CLSS public final dsqlsim.run.Repetition
cons public init(int,java.util.function.IntFunction<dsqlsim.run.Trial>,java.util.function.DoubleConsumer)
innr public abstract interface static JudgedReplications
innr public final static Kept
meth public dsqlsim.report.RunResult run(int) throws java.lang.InterruptedException
meth public static dsqlsim.report.RunResult merged(dsqlsim.report.RunResult,dsqlsim.run.Repetition$JudgedReplications)
meth public static dsqlsim.report.RunResult merged(java.util.List<dsqlsim.run.Repetition$Kept>)
supr java.lang.Object
hfds VIOLATIONS_NAMED,count,latest,progress,trial
hcls KeptReplications,PackedScalars

CLSS public abstract interface static dsqlsim.run.Repetition$JudgedReplications
 outer dsqlsim.run.Repetition
meth public abstract dsqlsim.report.Replications distributions()
meth public abstract dsqlsim.report.SafetyResult evidence(int,int)
meth public abstract java.util.List<dsqlsim.report.ExpectationResult> expectation(int)
meth public abstract java.util.List<dsqlsim.report.FaultResult$ObjectiveResult> objective(int)
meth public abstract java.util.List<dsqlsim.report.RunResult$RunVerdict> verdicts()
meth public abstract java.util.List<dsqlsim.report.SafetyResult> check(int)
meth public abstract long seed(int)
meth public java.util.List<dsqlsim.report.SettledState> settled(dsqlsim.report.FaultResult)
meth public java.util.Map<java.lang.String,dsqlsim.report.FaultResult$RecoveryTime> longestOutages(int)

CLSS public final static dsqlsim.run.Repetition$Kept
 outer dsqlsim.run.Repetition
cons public init(dsqlsim.run.Trial,java.util.Map<java.lang.String,java.lang.Double>,dsqlsim.run.Trial$Judgements,long)
cons public init(dsqlsim.run.Trial,java.util.Map<java.lang.String,java.lang.Double>,dsqlsim.run.Trial$Judgements,long,java.util.Map<java.lang.String,dsqlsim.report.FaultResult$RecoveryTime>)
cons public init(dsqlsim.run.Trial,java.util.Map<java.lang.String,java.lang.Double>,dsqlsim.run.Trial$Judgements,long,java.util.Map<java.lang.String,dsqlsim.report.FaultResult$RecoveryTime>,java.util.Map<java.lang.String,dsqlsim.report.SettledState>)
meth public dsqlsim.report.RunResult$RunVerdict verdict()
meth public dsqlsim.run.Trial first()
meth public dsqlsim.run.Trial$Judgements judged()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.Map<java.lang.String,dsqlsim.report.FaultResult$RecoveryTime> longestOutages()
meth public java.util.Map<java.lang.String,dsqlsim.report.SettledState> settled()
meth public java.util.Map<java.lang.String,java.lang.Double> scalars()
meth public long seed()
meth public static dsqlsim.run.Repetition$Kept of(int,dsqlsim.run.Trial)
supr java.lang.Record
hfds first,judged,longestOutages,scalars,seed,settled,summary

CLSS public final dsqlsim.run.Reproduction
meth public static dsqlsim.report.RunResult withCommand(dsqlsim.report.RunResult,java.lang.String)
meth public static java.lang.String exact(dsqlsim.scenario.Scenario,long,boolean)
meth public static java.lang.String here(java.lang.String,java.lang.String,dsqlsim.scenario.Scenario)
meth public static java.lang.String line(dsqlsim.scenario.Scenario,long,boolean)
meth public static java.lang.String line(java.lang.String,dsqlsim.scenario.Scenario,long,boolean)
meth public static java.lang.String of(java.lang.String,dsqlsim.scenario.Scenario,long)
meth public static java.lang.String once(dsqlsim.scenario.Scenario,long)
meth public static java.lang.String path(dsqlsim.scenario.Scenario)
meth public static java.lang.String piped(dsqlsim.scenario.Scenario,long)
meth public static java.lang.String piped(java.lang.String,dsqlsim.scenario.Scenario,long)
meth public static java.lang.String quoted(java.lang.String)
meth public static java.lang.String repeated(java.lang.String,java.util.List<java.lang.String>)
meth public static java.util.Optional<java.lang.String> bundledName(dsqlsim.scenario.Scenario)
supr java.lang.Object
hfds AGAIN,ESTIMATE,PLAIN,PROGRAM,STANDARD_INPUT

CLSS public final dsqlsim.run.RunSize
meth public static double steps(dsqlsim.scenario.Scenario)
meth public static double unshortenedShare(dsqlsim.scenario.Scenario)
meth public static java.util.Map$Entry<java.lang.Double,java.lang.String> ofEstimate(dsqlsim.scenario.Scenario)
supr java.lang.Object
hfds ANSWER_NANOS,HEARTBEAT_STEPS,IDLE_STEPS,SAMPLED_ROWS,SAMPLED_TRANSACTIONS

CLSS public final dsqlsim.run.ShortRun
cons public init(dsqlsim.run.Trial,boolean,double,boolean,boolean,java.util.List<java.lang.Double>,java.lang.String,double,double,java.util.Optional<dsqlsim.architecture.Outlook$BackupAge>)
meth public boolean down()
meth public boolean recovering()
meth public boolean settled()
meth public boolean shortened()
meth public double commitsPerSecond()
meth public double reducedFromSeconds()
meth public double writesPerSecond()
meth public dsqlsim.run.Trial trial()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String loadBeforeFault()
meth public java.util.List<java.lang.Double> interruptedAtSeconds()
meth public java.util.Optional<dsqlsim.architecture.Outlook$BackupAge> backupAge()
meth public static boolean canExtend(dsqlsim.scenario.Scenario)
meth public static boolean cannotAffect(dsqlsim.fault.Fault,dsqlsim.scenario.Scenario,dsqlsim.architecture.Architecture)
meth public static dsqlsim.run.ShortRun of(dsqlsim.scenario.Scenario,dsqlsim.architecture.Architecture,long,dsqlsim.run.Options,dsqlsim.run.Shortening)
meth public static dsqlsim.run.ShortRun untilRecovered(dsqlsim.scenario.Scenario,dsqlsim.architecture.Architecture,long)
supr java.lang.Record
hfds LONG_QUIET_NANOS,MAX_RECOVERY_NANOS,QUIET_NANOS,aborts,backupAge,commitsPerSecond,down,interruptedAtSeconds,loadBeforeFault,recovering,reducedFromSeconds,settled,trial,writesPerSecond

CLSS public final !enum dsqlsim.run.Shortening
fld public final static dsqlsim.run.Shortening NONE
fld public final static dsqlsim.run.Shortening SAMPLED
fld public final static dsqlsim.run.Shortening SETTLED
fld public final static dsqlsim.run.Shortening UNTIL_RECOVERED
fld public final static dsqlsim.run.Shortening WAITS
fld public final static dsqlsim.run.Shortening WHILE_DOWN
meth public static dsqlsim.run.Shortening valueOf(java.lang.String)
meth public static dsqlsim.run.Shortening[] values()
supr java.lang.Enum<dsqlsim.run.Shortening>

CLSS public final dsqlsim.run.SteppedRun
innr public final static EventView
innr public final static PlacedNode
innr public final static Stop
meth public java.lang.String outcome()
meth public java.lang.String title()
meth public java.util.List<dsqlsim.run.SteppedRun$EventView> views()
meth public java.util.List<dsqlsim.run.SteppedRun$PlacedNode> nodes()
meth public static dsqlsim.run.SteppedRun along(dsqlsim.scenario.Scenario,dsqlsim.architecture.Architecture,long,java.util.function.DoubleConsumer)
meth public static dsqlsim.run.SteppedRun around(dsqlsim.scenario.Scenario,dsqlsim.architecture.Architecture,long,long,java.util.function.DoubleConsumer)
meth public static java.util.Optional<dsqlsim.run.SteppedRun$Stop> find(dsqlsim.scenario.Scenario,dsqlsim.architecture.Architecture,dsqlsim.trace.Breakpoint,long,java.util.function.DoubleConsumer)
supr java.lang.Object
hfds BEFORE,EVERY_MAX,UNBOUNDED_NANOS,VIEWS_MAX,eventsSeen,experiment,followed,geography,involved,views

CLSS public final static dsqlsim.run.SteppedRun$EventView
 outer dsqlsim.run.SteppedRun
cons public init(long,long,java.util.List<dsqlsim.trace.FollowedTransaction$Happening>,java.util.List<dsqlsim.trace.FollowedTransaction$Flight>,java.util.Map<java.lang.String,java.lang.Integer>,java.util.List<java.lang.String>,java.util.Map<java.lang.Integer,java.lang.String>,java.util.List<dsqlsim.architecture.Deployment$Belief>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.architecture.Deployment$Belief> beliefs()
meth public java.util.List<dsqlsim.trace.FollowedTransaction$Flight> flights()
meth public java.util.List<dsqlsim.trace.FollowedTransaction$Happening> happened()
meth public java.util.List<java.lang.String> waits()
meth public java.util.Map<java.lang.Integer,java.lang.String> states()
meth public java.util.Map<java.lang.String,java.lang.Integer> traffic()
meth public long atNanos()
meth public long event()
supr java.lang.Record
hfds atNanos,beliefs,event,flights,happened,states,traffic,waits

CLSS public final static dsqlsim.run.SteppedRun$PlacedNode
 outer dsqlsim.run.SteppedRun
cons public init(int,java.lang.String,java.lang.String,java.lang.String,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int id()
meth public java.lang.String name()
meth public java.lang.String region()
meth public java.lang.String role()
meth public java.lang.String zone()
supr java.lang.Record
hfds id,name,region,role,zone

CLSS public final static dsqlsim.run.SteppedRun$Stop
 outer dsqlsim.run.SteppedRun
cons public init(long,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long event()
meth public long transaction()
supr java.lang.Record
hfds event,transaction

CLSS public abstract interface dsqlsim.run.Tasks
fld public final static dsqlsim.run.Tasks IN_TURN
innr public final static TasksInTurn
meth public abstract <%0 extends java.lang.Object> java.util.List<{%%0}> map(int,java.util.function.IntFunction<{%%0}>,java.util.function.DoubleConsumer) throws java.lang.InterruptedException

CLSS public final static dsqlsim.run.Tasks$TasksInTurn
 outer dsqlsim.run.Tasks
intf dsqlsim.run.Tasks
meth public <%0 extends java.lang.Object> java.util.List<{%%0}> map(int,java.util.function.IntFunction<{%%0}>,java.util.function.DoubleConsumer)
supr java.lang.Object

CLSS public final dsqlsim.run.TransactionLog
cons public init(dsqlsim.scenario.Scenario)
intf dsqlsim.txn.Observer
meth public void connected(int,int,int,long,long,long,boolean)
meth public void connecting(int,int,int,long,long)
meth public void finished(long,dsqlsim.txn.Attempt,boolean,int)
meth public void finishedWithoutAttempt(long,int,int,dsqlsim.txn.Plan,long,long)
meth public void offered(int,int,long,dsqlsim.txn.Plan,long)
meth public void writeTo(java.io.OutputStream) throws java.io.IOException
supr java.lang.Object
hfds CONNECT,HEADER,OPEN,connections,ends,kind,size,starts,succeeded,transactions,workload,workloads

CLSS public final dsqlsim.run.Trial
cons public init(dsqlsim.report.RunResult,java.util.Map<java.lang.String,java.lang.Double>)
innr public final static Idle
innr public final static Judgements
meth public boolean hasOpenLoss()
meth public boolean hasTruncatedBacklog()
meth public dsqlsim.report.RunResult result()
meth public dsqlsim.report.RunResult$RunVerdict verdict()
meth public dsqlsim.run.Trial$Judgements judged()
meth public java.util.List<dsqlsim.measure.UsersAway> away()
meth public java.util.List<dsqlsim.run.Trial$Idle> idle()
meth public java.util.Map<java.lang.String,dsqlsim.report.FaultResult$RecoveryTime> longestOutages()
meth public java.util.Map<java.lang.String,dsqlsim.report.SettledState> settledStates()
meth public java.util.Map<java.lang.String,java.lang.Double> figures(java.util.List<java.lang.String>)
meth public java.util.Map<java.lang.String,java.lang.Double> scalars()
meth public long seed()
supr java.lang.Object
hfds assembly,away,faults,idle,judged,measures,pending,quotas,result,scalars,seed,settled,summary,truncatedBacklog

CLSS public final static dsqlsim.run.Trial$Idle
 outer dsqlsim.run.Trial
cons public init(java.lang.String,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String fault()
meth public java.lang.String reason()
supr java.lang.Record
hfds fault,reason

CLSS public final static dsqlsim.run.Trial$Judgements
 outer dsqlsim.run.Trial
cons public init(dsqlsim.report.RunResult$RunVerdict,java.util.List<dsqlsim.report.ExpectationResult>,java.util.List<java.lang.String>,java.util.List<dsqlsim.report.FaultResult$ObjectiveResult>,java.util.List<dsqlsim.report.SafetyResult>)
meth public dsqlsim.report.RunResult$RunVerdict verdict()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.report.ExpectationResult> expectations()
meth public java.util.List<dsqlsim.report.FaultResult$ObjectiveResult> objectives()
meth public java.util.List<dsqlsim.report.SafetyResult> safety()
meth public java.util.List<java.lang.String> faults()
supr java.lang.Record
hfds expectations,faults,objectives,safety,verdict

CLSS public final dsqlsim.run.Verification
innr public final static Difference
meth public dsqlsim.run.Trial trial()
meth public java.util.Optional<dsqlsim.run.Verification$Difference> difference()
meth public static dsqlsim.run.Verification of(java.util.function.Function<dsqlsim.kernel.Simulation$EventListener,dsqlsim.run.Trial>,java.util.function.Function<dsqlsim.kernel.Simulation$EventListener,dsqlsim.run.Trial>)
supr java.lang.Object
hfds difference,trial
hcls Lockstep

CLSS public final static dsqlsim.run.Verification$Difference
 outer dsqlsim.run.Verification
cons public init(long,dsqlsim.run.Verification$Difference$Occurred,dsqlsim.run.Verification$Difference$Occurred)
innr public final static Occurred
meth public dsqlsim.run.Verification$Difference$Occurred first()
meth public dsqlsim.run.Verification$Difference$Occurred second()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public java.lang.String toString()
meth public long number()
supr java.lang.Record
hfds first,number,second

CLSS public final static dsqlsim.run.Verification$Difference$Occurred
 outer dsqlsim.run.Verification$Difference
cons public init(long,int,int)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public int kind()
meth public int node()
meth public java.lang.String toString()
meth public long timeNanos()
supr java.lang.Record
hfds kind,node,timeNanos

CLSS public abstract interface dsqlsim.run.Workers
innr public abstract interface static RemoteTask
meth public abstract <%0 extends java.io.Serializable> {%%0} answer(dsqlsim.run.Workers$RemoteTask<{%%0}>)
meth public abstract int tasksAtOnce()

CLSS public abstract interface static dsqlsim.run.Workers$RemoteTask<%0 extends java.io.Serializable>
 outer dsqlsim.run.Workers
intf java.io.Serializable
meth public abstract {dsqlsim.run.Workers$RemoteTask%0} answer()

CLSS abstract interface dsqlsim.run.package-info

CLSS public final dsqlsim.scenario.ClientLibraries
meth public static java.util.List<java.lang.String> names()
meth public static java.util.List<java.lang.String> words()
supr java.lang.Object

CLSS public final dsqlsim.scenario.FailureObjective
cons public init(java.lang.String,long,long)
meth public boolean covers(dsqlsim.fault.Fault)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String failure()
meth public long rpoNanos()
meth public long rtoNanos()
supr java.lang.Record
hfds failure,rpoNanos,rtoNanos

CLSS public final dsqlsim.scenario.FailureRate
cons public init(java.lang.String,dsqlsim.fault.Action,double,dsqlsim.kernel.Distribution,int)
meth public double perYear()
meth public dsqlsim.fault.Action action()
meth public dsqlsim.fault.Fault at(java.lang.String,long,long)
meth public dsqlsim.kernel.Distribution lasts()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int line()
meth public java.lang.String kind()
meth public java.lang.String text()
supr java.lang.Record
hfds LINK,OF_PLACES,REGION,ZONE,action,kind,lasts,line,perYear

CLSS public final dsqlsim.scenario.FaultText
meth public static dsqlsim.fault.Fault read(java.lang.String,dsqlsim.architecture.Topology,long) throws dsqlsim.scenario.InvalidScenario
supr java.lang.Object
hfds LABEL

CLSS public final dsqlsim.scenario.ImportFindings
cons public init(double,java.util.List<java.lang.String>,java.util.List<java.lang.String>)
fld public final static double REPRESENTATIVE_SHARE = 0.8
fld public final static dsqlsim.scenario.ImportFindings NONE
meth public boolean isPartial()
meth public double modelledShare()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<java.lang.String> ranOnce()
meth public java.util.List<java.lang.String> refusals()
supr java.lang.Record
hfds modelledShare,ranOnce,refusals

CLSS public final dsqlsim.scenario.InvalidScenario
cons public init(java.util.List<dsqlsim.yaml.Problem>)
meth public java.util.List<dsqlsim.yaml.Problem> problems()
supr java.lang.Exception
hfds problems,serialVersionUID

CLSS public final dsqlsim.scenario.Library
fld public final static java.util.List<dsqlsim.scenario.Library$Group> GROUPS
fld public final static java.util.List<java.lang.String> NAMES
innr public final static Group
innr public final static Text
meth public static dsqlsim.scenario.Library$Text open(java.lang.String) throws dsqlsim.scenario.InvalidScenario
meth public static dsqlsim.scenario.Library$Text text(java.lang.String)
meth public static dsqlsim.scenario.Scenario load(java.lang.String,java.util.List<java.lang.String>) throws dsqlsim.scenario.InvalidScenario
meth public static java.lang.String bundled(java.lang.String)
supr java.lang.Object

CLSS public final static dsqlsim.scenario.Library$Group
 outer dsqlsim.scenario.Library
cons public init(java.lang.String,java.util.List<java.lang.String>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String title()
meth public java.util.List<java.lang.String> names()
supr java.lang.Record
hfds names,title

CLSS public final static dsqlsim.scenario.Library$Text
 outer dsqlsim.scenario.Library
cons public init(java.lang.String,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String content()
meth public java.lang.String path()
supr java.lang.Record
hfds content,path

CLSS public final dsqlsim.scenario.Precision
cons public init(java.util.Map<java.lang.String,java.lang.Double>,int,int)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int least()
meth public int most()
meth public java.util.Map<java.lang.String,java.lang.Double> margins()
supr java.lang.Record
hfds LEAST,LIMIT,MOST,least,margins,most

CLSS public final dsqlsim.scenario.Scenario
cons public init(int,java.lang.String,java.lang.String,long,long,long,dsqlsim.architecture.Topology,java.util.List<dsqlsim.workload.WorkloadSpec>,java.util.List<dsqlsim.fault.Fault>,java.util.List<dsqlsim.scenario.Scenario$Objective>,java.util.List<dsqlsim.scenario.Scenario$Expectation>,dsqlsim.ledger.Preset,dsqlsim.ledger.Settings,dsqlsim.scenario.Scenario$Isolation,java.util.List<dsqlsim.scenario.Scenario$LinkDelay>,java.util.List<dsqlsim.scenario.Scenario$ClockSpec>,long,int,dsqlsim.scenario.Precision,dsqlsim.scenario.Scenario$SweepSpec,java.util.List<dsqlsim.scenario.FailureRate>,dsqlsim.scenario.Scenario$Surroundings,dsqlsim.scenario.Scenario$Source)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
cons public init(int,java.lang.String,java.lang.String,long,long,long,dsqlsim.architecture.Topology,java.util.List<dsqlsim.workload.WorkloadSpec>,java.util.List<dsqlsim.fault.Fault>,java.util.List<dsqlsim.scenario.Scenario$Objective>,java.util.List<dsqlsim.scenario.Scenario$Expectation>,dsqlsim.ledger.Preset,dsqlsim.ledger.Settings,dsqlsim.scenario.Scenario$Isolation,java.util.List<dsqlsim.scenario.Scenario$LinkDelay>,java.util.List<dsqlsim.scenario.Scenario$ClockSpec>,long,int,dsqlsim.scenario.Precision,dsqlsim.scenario.Scenario$SweepSpec,java.util.List<dsqlsim.scenario.FailureRate>,dsqlsim.scenario.Scenario$Surroundings,dsqlsim.scenario.Scenario$Source,java.util.List<java.lang.String>)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
cons public init(int,java.lang.String,java.lang.String,long,long,long,dsqlsim.architecture.Topology,java.util.List<dsqlsim.workload.WorkloadSpec>,java.util.List<dsqlsim.fault.Fault>,java.util.List<dsqlsim.scenario.Scenario$Objective>,java.util.List<dsqlsim.scenario.Scenario$Expectation>,dsqlsim.ledger.Preset,dsqlsim.ledger.Settings,dsqlsim.scenario.Scenario$Isolation,java.util.List<dsqlsim.scenario.Scenario$LinkDelay>,java.util.List<dsqlsim.scenario.Scenario$ClockSpec>,long,int,dsqlsim.scenario.Precision,dsqlsim.scenario.Scenario$SweepSpec,java.util.List<dsqlsim.scenario.FailureRate>,dsqlsim.scenario.Scenario$Surroundings,dsqlsim.scenario.Scenario$Source,java.util.List<java.lang.String>,dsqlsim.scenario.ImportFindings)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
cons public init(int,java.lang.String,java.lang.String,long,long,long,dsqlsim.architecture.Topology,java.util.List<dsqlsim.workload.WorkloadSpec>,java.util.List<dsqlsim.fault.Fault>,java.util.List<dsqlsim.scenario.Scenario$Objective>,java.util.List<dsqlsim.scenario.Scenario$Expectation>,dsqlsim.ledger.Preset,dsqlsim.ledger.Settings,dsqlsim.scenario.Scenario$Isolation,java.util.List<dsqlsim.scenario.Scenario$LinkDelay>,java.util.List<dsqlsim.scenario.Scenario$ClockSpec>,long,int,dsqlsim.scenario.Precision,dsqlsim.scenario.Scenario$SweepSpec,java.util.List<dsqlsim.scenario.FailureRate>,dsqlsim.scenario.Scenario$Surroundings,dsqlsim.scenario.Scenario$Source,java.util.List<java.lang.String>,dsqlsim.scenario.ImportFindings,java.util.List<dsqlsim.scenario.FailureObjective>)
fld public final static java.lang.String ESTIMATE = "measure.estimate"
fld public final static long UNBOUNDED = 2305843009213693951
innr public final static !enum Isolation
innr public final static ClockSpec
innr public final static Expectation
innr public final static LinkDelay
innr public final static Objective
innr public final static PointDesign
innr public final static Source
innr public final static Surroundings
innr public final static SweepSpec
meth public boolean follows(java.lang.String)
meth public boolean hasDefaultDuration()
meth public boolean isEstimate()
meth public dsqlsim.architecture.Topology topology()
meth public dsqlsim.ledger.Preset preset()
meth public dsqlsim.ledger.Settings settings()
meth public dsqlsim.scenario.ImportFindings imported()
meth public dsqlsim.scenario.Precision precision()
meth public dsqlsim.scenario.Scenario answered(java.util.List<dsqlsim.surroundings.Order$ScheduledOrder>)
meth public dsqlsim.scenario.Scenario assuming(java.lang.String,java.lang.String)
meth public dsqlsim.scenario.Scenario exact()
meth public dsqlsim.scenario.Scenario facing(java.util.List<dsqlsim.fault.Fault>)
meth public dsqlsim.scenario.Scenario forOneRun()
meth public dsqlsim.scenario.Scenario lasting(long)
meth public dsqlsim.scenario.Scenario on(dsqlsim.architecture.Topology,java.util.List<dsqlsim.workload.WorkloadSpec>,boolean)
meth public dsqlsim.scenario.Scenario withFixedDuration()
meth public dsqlsim.scenario.Scenario without(java.util.Collection<java.lang.String>)
meth public dsqlsim.scenario.Scenario$Isolation isolation()
meth public dsqlsim.scenario.Scenario$Source source()
meth public dsqlsim.scenario.Scenario$Surroundings around()
meth public dsqlsim.scenario.Scenario$SweepSpec sweep()
meth public dsqlsim.scenario.ScenarioBuilder toBuilder()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int format()
meth public int repeat()
meth public java.lang.String name()
meth public java.lang.String question()
meth public java.util.List<dsqlsim.fault.Fault> faults()
meth public java.util.List<dsqlsim.scenario.FailureObjective> failureObjectives()
meth public java.util.List<dsqlsim.scenario.FailureRate> failures()
meth public java.util.List<dsqlsim.scenario.FailureRate> risk()
meth public java.util.List<dsqlsim.scenario.Scenario$ClockSpec> clocks()
meth public java.util.List<dsqlsim.scenario.Scenario$Expectation> expectations()
meth public java.util.List<dsqlsim.scenario.Scenario$LinkDelay> network()
meth public java.util.List<dsqlsim.scenario.Scenario$Objective> objectives()
meth public java.util.List<dsqlsim.workload.WorkloadSpec> workloads()
meth public java.util.List<java.lang.String> assumed()
meth public java.util.List<java.lang.String> broken()
meth public java.util.List<java.lang.String> caveats()
meth public java.util.Optional<dsqlsim.scenario.Scenario$Objective> objectiveOf(dsqlsim.fault.Fault)
meth public java.util.Optional<java.lang.String> nearWitnessNote()
meth public long durationNanos()
meth public long farthestRoundTripNanos()
meth public long seed()
meth public long stopAttempts()
meth public long warmupNanos()
meth public static dsqlsim.scenario.ScenarioBuilder builder()
supr java.lang.Record
hfds around,caveats,clocks,durationNanos,expectations,failureObjectives,faults,format,imported,isolation,name,network,objectives,precision,preset,question,repeat,risk,seed,settings,source,stopAttempts,sweep,topology,warmupNanos,workloads

CLSS public final static dsqlsim.scenario.Scenario$ClockSpec
 outer dsqlsim.scenario.Scenario
cons public init(dsqlsim.fault.Target,java.lang.Long,dsqlsim.scenario.Scenario$ClockSpec$SawtoothBound,java.lang.Double)
innr public final static SawtoothBound
meth public dsqlsim.fault.Target nodes()
meth public dsqlsim.scenario.Scenario$ClockSpec$SawtoothBound bound()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double driftPpm()
meth public java.lang.Long offsetNanos()
supr java.lang.Record
hfds bound,driftPpm,nodes,offsetNanos

CLSS public final static dsqlsim.scenario.Scenario$ClockSpec$SawtoothBound
 outer dsqlsim.scenario.Scenario$ClockSpec
cons public init(long,double,long)
meth public double growthPpm()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long baseNanos()
meth public long everyNanos()
supr java.lang.Record
hfds baseNanos,everyNanos,growthPpm

CLSS public final static dsqlsim.scenario.Scenario$Expectation
 outer dsqlsim.scenario.Scenario
cons public init(java.lang.String,java.lang.String,java.util.List<java.lang.String>,dsqlsim.scenario.Scenario$Expectation$Comparator,double,java.lang.String,java.lang.String,int)
fld public final static java.lang.String WHOLE = "whole"
innr public final static !enum Comparator
meth public double value()
meth public dsqlsim.scenario.Scenario$Expectation$Comparator comparator()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int line()
meth public java.lang.String metric()
meth public java.lang.String phase()
meth public java.lang.String text()
meth public java.lang.String verdict()
meth public java.util.List<java.lang.String> arguments()
supr java.lang.Record
hfds arguments,comparator,line,metric,phase,text,value,verdict

CLSS public final static !enum dsqlsim.scenario.Scenario$Expectation$Comparator
 outer dsqlsim.scenario.Scenario$Expectation
fld public final static dsqlsim.scenario.Scenario$Expectation$Comparator AT_LEAST
fld public final static dsqlsim.scenario.Scenario$Expectation$Comparator AT_MOST
fld public final static dsqlsim.scenario.Scenario$Expectation$Comparator EQUAL
fld public final static dsqlsim.scenario.Scenario$Expectation$Comparator LESS
fld public final static dsqlsim.scenario.Scenario$Expectation$Comparator MORE
fld public final static dsqlsim.scenario.Scenario$Expectation$Comparator NOT_EQUAL
meth public boolean holds(double,double)
meth public java.lang.String symbol()
meth public java.lang.String toString()
meth public static dsqlsim.scenario.Scenario$Expectation$Comparator valueOf(java.lang.String)
meth public static dsqlsim.scenario.Scenario$Expectation$Comparator[] values()
supr java.lang.Enum<dsqlsim.scenario.Scenario$Expectation$Comparator>
hfds symbol

CLSS public final static !enum dsqlsim.scenario.Scenario$Isolation
 outer dsqlsim.scenario.Scenario
fld public final static dsqlsim.scenario.Scenario$Isolation SERIALIZABLE
fld public final static dsqlsim.scenario.Scenario$Isolation SNAPSHOT
meth public java.lang.String label()
meth public static dsqlsim.scenario.Scenario$Isolation valueOf(java.lang.String)
meth public static dsqlsim.scenario.Scenario$Isolation[] values()
supr java.lang.Enum<dsqlsim.scenario.Scenario$Isolation>

CLSS public final static dsqlsim.scenario.Scenario$LinkDelay
 outer dsqlsim.scenario.Scenario
cons public init(dsqlsim.scenario.Scenario$LinkDelay$DelayKind,java.lang.String,java.lang.String,dsqlsim.kernel.Distribution)
innr public final static !enum DelayKind
meth public boolean joins(java.lang.String,java.lang.String)
meth public dsqlsim.kernel.Distribution delay()
meth public dsqlsim.scenario.Scenario$LinkDelay$DelayKind kind()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String a()
meth public java.lang.String b()
supr java.lang.Record
hfds a,b,delay,kind

CLSS public final static !enum dsqlsim.scenario.Scenario$LinkDelay$DelayKind
 outer dsqlsim.scenario.Scenario$LinkDelay
fld public final static dsqlsim.scenario.Scenario$LinkDelay$DelayKind LOCAL
fld public final static dsqlsim.scenario.Scenario$LinkDelay$DelayKind REGIONS
fld public final static dsqlsim.scenario.Scenario$LinkDelay$DelayKind ROLES
fld public final static dsqlsim.scenario.Scenario$LinkDelay$DelayKind ZONE
fld public final static dsqlsim.scenario.Scenario$LinkDelay$DelayKind ZONES
meth public static dsqlsim.scenario.Scenario$LinkDelay$DelayKind valueOf(java.lang.String)
meth public static dsqlsim.scenario.Scenario$LinkDelay$DelayKind[] values()
supr java.lang.Enum<dsqlsim.scenario.Scenario$LinkDelay$DelayKind>

CLSS public final static dsqlsim.scenario.Scenario$Objective
 outer dsqlsim.scenario.Scenario
cons public init(dsqlsim.fault.Disruption,long,long,long)
cons public init(dsqlsim.fault.Disruption,long,long,long,double)
cons public init(dsqlsim.fault.Disruption,long,long,long,double,boolean)
cons public init(dsqlsim.fault.Disruption,long,long,long,double,boolean,dsqlsim.scenario.Scenario$Objective)
meth public boolean general()
meth public double servedShare()
meth public dsqlsim.fault.Disruption disruption()
meth public dsqlsim.scenario.Scenario$Objective replaced()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long rpoNanos()
meth public long rtoNanos()
meth public long withinNanos()
supr java.lang.Record
hfds disruption,general,replaced,rpoNanos,rtoNanos,servedShare,withinNanos

CLSS public final static dsqlsim.scenario.Scenario$PointDesign
 outer dsqlsim.scenario.Scenario
cons public init(java.lang.String,int)
fld public final static int MOST = 100000
fld public final static java.util.List<java.lang.String> KINDS
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int samples()
meth public java.lang.String kind()
supr java.lang.Record
hfds kind,samples

CLSS public final static dsqlsim.scenario.Scenario$Source
 outer dsqlsim.scenario.Scenario
cons public init(java.lang.String,java.lang.String,java.lang.String,java.util.List<java.lang.String>)
cons public init(java.lang.String,java.lang.String,java.lang.String,java.util.List<java.lang.String>,long)
intf java.io.Serializable
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String path()
meth public java.lang.String sha256()
meth public java.lang.String text()
meth public java.util.List<java.lang.String> overrides()
meth public long defaultDurationNanos()
supr java.lang.Record
hfds defaultDurationNanos,overrides,path,sha256,text

CLSS public final static dsqlsim.scenario.Scenario$Surroundings
 outer dsqlsim.scenario.Scenario
cons public init(java.util.List<dsqlsim.surroundings.Order$ScheduledOrder>,java.util.List<dsqlsim.surroundings.MonitorSpec>,dsqlsim.surroundings.Datastore$CacheSpec)
fld public final static dsqlsim.scenario.Scenario$Surroundings NOTHING
meth public dsqlsim.surroundings.Datastore$CacheSpec cache()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.surroundings.MonitorSpec> monitors()
meth public java.util.List<dsqlsim.surroundings.Order$ScheduledOrder> operations()
supr java.lang.Record
hfds cache,monitors,operations

CLSS public final static dsqlsim.scenario.Scenario$SweepSpec
 outer dsqlsim.scenario.Scenario
cons public init(java.util.Map<java.lang.String,java.util.List<java.lang.String>>,dsqlsim.scenario.Scenario$PointDesign,int)
meth public dsqlsim.scenario.Scenario$PointDesign design()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int repeat()
meth public java.util.Map<java.lang.String,java.util.List<java.lang.String>> vary()
supr java.lang.Record
hfds design,repeat,vary

CLSS public final dsqlsim.scenario.ScenarioBuilder
meth public dsqlsim.scenario.Scenario build()
meth public dsqlsim.scenario.ScenarioBuilder around(dsqlsim.scenario.Scenario$Surroundings)
meth public dsqlsim.scenario.ScenarioBuilder caveats(java.util.List<java.lang.String>)
meth public dsqlsim.scenario.ScenarioBuilder clocks(java.util.List<dsqlsim.scenario.Scenario$ClockSpec>)
meth public dsqlsim.scenario.ScenarioBuilder durationNanos(long)
meth public dsqlsim.scenario.ScenarioBuilder expectations(java.util.List<dsqlsim.scenario.Scenario$Expectation>)
meth public dsqlsim.scenario.ScenarioBuilder failureObjectives(java.util.List<dsqlsim.scenario.FailureObjective>)
meth public dsqlsim.scenario.ScenarioBuilder faults(java.util.List<dsqlsim.fault.Fault>)
meth public dsqlsim.scenario.ScenarioBuilder format(int)
meth public dsqlsim.scenario.ScenarioBuilder imported(dsqlsim.scenario.ImportFindings)
meth public dsqlsim.scenario.ScenarioBuilder isolation(dsqlsim.scenario.Scenario$Isolation)
meth public dsqlsim.scenario.ScenarioBuilder name(java.lang.String)
meth public dsqlsim.scenario.ScenarioBuilder network(java.util.List<dsqlsim.scenario.Scenario$LinkDelay>)
meth public dsqlsim.scenario.ScenarioBuilder objectives(java.util.List<dsqlsim.scenario.Scenario$Objective>)
meth public dsqlsim.scenario.ScenarioBuilder precision(dsqlsim.scenario.Precision)
meth public dsqlsim.scenario.ScenarioBuilder preset(dsqlsim.ledger.Preset)
meth public dsqlsim.scenario.ScenarioBuilder question(java.lang.String)
meth public dsqlsim.scenario.ScenarioBuilder repeat(int)
meth public dsqlsim.scenario.ScenarioBuilder risk(java.util.List<dsqlsim.scenario.FailureRate>)
meth public dsqlsim.scenario.ScenarioBuilder seed(long)
meth public dsqlsim.scenario.ScenarioBuilder settings(dsqlsim.ledger.Settings)
meth public dsqlsim.scenario.ScenarioBuilder source(dsqlsim.scenario.Scenario$Source)
meth public dsqlsim.scenario.ScenarioBuilder stopAttempts(long)
meth public dsqlsim.scenario.ScenarioBuilder sweep(dsqlsim.scenario.Scenario$SweepSpec)
meth public dsqlsim.scenario.ScenarioBuilder topology(dsqlsim.architecture.Topology)
meth public dsqlsim.scenario.ScenarioBuilder warmupNanos(long)
meth public dsqlsim.scenario.ScenarioBuilder workloads(java.util.List<dsqlsim.workload.WorkloadSpec>)
supr java.lang.Object
hfds around,caveats,clocks,durationNanos,expectations,failureObjectives,faults,format,imported,isolation,name,network,objectives,precision,preset,question,repeat,risk,seed,settings,source,stopAttempts,sweep,topology,warmupNanos,workloads

CLSS public final dsqlsim.scenario.ScenarioReader
meth public static dsqlsim.json.JsonObject schema()
meth public static dsqlsim.scenario.Scenario read(java.lang.String,java.lang.String,java.util.List<java.lang.String>) throws dsqlsim.scenario.InvalidScenario
meth public static dsqlsim.scenario.Scenario readPoint(java.lang.String,java.lang.String,java.util.List<java.lang.String>) throws dsqlsim.scenario.InvalidScenario
meth public static java.util.List<java.lang.String> path(java.lang.String)
supr java.lang.Object
hfds FIELDS_AND_GROUPS,NETWORK_IDS,UNTRIED,WHOLE_KEYS,overrides,path,text,trials,untried

CLSS abstract interface dsqlsim.scenario.package-info

CLSS public final dsqlsim.study.StoredReplications
intf dsqlsim.run.Repetition$JudgedReplications
meth public dsqlsim.report.Replications distributions()
meth public dsqlsim.report.SafetyResult evidence(int,int)
meth public java.util.List<dsqlsim.report.ExpectationResult> expectation(int)
meth public java.util.List<dsqlsim.report.FaultResult$ObjectiveResult> objective(int)
meth public java.util.List<dsqlsim.report.RunResult$RunVerdict> verdicts()
meth public java.util.List<dsqlsim.report.SafetyResult> check(int)
meth public java.util.List<dsqlsim.report.SettledState> settled(dsqlsim.report.FaultResult)
meth public java.util.Map<java.lang.String,dsqlsim.report.FaultResult$RecoveryTime> longestOutages(int)
meth public long seed(int)
meth public static dsqlsim.report.RunResult merged(dsqlsim.study.Study,dsqlsim.study.StudyStore,dsqlsim.report.RunResult) throws java.io.IOException
meth public static java.util.OptionalInt failed(dsqlsim.study.Study,dsqlsim.study.StudyStore) throws java.io.IOException
supr java.lang.Object
hfds TOGETHER,first,held,names,runs,settled,study

CLSS public final dsqlsim.study.Study
cons public init(dsqlsim.report.StudyPlan)
meth public boolean isPrecise()
meth public byte[] batch(int)
meth public dsqlsim.report.StudyPlan plan()
meth public dsqlsim.run.Trial trial(int,int,dsqlsim.run.Options)
meth public dsqlsim.scenario.Scenario scenario(int)
meth public dsqlsim.study.StudyRun run(int,int)
meth public int batches()
meth public int points()
meth public int runs()
meth public java.util.List<java.lang.Integer> due(dsqlsim.study.StudyStore) throws java.io.IOException
meth public java.util.Map<java.lang.String,java.lang.String> values(int)
meth public static dsqlsim.report.StudyPlan plan(dsqlsim.scenario.Scenario,java.util.Map<java.lang.String,java.util.List<java.lang.String>>,dsqlsim.report.SweepResult$StudyDesign,int,long,boolean)
meth public static dsqlsim.report.StudyPlan plan(dsqlsim.scenario.Scenario,java.util.Map<java.lang.String,java.util.List<java.lang.String>>,int,long,boolean)
meth public static dsqlsim.report.StudyPlan precisePlan(dsqlsim.scenario.Scenario,java.util.Map<java.lang.String,java.util.List<java.lang.String>>,dsqlsim.report.SweepResult$StudyDesign,long,boolean)
meth public static long points(java.util.Map<java.lang.String,java.util.List<java.lang.String>>,dsqlsim.report.SweepResult$StudyDesign)
meth public void check(int,java.util.function.DoubleConsumer) throws dsqlsim.scenario.InvalidScenario,java.lang.InterruptedException
supr java.lang.Object
hfds BATCHES,CHECKED,GREATEST_BATCH,SCENARIOS_HELD,SMALLEST_BATCH,drawn,looks,plan,points,scenarios,vary

CLSS public final dsqlsim.study.StudyAnswer
meth public dsqlsim.report.SweepResult result()
meth public int failed()
meth public int violated()
meth public static dsqlsim.study.StudyAnswer of(dsqlsim.study.Study,dsqlsim.study.StudyStore,dsqlsim.scenario.Scenario,java.util.List<java.lang.String>) throws java.io.IOException
supr java.lang.Object
hfds DISTRIBUTIONS_MAX,NAMED,base,byPoint,failed,first,openLossPoints,result,runs,shown,study,violated,violatedPoints,warnings

CLSS public final dsqlsim.study.StudyFolder
fld public final static java.lang.String PLAN = "study.json"
intf dsqlsim.study.StudyStore
meth public boolean has(int)
meth public byte[] read(int) throws java.io.IOException
meth public dsqlsim.report.StudyPlan plan()
meth public static boolean isBegun(java.nio.file.Path)
meth public static dsqlsim.report.StudyPlan plan(java.lang.String) throws java.io.IOException
meth public static dsqlsim.report.StudyPlan read(java.nio.file.Path) throws java.io.IOException
meth public static dsqlsim.study.StudyFolder open(java.nio.file.Path,dsqlsim.report.StudyPlan) throws java.io.IOException
meth public static java.lang.String name(int)
meth public static java.lang.String text(dsqlsim.report.StudyPlan)
meth public static java.lang.String warning(dsqlsim.report.StudyPlan)
meth public static java.util.Optional<dsqlsim.study.Study> finishedByAnotherModel(java.nio.file.Path,dsqlsim.report.StudyPlan)
meth public static java.util.Optional<java.lang.String> refusal(dsqlsim.report.StudyPlan,dsqlsim.report.StudyPlan)
meth public static java.util.Optional<java.lang.String> refusal(java.nio.file.Path,dsqlsim.report.StudyPlan)
meth public void write(int,byte[]) throws java.io.IOException
supr java.lang.Object
hfds RUNS,folder,plan

CLSS public final dsqlsim.study.StudyRun
cons public init(int,int,long,java.util.List<dsqlsim.study.StudyRun$RunFinding>)
innr public final static RunFinding
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int point()
meth public int replication()
meth public java.util.List<dsqlsim.study.StudyRun$RunFinding> findings()
meth public long seed()
supr java.lang.Record
hfds FAILED,OPEN_LOSS,RPO,RTO,SETTLED,STATE,SUMMARY,VERDICT,findings,point,replication,seed

CLSS public final static dsqlsim.study.StudyRun$RunFinding
 outer dsqlsim.study.StudyRun
cons public init(java.lang.String,java.lang.Double,java.lang.String,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double value()
meth public java.lang.String found()
meth public java.lang.String metric()
meth public java.lang.String verdict()
supr java.lang.Record
hfds found,metric,value,verdict

CLSS public abstract interface dsqlsim.study.StudyStore
meth public abstract boolean has(int)
meth public abstract byte[] read(int) throws java.io.IOException
meth public abstract void write(int,byte[]) throws java.io.IOException
meth public static dsqlsim.study.StudyStore inMemory()

CLSS public final dsqlsim.study.StudyWork
cons public init(dsqlsim.study.Study,dsqlsim.study.StudyStore,int,int,java.util.function.DoubleConsumer) throws java.io.IOException
meth public int done()
meth public int runs()
meth public void run(dsqlsim.run.Workers) throws java.io.IOException,java.lang.InterruptedException
meth public void run(int) throws java.io.IOException,java.lang.InterruptedException
supr java.lang.Object
hfds done,due,failed,needed,open,progress,runs,store,study,underWay
hcls KeepingTask,OpenBatch

CLSS abstract interface dsqlsim.study.package-info

CLSS public final dsqlsim.surroundings.CacheGate
cons public init(dsqlsim.world.World,dsqlsim.surroundings.Datastore,dsqlsim.architecture.Gateway)
intf dsqlsim.architecture.Gateway
intf dsqlsim.txn.Observer
meth public void begin(dsqlsim.architecture.Connection)
meth public void close(dsqlsim.architecture.Connection)
meth public void commit(dsqlsim.architecture.Connection)
meth public void connect(dsqlsim.architecture.Connection)
meth public void ended(dsqlsim.txn.Attempt)
meth public void rollback(dsqlsim.architecture.Connection)
meth public void statement(dsqlsim.architecture.Connection,int)
supr java.lang.Object
hfds behind,datastore,newest,world
hcls Lookup

CLSS public final dsqlsim.surroundings.ClusterGate
cons public init(dsqlsim.world.World,dsqlsim.surroundings.Clusters,dsqlsim.architecture.Gateway,long)
intf dsqlsim.architecture.Gateway
meth public void begin(dsqlsim.architecture.Connection)
meth public void close(dsqlsim.architecture.Connection)
meth public void commit(dsqlsim.architecture.Connection)
meth public void connect(dsqlsim.architecture.Connection)
meth public void rollback(dsqlsim.architecture.Connection)
meth public void statement(dsqlsim.architecture.Connection,int)
supr java.lang.Object
hfds behind,clusters,refusal,waking,world

CLSS public final dsqlsim.surroundings.Clusters
cons public init(dsqlsim.world.World,dsqlsim.ledger.Settings,boolean[],boolean,java.util.function.BiConsumer<dsqlsim.surroundings.Order,java.lang.String>)
fld public final static java.util.List<java.lang.String> ACTIONS
innr public final static !enum ClusterState
meth public dsqlsim.surroundings.Clusters$ClusterState state(int)
meth public java.util.Optional<java.lang.String> operate(dsqlsim.surroundings.Order)
meth public long idleSinceNanos(long)
supr java.lang.Object
hfds all,draws,peered,refused,times,world
hcls Cluster,LifecycleTimes,OperationKinds

CLSS public final static !enum dsqlsim.surroundings.Clusters$ClusterState
 outer dsqlsim.surroundings.Clusters
fld public final static dsqlsim.surroundings.Clusters$ClusterState ABSENT
fld public final static dsqlsim.surroundings.Clusters$ClusterState ACTIVE
fld public final static dsqlsim.surroundings.Clusters$ClusterState CREATING
fld public final static dsqlsim.surroundings.Clusters$ClusterState DELETED
fld public final static dsqlsim.surroundings.Clusters$ClusterState DELETING
fld public final static dsqlsim.surroundings.Clusters$ClusterState IDLE
fld public final static dsqlsim.surroundings.Clusters$ClusterState INACTIVE
fld public final static dsqlsim.surroundings.Clusters$ClusterState PENDING_DELETE
fld public final static dsqlsim.surroundings.Clusters$ClusterState PENDING_SETUP
fld public final static dsqlsim.surroundings.Clusters$ClusterState UPDATING
meth public boolean serves()
meth public java.lang.String label()
meth public static dsqlsim.surroundings.Clusters$ClusterState valueOf(java.lang.String)
meth public static dsqlsim.surroundings.Clusters$ClusterState[] values()
supr java.lang.Enum<dsqlsim.surroundings.Clusters$ClusterState>
hfds serves

CLSS public final dsqlsim.surroundings.ControlApi
cons public init(dsqlsim.world.World,int,java.util.function.IntPredicate)
fld public final static java.lang.String ROLE = "control-api"
meth protected void onCrash()
meth protected void onRestart()
supr dsqlsim.surroundings.Inquiry$Respondent
hfds active

CLSS public final dsqlsim.surroundings.Datastore
cons public init(dsqlsim.world.World,dsqlsim.ledger.Settings,dsqlsim.surroundings.Datastore$CacheSpec)
innr public final static CacheSpec
meth public java.util.Optional<java.lang.String> promote(java.lang.String)
supr java.lang.Object
hfds clusters,draws,failover,key,lag,patience,primary,promotion,readTime,sites,ttl,world

CLSS public final static dsqlsim.surroundings.Datastore$CacheSpec
 outer dsqlsim.surroundings.Datastore
cons public init(java.lang.String,java.util.List<java.lang.String>)
fld public final static int SECONDARIES_MAX = 2
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String primary()
meth public java.util.List<java.lang.String> secondaries()
supr java.lang.Record
hfds primary,secondaries

CLSS public final dsqlsim.surroundings.HealthPage
cons public init(dsqlsim.world.World,int,dsqlsim.architecture.Gateway)
cons public init(dsqlsim.world.World,int,dsqlsim.architecture.Gateway,java.lang.String,dsqlsim.surroundings.HealthPage$ProbedApplication)
fld public final static java.lang.String ROLE = "health-page"
innr public abstract interface static ProbedApplication
meth protected void onCrash()
meth protected void onRestart()
meth public boolean outside()
supr dsqlsim.surroundings.Inquiry$Respondent
hfds ONE_READ,application,checks,gateway,open
hcls Check

CLSS public abstract interface static dsqlsim.surroundings.HealthPage$ProbedApplication
 outer dsqlsim.surroundings.HealthPage
meth public abstract boolean isServing()
meth public abstract dsqlsim.architecture.Connection probeConnection(long,dsqlsim.architecture.Client)
meth public abstract void probed(boolean)

CLSS public final dsqlsim.surroundings.Inquiry
innr public abstract interface static ProbeListener
innr public abstract static Respondent
innr public final static Patience
meth public static void ask(dsqlsim.world.World,dsqlsim.world.Node,dsqlsim.surroundings.Inquiry$Respondent,dsqlsim.surroundings.MonitorSpec$Probe,long,dsqlsim.surroundings.Inquiry$Patience,dsqlsim.surroundings.Inquiry$ProbeListener)
supr java.lang.Object
hfds answerWithin,asker,number,open,patience,probe,to,verdict,world
hcls ProbeAnswer,ProbeKinds,ProbeRequest,TakenOn,Word

CLSS public final static dsqlsim.surroundings.Inquiry$Patience
 outer dsqlsim.surroundings.Inquiry
cons public init(long,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long answeredNanos()
meth public long takenOnNanos()
supr java.lang.Record
hfds answeredNanos,takenOnNanos

CLSS public abstract interface static dsqlsim.surroundings.Inquiry$ProbeListener
 outer dsqlsim.surroundings.Inquiry
meth public abstract void found(boolean)

CLSS public abstract static dsqlsim.surroundings.Inquiry$Respondent
 outer dsqlsim.surroundings.Inquiry
cons protected init(dsqlsim.world.World,java.lang.String,int)
supr dsqlsim.world.Node

CLSS public final dsqlsim.surroundings.Monitor
cons public init(dsqlsim.world.World,dsqlsim.surroundings.MonitorSpec,dsqlsim.surroundings.Inquiry$Respondent,java.util.function.Consumer<dsqlsim.surroundings.Order>,java.util.function.Supplier<java.lang.String>)
fld public final static java.lang.String ROLE = "monitor"
meth protected void onCrash()
meth protected void onRestart()
meth public boolean approachesAlarm(boolean)
meth public long actsAtNanos()
meth public void begin()
supr dsqlsim.world.Node
hfds actsAtNanos,alarm,evaluation,function,inquiries,metric,occurrences,operator,probeFailed,running,runs,saidWithoutData,schedule,spec,state,watched
hcls MonitorKinds

CLSS public final dsqlsim.surroundings.MonitorSpec
cons public init(java.lang.String,java.lang.String,java.lang.String,dsqlsim.surroundings.MonitorSpec$Probe,long,dsqlsim.kernel.Distribution,int,long,long,long,java.util.List<java.lang.String>,dsqlsim.surroundings.MonitorSpec$AlarmSpec,dsqlsim.kernel.Distribution,dsqlsim.kernel.Distribution,dsqlsim.surroundings.Order)
innr public final static !enum Probe
innr public final static AlarmSpec
meth public boolean alarmSeesMetric()
meth public dsqlsim.kernel.Distribution lateness()
meth public dsqlsim.kernel.Distribution notification()
meth public dsqlsim.kernel.Distribution reaction()
meth public dsqlsim.surroundings.MonitorSpec$AlarmSpec alarm()
meth public dsqlsim.surroundings.MonitorSpec$Probe probe()
meth public dsqlsim.surroundings.Order order()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int tries()
meth public java.lang.String name()
meth public java.lang.String region()
meth public java.lang.String watches()
meth public java.util.List<java.lang.String> defects()
meth public java.util.List<java.lang.String> dimensions()
meth public long backoffNanos()
meth public long everyNanos()
meth public long functionTimeoutNanos()
meth public long probeTimeoutNanos()
supr java.lang.Record
hfds alarm,backoffNanos,dimensions,everyNanos,functionTimeoutNanos,lateness,name,notification,order,probe,probeTimeoutNanos,reaction,region,tries,watches

CLSS public final static dsqlsim.surroundings.MonitorSpec$AlarmSpec
 outer dsqlsim.surroundings.MonitorSpec
cons public init(long,int,int,dsqlsim.surroundings.MonitorSpec$AlarmSpec$Missing,dsqlsim.surroundings.MonitorSpec$AlarmSpec$Statistic,java.util.List<java.lang.String>,long,long)
cons public init(long,int,int,dsqlsim.surroundings.MonitorSpec$AlarmSpec$Missing,dsqlsim.surroundings.MonitorSpec$AlarmSpec$Statistic,java.util.List<java.lang.String>,long,long,int)
innr public final static !enum Missing
innr public final static !enum Statistic
meth public dsqlsim.surroundings.MonitorSpec$AlarmSpec$Missing missing()
meth public dsqlsim.surroundings.MonitorSpec$AlarmSpec$Statistic statistic()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int breaching()
meth public int extraPeriods()
meth public int of()
meth public int range()
meth public java.util.List<java.lang.String> dimensions()
meth public long delayNanos()
meth public long evaluationNanos()
meth public long periodNanos()
supr java.lang.Record
hfds breaching,delayNanos,dimensions,evaluationNanos,extraPeriods,missing,of,periodNanos,statistic

CLSS public final static !enum dsqlsim.surroundings.MonitorSpec$AlarmSpec$Missing
 outer dsqlsim.surroundings.MonitorSpec$AlarmSpec
fld public final static dsqlsim.surroundings.MonitorSpec$AlarmSpec$Missing BREACHING
fld public final static dsqlsim.surroundings.MonitorSpec$AlarmSpec$Missing IGNORE
fld public final static dsqlsim.surroundings.MonitorSpec$AlarmSpec$Missing MISSING
fld public final static dsqlsim.surroundings.MonitorSpec$AlarmSpec$Missing NOT_BREACHING
meth public static dsqlsim.surroundings.MonitorSpec$AlarmSpec$Missing valueOf(java.lang.String)
meth public static dsqlsim.surroundings.MonitorSpec$AlarmSpec$Missing[] values()
supr java.lang.Enum<dsqlsim.surroundings.MonitorSpec$AlarmSpec$Missing>

CLSS public final static !enum dsqlsim.surroundings.MonitorSpec$AlarmSpec$Statistic
 outer dsqlsim.surroundings.MonitorSpec$AlarmSpec
fld public final static dsqlsim.surroundings.MonitorSpec$AlarmSpec$Statistic AVERAGE
fld public final static dsqlsim.surroundings.MonitorSpec$AlarmSpec$Statistic MAXIMUM
fld public final static dsqlsim.surroundings.MonitorSpec$AlarmSpec$Statistic MINIMUM
meth public static dsqlsim.surroundings.MonitorSpec$AlarmSpec$Statistic valueOf(java.lang.String)
meth public static dsqlsim.surroundings.MonitorSpec$AlarmSpec$Statistic[] values()
supr java.lang.Enum<dsqlsim.surroundings.MonitorSpec$AlarmSpec$Statistic>

CLSS public final static !enum dsqlsim.surroundings.MonitorSpec$Probe
 outer dsqlsim.surroundings.MonitorSpec
fld public final static dsqlsim.surroundings.MonitorSpec$Probe CONNECT
fld public final static dsqlsim.surroundings.MonitorSpec$Probe CONTROL_PLANE
fld public final static dsqlsim.surroundings.MonitorSpec$Probe READ
meth public java.lang.String word()
meth public static dsqlsim.surroundings.MonitorSpec$Probe of(java.lang.String)
meth public static dsqlsim.surroundings.MonitorSpec$Probe valueOf(java.lang.String)
meth public static dsqlsim.surroundings.MonitorSpec$Probe[] values()
meth public static java.util.List<java.lang.String> words()
supr java.lang.Enum<dsqlsim.surroundings.MonitorSpec$Probe>

CLSS public final dsqlsim.surroundings.Order
cons public init(java.lang.String,java.util.Map<java.lang.String,java.lang.String>)
fld public final static java.lang.String REGION = "region"
innr public final static ScheduledOrder
meth public boolean resizes()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public java.lang.String action()
meth public java.lang.String region()
meth public java.lang.String toString()
meth public java.util.Map<java.lang.String,java.lang.String> parameters()
supr java.lang.Record
hfds action,parameters

CLSS public final static dsqlsim.surroundings.Order$ScheduledOrder
 outer dsqlsim.surroundings.Order
cons public init(long,dsqlsim.surroundings.Order,int)
cons public init(long,dsqlsim.surroundings.Order,int,java.lang.String,java.lang.String,long)
meth public dsqlsim.surroundings.Order order()
meth public dsqlsim.surroundings.Order$ScheduledOrder with(dsqlsim.surroundings.Order)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int line()
meth public java.lang.String after()
meth public java.lang.String id()
meth public long atNanos()
meth public long delayNanos()
supr java.lang.Record
hfds after,atNanos,delayNanos,id,line,order

CLSS public final dsqlsim.surroundings.Route53
cons public init(dsqlsim.world.World,dsqlsim.ledger.Settings,dsqlsim.surroundings.Inquiry$Respondent[],boolean[])
cons public init(dsqlsim.world.World,dsqlsim.ledger.Settings,dsqlsim.surroundings.Inquiry$Respondent[],boolean[],java.lang.String,dsqlsim.surroundings.Route53$HealthListener)
innr public abstract interface static HealthListener
meth public int answer(int[])
meth public int weightedAnswer(int[],java.util.List<java.lang.Integer>,double)
meth public int[] byLatency(int,int[])
meth public java.lang.Runnable keepAnswers(boolean[])
meth public java.lang.Runnable suspendChecks(boolean[])
meth public static int[] failover(int,int[])
meth public void begin()
meth public void takeOut(int,boolean)
supr java.lang.Object
hfds MISSED_MAX,checked,checkers,healthyShare,interval,listener,pages,patience,prefix,probe,propagation,propagationKey,servers,stale,suspended,takenOut,threshold,world
hcls HealthChecker

CLSS public abstract interface static dsqlsim.surroundings.Route53$HealthListener
 outer dsqlsim.surroundings.Route53
meth public abstract void published(int,boolean)

CLSS abstract interface dsqlsim.surroundings.package-info

CLSS public final !enum dsqlsim.trace.Breakpoint
fld public final static dsqlsim.trace.Breakpoint ABORT
fld public final static dsqlsim.trace.Breakpoint EVICTION
fld public final static dsqlsim.trace.Breakpoint FAILURE
fld public final static dsqlsim.trace.Breakpoint FAULT
fld public final static dsqlsim.trace.Breakpoint HEALED
fld public final static dsqlsim.trace.Breakpoint LEADER
fld public final static dsqlsim.trace.Breakpoint LOST_MESSAGE
fld public final static dsqlsim.trace.Breakpoint SPLIT
fld public final static dsqlsim.trace.Breakpoint WAIT
fld public final static dsqlsim.trace.Breakpoint WRITE
meth public boolean before()
meth public java.lang.String label()
meth public java.lang.String words()
meth public static dsqlsim.trace.Breakpoint valueOf(java.lang.String)
meth public static dsqlsim.trace.Breakpoint[] values()
meth public static java.util.Optional<dsqlsim.trace.Breakpoint> find(java.lang.String)
supr java.lang.Enum<dsqlsim.trace.Breakpoint>
hfds before,words

CLSS public final dsqlsim.trace.BreakpointSearch
cons public init(dsqlsim.trace.Breakpoint,long,long)
intf dsqlsim.trace.Tracer
meth public boolean done()
meth public long event()
meth public long transaction()
meth public void attach(dsqlsim.world.World,dsqlsim.trace.Tracer$Labels)
meth public void delivered(dsqlsim.world.Message<?>)
meth public void ended(dsqlsim.txn.Attempt)
meth public void finished(long,dsqlsim.txn.Attempt,boolean,int)
meth public void finishedWithoutAttempt(long,int,int,dsqlsim.txn.Plan,long,long)
meth public void healed(int,long)
meth public void held(dsqlsim.world.Message<?>)
meth public void injected(int,long)
meth public void leads(int,int,long,long)
meth public void lost(dsqlsim.world.Message<?>)
meth public void members(long,int,long,long)
meth public void noted(java.lang.String,java.lang.String,java.lang.String,long)
meth public void offered(int,int,long,dsqlsim.txn.Plan,long)
meth public void sent(dsqlsim.txn.Attempt)
meth public void sent(dsqlsim.world.Message<?>,long)
supr java.lang.Object
hfds ARRIVALS_NANOS,LONG_NANOS,WATCHED_NANOS,after,at,event,firstOfferedAfter,leaders,notBefore,open,subject,suspects,transaction,wanted,world
hcls Unfinished

CLSS public final dsqlsim.trace.ChromeTrace
meth public static void write(dsqlsim.trace.Recording,java.io.OutputStream) throws java.io.IOException
supr java.lang.Object
hfds FAULTS,SLICE_NANOS,WORKLOADS,json,recording
hcls MessageEnd

CLSS public final dsqlsim.trace.FollowedTransaction
cons public init(long)
innr public final static Flight
innr public final static Happening
intf dsqlsim.trace.Tracer
meth public boolean begun()
meth public boolean noted()
meth public boolean over()
meth public final void attach(dsqlsim.world.World,dsqlsim.trace.Tracer$Labels)
meth public final void delivered(dsqlsim.world.Message<?>)
meth public final void held(dsqlsim.world.Message<?>)
meth public final void lost(dsqlsim.world.Message<?>)
meth public java.lang.String outcome()
meth public java.lang.String title()
meth public java.util.List<dsqlsim.trace.FollowedTransaction$Flight> flights()
meth public java.util.List<dsqlsim.trace.FollowedTransaction$Happening> take()
meth public java.util.List<java.lang.String> waits(java.util.function.BiFunction<dsqlsim.world.Node,dsqlsim.txn.Attempt,java.util.Optional<java.lang.String>>)
meth public java.util.Map<java.lang.String,java.lang.Integer> traffic()
meth public void appended(int,long,long,long,long,int[],long)
meth public void delivered(int,int,long,long,long,int[],long)
meth public void ended(dsqlsim.txn.Attempt)
meth public void finished(long,dsqlsim.txn.Attempt,boolean,int)
meth public void finishedWithoutAttempt(long,int,int,dsqlsim.txn.Plan,long,long)
meth public void healed(int,long)
meth public void injected(int,long)
meth public void leads(int,int,long,long)
meth public void members(long,int,long,long)
meth public void noted(java.lang.String,java.lang.String,java.lang.String,long)
meth public void offered(int,int,long,dsqlsim.txn.Plan,long)
meth public void sent(dsqlsim.world.Message<?>,long)
meth public void started(dsqlsim.txn.Attempt)
meth public void takeDownEverything(boolean)
supr java.lang.Object
hfds AFTER_NANOS,A_ROW,CHAIN_MAX,everything,finishedAt,flying,happened,lastError,open,plan,rival,title,tries,wanted

CLSS public final static dsqlsim.trace.FollowedTransaction$Flight
 outer dsqlsim.trace.FollowedTransaction
cons public init(int,int,java.lang.String,double,boolean)
meth public boolean held()
meth public double sinceSeconds()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int from()
meth public int to()
meth public java.lang.String name()
supr java.lang.Record
hfds from,held,name,sinceSeconds,to

CLSS public final static dsqlsim.trace.FollowedTransaction$Happening
 outer dsqlsim.trace.FollowedTransaction
cons public init(java.lang.String,int,int)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int from()
meth public int to()
meth public java.lang.String text()
supr java.lang.Record
hfds from,text,to

CLSS public final dsqlsim.trace.Lens
cons public init(long,int)
intf dsqlsim.trace.Tracer
meth public final void attach(dsqlsim.world.World,dsqlsim.trace.Tracer$Labels)
meth public final void delivered(dsqlsim.world.Message<?>)
meth public final void held(dsqlsim.world.Message<?>)
meth public final void lost(dsqlsim.world.Message<?>)
meth public java.util.List<dsqlsim.report.Exemplar> exemplars()
meth public void appended(int,long,long,long,long,int[],long)
meth public void commitWaited(int,long,long,long)
meth public void delivered(int,int,long,long,long,int[],long)
meth public void ended(dsqlsim.txn.Attempt)
meth public void injected(int,long)
meth public void leads(int,int,long,long)
meth public void lockWaited(int,long,long)
meth public void readWaited(int,long,long)
meth public void sent(dsqlsim.world.Message<?>,long)
meth public void started(dsqlsim.txn.Attempt)
supr java.lang.Object
hfds HOPS_MAX,choice,justWaited,leaders,open,waitedAt
hcls Exemplars,OpenAttempts

CLSS public final dsqlsim.trace.Recording
cons public init(long,long)
fld public final static int MESSAGES_MAX = 200000
intf dsqlsim.trace.Tracer
meth public boolean full()
meth public double endSeconds()
meth public final void attach(dsqlsim.world.World,dsqlsim.trace.Tracer$Labels)
meth public final void delivered(dsqlsim.world.Message<?>)
meth public final void held(dsqlsim.world.Message<?>)
meth public final void lost(dsqlsim.world.Message<?>)
meth public int messages()
meth public void ended(dsqlsim.txn.Attempt)
meth public void happened(java.lang.String,int,int,long,long)
meth public void healed(int,long)
meth public void injected(int,long)
meth public void sent(dsqlsim.world.Message<?>,long)
supr java.lang.Object
hfds about,attempts,faults,faulty,from,full,happenings,hops,lastAt,moments,to
hcls FaultPeriod,HopMoment,NodeEvent

CLSS public final dsqlsim.trace.ShiVizLog
fld public final static java.lang.String PATTERN
meth public static void write(dsqlsim.trace.Recording,java.io.OutputStream) throws java.io.IOException
supr java.lang.Object
hfds carried,clocks

CLSS public abstract interface dsqlsim.trace.Tracer
innr public final static Labels
innr public final static Tracers
intf dsqlsim.txn.Observer
intf dsqlsim.world.World$Traffic
meth public abstract void attach(dsqlsim.world.World,dsqlsim.trace.Tracer$Labels)

CLSS public final static dsqlsim.trace.Tracer$Labels
 outer dsqlsim.trace.Tracer
cons public init(java.util.List<java.lang.String>,java.util.List<java.lang.String>,java.util.function.IntFunction<java.lang.String>)
cons public init(java.util.List<java.lang.String>,java.util.List<java.lang.String>,java.util.function.IntFunction<java.lang.String>,boolean)
meth public boolean dsql()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<java.lang.String> faults()
meth public java.util.List<java.lang.String> workloads()
meth public java.util.function.IntFunction<java.lang.String> rows()
supr java.lang.Record
hfds dsql,faults,rows,workloads

CLSS public final static dsqlsim.trace.Tracer$Tracers
 outer dsqlsim.trace.Tracer
cons public init(java.util.List<dsqlsim.trace.Tracer>)
intf dsqlsim.world.World$Traffic
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.trace.Tracer> all()
meth public void delivered(dsqlsim.world.Message<?>)
meth public void held(dsqlsim.world.Message<?>)
meth public void lost(dsqlsim.world.Message<?>)
meth public void sent(dsqlsim.world.Message<?>,long)
supr java.lang.Record
hfds all

CLSS abstract interface dsqlsim.trace.package-info

CLSS public final dsqlsim.txn.Attempt
cons public init(long,dsqlsim.txn.Plan,int,int,long,long)
fld public boolean abortInjected
fld public boolean autocommit
fld public boolean beginsWithStatement
fld public boolean gotBrokenConnection
fld public boolean overCapacity
fld public boolean refusedAsReadOnly
fld public boolean validation
fld public boolean validationTimedOut
fld public boolean waitedForReader
fld public boolean wrongData
fld public dsqlsim.txn.Outcome outcome
fld public dsqlsim.txn.Plan plan
fld public final dsqlsim.txn.Version[] read
fld public final int number
fld public final int region
fld public final long id
fld public final long offeredAt
fld public final long startedAt
fld public int answered
fld public int answeredBy
fld public int cacheClient
fld public int cluster
fld public int conflictAccess
fld public int endpoint
fld public int journal
fld public long beganAt
fld public long commit
fld public long commitSentAt
fld public long connection
fld public long endedAt
fld public long sequence
fld public long start
fld public long timedOutAt
fld public long winner
meth public boolean isReadOnlyError(dsqlsim.txn.Outcome)
meth public boolean wasRead(int)
meth public void lostAt(int,long)
meth public void lostOn(int,long)
supr java.lang.Object

CLSS public final !enum dsqlsim.txn.Incident
fld public final static dsqlsim.txn.Incident CACHE_LOST_UPDATES
fld public final static dsqlsim.txn.Incident CACHE_STALE_READS
fld public final static dsqlsim.txn.Incident CAUSAL_INVERSIONS
fld public final static dsqlsim.txn.Incident CONFLICTS
fld public final static dsqlsim.txn.Incident LOST_UPDATES
fld public final static dsqlsim.txn.Incident UNNOTICED_CONFLICTS
meth public java.lang.String label()
meth public java.lang.String meaning()
meth public static dsqlsim.txn.Incident valueOf(java.lang.String)
meth public static dsqlsim.txn.Incident[] values()
supr java.lang.Enum<dsqlsim.txn.Incident>
hfds meaning

CLSS public abstract interface dsqlsim.txn.Observer
meth public void abandoned(long,int,long)
meth public void acknowledged(int,long,long)
meth public void answered(dsqlsim.txn.Attempt,dsqlsim.txn.Operation,long,long)
meth public void appended(int,long,long,long,long,int[],long)
meth public void applied(long,long)
meth public void became(java.lang.String,java.lang.String,java.lang.String,java.lang.String,int,long)
meth public void broke(java.lang.String,java.lang.String,long,long,long)
meth public void cacheRead(int,boolean,long)
meth public void catalogChanged(long)
meth public void clockLied(int,long,long)
meth public void commitWaited(int,long,long,long)
meth public void connected(int,int,int,long,long,long,boolean)
meth public void connecting(int,int,int,long,long)
meth public void counted(dsqlsim.txn.Incident,int,long)
meth public void delivered(int,int,long,long,long,int[],long)
meth public void ended(dsqlsim.txn.Attempt)
meth public void finished(long,dsqlsim.txn.Attempt,boolean,int)
meth public void finishedWithoutAttempt(long,int,int,dsqlsim.txn.Plan,long,long)
meth public void happened(java.lang.String,int,int,long,long)
meth public void healed(int,long)
meth public void held(java.lang.String,long)
meth public void inherited(int,long,long,long,long,int[],long)
meth public void injected(int,long)
meth public void journal(int,int,int)
meth public void leads(int,int,long,long)
meth public void lockWaited(int,long,long)
meth public void lost(long)
meth public void members(long,int,long,long)
meth public void noted(java.lang.String,java.lang.String,java.lang.String,long)
meth public void offered(int,int,long,dsqlsim.txn.Plan,long)
meth public void promised(int,int,long,long)
meth public void queued(java.lang.String,long,long)
meth public void readWaited(int,long,long)
meth public void refused(long,int,dsqlsim.txn.Outcome,long,long)
meth public void released(int,long,long)
meth public void replicated(int,long,long)
meth public void restored(int,int,long,long)
meth public void saturated(java.lang.String,int,long,long)
meth public void sent(dsqlsim.txn.Attempt)
meth public void started(dsqlsim.txn.Attempt)
meth public void stored(int,int,long,long,long)
meth public void turnedAway(long)
meth public void waitInterrupted(java.lang.String,int,long,long)

CLSS public final !enum dsqlsim.txn.Operation
fld public final static dsqlsim.txn.Operation BEGIN
fld public final static dsqlsim.txn.Operation COMMIT
fld public final static dsqlsim.txn.Operation READ
fld public final static dsqlsim.txn.Operation STATEMENT
fld public final static dsqlsim.txn.Operation TRANSACTION
meth public java.lang.String label()
meth public static dsqlsim.txn.Operation valueOf(java.lang.String)
meth public static dsqlsim.txn.Operation[] values()
supr java.lang.Enum<dsqlsim.txn.Operation>

CLSS public final !enum dsqlsim.txn.Outcome
fld public final static dsqlsim.txn.Outcome ABORTED_DEADLOCK
fld public final static dsqlsim.txn.Outcome ABORTED_LIMIT
fld public final static dsqlsim.txn.Outcome ABORTED_OCC_CATALOG
fld public final static dsqlsim.txn.Outcome ABORTED_OCC_DATA
fld public final static dsqlsim.txn.Outcome ABORTED_SNAPSHOT_TOO_OLD
fld public final static dsqlsim.txn.Outcome COMMITTED
fld public final static dsqlsim.txn.Outcome FAILED_CONNECTION
fld public final static dsqlsim.txn.Outcome FAILED_TIMEOUT
fld public final static dsqlsim.txn.Outcome FAILED_UNAVAILABLE
fld public final static dsqlsim.txn.Outcome FAILED_UNDEFINED_TABLE
fld public final static dsqlsim.txn.Outcome UNKNOWN
meth public boolean aborted()
meth public boolean failed()
meth public java.lang.String label()
meth public static dsqlsim.txn.Outcome valueOf(java.lang.String)
meth public static dsqlsim.txn.Outcome[] values()
supr java.lang.Enum<dsqlsim.txn.Outcome>
hfds aborted

CLSS public final dsqlsim.txn.Plan
cons public init(int,int,int[],int,int,boolean,int,long)
fld public final boolean blind
fld public final int exclusiveFrom
fld public final int forUpdate
fld public final int keySharesEnd
fld public final int kind
fld public final int newFrom
fld public final int reads
fld public final int statements
fld public final int workload
fld public final int[] rows
fld public final long workNanos
meth public boolean claimsRows()
meth public boolean fetches(int)
meth public boolean hasSteps()
meth public boolean isRead(int)
meth public boolean needsWriter()
meth public boolean readOnly()
meth public boolean writesIn(int)
meth public dsqlsim.txn.RowMode mode(int)
meth public dsqlsim.txn.Verb verb(int)
meth public int accesses()
meth public int claimingAccess(int)
meth public int firstAccess(int)
meth public int from(int)
meth public int index(int)
meth public int indexOf(int)
meth public int limitedWrites()
meth public int statementOf(int)
meth public int step(int)
meth public int to(int)
meth public int writes()
meth public int writesBeyond(int,int)
meth public long pauseBefore(int)
supr java.lang.Object
hfds order
hcls AccessOrder

CLSS public final dsqlsim.txn.PlanBuilder
cons public init()
meth public dsqlsim.txn.Plan build(int,int)
meth public dsqlsim.txn.PlanBuilder access(int,dsqlsim.txn.Verb)
meth public dsqlsim.txn.PlanBuilder access(int,dsqlsim.txn.Verb,boolean)
meth public dsqlsim.txn.PlanBuilder insertNew(int,boolean)
meth public dsqlsim.txn.PlanBuilder pause(long)
meth public dsqlsim.txn.PlanBuilder statement(int)
supr java.lang.Object
hfds EXCLUSIVE,GROUPS,INDEX_ENTRY,KEY_SHARE,NEW,NEW_ROWS,WRITTEN,accessCount,ends,firstAccesses,flags,groupEnds,paused,pauses,pendingPause,positions,rowCount,rows,slots,slotsUsed,statementCount,steps,verbs

CLSS public abstract interface dsqlsim.txn.RestoredCluster
innr public final static !enum Damage
innr public final static Rollback
meth public abstract boolean holds(int,long)
meth public abstract dsqlsim.txn.RestoredCluster$Damage damage(int)
meth public abstract java.util.List<dsqlsim.txn.RestoredCluster$Rollback> rollbacks()

CLSS public final static !enum dsqlsim.txn.RestoredCluster$Damage
 outer dsqlsim.txn.RestoredCluster
fld public final static dsqlsim.txn.RestoredCluster$Damage LASTING
fld public final static dsqlsim.txn.RestoredCluster$Damage NONE
fld public final static dsqlsim.txn.RestoredCluster$Damage RESTORING
meth public static dsqlsim.txn.RestoredCluster$Damage valueOf(java.lang.String)
meth public static dsqlsim.txn.RestoredCluster$Damage[] values()
supr java.lang.Enum<dsqlsim.txn.RestoredCluster$Damage>

CLSS public final static dsqlsim.txn.RestoredCluster$Rollback
 outer dsqlsim.txn.RestoredCluster
cons public init(int,long,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int fault()
meth public long pointNanos()
meth public long repointedNanos()
supr java.lang.Record
hfds fault,pointNanos,repointedNanos

CLSS public final !enum dsqlsim.txn.RowMode
fld public final static dsqlsim.txn.RowMode EXCLUSIVE
fld public final static dsqlsim.txn.RowMode KEY_SHARE
fld public final static dsqlsim.txn.RowMode NONE
fld public final static dsqlsim.txn.RowMode UPDATE
meth public boolean conflictsWith(dsqlsim.txn.RowMode)
meth public static dsqlsim.txn.RowMode valueOf(java.lang.String)
meth public static dsqlsim.txn.RowMode[] values()
supr java.lang.Enum<dsqlsim.txn.RowMode>

CLSS public final dsqlsim.txn.RowVersions
cons public init()
meth public dsqlsim.txn.RowVersions copy()
meth public dsqlsim.txn.Version asOf(int,long)
meth public dsqlsim.txn.Version newest(int)
meth public void add(int,dsqlsim.txn.Version,long)
supr java.lang.Object
hfds DIRECTORY,DIRECTORY_BITS,PAGE,PAGE_BITS,count,directories,head,replacing

CLSS public final dsqlsim.txn.SqlStates
fld public final static java.lang.String READ_ONLY = "25006"
fld public final static java.lang.String READ_ONLY_CAUSE = "read-only"
meth public static java.lang.String describe(dsqlsim.txn.Attempt,dsqlsim.txn.Outcome,boolean)
meth public static java.lang.String describe(dsqlsim.txn.Outcome,boolean)
meth public static java.lang.String dsqlCode(dsqlsim.txn.Outcome)
meth public static java.lang.String of(dsqlsim.txn.Outcome,boolean)
supr java.lang.Object

CLSS public abstract interface dsqlsim.txn.Survivors
innr public abstract interface static Copy
innr public abstract interface static CopyTable
innr public final static !enum Found
meth public abstract boolean retains(int,long)
meth public abstract dsqlsim.txn.Survivors$Found find(long,int,long,long)
meth public java.util.List<dsqlsim.txn.Survivors$Copy> copies()
meth public java.util.Optional<java.lang.Boolean> hasWorkingCopy()
meth public void diverged(java.util.function.LongConsumer)

CLSS public abstract interface static dsqlsim.txn.Survivors$Copy
 outer dsqlsim.txn.Survivors
meth public abstract boolean has(int)
meth public abstract boolean serves()
meth public abstract dsqlsim.txn.Survivors$CopyTable table()
meth public abstract dsqlsim.txn.Version asOf(int,long)
meth public abstract int region()
meth public abstract java.lang.String name()
meth public abstract long watermark()

CLSS public abstract interface static dsqlsim.txn.Survivors$CopyTable
 outer dsqlsim.txn.Survivors
meth public abstract boolean has(int)
meth public abstract long lastCommitOf(int)
meth public abstract long lastWriterOf(int)
meth public abstract void forget(int)

CLSS public final static !enum dsqlsim.txn.Survivors$Found
 outer dsqlsim.txn.Survivors
fld public final static dsqlsim.txn.Survivors$Found LOST
fld public final static dsqlsim.txn.Survivors$Found PRESENT
fld public final static dsqlsim.txn.Survivors$Found UNAVAILABLE
meth public static dsqlsim.txn.Survivors$Found valueOf(java.lang.String)
meth public static dsqlsim.txn.Survivors$Found[] values()
supr java.lang.Enum<dsqlsim.txn.Survivors$Found>

CLSS public final !enum dsqlsim.txn.Verb
fld public final static dsqlsim.txn.Verb DELETE
fld public final static dsqlsim.txn.Verb INSERT
fld public final static dsqlsim.txn.Verb LOCK
fld public final static dsqlsim.txn.Verb READ
fld public final static dsqlsim.txn.Verb REFERENCES
fld public final static dsqlsim.txn.Verb UPDATE
meth public boolean writes()
meth public dsqlsim.txn.RowMode mode()
meth public java.lang.String label()
meth public static dsqlsim.txn.Verb valueOf(java.lang.String)
meth public static dsqlsim.txn.Verb[] values()
supr java.lang.Enum<dsqlsim.txn.Verb>
hfds mode,writes

CLSS public dsqlsim.txn.Version
cons public init(long,long,dsqlsim.txn.Version)
fld public dsqlsim.txn.Version previous
fld public final long timestamp
fld public final long writer
meth public final dsqlsim.txn.RowMode mode()
meth public static dsqlsim.txn.Version exclusive(long,long,dsqlsim.txn.Version)
supr java.lang.Object
hcls ExclusiveVersion

CLSS abstract interface dsqlsim.txn.package-info

CLSS public final dsqlsim.validate.Campaign
cons public init(boolean,long,int)
meth public dsqlsim.validate.Case$CaseOutcome run(dsqlsim.validate.Case) throws java.lang.InterruptedException
meth public java.util.Optional<dsqlsim.report.FaultResult$RecoveryRange> range(dsqlsim.validate.Case,dsqlsim.validate.Case$Measure) throws java.lang.InterruptedException
supr java.lang.Object
hfds DOWNTIME,JSON,LISTED_VALUES,full,seed,threads

CLSS public final dsqlsim.validate.Case
cons public init(java.lang.String,java.lang.String,java.lang.String,dsqlsim.validate.Case$NumberOrigin,java.lang.String,java.util.Map<java.lang.String,java.util.List<java.lang.String>>,java.lang.String,java.util.Map<java.lang.String,java.lang.String>,long,dsqlsim.validate.Case$Small,java.util.List<dsqlsim.validate.Case$Measure>)
innr public final static !enum NumberOrigin
innr public final static CaseOutcome
innr public final static Measure
innr public final static Small
meth public boolean isNamed(java.lang.String)
meth public dsqlsim.validate.Case$NumberOrigin kind()
meth public dsqlsim.validate.Case$Small small()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String bench()
meth public java.lang.String id()
meth public java.lang.String scenario()
meth public java.lang.String source()
meth public java.lang.String title()
meth public java.util.List<dsqlsim.validate.Case$Measure> measures()
meth public java.util.Map<java.lang.String,java.lang.String> with()
meth public java.util.Map<java.lang.String,java.util.List<java.lang.String>> runs()
meth public long n()
meth public static java.util.List<dsqlsim.validate.Case> all()
supr java.lang.Record
hfds RESOURCE,bench,id,kind,measures,n,runs,scenario,small,source,title,with
hcls Digits

CLSS public final static dsqlsim.validate.Case$CaseOutcome
 outer dsqlsim.validate.Case
cons public init(dsqlsim.validate.Case,double,java.util.List<dsqlsim.validate.Case$CaseOutcome$MeasuredNumber>)
innr public final static MeasuredNumber
meth public boolean holds()
meth public double shrink()
meth public dsqlsim.validate.Case of()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.validate.Case$CaseOutcome$MeasuredNumber> found()
supr java.lang.Record
hfds found,of,shrink

CLSS public final static dsqlsim.validate.Case$CaseOutcome$MeasuredNumber
 outer dsqlsim.validate.Case$CaseOutcome
cons public init(dsqlsim.validate.Case$Measure,java.lang.Double,boolean)
meth public boolean holds()
meth public dsqlsim.validate.Case$Measure measure()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double value()
meth public java.lang.String shown()
supr java.lang.Record
hfds holds,measure,value

CLSS public final static dsqlsim.validate.Case$Measure
 outer dsqlsim.validate.Case
cons public init(java.lang.String,java.lang.String,java.lang.String,java.lang.String,java.lang.String,java.lang.String,java.lang.Double,double,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.Double,java.lang.String)
meth public double minus()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Double above()
meth public java.lang.Double exactly()
meth public java.lang.Double expected()
meth public java.lang.Double from()
meth public java.lang.Double to()
meth public java.lang.Double within()
meth public java.lang.String allowance(double)
meth public java.lang.String at()
meth public java.lang.String expectation()
meth public java.lang.String over()
meth public java.lang.String overRun()
meth public java.lang.String run()
meth public java.lang.String shown()
meth public java.lang.String unit()
meth public java.lang.String what()
supr java.lang.Record
hfds above,at,exactly,expected,from,minus,over,overRun,run,shown,to,unit,what,within

CLSS public final static !enum dsqlsim.validate.Case$NumberOrigin
 outer dsqlsim.validate.Case
fld public final static dsqlsim.validate.Case$NumberOrigin CALIBRATION
fld public final static dsqlsim.validate.Case$NumberOrigin ETCD
fld public final static dsqlsim.validate.Case$NumberOrigin FIELD
fld public final static dsqlsim.validate.Case$NumberOrigin FIELD_FITTED
fld public final static dsqlsim.validate.Case$NumberOrigin PREDICTION
fld public final static dsqlsim.validate.Case$NumberOrigin PUBLICATION
fld public final static dsqlsim.validate.Case$NumberOrigin THEORY
meth public static dsqlsim.validate.Case$NumberOrigin valueOf(java.lang.String)
meth public static dsqlsim.validate.Case$NumberOrigin[] values()
supr java.lang.Enum<dsqlsim.validate.Case$NumberOrigin>

CLSS public final static dsqlsim.validate.Case$Small
 outer dsqlsim.validate.Case
cons public init(double,java.util.List<java.lang.String>)
meth public double shrink()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<java.lang.String> set()
supr java.lang.Record
hfds set,shrink

CLSS public final dsqlsim.validate.ValidationMarkdown
meth public static java.lang.String render(dsqlsim.validate.ValidationRecord)
supr java.lang.Object
hfds INTRODUCTION,KINDS,NEUTRAL_SHARE,NONE,QUORUM_LOG,UNBIASED,of,page,seeds
hcls Remains

CLSS public final dsqlsim.validate.ValidationPage
innr public final static ValidationTable
meth public static java.lang.String render(dsqlsim.validate.ValidationPage$ValidationTable) throws java.lang.InterruptedException
supr java.lang.Object

CLSS public final static dsqlsim.validate.ValidationPage$ValidationTable
 outer dsqlsim.validate.ValidationPage
cons public init(java.util.List<dsqlsim.validate.Case$CaseOutcome>,boolean,long)
meth public boolean full()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.report.ValidationReport$ValidationRow> rows()
meth public java.util.List<dsqlsim.validate.Case$CaseOutcome> outcomes()
meth public long seed()
meth public static java.util.List<dsqlsim.report.ValidationReport$ValidationRow> rows(dsqlsim.validate.Case$CaseOutcome,boolean,long,java.lang.Double)
supr java.lang.Record
hfds full,outcomes,seed

CLSS public final dsqlsim.validate.ValidationRecord
cons public init(java.util.List<dsqlsim.validate.Case>)
meth public java.lang.String text()
meth public java.util.List<dsqlsim.report.ValidationReport$ValidationRow> rows()
meth public void addAll(java.nio.file.Path) throws java.io.IOException
meth public void addAll(java.util.List<dsqlsim.report.ValidationReport$ValidationRow>)
meth public void addJson(java.lang.String) throws java.io.IOException
supr java.lang.Object
hfds FORMER_LABELS,JSON,numbers
hcls Measured,ResultPath

CLSS abstract interface dsqlsim.validate.package-info

CLSS public final dsqlsim.workload.ApplicationSpec
cons public init(boolean,java.lang.String,double,long,dsqlsim.workload.ApplicationSpec$SwitchKind,boolean,dsqlsim.kernel.Distribution,boolean)
cons public init(boolean,java.lang.String,double,long,dsqlsim.workload.ApplicationSpec$SwitchKind,boolean,dsqlsim.kernel.Distribution,boolean,boolean)
fld public final static dsqlsim.workload.ApplicationSpec EXTERNAL
innr public final static !enum SwitchKind
meth public boolean deepProbe()
meth public boolean external()
meth public boolean ownEndpoint()
meth public boolean scaleFirst()
meth public double capacity()
meth public dsqlsim.kernel.Distribution decision()
meth public dsqlsim.workload.ApplicationSpec$SwitchKind switchKind()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String standby()
meth public long scaleUpNanos()
supr java.lang.Record
hfds capacity,decision,deepProbe,external,ownEndpoint,scaleFirst,scaleUpNanos,standby,switchKind

CLSS public final static !enum dsqlsim.workload.ApplicationSpec$SwitchKind
 outer dsqlsim.workload.ApplicationSpec
fld public final static dsqlsim.workload.ApplicationSpec$SwitchKind ACCELERATOR
fld public final static dsqlsim.workload.ApplicationSpec$SwitchKind DNS
fld public final static dsqlsim.workload.ApplicationSpec$SwitchKind OPERATOR
meth public static dsqlsim.workload.ApplicationSpec$SwitchKind valueOf(java.lang.String)
meth public static dsqlsim.workload.ApplicationSpec$SwitchKind[] values()
supr java.lang.Enum<dsqlsim.workload.ApplicationSpec$SwitchKind>

CLSS public abstract interface dsqlsim.workload.ArrivalsSpec
innr public final static Closed
innr public final static OpenLoop
innr public final static Schedule
innr public final static Scheduled

CLSS public final static dsqlsim.workload.ArrivalsSpec$Closed
 outer dsqlsim.workload.ArrivalsSpec
cons public init(int,dsqlsim.kernel.Distribution)
fld public final static int COUNT_MAX = 1000000
intf dsqlsim.workload.ArrivalsSpec
meth public dsqlsim.kernel.Distribution think()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int count()
supr java.lang.Record
hfds count,think

CLSS public final static dsqlsim.workload.ArrivalsSpec$OpenLoop
 outer dsqlsim.workload.ArrivalsSpec
cons public init(double)
intf dsqlsim.workload.ArrivalsSpec
meth public double ratePerSecond()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
supr java.lang.Record
hfds ratePerSecond

CLSS public final static dsqlsim.workload.ArrivalsSpec$Schedule
 outer dsqlsim.workload.ArrivalsSpec
cons public init(java.util.List<dsqlsim.workload.ArrivalsSpec$Scheduled>)
fld public final static int COUNT_MAX = 1000000
intf dsqlsim.workload.ArrivalsSpec
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.workload.ArrivalsSpec$Scheduled> transactions()
meth public java.util.List<dsqlsim.workload.WorkloadSpec$TransactionSpec> specs()
supr java.lang.Record
hfds transactions

CLSS public final static dsqlsim.workload.ArrivalsSpec$Scheduled
 outer dsqlsim.workload.ArrivalsSpec
cons public init(long,int,dsqlsim.workload.WorkloadSpec$TransactionSpec,java.util.List<java.lang.Integer>)
fld public final static int BY_TIME = -1
meth public dsqlsim.workload.WorkloadSpec$TransactionSpec what()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int number()
meth public java.util.List<java.lang.Integer> rows()
meth public long atNanos()
supr java.lang.Record
hfds atNanos,number,rows,what

CLSS public final dsqlsim.workload.Backoff
cons public init(dsqlsim.workload.RetrySpec$BackoffLaw)
meth public long nanos(int,long,long)
supr java.lang.Object
hfds spec

CLSS public final dsqlsim.workload.ClientSpec
cons public init(java.util.List<java.lang.String>,dsqlsim.workload.RetrySpec,dsqlsim.workload.WorkloadSpec$ConnectionsSpec)
fld public final static dsqlsim.workload.ClientSpec DEFAULT
meth public boolean beginsWithStatement()
meth public dsqlsim.workload.RetrySpec retry()
meth public dsqlsim.workload.WorkloadSpec$ConnectionsSpec connections()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<java.lang.String> libraries()
supr java.lang.Record
hfds beginsWithStatement,connections,libraries,poolOrigin,retry

CLSS public final dsqlsim.workload.Clients
innr public abstract interface static NameResolver
meth public boolean hangs(java.lang.String)
meth public boolean holdStaleConnections()
meth public int connections(java.lang.String)
meth public int kindOf(long)
meth public java.lang.Runnable hotKeys(java.lang.String,double,int)
meth public java.lang.Runnable hotKeys(java.lang.String,java.lang.String,double,int)
meth public java.lang.Runnable scaleLoad(java.lang.String,double)
meth public java.util.List<dsqlsim.architecture.Connection> openConnections(java.lang.String)
meth public java.util.List<java.lang.String> assumptions()
meth public java.util.List<java.lang.String> names()
meth public java.util.List<java.lang.String> warnings()
meth public java.util.function.IntPredicate rowsOf(java.lang.String)
meth public long attempts()
meth public long brokenUntilNanos(java.lang.String)
meth public long fingerprint()
meth public long offered()
meth public long open()
meth public long triesHomeAtNanos()
meth public static dsqlsim.workload.Clients start(dsqlsim.kernel.Simulation,dsqlsim.architecture.Gateway,dsqlsim.txn.Observer,java.util.List<dsqlsim.workload.WorkloadSpec>,dsqlsim.workload.Keyspace,dsqlsim.world.Geography,java.util.function.IntUnaryOperator,java.util.function.IntFunction<dsqlsim.workload.Clients$NameResolver>,dsqlsim.ledger.PlantedBug)
meth public static java.util.List<dsqlsim.txn.Plan> samplePlans(java.util.List<dsqlsim.workload.WorkloadSpec>,int,int,int,int)
meth public static java.util.List<java.util.List<dsqlsim.txn.Plan>> samplePlans(java.util.List<dsqlsim.workload.WorkloadSpec>,int,int)
meth public void keepWarm(long)
meth public void scalePools(int,double)
meth public void stopOffering()
meth public void throttle(double)
meth public void whenAttempts(long,long,java.lang.Runnable)
supr java.lang.Object
hfds attempts,attemptsCountFrom,attemptsWanted,keyspace,names,simulation,whenAttemptsReached,workloads

CLSS public abstract interface static dsqlsim.workload.Clients$NameResolver
 outer dsqlsim.workload.Clients
 anno 0 java.lang.FunctionalInterface()
meth public abstract int answer()
meth public int weightedAnswer(double)

CLSS public final dsqlsim.workload.Ids
fld public final static int WORKLOADS_MAX = 4096
meth public static int workloadOf(long)
meth public static long serialOf(long)
meth public static long transactionOf(long)
supr java.lang.Object
hfds SERIAL_BITS,TRY_BITS

CLSS public final dsqlsim.workload.Keyspace
innr public final static KeyTable
meth public dsqlsim.workload.Keyspace$KeyTable table(java.lang.String)
meth public int rows()
meth public int tableOf(int)
meth public java.lang.String label(int)
meth public java.util.List<dsqlsim.workload.Keyspace$KeyTable> tables()
meth public java.util.List<dsqlsim.workload.TableSpec> specs()
meth public java.util.List<java.lang.Long> keyOf(int)
meth public static dsqlsim.workload.Keyspace of(java.util.List<dsqlsim.workload.WorkloadSpec>)
meth public static java.util.List<java.lang.String> names(java.util.List<dsqlsim.workload.WorkloadSpec>)
supr java.lang.Object
hfds BLOCK,bases,blockEnd,declaredWithKey,nextBlock,nextNewRow,rows,specs,tableOfBlock,tables

CLSS public final static dsqlsim.workload.Keyspace$KeyTable
 outer dsqlsim.workload.Keyspace
cons public init(java.lang.String,int,int)
meth public boolean contains(int)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int base()
meth public int rows()
meth public java.lang.String name()
supr java.lang.Record
hfds base,name,rows

CLSS public final dsqlsim.workload.PoolPolicy
cons public init(boolean,boolean,long,long)
cons public init(boolean,boolean,long,long,long,boolean,boolean)
fld public final static dsqlsim.workload.PoolPolicy DEFAULT
fld public final static long NETWORK = 0
fld public final static long TCP = 924600000000
meth public boolean assumesReconnect()
meth public boolean keepsBroken()
meth public boolean keepsReadOnly()
meth public boolean keptFull()
meth public boolean lifo()
meth public dsqlsim.workload.PoolPolicy closingIdleAfter(long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long deadAfterNanos()
meth public long idleNanos()
meth public long validationNanos()
supr java.lang.Record
hfds assumesReconnect,deadAfterNanos,idleNanos,keepsReadOnly,keptFull,lifo,repair,validationNanos

CLSS public final dsqlsim.workload.RetrySpec
cons public init(int,dsqlsim.workload.RetrySpec$BackoffLaw,dsqlsim.workload.RetrySpec$RetryTokens,boolean)
cons public init(int,dsqlsim.workload.RetrySpec$BackoffLaw,dsqlsim.workload.RetrySpec$RetryTokens,boolean,boolean)
fld public final static dsqlsim.workload.RetrySpec DEFAULT
fld public final static dsqlsim.workload.RetrySpec NEVER
fld public final static int UNLIMITED = 65535
innr public abstract interface static BackoffLaw
innr public final static !enum Jitter
innr public final static Delay
innr public final static ExponentialBackoff
innr public final static RetryTokens
meth public boolean conflictsOnly()
meth public boolean retryUnknown()
meth public dsqlsim.workload.RetrySpec$BackoffLaw backoff()
meth public dsqlsim.workload.RetrySpec$RetryTokens bucket()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int attempts()
supr java.lang.Record
hfds attempts,backoff,bucket,conflictsOnly,retryUnknown

CLSS public abstract interface static dsqlsim.workload.RetrySpec$BackoffLaw
 outer dsqlsim.workload.RetrySpec

CLSS public final static dsqlsim.workload.RetrySpec$Delay
 outer dsqlsim.workload.RetrySpec
cons public init(dsqlsim.kernel.Distribution)
intf dsqlsim.workload.RetrySpec$BackoffLaw
meth public dsqlsim.kernel.Distribution delay()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
supr java.lang.Record
hfds delay

CLSS public final static dsqlsim.workload.RetrySpec$ExponentialBackoff
 outer dsqlsim.workload.RetrySpec
cons public init(long,long,dsqlsim.workload.RetrySpec$Jitter)
cons public init(long,long,dsqlsim.workload.RetrySpec$Jitter,double)
fld public final static double DEFAULT_JITTER_SHARE = 0.25
intf dsqlsim.workload.RetrySpec$BackoffLaw
meth public double jitterShare()
meth public dsqlsim.workload.RetrySpec$Jitter jitter()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long baseNanos()
meth public long capNanos()
supr java.lang.Record
hfds baseNanos,capNanos,jitter,jitterShare

CLSS public final static !enum dsqlsim.workload.RetrySpec$Jitter
 outer dsqlsim.workload.RetrySpec
fld public final static dsqlsim.workload.RetrySpec$Jitter ADDITIVE
fld public final static dsqlsim.workload.RetrySpec$Jitter DECORRELATED
fld public final static dsqlsim.workload.RetrySpec$Jitter EQUAL
fld public final static dsqlsim.workload.RetrySpec$Jitter FULL
fld public final static dsqlsim.workload.RetrySpec$Jitter NONE
meth public static dsqlsim.workload.RetrySpec$Jitter valueOf(java.lang.String)
meth public static dsqlsim.workload.RetrySpec$Jitter[] values()
supr java.lang.Enum<dsqlsim.workload.RetrySpec$Jitter>

CLSS public final static dsqlsim.workload.RetrySpec$RetryTokens
 outer dsqlsim.workload.RetrySpec
cons public init(double,double,double)
meth public double capacity()
meth public double refillPerSecond()
meth public double refillPerSuccess()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
supr java.lang.Record
hfds capacity,refillPerSecond,refillPerSuccess

CLSS public final dsqlsim.workload.RoutingSpec
cons public init(java.lang.String,java.util.List<java.lang.String>,dsqlsim.workload.RoutingSpec$By,dsqlsim.workload.RoutingSpec$Reads,int,long,dsqlsim.workload.RoutingSpec$Policy,long)
cons public init(java.lang.String,java.util.List<java.lang.String>,dsqlsim.workload.RoutingSpec$By,dsqlsim.workload.RoutingSpec$Reads,int,long,dsqlsim.workload.RoutingSpec$Policy,long,java.util.List<java.lang.Integer>)
fld public final static int DEFAULT_FAILURES = 3
fld public final static long DEFAULT_DNS_TTL_NANOS = 60000000000
fld public final static long DEFAULT_RETRY_HOME_AFTER_NANOS = 10000000000
innr public final static !enum By
innr public final static !enum Policy
innr public final static !enum Reads
meth public dsqlsim.workload.RoutingSpec toOnly(java.lang.String)
meth public dsqlsim.workload.RoutingSpec$By by()
meth public dsqlsim.workload.RoutingSpec$Policy policy()
meth public dsqlsim.workload.RoutingSpec$Reads reads()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int failures()
meth public java.lang.String home()
meth public java.util.List<java.lang.Integer> weights()
meth public java.util.List<java.lang.String> failover()
meth public long dnsTtlNanos()
meth public long retryHomeAfterNanos()
meth public static dsqlsim.workload.RoutingSpec only(java.lang.String)
meth public static dsqlsim.workload.RoutingSpec to(java.lang.String,java.util.List<java.lang.String>,dsqlsim.workload.RoutingSpec$By)
supr java.lang.Record
hfds by,dnsTtlNanos,failover,failures,home,policy,reads,retryHomeAfterNanos,weights

CLSS public final static !enum dsqlsim.workload.RoutingSpec$By
 outer dsqlsim.workload.RoutingSpec
fld public final static dsqlsim.workload.RoutingSpec$By CLIENT
fld public final static dsqlsim.workload.RoutingSpec$By DNS
meth public static dsqlsim.workload.RoutingSpec$By valueOf(java.lang.String)
meth public static dsqlsim.workload.RoutingSpec$By[] values()
supr java.lang.Enum<dsqlsim.workload.RoutingSpec$By>

CLSS public final static !enum dsqlsim.workload.RoutingSpec$Policy
 outer dsqlsim.workload.RoutingSpec
fld public final static dsqlsim.workload.RoutingSpec$Policy FAILOVER
fld public final static dsqlsim.workload.RoutingSpec$Policy LATENCY
fld public final static dsqlsim.workload.RoutingSpec$Policy WEIGHTED
meth public static dsqlsim.workload.RoutingSpec$Policy valueOf(java.lang.String)
meth public static dsqlsim.workload.RoutingSpec$Policy[] values()
supr java.lang.Enum<dsqlsim.workload.RoutingSpec$Policy>

CLSS public final static !enum dsqlsim.workload.RoutingSpec$Reads
 outer dsqlsim.workload.RoutingSpec
fld public final static dsqlsim.workload.RoutingSpec$Reads READER
fld public final static dsqlsim.workload.RoutingSpec$Reads WRITER
meth public static dsqlsim.workload.RoutingSpec$Reads valueOf(java.lang.String)
meth public static dsqlsim.workload.RoutingSpec$Reads[] values()
supr java.lang.Enum<dsqlsim.workload.RoutingSpec$Reads>

CLSS public final dsqlsim.workload.Script
cons public init(java.util.List<dsqlsim.workload.Script$Binding>,java.util.List<dsqlsim.workload.Script$StepSpec>,int)
cons public init(java.util.List<dsqlsim.workload.Script$Binding>,java.util.List<dsqlsim.workload.Script$StepSpec>,int,dsqlsim.workload.Script$BurstSpec)
fld public final static java.lang.String CLIENT_ID = "client_id"
innr public final static Binding
innr public final static BurstSpec
innr public final static KeyPart
innr public final static RowReference
innr public final static StepSpec
meth public dsqlsim.workload.Script$BurstSpec burst()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int limitedWritesMax()
meth public java.util.List<dsqlsim.workload.Script$Binding> let()
meth public java.util.List<dsqlsim.workload.Script$StepSpec> steps()
supr java.lang.Record
hfds burst,let,limitedWritesMax,steps

CLSS public final static dsqlsim.workload.Script$Binding
 outer dsqlsim.workload.Script
cons public init(java.lang.String,dsqlsim.expression.Expression)
meth public dsqlsim.expression.Expression value()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String name()
supr java.lang.Record
hfds name,value

CLSS public final static dsqlsim.workload.Script$BurstSpec
 outer dsqlsim.workload.Script
cons public init(double,long)
meth public double size()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long gapNanos()
supr java.lang.Record
hfds gapNanos,size

CLSS public final static dsqlsim.workload.Script$KeyPart
 outer dsqlsim.workload.Script
cons public init(dsqlsim.expression.Expression,dsqlsim.expression.Expression)
meth public dsqlsim.expression.Expression from()
meth public dsqlsim.expression.Expression to()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
supr java.lang.Record
hfds from,to

CLSS public final static dsqlsim.workload.Script$RowReference
 outer dsqlsim.workload.Script
cons public init(dsqlsim.txn.Verb,dsqlsim.workload.TableSpec,java.util.List<dsqlsim.workload.Script$KeyPart>)
meth public dsqlsim.txn.Verb verb()
meth public dsqlsim.workload.TableSpec table()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.workload.Script$KeyPart> key()
supr java.lang.Record
hfds key,table,verb

CLSS public final static dsqlsim.workload.Script$StepSpec
 outer dsqlsim.workload.Script
cons public init(dsqlsim.expression.Expression,dsqlsim.expression.Expression,dsqlsim.kernel.Distribution,java.util.List<dsqlsim.workload.Script$RowReference>)
cons public init(dsqlsim.expression.Expression,dsqlsim.expression.Expression,dsqlsim.kernel.Distribution,java.util.List<dsqlsim.workload.Script$RowReference>,dsqlsim.expression.Expression)
meth public dsqlsim.expression.Expression batch()
meth public dsqlsim.expression.Expression times()
meth public dsqlsim.expression.Expression when()
meth public dsqlsim.kernel.Distribution work()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dsqlsim.workload.Script$RowReference> rows()
supr java.lang.Record
hfds batch,rows,times,when,work

CLSS public final dsqlsim.workload.TableSpec
cons public init(java.lang.String,java.util.List<dsqlsim.workload.TableSpec$KeyRange>,java.lang.String)
fld public final static int ROWS_MAX = 2000000000
innr public final static KeyRange
meth public boolean hasKey()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String indexOf()
meth public java.lang.String name()
meth public java.util.List<dsqlsim.workload.TableSpec$KeyRange> key()
meth public java.util.List<java.lang.Long> keyOf(int)
meth public long rows()
supr java.lang.Record
hfds indexOf,key,name

CLSS public final static dsqlsim.workload.TableSpec$KeyRange
 outer dsqlsim.workload.TableSpec
cons public init(long,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public java.lang.String toString()
meth public long max()
meth public long min()
meth public long size()
supr java.lang.Record
hfds max,min

CLSS public final dsqlsim.workload.WorkloadSpec
cons public init(java.lang.String,java.lang.String,dsqlsim.workload.ArrivalsSpec,java.util.List<dsqlsim.workload.WorkloadSpec$TransactionSpec>,dsqlsim.workload.WorkloadSpec$KeysSpec,dsqlsim.workload.RetrySpec,long,long,dsqlsim.workload.WorkloadSpec$ConnectionsSpec,dsqlsim.workload.RoutingSpec)
cons public init(java.lang.String,java.lang.String,dsqlsim.workload.ArrivalsSpec,java.util.List<dsqlsim.workload.WorkloadSpec$TransactionSpec>,dsqlsim.workload.WorkloadSpec$KeysSpec,dsqlsim.workload.RetrySpec,long,long,dsqlsim.workload.WorkloadSpec$ConnectionsSpec,dsqlsim.workload.RoutingSpec,java.util.List<dsqlsim.workload.TableSpec>)
cons public init(java.lang.String,java.lang.String,dsqlsim.workload.ArrivalsSpec,java.util.List<dsqlsim.workload.WorkloadSpec$TransactionSpec>,dsqlsim.workload.WorkloadSpec$KeysSpec,dsqlsim.workload.RetrySpec,long,long,dsqlsim.workload.WorkloadSpec$ConnectionsSpec,dsqlsim.workload.RoutingSpec,java.util.List<dsqlsim.workload.TableSpec>,boolean)
cons public init(java.lang.String,java.lang.String,dsqlsim.workload.ArrivalsSpec,java.util.List<dsqlsim.workload.WorkloadSpec$TransactionSpec>,dsqlsim.workload.WorkloadSpec$KeysSpec,dsqlsim.workload.RetrySpec,long,long,dsqlsim.workload.WorkloadSpec$ConnectionsSpec,dsqlsim.workload.RoutingSpec,java.util.List<dsqlsim.workload.TableSpec>,boolean,dsqlsim.workload.ClientSpec)
cons public init(java.lang.String,java.lang.String,dsqlsim.workload.ArrivalsSpec,java.util.List<dsqlsim.workload.WorkloadSpec$TransactionSpec>,dsqlsim.workload.WorkloadSpec$KeysSpec,dsqlsim.workload.RetrySpec,long,long,dsqlsim.workload.WorkloadSpec$ConnectionsSpec,dsqlsim.workload.RoutingSpec,java.util.List<dsqlsim.workload.TableSpec>,boolean,dsqlsim.workload.ClientSpec,java.lang.String)
cons public init(java.lang.String,java.lang.String,dsqlsim.workload.ArrivalsSpec,java.util.List<dsqlsim.workload.WorkloadSpec$TransactionSpec>,dsqlsim.workload.WorkloadSpec$KeysSpec,dsqlsim.workload.RetrySpec,long,long,dsqlsim.workload.WorkloadSpec$ConnectionsSpec,dsqlsim.workload.RoutingSpec,java.util.List<dsqlsim.workload.TableSpec>,boolean,dsqlsim.workload.ClientSpec,java.lang.String,dsqlsim.workload.ApplicationSpec)
fld public final static long NONE = 9223372036854775807
innr public final static ConnectionsSpec
innr public final static KeysSpec
innr public final static TransactionSpec
meth public boolean autocommit()
meth public boolean hosted()
meth public boolean runsOutside(java.lang.String)
meth public boolean usesKeys()
meth public dsqlsim.workload.ApplicationSpec application()
meth public dsqlsim.workload.ArrivalsSpec arrivals()
meth public dsqlsim.workload.ClientSpec client()
meth public dsqlsim.workload.RetrySpec retry()
meth public dsqlsim.workload.RoutingSpec routing()
meth public dsqlsim.workload.WorkloadSpec atStandby(boolean)
meth public dsqlsim.workload.WorkloadSpec routed(dsqlsim.workload.RoutingSpec)
meth public dsqlsim.workload.WorkloadSpec withApplication(dsqlsim.workload.ApplicationSpec)
meth public dsqlsim.workload.WorkloadSpec withLoad(dsqlsim.workload.ArrivalsSpec,java.util.List<dsqlsim.workload.WorkloadSpec$TransactionSpec>,dsqlsim.workload.WorkloadSpec$KeysSpec,dsqlsim.workload.RetrySpec,dsqlsim.workload.WorkloadSpec$ConnectionsSpec)
meth public dsqlsim.workload.WorkloadSpec$ConnectionsSpec connections()
meth public dsqlsim.workload.WorkloadSpec$KeysSpec keys()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int rowsMax()
meth public java.lang.String name()
meth public java.lang.String region()
meth public java.lang.String zone()
meth public java.util.List<dsqlsim.workload.TableSpec> tables()
meth public java.util.List<dsqlsim.workload.WorkloadSpec$TransactionSpec> transactions()
meth public java.util.List<java.lang.String> keyedTablesUsed()
meth public long deadlineNanos()
meth public long timeoutNanos()
supr java.lang.Record
hfds application,arrivals,autocommit,client,connections,deadlineNanos,keys,name,region,retry,routing,tables,timeoutNanos,transactions,zone

CLSS public final static dsqlsim.workload.WorkloadSpec$ConnectionsSpec
 outer dsqlsim.workload.WorkloadSpec
cons public init(int,long,double,long,long)
cons public init(int,long,double,long,long,dsqlsim.workload.PoolPolicy)
fld public final static dsqlsim.workload.WorkloadSpec$ConnectionsSpec DEFAULT
fld public final static dsqlsim.workload.WorkloadSpec$ConnectionsSpec UNLIMITED
fld public final static int POOL_MAX = 524288
meth public double maxAgeJitter()
meth public dsqlsim.workload.PoolPolicy policy()
meth public dsqlsim.workload.WorkloadSpec$ConnectionsSpec sized(int)
meth public dsqlsim.workload.WorkloadSpec$ConnectionsSpec waitingFor(long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int pool()
meth public long connectTimeoutNanos()
meth public long maxAgeNanos()
meth public long waitNanos()
supr java.lang.Record
hfds connectTimeoutNanos,maxAgeJitter,maxAgeNanos,policy,pool,waitNanos

CLSS public final static dsqlsim.workload.WorkloadSpec$KeysSpec
 outer dsqlsim.workload.WorkloadSpec
cons public init(java.lang.String,int,dsqlsim.workload.WorkloadSpec$KeysSpec$KeyLaw,double,double,int)
fld public final static double DEFAULT_HOT_FRACTION = 0.2
fld public final static double DEFAULT_HOT_SHARE = 0.8
fld public final static double DEFAULT_SKEW = 0.99
fld public final static dsqlsim.workload.WorkloadSpec$KeysSpec DEFAULT
innr public final static !enum KeyLaw
meth public double hotShare()
meth public double skew()
meth public dsqlsim.workload.WorkloadSpec$KeysSpec$KeyLaw kind()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int hotKeys()
meth public int space()
meth public java.lang.String table()
meth public static dsqlsim.workload.WorkloadSpec$KeysSpec hotspot(java.lang.String,int,double,int)
meth public static dsqlsim.workload.WorkloadSpec$KeysSpec uniform(java.lang.String,int)
meth public static dsqlsim.workload.WorkloadSpec$KeysSpec zipf(java.lang.String,int,double)
supr java.lang.Record
hfds hotKeys,hotShare,kind,skew,space,table

CLSS public final static !enum dsqlsim.workload.WorkloadSpec$KeysSpec$KeyLaw
 outer dsqlsim.workload.WorkloadSpec$KeysSpec
fld public final static dsqlsim.workload.WorkloadSpec$KeysSpec$KeyLaw HOTSPOT
fld public final static dsqlsim.workload.WorkloadSpec$KeysSpec$KeyLaw UNIFORM
fld public final static dsqlsim.workload.WorkloadSpec$KeysSpec$KeyLaw ZIPF
meth public static dsqlsim.workload.WorkloadSpec$KeysSpec$KeyLaw valueOf(java.lang.String)
meth public static dsqlsim.workload.WorkloadSpec$KeysSpec$KeyLaw[] values()
supr java.lang.Enum<dsqlsim.workload.WorkloadSpec$KeysSpec$KeyLaw>

CLSS public final static dsqlsim.workload.WorkloadSpec$TransactionSpec
 outer dsqlsim.workload.WorkloadSpec
cons public init(java.lang.String,double,int,int,int,boolean,dsqlsim.kernel.Distribution,int,int)
cons public init(java.lang.String,double,int,int,int,boolean,dsqlsim.kernel.Distribution,int,int,dsqlsim.workload.Script)
meth public boolean blind()
meth public double weight()
meth public dsqlsim.kernel.Distribution work()
meth public dsqlsim.workload.Script script()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int forUpdate()
meth public int reads()
meth public int rows()
meth public int shards()
meth public int statements()
meth public int writes()
meth public java.lang.String name()
meth public static dsqlsim.workload.WorkloadSpec$TransactionSpec of(java.lang.String,int,int)
supr java.lang.Record
hfds blind,forUpdate,name,reads,script,shards,statements,weight,work,writes

CLSS abstract interface dsqlsim.workload.package-info

CLSS public final dsqlsim.world.Clock
cons public init(dsqlsim.world.Clock$ClockSetting,long)
cons public init(dsqlsim.world.Clock$ClockSetting,long,long)
fld public final static long APART_NANOS = 1000000000
innr public final static !enum ClockStatus
innr public final static ClockSetting
meth public boolean usable()
meth public dsqlsim.world.Clock$ClockStatus status()
meth public long bound()
meth public long earliest()
meth public long error()
meth public long latest()
meth public long untilEarliestExceeds(long)
meth public long voidAtNanos()
meth public void attach(dsqlsim.kernel.Simulation)
meth public void disrupt()
meth public void drift(double)
meth public void lie(long)
meth public void loseSync()
meth public void regainSync()
meth public void step(long)
meth public void undisrupt()
supr java.lang.Object
hfds bound,disruptHolds,disruption,extraDriftFrom,extraDriftOffset,extraDriftPpm,frozenSync,heldBound,heldBounds,lie,lostAt,lostHolds,offset,phase,readAt,setting,simulation,stepAt,stepOffset,synchronizedAt

CLSS public final static dsqlsim.world.Clock$ClockSetting
 outer dsqlsim.world.Clock
cons public init(long,long,double,double,long,long,long,long,long)
meth public double driftBoundPpm()
meth public double driftPpm()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long bound()
meth public long freeRunningAfter()
meth public long offset()
meth public long sawtoothEvery()
meth public long sawtoothGrowthPerSecond()
meth public long syncInterval()
meth public long voidAfter()
supr java.lang.Record
hfds bound,driftBoundPpm,driftPpm,freeRunningAfter,offset,sawtoothEvery,sawtoothGrowthPerSecond,syncInterval,voidAfter

CLSS public final static !enum dsqlsim.world.Clock$ClockStatus
 outer dsqlsim.world.Clock
fld public final static dsqlsim.world.Clock$ClockStatus DISRUPTED
fld public final static dsqlsim.world.Clock$ClockStatus FREE_RUNNING
fld public final static dsqlsim.world.Clock$ClockStatus SYNCHRONIZED
fld public final static dsqlsim.world.Clock$ClockStatus UNKNOWN
meth public static dsqlsim.world.Clock$ClockStatus valueOf(java.lang.String)
meth public static dsqlsim.world.Clock$ClockStatus[] values()
supr java.lang.Enum<dsqlsim.world.Clock$ClockStatus>

CLSS public final dsqlsim.world.Geography
cons public init(java.util.List<dsqlsim.world.Geography$Region>,int)
innr public final static Region
meth public boolean isFullRegion(java.lang.String)
meth public boolean isZone(java.lang.String)
meth public dsqlsim.world.Geography home()
meth public dsqlsim.world.Geography withWitness(java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int fullRegions()
meth public int regionIndex(java.lang.String)
meth public int witness()
meth public int zones(int)
meth public java.lang.String regionName(int)
meth public java.lang.String witnessName()
meth public java.lang.String zoneName(int,int)
meth public java.util.List<dsqlsim.world.Geography$Region> regions()
meth public java.util.List<java.lang.String> failureDomains()
meth public java.util.List<java.lang.String> fullRegionNames()
meth public java.util.List<java.lang.String> placeNames()
meth public java.util.List<java.lang.String> regionNames()
meth public java.util.List<java.lang.String> zoneNames(java.lang.String)
meth public java.util.Optional<java.lang.String> regionOf(java.lang.String)
meth public static dsqlsim.world.Geography of(java.util.List<dsqlsim.world.Geography$Region>,java.lang.String)
supr java.lang.Record
hfds regions,witness

CLSS public final static dsqlsim.world.Geography$Region
 outer dsqlsim.world.Geography
cons public init(java.lang.String,java.util.List<java.lang.String>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String name()
meth public java.util.List<java.lang.String> zones()
meth public static dsqlsim.world.Geography$Region of(java.lang.String,int)
supr java.lang.Record
hfds name,zones

CLSS public final dsqlsim.world.Join
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
cons public init(dsqlsim.world.World)
meth public void expect(int,long)
meth public void schedule(dsqlsim.world.Message<?>,long)
supr java.lang.Object
hfds lastArrival,lastRank,missing,until,world

CLSS public abstract interface dsqlsim.world.LinkRule
meth public abstract boolean matches(dsqlsim.world.Node,dsqlsim.world.Node)
meth public boolean cuts()
meth public boolean datagrams()
meth public double duplicate()
meth public double loss()
meth public double share()
meth public long addedDelay(long)
meth public long endsAt()
meth public long flowKey()
meth public void noteUse()

CLSS public abstract dsqlsim.world.Message<%0 extends dsqlsim.world.Node>
cons public init()
fld protected {dsqlsim.world.Message%0} to
meth protected abstract long identity()
meth protected abstract void deliver()
meth protected boolean ephemeral()
meth protected boolean implicit()
meth protected boolean needsDisk()
meth protected final boolean routine()
meth protected final dsqlsim.world.Node from()
meth protected final int node()
meth protected final void fire()
meth protected java.lang.Object flow()
meth protected void brokeOff()
meth protected void describe(dsqlsim.world.Subject)
meth protected void schedule(dsqlsim.world.World,long)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public final boolean wasRetransmitted()
meth public final dsqlsim.world.Node receiver()
meth public final dsqlsim.world.Node sender()
meth public final void retain()
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
supr dsqlsim.kernel.Event
hfds departAt,fromDrops,link,recycler,resentAt,retransmitted,toIncarnation,traceNote
hcls Duplicate

CLSS public abstract interface dsqlsim.world.NetworkLatency
meth public abstract dsqlsim.kernel.Distribution oneWay(dsqlsim.world.Node,dsqlsim.world.Node)
meth public abstract dsqlsim.kernel.Distribution tail()
meth public abstract long connectionTimeout()
meth public boolean heartbeatsApart()
meth public int connectRoundTrips()
meth public long distanceNanos(dsqlsim.world.Node,dsqlsim.world.Node)

CLSS public abstract dsqlsim.world.Node
cons protected init(dsqlsim.world.World,java.lang.String,java.lang.String,int,int,int)
fld protected final dsqlsim.world.World world
fld protected final long randomKey
fld public final dsqlsim.world.Clock clock
fld public final int id
fld public final int region
fld public final int shard
fld public final int zone
fld public final java.lang.String name
fld public final java.lang.String role
meth protected abstract void onCrash()
meth protected abstract void onRestart()
meth protected final long doneAt(dsqlsim.kernel.Station,long)
meth protected final long doneAt(dsqlsim.kernel.Station,long,long)
meth protected final long slowed(long)
meth protected final void dropUnsent()
meth protected java.lang.String queueName()
meth protected void onHoldsChanged()
meth public boolean awaitsDeadClient()
meth public boolean failsWithPlace()
meth public boolean isSilent()
meth public boolean isSpare()
meth public boolean outside()
meth public boolean runsApplication()
meth public final boolean deferred(dsqlsim.kernel.Event)
meth public final boolean deferredByDisk(dsqlsim.kernel.Event)
meth public final boolean diskStalled()
meth public final boolean isReplaceable()
meth public final boolean lostPower()
meth public final boolean paused()
meth public final boolean up()
meth public final int incarnation()
meth public final java.lang.String toString()
meth public final long slowedOnDisk(long)
supr java.lang.Object
hfds backlog,diskBacklog,diskHolds,downHolds,droppedAt,drops,hostHolds,incarnation,links,lostPower,moves,pauseHolds,pausedAt,slowdowns

CLSS public final dsqlsim.world.Slowdown
cons public init(double,boolean,long)
meth public boolean diskOnly()
meth public double factor()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long endsAt()
supr java.lang.Record
hfds diskOnly,endsAt,factor

CLSS public final dsqlsim.world.Subject
cons public init()
meth public boolean redirects()
meth public dsqlsim.world.Subject attempt(long)
meth public dsqlsim.world.Subject called(java.lang.String)
meth public dsqlsim.world.Subject entries(int,long,long)
meth public dsqlsim.world.Subject redirecting()
meth public dsqlsim.world.Subject says(java.lang.String)
meth public int journal()
meth public int size()
meth public java.lang.String error(dsqlsim.txn.Attempt,dsqlsim.txn.Outcome)
meth public java.lang.String error(dsqlsim.txn.Outcome)
meth public java.lang.String name()
meth public java.lang.String words()
meth public long attempt(int)
meth public long firstEntry()
meth public long lastEntry()
meth public void read(dsqlsim.world.Message<?>)
meth public void useDsqlCodes(boolean)
supr java.lang.Object
hfds attempts,dsqlCodes,first,journal,last,name,redirects,size,words

CLSS public final dsqlsim.world.Timer
cons public init(dsqlsim.world.Node,int,java.lang.Runnable)
meth protected boolean routine()
meth protected int kind()
meth protected int node()
meth protected void fire()
meth public boolean isSet()
meth public long dueNanos()
meth public static dsqlsim.world.Timer routine(dsqlsim.world.Node,int,java.lang.Runnable)
meth public void cancel()
meth public void ensure(long)
meth public void set(long)
supr dsqlsim.kernel.Event
hfds action,dueNanos,incarnation,kind,node,routine,set

CLSS public final dsqlsim.world.World
cons public init(dsqlsim.kernel.Simulation,dsqlsim.world.Geography,dsqlsim.world.NetworkLatency,java.util.function.BiFunction<dsqlsim.world.Node,java.lang.Long,dsqlsim.world.Clock>,dsqlsim.txn.Observer)
innr public abstract interface static Traffic
meth public <%0 extends dsqlsim.world.Message<?>> {%%0} message(int,java.util.function.Supplier<{%%0}>)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public <%0 extends dsqlsim.world.Node> void send(dsqlsim.world.Node,{%%0},dsqlsim.world.Message<{%%0}>)
meth public <%0 extends dsqlsim.world.Node> void send(dsqlsim.world.Node,{%%0},dsqlsim.world.Message<{%%0}>,long)
meth public <%0 extends dsqlsim.world.Node> void sendAlongside(dsqlsim.world.Node,{%%0},dsqlsim.world.Message<{%%0}>)
meth public <%0 extends dsqlsim.world.Node> void sendTogether(dsqlsim.world.Node,{%%0},dsqlsim.world.Message<{%%0}>,int)
meth public boolean connects(dsqlsim.world.Node,dsqlsim.world.Node)
meth public boolean hasActiveFault()
meth public boolean hasLinkFault(dsqlsim.world.Node,dsqlsim.world.Node)
meth public boolean impaired(dsqlsim.world.Node,dsqlsim.world.Node)
meth public boolean isCut(dsqlsim.world.Node,dsqlsim.world.Node)
meth public boolean isSlowed(dsqlsim.world.Node)
meth public boolean reachable(dsqlsim.world.Node,dsqlsim.world.Node)
meth public dsqlsim.kernel.Distribution delayBetween(dsqlsim.world.Node,dsqlsim.world.Node)
meth public dsqlsim.kernel.Simulation simulation()
meth public dsqlsim.txn.Observer observer()
meth public dsqlsim.world.Geography geography()
meth public dsqlsim.world.Node node(int)
meth public int faultChanges()
meth public int loadRises()
meth public int weight(long)
meth public java.lang.Runnable crashHost(dsqlsim.world.Node)
meth public java.lang.Runnable onAdmission(java.util.function.Consumer<dsqlsim.world.Node>)
meth public java.util.List<dsqlsim.world.Node> nodes()
meth public long addedDelay(dsqlsim.world.Node,dsqlsim.world.Node)
meth public long connectionTimeout()
meth public long faultChangedAtNanos()
meth public long handshakeNanos(dsqlsim.world.Node,dsqlsim.world.Node,long)
meth public long idleUntil()
meth public long messages()
meth public long nominalDelay(dsqlsim.world.Node,dsqlsim.world.Node)
meth public long now()
meth public long quietUntil()
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public long seed()
meth public void admit(dsqlsim.world.Node)
meth public void crash(dsqlsim.world.Node)
meth public void cutPower(dsqlsim.world.Node)
meth public void install(dsqlsim.world.LinkRule)
meth public void noFaultBefore(long)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public void noteLoadRise()
meth public void onHostReplaced(java.lang.Runnable)
meth public void pause(dsqlsim.world.Node)
meth public void remove(dsqlsim.world.LinkRule)
meth public void replaceHost(dsqlsim.world.Node)
meth public void restart(dsqlsim.world.Node)
meth public void resume(dsqlsim.world.Node)
meth public void slow(dsqlsim.world.Node,dsqlsim.world.Slowdown)
meth public void stallDisk(dsqlsim.world.Node)
meth public void unslow(dsqlsim.world.Node,dsqlsim.world.Slowdown)
meth public void unstallDisk(dsqlsim.world.Node)
meth public void watch(dsqlsim.world.World$Traffic)
meth public void weighAttempts(java.util.function.LongToIntFunction)
supr java.lang.Object
hfds alongside,bundles,clocks,delayedUntil,faultChangedAtNanos,faultChanges,geography,holds,hostReplaced,impairs,latency,loadRises,messages,nextFault,nodes,observer,placeFaults,quotas,recyclers,rules,rulesVersion,simulation,spareBundles,stalledLinks,timers,traffic,weights

CLSS public abstract interface static dsqlsim.world.World$Traffic
 outer dsqlsim.world.World
meth public abstract void delivered(dsqlsim.world.Message<?>)
meth public abstract void held(dsqlsim.world.Message<?>)
meth public abstract void lost(dsqlsim.world.Message<?>)
meth public abstract void sent(dsqlsim.world.Message<?>,long)

CLSS abstract interface dsqlsim.world.package-info

CLSS public abstract dsqlsim.yaml.Cursor
cons public init()
innr public final static Alternative
meth public <%0 extends java.lang.Object> java.util.List<{%%0}> values(java.util.function.Function<dsqlsim.yaml.Cursor,{%%0}>)
meth public <%0 extends java.lang.Object> {%%0} build(java.util.function.Supplier<{%%0}>,{%%0})
meth public <%0 extends java.lang.Object> {%%0} or({%%0},dsqlsim.yaml.Shape<{%%0}>)
meth public <%0 extends java.lang.Object> {%%0} or({%%0},java.util.function.Function<dsqlsim.yaml.Cursor,{%%0}>)
meth public <%0 extends java.lang.Object> {%%0} record(java.util.function.Function<dsqlsim.yaml.Cursor,{%%0}>)
meth public abstract <%0 extends java.lang.Object> java.util.List<{%%0}> entries(java.util.function.BiFunction<dsqlsim.yaml.Cursor,dsqlsim.yaml.Cursor,{%%0}>)
meth public abstract <%0 extends java.lang.Object> java.util.List<{%%0}> list(java.util.function.Function<dsqlsim.yaml.Cursor,{%%0}>)
meth public abstract <%0 extends java.lang.Object> {%%0} byForm(java.lang.String,java.util.function.Function<dsqlsim.yaml.Cursor,{%%0}>,java.util.function.Function<dsqlsim.yaml.Cursor,{%%0}>,java.util.function.Function<dsqlsim.yaml.Cursor,{%%0}>)
meth public abstract <%0 extends java.lang.Object> {%%0} exactlyOne(java.lang.String,java.util.Map<java.lang.String,dsqlsim.yaml.Cursor$Alternative<{%%0}>>)
meth public abstract <%0 extends java.lang.Object> {%%0} record(java.lang.String,java.util.function.Function<dsqlsim.yaml.Cursor,{%%0}>)
meth public abstract <%0 extends java.lang.Object> {%%0} value(dsqlsim.yaml.Shape<{%%0}>)
meth public abstract boolean present()
meth public abstract dsqlsim.yaml.Cursor field(java.lang.String,java.lang.String)
meth public abstract dsqlsim.yaml.Cursor optional(java.lang.String,java.lang.String)
meth public abstract int line()
meth public abstract void reject(java.lang.String)
meth public boolean refused()
meth public void adviseOn(java.util.Collection<java.lang.String>,java.lang.String)
meth public void markIncomplete()
meth public void refuse(java.lang.String)
meth public void refuseReference(java.lang.String)
meth public void rejectAt(int,java.lang.String)
supr java.lang.Object

CLSS public final static dsqlsim.yaml.Cursor$Alternative<%0 extends java.lang.Object>
 outer dsqlsim.yaml.Cursor
cons public init(java.lang.String,java.util.function.Function<dsqlsim.yaml.Cursor,{dsqlsim.yaml.Cursor$Alternative%0}>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String meaning()
meth public java.util.function.Function<dsqlsim.yaml.Cursor,{dsqlsim.yaml.Cursor$Alternative%0}> parser()
supr java.lang.Record
hfds meaning,parser

CLSS public final dsqlsim.yaml.Describing
meth public <%0 extends java.lang.Object> java.util.List<{%%0}> entries(java.util.function.BiFunction<dsqlsim.yaml.Cursor,dsqlsim.yaml.Cursor,{%%0}>)
meth public <%0 extends java.lang.Object> java.util.List<{%%0}> list(java.util.function.Function<dsqlsim.yaml.Cursor,{%%0}>)
meth public <%0 extends java.lang.Object> {%%0} byForm(java.lang.String,java.util.function.Function<dsqlsim.yaml.Cursor,{%%0}>,java.util.function.Function<dsqlsim.yaml.Cursor,{%%0}>,java.util.function.Function<dsqlsim.yaml.Cursor,{%%0}>)
meth public <%0 extends java.lang.Object> {%%0} exactlyOne(java.lang.String,java.util.Map<java.lang.String,dsqlsim.yaml.Cursor$Alternative<{%%0}>>)
meth public <%0 extends java.lang.Object> {%%0} record(java.lang.String,java.util.function.Function<dsqlsim.yaml.Cursor,{%%0}>)
meth public <%0 extends java.lang.Object> {%%0} value(dsqlsim.yaml.Shape<{%%0}>)
meth public boolean present()
meth public dsqlsim.yaml.Cursor field(java.lang.String,java.lang.String)
meth public dsqlsim.yaml.Cursor optional(java.lang.String,java.lang.String)
meth public int line()
meth public static dsqlsim.json.JsonObject schemaOf(java.util.function.Function<dsqlsim.yaml.Cursor,?>)
meth public void reject(java.lang.String)
supr dsqlsim.yaml.Cursor
hfds schema

CLSS public final dsqlsim.yaml.Diagnosis
meth public static java.lang.String of(java.lang.String,java.lang.String)
supr java.lang.Object
hfds DAY_NANOS,DECIMAL_COMMA

CLSS public final dsqlsim.yaml.Document
fld public final static int LENGTH_MAX = 1048576
meth public <%0 extends java.lang.Object> {%%0} read(java.util.function.Function<dsqlsim.yaml.Cursor,{%%0}>)
meth public boolean isReadable()
meth public dsqlsim.yaml.Document without(java.lang.String,java.util.List<dsqlsim.yaml.Problem>)
meth public static dsqlsim.yaml.Document of(java.lang.String,java.lang.String,java.util.List<dsqlsim.yaml.Problem>)
supr java.lang.Object
hfds file,problems,root

CLSS public final dsqlsim.yaml.FactFile
innr public final NamedFact
meth public java.util.Collection<dsqlsim.yaml.FactFile$NamedFact> entries()
meth public static dsqlsim.yaml.FactFile of(java.lang.String,java.lang.String)
meth public static dsqlsim.yaml.FactFile resource(java.lang.String)
meth public void requireSound()
supr java.lang.Object
hfds INDENT,entries,file,problems
hcls Field

CLSS public final dsqlsim.yaml.FactFile$NamedFact
 outer dsqlsim.yaml.FactFile
meth public boolean has(java.lang.String)
meth public java.lang.String name()
meth public java.lang.String text(java.lang.String)
meth public java.lang.String text(java.lang.String,java.lang.String)
meth public java.util.Collection<java.lang.String> fields()
meth public void reject(java.lang.String)
meth public void reject(java.lang.String,java.lang.String)
supr java.lang.Object
hfds asked,fields,line,name

CLSS public final dsqlsim.yaml.Keywords
meth public static java.lang.String fold(java.lang.String)
meth public static java.util.Optional<java.lang.Boolean> bool(java.lang.String)
meth public static java.util.Optional<java.lang.String> match(java.lang.String,java.util.Collection<java.lang.String>)
supr java.lang.Object
hfds ENDLESS,NO,YES

CLSS public final dsqlsim.yaml.Overrides
cons public init(dsqlsim.yaml.Document,java.lang.String,java.util.List<dsqlsim.yaml.Problem>)
meth public void inherit(java.lang.String,java.lang.String,java.util.List<java.lang.String>)
meth public void prepend(java.util.List<java.lang.String>,java.lang.String)
meth public void replace(java.util.List<java.lang.String>,java.lang.String)
meth public void set(java.util.List<java.lang.String>,java.lang.String)
supr java.lang.Object
hfds DEEPEST,document,label,problems

CLSS public final dsqlsim.yaml.Problem
cons public init(java.lang.String,int,int,java.lang.String)
intf java.lang.Comparable<dsqlsim.yaml.Problem>
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public int column()
meth public int compareTo(dsqlsim.yaml.Problem)
meth public int line()
meth public java.lang.String file()
meth public java.lang.String message()
meth public java.lang.String toString()
supr java.lang.Record
hfds ORDER,column,file,line,message

CLSS public final dsqlsim.yaml.Quantity
meth public static java.util.Optional<long[]> range(java.lang.String)
meth public static java.util.OptionalDouble dollars(java.lang.String)
meth public static java.util.OptionalDouble factor(java.lang.String)
meth public static java.util.OptionalDouble number(java.lang.String)
meth public static java.util.OptionalDouble ppm(java.lang.String)
meth public static java.util.OptionalDouble rate(java.lang.String)
meth public static java.util.OptionalDouble share(java.lang.String)
meth public static java.util.OptionalDouble size(java.lang.String)
meth public static java.util.OptionalLong duration(java.lang.String)
meth public static java.util.OptionalLong whole(java.lang.String)
supr java.lang.Object
hfds ABBREVIATED_RATE,BINARY_SIZES,COUNTED,DECIMAL_SIZES,LENGTH_MAX,MAGNITUDE_MAX,MULTIPLIER,NANOS_MAX,PER,POINT_OR_GROUP,SIZE_PREFIXES
hcls Amount

CLSS public final dsqlsim.yaml.Shape<%0 extends java.lang.Object>
cons public init(java.lang.String,java.util.function.Function<java.lang.String,java.util.Optional<{dsqlsim.yaml.Shape%0}>>,{dsqlsim.yaml.Shape%0},dsqlsim.json.JsonObject)
cons public init(java.lang.String,java.util.function.Function<java.lang.String,java.util.Optional<{dsqlsim.yaml.Shape%0}>>,{dsqlsim.yaml.Shape%0},dsqlsim.json.JsonObject,java.util.List<java.lang.String>)
fld public final static dsqlsim.yaml.Shape<java.lang.Boolean> SWITCH
fld public final static dsqlsim.yaml.Shape<java.lang.Double> FACTOR
fld public final static dsqlsim.yaml.Shape<java.lang.Double> PPM
fld public final static dsqlsim.yaml.Shape<java.lang.Double> RATE
fld public final static dsqlsim.yaml.Shape<java.lang.Double> SHARE
fld public final static dsqlsim.yaml.Shape<java.lang.Long> DURATION
fld public final static dsqlsim.yaml.Shape<java.lang.Long> OFFSET
fld public final static dsqlsim.yaml.Shape<java.lang.Long> TIME_SPAN
fld public final static dsqlsim.yaml.Shape<java.lang.String> NAME
fld public final static dsqlsim.yaml.Shape<java.lang.String> TEXT
fld public final static long FACTOR_MAX = 1000000
fld public final static long RATE_MAX = 1000000
meth public dsqlsim.json.JsonObject schema()
meth public dsqlsim.yaml.Shape<{dsqlsim.yaml.Shape%0}> orKeyword(java.lang.String,{dsqlsim.yaml.Shape%0})
meth public dsqlsim.yaml.Shape<{dsqlsim.yaml.Shape%0}> otherwise({dsqlsim.yaml.Shape%0})
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String expected()
meth public java.util.List<java.lang.String> words()
meth public java.util.function.Function<java.lang.String,java.util.Optional<{dsqlsim.yaml.Shape%0}>> read()
meth public static <%0 extends java.lang.Object> dsqlsim.yaml.Shape<{%%0}> of(java.lang.String,java.util.function.Function<java.lang.String,java.util.Optional<{%%0}>>,{%%0})
meth public static dsqlsim.yaml.Shape<java.lang.Double> number(double,double)
meth public static dsqlsim.yaml.Shape<java.lang.Long> integer(long,long)
meth public static dsqlsim.yaml.Shape<java.lang.String> known(java.util.Collection<java.lang.String>)
meth public static dsqlsim.yaml.Shape<java.lang.String> switchOr(java.lang.String)
meth public static dsqlsim.yaml.Shape<java.lang.String> word(java.util.Collection<java.lang.String>)
meth public {dsqlsim.yaml.Shape%0} fallback()
meth public {dsqlsim.yaml.Shape%0} parse(java.lang.String)
supr java.lang.Record
hfds DURATION_PATTERN,NUMBER_PATTERN,WITH_UNIT,expected,fallback,read,schema,words

CLSS public final dsqlsim.yaml.Suggestion
meth public static java.lang.String of(java.lang.String,java.util.Collection<java.lang.String>)
meth public static java.util.Optional<java.lang.String> nearest(java.lang.String,java.util.Collection<java.lang.String>)
supr java.lang.Object
hfds LENGTH_MAX

CLSS public final dsqlsim.yaml.TextInput
fld public final static int DATA_BYTES_MAX = 268435456
innr public final static UnreadableText
meth public static java.lang.String decode(java.lang.String,byte[]) throws dsqlsim.yaml.TextInput$UnreadableText
meth public static java.lang.String read(java.lang.String,java.io.InputStream,int) throws dsqlsim.yaml.TextInput$UnreadableText
meth public static java.lang.String read(java.nio.file.Path,int) throws dsqlsim.yaml.TextInput$UnreadableText
supr java.lang.Object
hfds CHUNK

CLSS public final static dsqlsim.yaml.TextInput$UnreadableText
 outer dsqlsim.yaml.TextInput
meth public dsqlsim.yaml.Problem problem()
supr java.lang.Exception
hfds problem,serialVersionUID

CLSS public final dsqlsim.yaml.UserText
meth public static java.lang.String printable(java.lang.String)
meth public static java.lang.String quoted(java.lang.String)
supr java.lang.Object
hfds QUOTED_MAX

CLSS abstract interface dsqlsim.yaml.package-info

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

CLSS public abstract interface !annotation java.lang.Deprecated
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[CONSTRUCTOR, FIELD, LOCAL_VARIABLE, METHOD, PACKAGE, MODULE, PARAMETER, TYPE])
intf java.lang.annotation.Annotation
meth public abstract !hasdefault boolean forRemoval()
meth public abstract !hasdefault java.lang.String since()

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

CLSS public java.lang.Error
cons protected init(java.lang.String,java.lang.Throwable,boolean,boolean)
cons public init()
cons public init(java.lang.String)
cons public init(java.lang.String,java.lang.Throwable)
cons public init(java.lang.Throwable)
supr java.lang.Throwable
hfds serialVersionUID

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

CLSS public java.lang.IllegalArgumentException
cons public init()
cons public init(java.lang.String)
cons public init(java.lang.String,java.lang.Throwable)
cons public init(java.lang.Throwable)
supr java.lang.RuntimeException
hfds serialVersionUID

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

CLSS public java.lang.OutOfMemoryError
cons public init()
cons public init(java.lang.String)
supr java.lang.VirtualMachineError
hfds serialVersionUID

CLSS public abstract java.lang.Record
cons protected init()
meth public abstract boolean equals(java.lang.Object)
meth public abstract int hashCode()
meth public abstract java.lang.String toString()
supr java.lang.Object

CLSS public java.lang.RuntimeException
cons protected init(java.lang.String,java.lang.Throwable,boolean,boolean)
cons public init()
cons public init(java.lang.String)
cons public init(java.lang.String,java.lang.Throwable)
cons public init(java.lang.Throwable)
supr java.lang.Exception
hfds serialVersionUID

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

CLSS public abstract java.lang.VirtualMachineError
cons public init()
cons public init(java.lang.String)
cons public init(java.lang.String,java.lang.Throwable)
cons public init(java.lang.Throwable)
supr java.lang.Error
hfds serialVersionUID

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

CLSS public abstract interface java.util.concurrent.Callable<%0 extends java.lang.Object>
 anno 0 java.lang.FunctionalInterface()
meth public abstract {java.util.concurrent.Callable%0} call() throws java.lang.Exception

CLSS public abstract interface java.util.function.Function<%0 extends java.lang.Object, %1 extends java.lang.Object>
 anno 0 java.lang.FunctionalInterface()
meth public <%0 extends java.lang.Object> java.util.function.Function<{%%0},{java.util.function.Function%1}> compose(java.util.function.Function<? super {%%0},? extends {java.util.function.Function%0}>)
meth public <%0 extends java.lang.Object> java.util.function.Function<{java.util.function.Function%0},{%%0}> andThen(java.util.function.Function<? super {java.util.function.Function%1},? extends {%%0}>)
meth public abstract {java.util.function.Function%1} apply({java.util.function.Function%0})
meth public static <%0 extends java.lang.Object> java.util.function.Function<{%%0},{%%0}> identity()

CLSS public picocli.CommandLine
cons public init(java.lang.Object)
cons public init(java.lang.Object,picocli.CommandLine$IFactory)
fld public final static java.lang.String VERSION = "4.7.7"
innr public abstract interface static !annotation ArgGroup
innr public abstract interface static !annotation Command
innr public abstract interface static !annotation Mixin
innr public abstract interface static !annotation Option
innr public abstract interface static !annotation Parameters
innr public abstract interface static !annotation ParentCommand
innr public abstract interface static !annotation Spec
innr public abstract interface static !annotation Unmatched
innr public abstract interface static IDefaultValueProvider
innr public abstract interface static IExceptionHandler
innr public abstract interface static IExceptionHandler2
innr public abstract interface static IExecutionExceptionHandler
innr public abstract interface static IExecutionStrategy
innr public abstract interface static IExitCodeExceptionMapper
innr public abstract interface static IExitCodeGenerator
innr public abstract interface static IFactory
innr public abstract interface static IHelpCommandInitializable
innr public abstract interface static IHelpCommandInitializable2
innr public abstract interface static IHelpFactory
innr public abstract interface static IHelpSectionRenderer
innr public abstract interface static IModelTransformer
innr public abstract interface static INegatableOptionTransformer
innr public abstract interface static IParameterConsumer
innr public abstract interface static IParameterExceptionHandler
innr public abstract interface static IParameterPreprocessor
innr public abstract interface static IParseResultHandler
innr public abstract interface static IParseResultHandler2
innr public abstract interface static ITypeConverter
innr public abstract interface static IVersionProvider
innr public abstract static AbstractHandler
innr public abstract static AbstractParseResultHandler
innr public final static !enum ScopeType
innr public final static !enum TraceLevel
innr public final static ExitCode
innr public final static HelpCommand
innr public final static Model
innr public final static Tracer
innr public final static UseDefaultConverter
innr public static DefaultExceptionHandler
innr public static DuplicateNameException
innr public static DuplicateOptionAnnotationsException
innr public static ExecutionException
innr public static Help
innr public static InitializationException
innr public static MaxValuesExceededException
innr public static MissingParameterException
innr public static MissingTypeConverterException
innr public static MutuallyExclusiveArgsException
innr public static OverwrittenOptionException
innr public static ParameterException
innr public static ParameterIndexGapException
innr public static ParseResult
innr public static PicocliException
innr public static PropertiesDefaultProvider
innr public static Range
innr public static RegexTransformer
innr public static RunAll
innr public static RunFirst
innr public static RunLast
innr public static TypeConversionException
innr public static UnmatchedArgumentException
meth public !varargs <%0 extends java.lang.Object> {%%0} parseWithHandlers(picocli.CommandLine$IParseResultHandler2<{%%0}>,picocli.CommandLine$IExceptionHandler2<{%%0}>,java.lang.String[])
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public !varargs int execute(java.lang.String[])
meth public !varargs java.util.List<java.lang.Object> parseWithHandler(picocli.CommandLine$IParseResultHandler,java.io.PrintStream,java.lang.String[])
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public !varargs java.util.List<java.lang.Object> parseWithHandlers(picocli.CommandLine$IParseResultHandler,java.io.PrintStream,picocli.CommandLine$Help$Ansi,picocli.CommandLine$IExceptionHandler,java.lang.String[])
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public !varargs java.util.List<picocli.CommandLine> parse(java.lang.String[])
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public !varargs picocli.CommandLine addSubcommand(java.lang.String,java.lang.Object,java.lang.String[])
meth public !varargs picocli.CommandLine$ParseResult parseArgs(java.lang.String[])
meth public !varargs static <%0 extends java.lang.Object> {%%0} populateCommand({%%0},java.lang.String[])
meth public !varargs static <%0 extends java.lang.Object> {%%0} populateSpec(java.lang.Class<{%%0}>,java.lang.String[])
meth public !varargs static <%0 extends java.lang.Runnable> void run(java.lang.Class<{%%0}>,picocli.CommandLine$IFactory,java.io.PrintStream,java.io.PrintStream,picocli.CommandLine$Help$Ansi,java.lang.String[])
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public !varargs static <%0 extends java.lang.Runnable> void run(java.lang.Class<{%%0}>,picocli.CommandLine$IFactory,java.io.PrintStream,java.lang.String[])
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public !varargs static <%0 extends java.lang.Runnable> void run(java.lang.Class<{%%0}>,picocli.CommandLine$IFactory,java.io.PrintStream,picocli.CommandLine$Help$Ansi,java.lang.String[])
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public !varargs static <%0 extends java.lang.Runnable> void run(java.lang.Class<{%%0}>,picocli.CommandLine$IFactory,java.lang.String[])
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public !varargs static <%0 extends java.lang.Runnable> void run({%%0},java.io.PrintStream,java.io.PrintStream,picocli.CommandLine$Help$Ansi,java.lang.String[])
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public !varargs static <%0 extends java.lang.Runnable> void run({%%0},java.io.PrintStream,java.lang.String[])
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public !varargs static <%0 extends java.lang.Runnable> void run({%%0},java.io.PrintStream,picocli.CommandLine$Help$Ansi,java.lang.String[])
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public !varargs static <%0 extends java.lang.Runnable> void run({%%0},java.lang.String[])
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public !varargs static <%0 extends java.util.concurrent.Callable<{%%1}>, %1 extends java.lang.Object> {%%1} call(java.lang.Class<{%%0}>,picocli.CommandLine$IFactory,java.io.PrintStream,java.io.PrintStream,picocli.CommandLine$Help$Ansi,java.lang.String[])
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public !varargs static <%0 extends java.util.concurrent.Callable<{%%1}>, %1 extends java.lang.Object> {%%1} call(java.lang.Class<{%%0}>,picocli.CommandLine$IFactory,java.io.PrintStream,java.lang.String[])
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public !varargs static <%0 extends java.util.concurrent.Callable<{%%1}>, %1 extends java.lang.Object> {%%1} call(java.lang.Class<{%%0}>,picocli.CommandLine$IFactory,java.io.PrintStream,picocli.CommandLine$Help$Ansi,java.lang.String[])
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public !varargs static <%0 extends java.util.concurrent.Callable<{%%1}>, %1 extends java.lang.Object> {%%1} call(java.lang.Class<{%%0}>,picocli.CommandLine$IFactory,java.lang.String[])
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public !varargs static <%0 extends java.util.concurrent.Callable<{%%1}>, %1 extends java.lang.Object> {%%1} call({%%0},java.io.PrintStream,java.io.PrintStream,picocli.CommandLine$Help$Ansi,java.lang.String[])
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public !varargs static <%0 extends java.util.concurrent.Callable<{%%1}>, %1 extends java.lang.Object> {%%1} call({%%0},java.io.PrintStream,java.lang.String[])
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public !varargs static <%0 extends java.util.concurrent.Callable<{%%1}>, %1 extends java.lang.Object> {%%1} call({%%0},java.io.PrintStream,picocli.CommandLine$Help$Ansi,java.lang.String[])
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public !varargs static <%0 extends java.util.concurrent.Callable<{%%1}>, %1 extends java.lang.Object> {%%1} call({%%0},java.lang.String[])
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public !varargs static java.lang.Object invoke(java.lang.String,java.lang.Class<?>,java.io.PrintStream,java.io.PrintStream,picocli.CommandLine$Help$Ansi,java.lang.String[])
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public !varargs static java.lang.Object invoke(java.lang.String,java.lang.Class<?>,java.io.PrintStream,java.lang.String[])
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public !varargs static java.lang.Object invoke(java.lang.String,java.lang.Class<?>,java.io.PrintStream,picocli.CommandLine$Help$Ansi,java.lang.String[])
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public !varargs static java.lang.Object invoke(java.lang.String,java.lang.Class<?>,java.lang.String[])
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public !varargs void printVersionHelp(java.io.PrintStream,picocli.CommandLine$Help$Ansi,java.lang.Object[])
meth public !varargs void printVersionHelp(java.io.PrintWriter,picocli.CommandLine$Help$Ansi,java.lang.Object[])
meth public <%0 extends java.lang.Object> picocli.CommandLine registerConverter(java.lang.Class<{%%0}>,picocli.CommandLine$ITypeConverter<{%%0}>)
meth public <%0 extends java.lang.Object> {%%0} getCommand()
meth public <%0 extends java.lang.Object> {%%0} getExecutionResult()
meth public <%0 extends java.lang.Object> {%%0} parseWithHandler(picocli.CommandLine$IParseResultHandler2<{%%0}>,java.lang.String[])
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public boolean isAbbreviatedOptionsAllowed()
meth public boolean isAbbreviatedSubcommandsAllowed()
meth public boolean isAdjustLineBreaksForWideCJKCharacters()
meth public boolean isAllowOptionsAsOptionParameters()
meth public boolean isAllowSubcommandsAsOptionParameters()
meth public boolean isCaseInsensitiveEnumValuesAllowed()
meth public boolean isExpandAtFiles()
meth public boolean isInterpolateVariables()
meth public boolean isOptionsCaseInsensitive()
meth public boolean isOverwrittenOptionsAllowed()
meth public boolean isPosixClusteredShortOptionsAllowed()
meth public boolean isSplitQuotedStrings()
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public boolean isStopAtPositional()
meth public boolean isStopAtUnmatched()
meth public boolean isSubcommandsCaseInsensitive()
meth public boolean isToggleBooleanFlags()
meth public boolean isTrimQuotes()
meth public boolean isUnmatchedArgumentsAllowed()
meth public boolean isUnmatchedOptionsAllowedAsOptionParameters()
meth public boolean isUnmatchedOptionsArePositionalParams()
meth public boolean isUsageHelpAutoWidth()
meth public boolean isUsageHelpRequested()
meth public boolean isUseSimplifiedAtFiles()
meth public boolean isVersionHelpRequested()
meth public int getUsageHelpLongOptionsMaxWidth()
meth public int getUsageHelpWidth()
meth public java.io.PrintWriter getErr()
meth public java.io.PrintWriter getOut()
meth public java.lang.Character getAtFileCommentChar()
meth public java.lang.String getCommandName()
meth public java.lang.String getEndOfOptionsDelimiter()
meth public java.lang.String getSeparator()
meth public java.lang.String getUsageMessage()
meth public java.lang.String getUsageMessage(picocli.CommandLine$Help$Ansi)
meth public java.lang.String getUsageMessage(picocli.CommandLine$Help$ColorScheme)
meth public java.util.List<java.lang.String> getHelpSectionKeys()
meth public java.util.List<java.lang.String> getUnmatchedArguments()
meth public java.util.Map<java.lang.String,java.lang.Object> getMixins()
meth public java.util.Map<java.lang.String,picocli.CommandLine$IHelpSectionRenderer> getHelpSectionMap()
meth public java.util.Map<java.lang.String,picocli.CommandLine> getSubcommands()
meth public java.util.ResourceBundle getResourceBundle()
meth public picocli.CommandLine addMixin(java.lang.String,java.lang.Object)
meth public picocli.CommandLine addSubcommand(java.lang.Object)
meth public picocli.CommandLine addSubcommand(java.lang.String,java.lang.Object)
meth public picocli.CommandLine getParent()
meth public picocli.CommandLine setAbbreviatedOptionsAllowed(boolean)
meth public picocli.CommandLine setAbbreviatedSubcommandsAllowed(boolean)
meth public picocli.CommandLine setAdjustLineBreaksForWideCJKCharacters(boolean)
meth public picocli.CommandLine setAllowOptionsAsOptionParameters(boolean)
meth public picocli.CommandLine setAllowSubcommandsAsOptionParameters(boolean)
meth public picocli.CommandLine setAtFileCommentChar(java.lang.Character)
meth public picocli.CommandLine setCaseInsensitiveEnumValuesAllowed(boolean)
meth public picocli.CommandLine setColorScheme(picocli.CommandLine$Help$ColorScheme)
meth public picocli.CommandLine setCommandName(java.lang.String)
meth public picocli.CommandLine setDefaultValueProvider(picocli.CommandLine$IDefaultValueProvider)
meth public picocli.CommandLine setEndOfOptionsDelimiter(java.lang.String)
meth public picocli.CommandLine setErr(java.io.PrintWriter)
meth public picocli.CommandLine setExecutionExceptionHandler(picocli.CommandLine$IExecutionExceptionHandler)
meth public picocli.CommandLine setExecutionStrategy(picocli.CommandLine$IExecutionStrategy)
meth public picocli.CommandLine setExitCodeExceptionMapper(picocli.CommandLine$IExitCodeExceptionMapper)
meth public picocli.CommandLine setExpandAtFiles(boolean)
meth public picocli.CommandLine setHelpFactory(picocli.CommandLine$IHelpFactory)
meth public picocli.CommandLine setHelpSectionKeys(java.util.List<java.lang.String>)
meth public picocli.CommandLine setHelpSectionMap(java.util.Map<java.lang.String,picocli.CommandLine$IHelpSectionRenderer>)
meth public picocli.CommandLine setInterpolateVariables(boolean)
meth public picocli.CommandLine setNegatableOptionTransformer(picocli.CommandLine$INegatableOptionTransformer)
meth public picocli.CommandLine setOptionsCaseInsensitive(boolean)
meth public picocli.CommandLine setOut(java.io.PrintWriter)
meth public picocli.CommandLine setOverwrittenOptionsAllowed(boolean)
meth public picocli.CommandLine setParameterExceptionHandler(picocli.CommandLine$IParameterExceptionHandler)
meth public picocli.CommandLine setPosixClusteredShortOptionsAllowed(boolean)
meth public picocli.CommandLine setResourceBundle(java.util.ResourceBundle)
meth public picocli.CommandLine setSeparator(java.lang.String)
meth public picocli.CommandLine setSplitQuotedStrings(boolean)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public picocli.CommandLine setStopAtPositional(boolean)
meth public picocli.CommandLine setStopAtUnmatched(boolean)
meth public picocli.CommandLine setSubcommandsCaseInsensitive(boolean)
meth public picocli.CommandLine setToggleBooleanFlags(boolean)
meth public picocli.CommandLine setTrimQuotes(boolean)
meth public picocli.CommandLine setUnmatchedArgumentsAllowed(boolean)
meth public picocli.CommandLine setUnmatchedOptionsAllowedAsOptionParameters(boolean)
meth public picocli.CommandLine setUnmatchedOptionsArePositionalParams(boolean)
meth public picocli.CommandLine setUsageHelpAutoWidth(boolean)
meth public picocli.CommandLine setUsageHelpLongOptionsMaxWidth(int)
meth public picocli.CommandLine setUsageHelpWidth(int)
meth public picocli.CommandLine setUseSimplifiedAtFiles(boolean)
meth public picocli.CommandLine$Help getHelp()
meth public picocli.CommandLine$Help$ColorScheme getColorScheme()
meth public picocli.CommandLine$IDefaultValueProvider getDefaultValueProvider()
meth public picocli.CommandLine$IExecutionExceptionHandler getExecutionExceptionHandler()
meth public picocli.CommandLine$IExecutionStrategy getExecutionStrategy()
meth public picocli.CommandLine$IExitCodeExceptionMapper getExitCodeExceptionMapper()
meth public picocli.CommandLine$IFactory getFactory()
meth public picocli.CommandLine$IHelpFactory getHelpFactory()
meth public picocli.CommandLine$INegatableOptionTransformer getNegatableOptionTransformer()
meth public picocli.CommandLine$IParameterExceptionHandler getParameterExceptionHandler()
meth public picocli.CommandLine$Model$CommandSpec getCommandSpec()
meth public picocli.CommandLine$ParseResult getParseResult()
meth public static boolean printHelpIfRequested(java.util.List<picocli.CommandLine>,java.io.PrintStream,java.io.PrintStream,picocli.CommandLine$Help$Ansi)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public static boolean printHelpIfRequested(java.util.List<picocli.CommandLine>,java.io.PrintStream,java.io.PrintStream,picocli.CommandLine$Help$ColorScheme)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public static boolean printHelpIfRequested(java.util.List<picocli.CommandLine>,java.io.PrintStream,picocli.CommandLine$Help$Ansi)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public static boolean printHelpIfRequested(picocli.CommandLine$ParseResult)
meth public static java.lang.Integer executeHelpRequest(picocli.CommandLine$ParseResult)
meth public static java.util.List<java.lang.reflect.Method> getCommandMethods(java.lang.Class<?>,java.lang.String)
meth public static picocli.CommandLine$DefaultExceptionHandler<java.util.List<java.lang.Object>> defaultExceptionHandler()
meth public static picocli.CommandLine$IFactory defaultFactory()
meth public static picocli.CommandLine$Tracer tracer()
meth public static void usage(java.lang.Object,java.io.PrintStream)
meth public static void usage(java.lang.Object,java.io.PrintStream,picocli.CommandLine$Help$Ansi)
meth public static void usage(java.lang.Object,java.io.PrintStream,picocli.CommandLine$Help$ColorScheme)
meth public void clearExecutionResults()
meth public void printVersionHelp(java.io.PrintStream)
meth public void printVersionHelp(java.io.PrintStream,picocli.CommandLine$Help$Ansi)
meth public void printVersionHelp(java.io.PrintWriter)
meth public void setExecutionResult(java.lang.Object)
meth public void usage(java.io.PrintStream)
meth public void usage(java.io.PrintStream,picocli.CommandLine$Help$Ansi)
meth public void usage(java.io.PrintStream,picocli.CommandLine$Help$ColorScheme)
meth public void usage(java.io.PrintWriter)
meth public void usage(java.io.PrintWriter,picocli.CommandLine$Help$Ansi)
meth public void usage(java.io.PrintWriter,picocli.CommandLine$Help$ColorScheme)
supr java.lang.Object
hfds TRACER,colorScheme,commandSpec,err,executionExceptionHandler,executionResult,executionStrategy,exitCodeExceptionMapper,factory,interpreter,out,parameterExceptionHandler
hcls AbbreviationMatcher,Assert,AutoHelpMixin,BuiltIn,ColoredStackTraceWriter,CosineSimilarity,DefaultFactory,DefaultHelpFactory,Interpreter,LookBehind,NoCompletionCandidates,NoDefaultProvider,NoOpModelTransformer,NoOpParameterPreprocessor,NoVersionProvider,NullParameterConsumer,PositionalParametersSorter

CLSS public abstract interface static !annotation picocli.CommandLine$Command
 outer picocli.CommandLine
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[TYPE, LOCAL_VARIABLE, FIELD, PACKAGE, METHOD])
intf java.lang.annotation.Annotation
meth public abstract !hasdefault boolean abbreviateSynopsis()
meth public abstract !hasdefault boolean addMethodSubcommands()
meth public abstract !hasdefault boolean helpCommand()
meth public abstract !hasdefault boolean hidden()
meth public abstract !hasdefault boolean mixinStandardHelpOptions()
meth public abstract !hasdefault boolean showAtFileInUsageHelp()
meth public abstract !hasdefault boolean showDefaultValues()
meth public abstract !hasdefault boolean showEndOfOptionsDelimiterInUsageHelp()
meth public abstract !hasdefault boolean sortOptions()
meth public abstract !hasdefault boolean sortSynopsis()
meth public abstract !hasdefault boolean subcommandsRepeatable()
meth public abstract !hasdefault boolean usageHelpAutoWidth()
meth public abstract !hasdefault char requiredOptionMarker()
meth public abstract !hasdefault int exitCodeOnExecutionException()
meth public abstract !hasdefault int exitCodeOnInvalidInput()
meth public abstract !hasdefault int exitCodeOnSuccess()
meth public abstract !hasdefault int exitCodeOnUsageHelp()
meth public abstract !hasdefault int exitCodeOnVersionHelp()
meth public abstract !hasdefault int usageHelpWidth()
meth public abstract !hasdefault java.lang.Class<? extends picocli.CommandLine$IDefaultValueProvider> defaultValueProvider()
meth public abstract !hasdefault java.lang.Class<? extends picocli.CommandLine$IModelTransformer> modelTransformer()
meth public abstract !hasdefault java.lang.Class<? extends picocli.CommandLine$IParameterPreprocessor> preprocessor()
meth public abstract !hasdefault java.lang.Class<? extends picocli.CommandLine$IVersionProvider> versionProvider()
meth public abstract !hasdefault java.lang.Class<?>[] subcommands()
meth public abstract !hasdefault java.lang.String commandListHeading()
meth public abstract !hasdefault java.lang.String descriptionHeading()
meth public abstract !hasdefault java.lang.String exitCodeListHeading()
meth public abstract !hasdefault java.lang.String footerHeading()
meth public abstract !hasdefault java.lang.String headerHeading()
meth public abstract !hasdefault java.lang.String name()
meth public abstract !hasdefault java.lang.String optionListHeading()
meth public abstract !hasdefault java.lang.String parameterListHeading()
meth public abstract !hasdefault java.lang.String resourceBundle()
meth public abstract !hasdefault java.lang.String separator()
meth public abstract !hasdefault java.lang.String synopsisHeading()
meth public abstract !hasdefault java.lang.String synopsisSubcommandLabel()
meth public abstract !hasdefault java.lang.String[] aliases()
meth public abstract !hasdefault java.lang.String[] customSynopsis()
meth public abstract !hasdefault java.lang.String[] description()
meth public abstract !hasdefault java.lang.String[] exitCodeList()
meth public abstract !hasdefault java.lang.String[] footer()
meth public abstract !hasdefault java.lang.String[] header()
meth public abstract !hasdefault java.lang.String[] version()
meth public abstract !hasdefault picocli.CommandLine$ScopeType scope()

