#Signature file v4.1
#Version 1.0

CLSS public final dsqlsim.serve.ServeMain
meth public static void main(java.lang.String[])
supr java.lang.Object
hfds BAD_INPUT,INTERNAL_ERROR,STOP_SECONDS,UNHEALTHY,err,finished,out,serving,status

CLSS public final dsqlsim.serve.engine.Evaluation
fld public dsqlsim.serve.protocol.PgMessage error
fld public final java.util.List<dsqlsim.serve.engine.Evaluation$FunctionRequest> requests
fld public final java.util.List<dsqlsim.serve.engine.RowChange> changes
fld public final java.util.List<dsqlsim.serve.engine.RowSlot> locked
fld public final java.util.List<dsqlsim.serve.engine.RowSlot> referenced
fld public final java.util.List<dsqlsim.serve.protocol.PgMessage> replies
fld public final java.util.List<java.util.List<java.lang.String>> rowsAfter
innr public final static FunctionRequest
meth public java.util.Set<java.lang.Long> writtenTables()
meth public static dsqlsim.serve.engine.Evaluation of(java.util.List<dsqlsim.serve.protocol.PgMessage>)
supr java.lang.Object
hfds budget,captured,lockNotices,partlyUndone,resultDropped,rowsBefore

CLSS public final static dsqlsim.serve.engine.Evaluation$FunctionRequest
 outer dsqlsim.serve.engine.Evaluation
cons public init(java.lang.String,java.lang.String,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String argument()
meth public java.lang.String extra()
meth public java.lang.String what()
supr java.lang.Record
hfds argument,extra,what

CLSS public final dsqlsim.serve.engine.InitScript
meth public static void run(dsqlsim.serve.engine.SqlBackend$BackendSource,java.lang.String,java.lang.String,dsqlsim.serve.sql.SqlRules,java.util.function.Consumer<java.lang.String>)
supr java.lang.Object

CLSS public final dsqlsim.serve.engine.RelationCatalog
cons public init(java.util.List<java.util.List<java.lang.String>>)
fld public final static java.lang.String QUERY
fld public final static java.lang.String TOUCHED_QUERY = "select touched, name, label, keyed, signature, dsqlsim.shape(touched) from dsqlsim.touched() ids, unnest(ids) touched left join dsqlsim.relations(ids) on id = touched"
innr public final static Relation
meth public boolean contains(long)
meth public dsqlsim.serve.engine.RelationCatalog updated(java.util.List<java.util.List<java.lang.String>>)
meth public java.lang.String label(long)
meth public java.util.List<dsqlsim.serve.engine.RelationCatalog$Relation> all()
meth public java.util.List<dsqlsim.serve.engine.RelationCatalog$Relation> differences(dsqlsim.serve.engine.RelationCatalog)
supr java.lang.Object
hfds relations,shapes,tables

CLSS public final static dsqlsim.serve.engine.RelationCatalog$Relation
 outer dsqlsim.serve.engine.RelationCatalog
cons public init(long,java.lang.String,java.lang.String,boolean,java.lang.String)
meth public boolean hasPrimaryKey()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String label()
meth public java.lang.String name()
meth public java.lang.String signature()
meth public long oid()
supr java.lang.Record
hfds hasPrimaryKey,label,name,oid,signature

CLSS public final dsqlsim.serve.engine.RowChange
cons public init(dsqlsim.serve.engine.RowSlot,dsqlsim.serve.engine.RowImage,dsqlsim.serve.engine.RowImage,java.util.List<java.lang.String>)
meth public dsqlsim.serve.engine.RowImage after()
meth public dsqlsim.serve.engine.RowImage before()
meth public dsqlsim.serve.engine.RowSlot slot()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<java.lang.String> references()
supr java.lang.Record
hfds after,before,references,slot

CLSS public final dsqlsim.serve.engine.RowImage
cons public init(java.lang.String,java.util.List<java.lang.String>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int bytes()
meth public java.lang.String text()
meth public java.util.List<java.lang.String> keys()
meth public java.util.List<java.lang.String> plainKeys()
supr java.lang.Record
hfds keys,text

CLSS public final dsqlsim.serve.engine.RowSlot
meth public int number()
meth public java.lang.String label()
meth public long table()
supr java.lang.Object
hfds head,key,known,number,place,shown,table,usedAtNanos

CLSS public final dsqlsim.serve.engine.RowStore
meth public dsqlsim.serve.engine.RowImage commit(dsqlsim.serve.engine.RowSlot,dsqlsim.serve.engine.RowImage)
meth public dsqlsim.serve.engine.RowImage head(dsqlsim.serve.engine.RowSlot)
meth public dsqlsim.serve.engine.RowSlot slot(java.lang.String)
meth public int size()
meth public void stopTracking()
meth public void touch(dsqlsim.serve.engine.RowSlot,long)
meth public void trim(long)
supr java.lang.Object
hfds UNDO_CHARACTERS_MAX,UNDO_ROWS_MAX,abandoned,clock,displaced,freeNumbers,hasPrimaryKey,keylessRows,nextNumber,originals,placed,slots,undoCharacters
hcls ViewMove

CLSS public abstract interface dsqlsim.serve.engine.SqlBackend
fld public final static java.lang.String OWN_STATEMENT = "dsqlsim"
fld public final static java.lang.String RESULT_DROPPED = "DS003"
innr public abstract interface static BackendSource
intf java.lang.AutoCloseable
meth public !varargs java.util.List<dsqlsim.serve.protocol.PgMessage> run(java.lang.String,java.lang.String[])
meth public !varargs java.util.List<java.util.List<java.lang.String>> query(java.lang.String,java.lang.String[])
meth public !varargs static java.util.List<dsqlsim.serve.protocol.PgMessage> statement(java.lang.String,java.lang.String[])
meth public abstract boolean cancel()
meth public abstract java.util.List<dsqlsim.serve.protocol.PgMessage> exchange(java.util.List<dsqlsim.serve.protocol.PgMessage>)
meth public abstract java.util.List<dsqlsim.serve.protocol.PgMessage> greeting()
meth public abstract void close()
meth public abstract void limitTime(long)
meth public static java.util.List<java.util.List<java.lang.String>> rows(java.util.List<dsqlsim.serve.protocol.PgMessage>)
meth public void reset()
meth public void script(java.lang.String)

CLSS public abstract interface static dsqlsim.serve.engine.SqlBackend$BackendSource
 outer dsqlsim.serve.engine.SqlBackend
fld public final static java.lang.String USER = "user"
meth public abstract dsqlsim.serve.engine.SqlBackend open(java.util.Map<java.lang.String,java.lang.String>)

CLSS public final dsqlsim.serve.engine.SqlEngine
cons public init(dsqlsim.serve.engine.SqlBackend,java.util.function.LongSupplier,boolean)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
cons public init(dsqlsim.serve.engine.SqlBackend,java.util.function.Supplier<dsqlsim.serve.engine.SqlBackend>,java.util.function.LongSupplier,boolean,java.util.function.Consumer<java.lang.String>)
innr public abstract interface static TransactionView
innr public final static BoundStatement
innr public final static ClientBackend
meth public !varargs java.lang.String inspect(long,java.lang.String,java.lang.String[])
meth public boolean undoChanges()
meth public dsqlsim.serve.engine.Evaluation run(dsqlsim.serve.engine.SqlEngine$ClientBackend,dsqlsim.serve.engine.SqlEngine$TransactionView,dsqlsim.serve.engine.SqlEngine$BoundStatement,java.util.List<dsqlsim.serve.protocol.PgMessage>)
meth public dsqlsim.serve.engine.Evaluation runDirect(dsqlsim.serve.engine.SqlEngine$ClientBackend,java.util.List<dsqlsim.serve.protocol.PgMessage>)
meth public dsqlsim.serve.engine.Evaluation tryOut(dsqlsim.serve.engine.SqlEngine$ClientBackend,java.util.Map<dsqlsim.serve.engine.RowSlot,dsqlsim.serve.engine.RowImage>,long,java.util.List<java.lang.String>,java.util.List<dsqlsim.serve.protocol.PgMessage>,java.util.List<java.lang.String>)
meth public dsqlsim.serve.engine.RelationCatalog catalog()
meth public dsqlsim.serve.engine.RowStore rows()
meth public dsqlsim.serve.protocol.PgMessage begin(dsqlsim.serve.engine.SqlEngine$ClientBackend,java.util.Map<dsqlsim.serve.engine.RowSlot,dsqlsim.serve.engine.RowImage>,long,java.util.List<java.lang.String>)
meth public void checkKeys(dsqlsim.serve.engine.SqlEngine$TransactionView,java.util.Set<java.lang.Long>,java.util.List<dsqlsim.serve.protocol.PgMessage>)
meth public void define(dsqlsim.serve.engine.SqlBackend,java.util.Map<dsqlsim.serve.engine.RowSlot,dsqlsim.serve.engine.RowImage>,long,java.util.List<java.lang.String>,java.util.Set<java.lang.Long>,boolean)
meth public void define(dsqlsim.serve.engine.SqlBackend,long,java.util.List<java.lang.String>,java.util.Set<java.lang.Long>)
meth public void forgetMover()
meth public void invalidateView()
meth public void reload(dsqlsim.serve.engine.SqlBackend)
meth public void showCommitted()
meth public void trackChanges()
supr java.lang.Object
hfds SET_CLOCK,SET_CONTEXT,catalog,defects,graph,mover,rows,views

CLSS public final static dsqlsim.serve.engine.SqlEngine$BoundStatement
 outer dsqlsim.serve.engine.SqlEngine
cons public init(dsqlsim.serve.sql.SqlStatement,byte[],byte[],boolean)
meth public boolean locks()
meth public byte[] binding()
meth public byte[] types()
meth public dsqlsim.serve.sql.SqlStatement sql()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
supr java.lang.Record
hfds binding,locks,sql,types

CLSS public final static dsqlsim.serve.engine.SqlEngine$ClientBackend
 outer dsqlsim.serve.engine.SqlEngine
cons public init(dsqlsim.serve.engine.SqlBackend)
cons public init(dsqlsim.serve.engine.SqlBackend,java.lang.String)
fld public final dsqlsim.serve.engine.SqlBackend sql
meth public java.util.List<java.util.List<java.lang.String>> queryPrepared(java.lang.String,java.lang.String)
meth public void invalidate()
supr java.lang.Object
hfds clockOf,identity,prepared

CLSS public abstract interface static dsqlsim.serve.engine.SqlEngine$TransactionView
 outer dsqlsim.serve.engine.SqlEngine
meth public abstract java.util.Map<dsqlsim.serve.engine.RowSlot,dsqlsim.serve.engine.RowImage> overlay()
meth public abstract long nowMicros()
meth public boolean defersKeys()
meth public boolean isReadOnly()
meth public java.util.List<java.lang.Long> deferredTriggers()

CLSS public final dsqlsim.serve.engine.TextArrays
meth public static java.lang.String write(java.lang.Iterable<?>)
supr java.lang.Object

CLSS abstract interface dsqlsim.serve.engine.package-info

CLSS abstract interface dsqlsim.serve.package-info

CLSS public final dsqlsim.serve.postgres.EmbeddedServer
cons public init(dsqlsim.serve.postgres.RunDirectory) throws java.io.IOException,java.lang.InterruptedException
intf java.lang.AutoCloseable
meth public dsqlsim.serve.postgres.PostgresAddress address()
meth public dsqlsim.serve.postgres.PostgresAddress fastestAddress()
meth public void close() throws java.io.IOException
supr java.lang.Object
hfds DATA,process,programs

CLSS public final dsqlsim.serve.postgres.PostgresAddress
cons public init(java.lang.String,int,java.lang.String,java.lang.String,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public int port()
meth public java.lang.String database()
meth public java.lang.String host()
meth public java.lang.String password()
meth public java.lang.String toString()
meth public java.lang.String user()
meth public static dsqlsim.serve.postgres.PostgresAddress parse(java.lang.String,java.lang.String)
supr java.lang.Record
hfds EXPECTED,database,host,password,port,user

CLSS public final dsqlsim.serve.postgres.PostgresConnection
cons public init(dsqlsim.serve.postgres.PostgresAddress,java.util.Map<java.lang.String,java.lang.String>,java.util.function.IntConsumer)
intf dsqlsim.serve.engine.SqlBackend
meth public boolean cancel()
meth public java.util.List<dsqlsim.serve.protocol.PgMessage> exchange(java.util.List<dsqlsim.serve.protocol.PgMessage>)
meth public java.util.List<dsqlsim.serve.protocol.PgMessage> greeting()
meth public void close()
meth public void limitTime(long)
supr java.lang.Object
hfds CANCEL_GRACE_NANOS,CONNECT_MILLIS,RESULT_BYTES_MAX,busy,channel,framer,greeting,key,limitNanos,pid,received,secret,selector,server,terminator,unsent

CLSS public final dsqlsim.serve.postgres.RunDirectory
cons public init(java.nio.file.Path) throws java.io.IOException
intf java.lang.AutoCloseable
meth public java.nio.file.Path path()
meth public void close() throws java.io.IOException
supr java.lang.Object
hfds LOCK,PREFIX,lock,path

CLSS public final dsqlsim.serve.postgres.ScratchDatabase
intf dsqlsim.serve.engine.SqlBackend$BackendSource
intf java.lang.AutoCloseable
meth public boolean isAlive()
meth public dsqlsim.serve.engine.SqlBackend open(java.util.Map<java.lang.String,java.lang.String>)
meth public dsqlsim.serve.engine.SqlBackend openAs(dsqlsim.serve.postgres.PostgresAddress,java.util.Map<java.lang.String,java.lang.String>)
meth public static dsqlsim.serve.postgres.ScratchDatabase adopt(dsqlsim.serve.postgres.PostgresAddress)
meth public static dsqlsim.serve.postgres.ScratchDatabase create(dsqlsim.serve.postgres.PostgresAddress)
meth public static java.lang.String engineDigest()
meth public void close()
supr java.lang.Object
hfds DEFAULTS,MARK,ORPHANS,PREFIX,VERSION_MIN,admin,client,closed,dropped

CLSS abstract interface dsqlsim.serve.postgres.package-info

CLSS public final dsqlsim.serve.protocol.BodyReader
meth public byte[] bytes(int)
meth public byte[] rest()
meth public char letter()
meth public int int16()
meth public int int32()
meth public java.lang.String text()
supr java.lang.Object
hfds body,position

CLSS public final dsqlsim.serve.protocol.MessageFramer
cons public init(int)
meth public dsqlsim.serve.protocol.PgMessage next()
meth public dsqlsim.serve.protocol.PgMessage nextStartup()
meth public int buffered()
meth public void add(byte[],int)
supr java.lang.Object
hfds INITIAL_BYTES,KEPT_BYTES,STARTUP_BYTES_MAX,buffer,from,messageBytesMax,to

CLSS public final dsqlsim.serve.protocol.PgMessage
fld public final static char STARTUP = '\u0000'
fld public final static dsqlsim.serve.protocol.PgMessage EXECUTE
fld public final static dsqlsim.serve.protocol.PgMessage SYNC
meth public !varargs static dsqlsim.serve.protocol.PgMessage bind(java.lang.String,java.lang.String[])
meth public !varargs static dsqlsim.serve.protocol.PgMessage of(char,java.lang.Object[])
meth public char type()
meth public dsqlsim.serve.protocol.BodyReader reader()
meth public dsqlsim.serve.protocol.PgMessage withField(char,java.lang.String)
meth public int size()
meth public java.lang.String field(char)
meth public java.util.List<java.lang.String> columns()
meth public static byte[] encode(java.util.List<dsqlsim.serve.protocol.PgMessage>)
meth public static dsqlsim.serve.protocol.PgMessage parse(java.lang.String,java.lang.String)
meth public static dsqlsim.serve.protocol.PgMessage report(java.lang.String,java.lang.String,java.lang.String)
meth public static dsqlsim.serve.protocol.PgMessage row(java.lang.String)
meth public static dsqlsim.serve.protocol.PgMessage tag(java.lang.String)
meth public void writeTo(java.io.ByteArrayOutputStream)
supr java.lang.Object
hfds body,type

CLSS public final dsqlsim.serve.protocol.SqlError
cons public init(dsqlsim.serve.protocol.PgMessage)
cons public init(java.lang.String,java.lang.String)
meth public boolean isFatal()
meth public dsqlsim.serve.protocol.PgMessage response()
meth public dsqlsim.serve.protocol.SqlError withHint(java.lang.String)
meth public java.lang.String state()
meth public static dsqlsim.serve.protocol.SqlError fatal(java.lang.String,java.lang.String)
supr java.lang.RuntimeException
hfds response,serialVersionUID

CLSS public final dsqlsim.serve.protocol.StartupCodes
fld public final static int CANCEL = 80877102
fld public final static int GSS_ENCRYPTION = 80877104
fld public final static int PROTOCOL_3 = 196608
fld public final static int TLS = 80877103
supr java.lang.Object

CLSS abstract interface dsqlsim.serve.protocol.package-info

CLSS public abstract interface dsqlsim.serve.session.ClusterListener
meth public dsqlsim.serve.session.CommitFault committing(int,java.util.function.Supplier<java.lang.String>)
meth public void conflicted(int,java.lang.String,long)
meth public void defect(java.lang.String)
meth public void durable(int,long)
meth public void failed(int,dsqlsim.serve.protocol.SqlError)
meth public void initialStateReplaced()
meth public void injected(dsqlsim.fault.Fault)
meth public void refused(int,java.lang.String)
meth public void resetting()
meth public void resolved(dsqlsim.serve.summary.UnknownCommit)
meth public void ruleBroken(dsqlsim.serve.sql.SqlRule,java.lang.String,boolean)
meth public void sending(int,long)
meth public void statement(int,java.lang.String,java.util.function.Supplier<java.util.List<java.lang.String>>)
meth public void writing(int,java.util.function.Supplier<java.util.List<java.lang.String>>)

CLSS public final dsqlsim.serve.session.CommitFault
cons public init(dsqlsim.serve.session.CommitFault$CommitEffect,dsqlsim.fault.Fault)
cons public init(dsqlsim.serve.session.CommitFault$CommitEffect,dsqlsim.fault.Fault,long)
innr public final static !enum CommitEffect
meth public dsqlsim.fault.Fault fault()
meth public dsqlsim.serve.session.CommitFault$CommitEffect effect()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long delayNanos()
meth public static dsqlsim.serve.session.CommitFault of(dsqlsim.serve.session.CommitFault$CommitEffect)
supr java.lang.Record
hfds delayNanos,effect,fault

CLSS public final static !enum dsqlsim.serve.session.CommitFault$CommitEffect
 outer dsqlsim.serve.session.CommitFault
fld public final static dsqlsim.serve.session.CommitFault$CommitEffect CONFLICT
fld public final static dsqlsim.serve.session.CommitFault$CommitEffect DELAY
fld public final static dsqlsim.serve.session.CommitFault$CommitEffect INJECT
fld public final static dsqlsim.serve.session.CommitFault$CommitEffect LOSE_REPLY
fld public final static dsqlsim.serve.session.CommitFault$CommitEffect LOSE_REQUEST
fld public final static dsqlsim.serve.session.CommitFault$CommitEffect UNAVAILABLE
meth public static dsqlsim.serve.session.CommitFault$CommitEffect valueOf(java.lang.String)
meth public static dsqlsim.serve.session.CommitFault$CommitEffect[] values()
supr java.lang.Enum<dsqlsim.serve.session.CommitFault$CommitEffect>

CLSS public final dsqlsim.serve.session.ServeOptions
cons public init(dsqlsim.serve.sql.SqlRules,long,long,dsqlsim.serve.session.ClusterListener)
cons public init(dsqlsim.serve.sql.SqlRules,long,long,dsqlsim.serve.session.ClusterListener,boolean)
meth public boolean fast()
meth public dsqlsim.serve.session.ClusterListener listener()
meth public dsqlsim.serve.sql.SqlRules rules()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long cancelSalt()
meth public long statementLimitNanos()
meth public static dsqlsim.serve.session.ServeOptions repeatable(dsqlsim.serve.session.ClusterListener)
supr java.lang.Record
hfds cancelSalt,fast,listener,rules,statementLimitNanos

CLSS public final dsqlsim.serve.session.ServeScenario
fld public final static dsqlsim.scenario.Library$Text DEFAULT
meth public static dsqlsim.scenario.Scenario read(dsqlsim.scenario.Library$Text,java.util.List<java.lang.String>) throws dsqlsim.scenario.InvalidScenario
meth public static java.lang.String refusal(dsqlsim.fault.Fault,dsqlsim.scenario.Scenario)
meth public static java.util.List<java.lang.String> ignoredParts(dsqlsim.scenario.Scenario)
supr java.lang.Object
hfds LONGEST,PLACEHOLDER_WORKLOAD

CLSS public final dsqlsim.serve.session.ServedCluster
cons public init(dsqlsim.scenario.Scenario,dsqlsim.serve.engine.SqlBackend$BackendSource,dsqlsim.serve.session.ServeOptions)
cons public init(dsqlsim.scenario.Scenario,dsqlsim.serve.engine.SqlBackend$BackendSource,dsqlsim.serve.session.ServeOptions,boolean)
intf java.lang.AutoCloseable
meth public boolean hasChangedSchema()
meth public boolean isBusy()
meth public boolean isEverySessionWaiting()
meth public boolean isSettled()
meth public dsqlsim.fault.Fault parseFault(java.lang.String)
meth public dsqlsim.kernel.Event after(long,java.lang.Runnable)
meth public dsqlsim.run.LiveRun run()
meth public dsqlsim.serve.session.WireSession open(int,int,dsqlsim.serve.session.WireSession$SessionPeer)
meth public dsqlsim.serve.summary.ClientExperience recording()
meth public int trackedRows()
meth public java.util.List<java.util.List<java.lang.String>> queryCommitted(java.lang.String)
meth public long now()
meth public long pauses()
meth public void advanceTo(long)
meth public void close()
meth public void expectOnlyScheduledRequests()
meth public void finish()
meth public void inject(dsqlsim.fault.Fault)
meth public void onNextCommit(dsqlsim.serve.session.CommitFault)
meth public void setEpochMicros(long)
meth public void storeCommitted()
supr java.lang.Object
hfds EPOCH_MICROS,FAULT_HORIZON_NANOS,SECOND,SETTLE_NANOS,TRIM_NANOS,ageLimitNanos,backends,byteLimit,cancelSalt,commitFaults,drafts,enforcer,engine,epochMicros,fast,faults,inspector,jobs,lastAttempt,limits,listener,log,originNanos,plans,recording,requestsAreEvents,rowLimit,run,scenario,schema,sessionCount,sessions,snapshots
hcls SystemWatch

CLSS public final dsqlsim.serve.session.WireSession
innr public abstract interface static SessionPeer
meth public boolean interrupt()
meth public boolean isWaiting()
meth public int backlog()
meth public int id()
meth public int processId()
meth public int secret()
meth public java.util.Optional<dsqlsim.serve.protocol.SqlError> cancelRefusal()
meth public static int idOf(int)
meth public void cancel()
meth public void disconnect()
meth public void noteCancelRequest()
meth public void onNextCommit(dsqlsim.serve.session.CommitFault)
meth public void receive(byte[])
supr java.lang.Object
hfds DSQL_MESSAGE_BYTES_MAX,MESSAGE_BYTES_MAX,PROCESS_ID_BASE,TOKENS_MAX,backend,backendPid,closed,cluster,current,enforcer,framer,id,link,login,notifications,peer,replies,runner,script,secret,skipping,syncing

CLSS public abstract interface static dsqlsim.serve.session.WireSession$SessionPeer
 outer dsqlsim.serve.session.WireSession
meth public abstract void disconnected()
meth public abstract void send(byte[])
meth public boolean isEncrypted()

CLSS abstract interface dsqlsim.serve.session.package-info

CLSS public final dsqlsim.serve.sql.AllowedSettings
fld public final static java.lang.String PATTERN
meth public static boolean isIgnored(dsqlsim.serve.sql.SqlStatement)
meth public static boolean isIgnored(java.lang.String,java.lang.String)
meth public static java.lang.String nameIn(dsqlsim.serve.sql.SqlStatement)
meth public static void require(java.lang.String,java.lang.String)
meth public static void requireForRole(dsqlsim.serve.sql.SqlStatement)
supr java.lang.Object
hfds ALLOWED,IGNORED

CLSS public final dsqlsim.serve.sql.LockedRowsQuery
meth public static java.lang.String of(dsqlsim.serve.sql.SqlStatement)
supr java.lang.Object
hfds AFTER_CONDITION,LOCKED,REPEATABLE

CLSS public final dsqlsim.serve.sql.SingleTableQuery
innr public final static !enum OperandForm
innr public final static QueryOperand
meth public boolean inserts()
meth public boolean mayAssign(java.lang.String)
meth public boolean usesOnce(java.lang.String)
meth public boolean writes()
meth public java.lang.String table()
meth public java.util.List<java.lang.String> columns()
meth public java.util.List<java.util.List<dsqlsim.serve.sql.SingleTableQuery$QueryOperand>> rows()
meth public static dsqlsim.serve.sql.SingleTableQuery of(dsqlsim.serve.sql.SqlStatement)
supr java.lang.Object
hfds CLAUSES,EXPRESSION,LATER_CLAUSES,OTHER_SOURCES,assigned,at,columns,rows,table,tokens

CLSS public final static !enum dsqlsim.serve.sql.SingleTableQuery$OperandForm
 outer dsqlsim.serve.sql.SingleTableQuery
fld public final static dsqlsim.serve.sql.SingleTableQuery$OperandForm DEFAULT
fld public final static dsqlsim.serve.sql.SingleTableQuery$OperandForm DIGITS
fld public final static dsqlsim.serve.sql.SingleTableQuery$OperandForm EXPRESSION
fld public final static dsqlsim.serve.sql.SingleTableQuery$OperandForm PARAMETER
fld public final static dsqlsim.serve.sql.SingleTableQuery$OperandForm RANDOM_UUID
fld public final static dsqlsim.serve.sql.SingleTableQuery$OperandForm STRING
meth public static dsqlsim.serve.sql.SingleTableQuery$OperandForm valueOf(java.lang.String)
meth public static dsqlsim.serve.sql.SingleTableQuery$OperandForm[] values()
supr java.lang.Enum<dsqlsim.serve.sql.SingleTableQuery$OperandForm>

CLSS public final static dsqlsim.serve.sql.SingleTableQuery$QueryOperand
 outer dsqlsim.serve.sql.SingleTableQuery
cons public init(dsqlsim.serve.sql.SingleTableQuery$OperandForm,java.lang.String,java.lang.String)
meth public dsqlsim.serve.sql.SingleTableQuery$OperandForm form()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String cast()
meth public java.lang.String text()
supr java.lang.Record
hfds cast,form,text

CLSS public final !enum dsqlsim.serve.sql.SqlKind
fld public final static dsqlsim.serve.sql.SqlKind BEGIN
fld public final static dsqlsim.serve.sql.SqlKind CHANNEL
fld public final static dsqlsim.serve.sql.SqlKind COMMIT
fld public final static dsqlsim.serve.sql.SqlKind CONSTRAINTS
fld public final static dsqlsim.serve.sql.SqlKind CONTROL
fld public final static dsqlsim.serve.sql.SqlKind COPY_IN
fld public final static dsqlsim.serve.sql.SqlKind DDL
fld public final static dsqlsim.serve.sql.SqlKind DML
fld public final static dsqlsim.serve.sql.SqlKind IGNORED
fld public final static dsqlsim.serve.sql.SqlKind RELEASE
fld public final static dsqlsim.serve.sql.SqlKind ROLLBACK
fld public final static dsqlsim.serve.sql.SqlKind ROLLBACK_TO
fld public final static dsqlsim.serve.sql.SqlKind SAVEPOINT
fld public final static dsqlsim.serve.sql.SqlKind SESSION
fld public final static dsqlsim.serve.sql.SqlKind SET
meth public boolean endsFailure()
meth public boolean isLocal()
meth public static dsqlsim.serve.sql.SqlKind valueOf(java.lang.String)
meth public static dsqlsim.serve.sql.SqlKind[] values()
supr java.lang.Enum<dsqlsim.serve.sql.SqlKind>

CLSS public final dsqlsim.serve.sql.SqlRule
cons public init(java.lang.String,java.lang.String,java.lang.String,java.util.regex.Pattern,java.lang.String,java.lang.String,java.lang.String,boolean,java.lang.String)
fld public final static java.lang.String LIMIT_HINT = "This is a limit of dsqlsim, not of DSQL."
meth public boolean changesResult()
meth public boolean covers(dsqlsim.serve.sql.SqlStatement)
meth public boolean fixed()
meth public dsqlsim.serve.protocol.SqlError refusal(dsqlsim.serve.sql.SqlStatement)
meth public dsqlsim.serve.sql.SqlRule about(java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String catalogCount()
meth public java.lang.String checked()
meth public java.lang.String id()
meth public java.lang.String lifted()
meth public java.lang.String message()
meth public java.lang.String messageFor(dsqlsim.serve.sql.SqlStatement)
meth public java.lang.String source()
meth public java.lang.String state()
meth public java.util.regex.Pattern pattern()
supr java.lang.Record
hfds catalogCount,checked,fixed,id,lifted,message,pattern,source,state

CLSS public final dsqlsim.serve.sql.SqlRules
meth public boolean enforces(java.lang.String)
meth public boolean enforcesByName(java.lang.String)
meth public boolean isEnforced(dsqlsim.serve.sql.SqlRule)
meth public boolean needsStrict(dsqlsim.serve.sql.SqlRule)
meth public boolean needsStrictLogin(dsqlsim.serve.sql.SqlRule)
meth public dsqlsim.serve.sql.SqlRule get(java.lang.String)
meth public dsqlsim.serve.sql.SqlRules with(java.util.Collection<java.lang.String>)
meth public dsqlsim.serve.sql.SqlRules withIsolation()
meth public dsqlsim.serve.sql.SqlRules withStrict()
meth public dsqlsim.serve.sql.SqlRules withStrictLogin()
meth public dsqlsim.serve.sql.SqlRules without(java.util.Collection<java.lang.String>)
meth public dsqlsim.serve.sql.SqlStatement adapt(dsqlsim.serve.sql.SqlStatement)
meth public java.lang.String census()
meth public java.util.List<dsqlsim.serve.sql.SqlRule> all()
meth public java.util.List<dsqlsim.serve.sql.SqlRule> brokenBy(dsqlsim.serve.sql.SqlStatement)
meth public java.util.List<dsqlsim.serve.sql.SqlRule> brokenBy(dsqlsim.serve.sql.SqlStatement,java.util.List<java.lang.String>,java.util.List<java.lang.String>)
meth public java.util.List<dsqlsim.serve.sql.SqlRule> brokenByParameters(dsqlsim.serve.sql.SqlStatement,java.util.function.Supplier<java.util.List<java.lang.String>>)
meth public java.util.Map<dsqlsim.serve.sql.SqlRule,java.lang.Long> newOffenders(dsqlsim.serve.sql.SqlStatement,java.util.List<java.lang.String>,java.util.List<java.lang.String>)
meth public static boolean hasBareNumeric(dsqlsim.serve.sql.SqlStatement)
meth public static dsqlsim.serve.sql.SqlRules bundled()
supr java.lang.Object
hfds ALL,BY_NAME,DIALECT,ENTRIES,PRIMARY_KEY_INCLUDE,RULES,SPACE,isolated,named,off,strict

CLSS public final dsqlsim.serve.sql.SqlScript
cons public init(java.lang.String)
meth public java.lang.String dataOf(dsqlsim.serve.sql.SqlStatement)
meth public java.util.List<dsqlsim.serve.sql.SqlStatement> statements()
supr java.lang.Object
hfds data,sql

CLSS public final dsqlsim.serve.sql.SqlStatement
meth public boolean definesRolesInBlock()
meth public boolean has(java.lang.String)
meth public boolean mayEndTransactions()
meth public boolean usesEngineInternals()
meth public boolean writes()
meth public dsqlsim.serve.sql.SqlKind kind()
meth public dsqlsim.txn.Verb lock()
meth public int length()
meth public int line()
meth public int offset()
meth public java.lang.String blockFreeCommand()
meth public java.lang.String executable()
meth public java.lang.String tag()
meth public java.lang.String text()
meth public java.lang.String word(int)
meth public java.util.List<dsqlsim.serve.sql.SqlStatement> block()
meth public java.util.Optional<dsqlsim.serve.sql.SqlStatement> withResolvedDates(java.util.function.Function<java.lang.String,java.util.Optional<dsqlsim.serve.protocol.SqlError>>)
meth public java.util.Set<java.lang.String> names()
meth public static java.util.List<dsqlsim.serve.sql.SqlStatement> split(java.lang.String)
meth public static java.util.List<dsqlsim.serve.sql.SqlStatement> split(java.lang.String,int)
supr java.lang.Object
hfds ASYNC,AUDIT,IAM,ROLE_DDL,edits,from,kind,lexed,normalized,recognized,singleTable,source,to,tokens

CLSS abstract interface dsqlsim.serve.sql.package-info

CLSS public final dsqlsim.serve.summary.ClientExperience
cons public init(dsqlsim.scenario.Scenario,java.util.function.LongSupplier)
cons public init(java.util.List<java.lang.String>)
meth public boolean defect(java.lang.String)
meth public dsqlsim.json.JsonObject toJson(java.lang.String)
meth public dsqlsim.serve.summary.ConflictTally contention()
meth public dsqlsim.serve.summary.ServiceGaps service()
meth public dsqlsim.serve.summary.UnknownCommit unknown(long,int,java.lang.String,java.lang.String)
meth public java.util.Collection<dsqlsim.serve.summary.UnknownCommit> unknownCommits()
meth public java.util.List<java.lang.String> defects()
meth public long errors(java.lang.String)
meth public void accepted(java.lang.String,java.lang.String)
meth public void acknowledged(boolean)
meth public void connected()
meth public void ended(long)
meth public void failed(java.lang.String)
meth public void healed(long)
meth public void injected(dsqlsim.fault.Fault,long)
meth public void lost(long)
meth public void unavailable(long)
supr java.lang.Object
hfds DEFECTS_MAX,LISTED_MAX,NANOS_PER_MILLI,SEPARATE_FAULTS_MAX,acceptedByRule,connections,contention,defects,endNanos,errors,faults,firstLostNanos,lastLostNanos,lostCommits,measured,objectives,readOnlyCommits,regions,service,unavailableCommits,unknown,unknownCount,unknownTotals,writeCommits

CLSS public final dsqlsim.serve.summary.ConflictTally
cons public init()
meth public void aborted(java.lang.String,dsqlsim.txn.Outcome)
meth public void blamed(java.lang.String,java.lang.String,java.lang.String,java.lang.String)
meth public void committed(java.lang.String)
meth public void injected()
meth public void wrote(java.lang.String)
supr java.lang.Object
hfds NAMES_MAX,OTHERS,ROWS_MAX,ROWS_SHOWN,injected,pairs,rows,tableAborts,tableWrites,transactions
hcls OutcomeCounts

CLSS public final dsqlsim.serve.summary.ServeReport
meth public static dsqlsim.report.ComposedReport compose(dsqlsim.json.JsonObject)
supr java.lang.Object
hfds NOT_OBSERVED,ROWS_ON_A_TERMINAL,TIMELINES_MAX
hcls ReportColumn

CLSS public final dsqlsim.serve.summary.ServiceGaps
meth public void abandoned(int,boolean,long,long)
meth public void aborted(int)
meth public void answered(int,boolean,long,long)
meth public void failed(int,boolean,long)
meth public void loginFailed(int,long,boolean)
meth public void succeeded(int,boolean,long,long)
supr java.lang.Object
hfds TIMEOUT_NANOS,activity,clock,transactions,writes

CLSS public final dsqlsim.serve.summary.UnknownCommit
innr public final static !enum TrueOutcome
meth public dsqlsim.json.JsonObject toJson()
meth public dsqlsim.serve.summary.UnknownCommit$TrueOutcome outcome()
meth public java.lang.String toString()
meth public long number()
meth public void resolve(dsqlsim.serve.summary.UnknownCommit$TrueOutcome)
supr java.lang.Object
hfds atNanos,cause,number,outcome,region,totals,writes

CLSS public final static !enum dsqlsim.serve.summary.UnknownCommit$TrueOutcome
 outer dsqlsim.serve.summary.UnknownCommit
fld public final static dsqlsim.serve.summary.UnknownCommit$TrueOutcome COMMITTED
fld public final static dsqlsim.serve.summary.UnknownCommit$TrueOutcome NOT_COMMITTED
fld public final static dsqlsim.serve.summary.UnknownCommit$TrueOutcome UNDECIDED
meth public java.lang.String label()
meth public static dsqlsim.serve.summary.UnknownCommit$TrueOutcome valueOf(java.lang.String)
meth public static dsqlsim.serve.summary.UnknownCommit$TrueOutcome[] values()
supr java.lang.Enum<dsqlsim.serve.summary.UnknownCommit$TrueOutcome>

CLSS abstract interface dsqlsim.serve.summary.package-info

CLSS public abstract interface java.io.Serializable

CLSS public abstract interface java.lang.AutoCloseable
meth public abstract void close() throws java.lang.Exception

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

CLSS public abstract interface java.lang.constant.Constable
meth public abstract java.util.Optional<? extends java.lang.constant.ConstantDesc> describeConstable()

