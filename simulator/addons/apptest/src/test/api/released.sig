#Signature file v4.1
#Version 1.0

CLSS public final dsqlsim.apptest.AimedFault
cons public init(dsqlsim.apptest.FaultType,int,int)
meth public dsqlsim.apptest.FaultType type()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public int millis()
meth public int target()
meth public java.lang.String toString()
supr java.lang.Record
hfds millis,target,type

CLSS public final dsqlsim.apptest.AnyFaultPlan
innr public final static DefaultPlans
meth public !varargs static net.jqwik.api.Arbitrary<dsqlsim.apptest.FaultPlan> of(dsqlsim.apptest.FaultType[])
meth public !varargs static net.jqwik.api.Arbitrary<dsqlsim.apptest.FaultPlan> of(int,dsqlsim.apptest.FaultType[])
meth public static net.jqwik.api.Arbitrary<dsqlsim.apptest.FaultPlan> all()
supr java.lang.Object
hfds DEFAULT_REACH,FAULTS_MAX,GENERATOR_SIZE

CLSS public final static dsqlsim.apptest.AnyFaultPlan$DefaultPlans
 outer dsqlsim.apptest.AnyFaultPlan
cons public init()
intf net.jqwik.api.providers.ArbitraryProvider
meth public boolean canProvideFor(net.jqwik.api.providers.TypeUsage)
meth public java.util.Set<net.jqwik.api.Arbitrary<?>> provideFor(net.jqwik.api.providers.TypeUsage,net.jqwik.api.providers.ArbitraryProvider$SubtypeProvider)
supr java.lang.Object

CLSS public final dsqlsim.apptest.AppFailure
meth public dsqlsim.apptest.FaultPlan plan()
meth public java.util.List<java.lang.String> history()
supr java.lang.AssertionError
hfds ESCAPE,history,kind,plan,problem,replay,serialVersionUID,shown

CLSS public final dsqlsim.apptest.AppInstance<%0 extends java.lang.Object>
innr public abstract interface static InstanceCall
innr public abstract interface static InstanceTask
meth public <%0 extends java.lang.Object> {%%0} call(dsqlsim.apptest.AppInstance$InstanceCall<? super {dsqlsim.apptest.AppInstance%0},{%%0}>) throws java.lang.Exception
meth public int crashes()
meth public void crash(java.time.Duration)
meth public void pause(java.time.Duration)
meth public void run(dsqlsim.apptest.AppInstance$InstanceTask<? super {dsqlsim.apptest.AppInstance%0}>) throws java.lang.Exception
meth public {dsqlsim.apptest.AppInstance%0} get()
supr java.lang.Object
hfds RESTART_NANOS,SHUTDOWN_NANOS,START_ROLE,UNEXPLAINED_FAILURES_MAX,checks,crashes,faultsBeforeStart,job,monitor,name,scheduler,service,start,state,unexplainedFailures,waiters
hcls RequestResult,StartPhase

CLSS public abstract interface static dsqlsim.apptest.AppInstance$InstanceCall<%0 extends java.lang.Object, %1 extends java.lang.Object>
 outer dsqlsim.apptest.AppInstance
 anno 0 java.lang.FunctionalInterface()
meth public abstract {dsqlsim.apptest.AppInstance$InstanceCall%1} apply({dsqlsim.apptest.AppInstance$InstanceCall%0}) throws java.lang.Exception

CLSS public abstract interface static dsqlsim.apptest.AppInstance$InstanceTask<%0 extends java.lang.Object>
 outer dsqlsim.apptest.AppInstance
 anno 0 java.lang.FunctionalInterface()
meth public abstract void accept({dsqlsim.apptest.AppInstance$InstanceTask%0}) throws java.lang.Exception

CLSS public abstract interface !annotation dsqlsim.apptest.DsqlTest
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[METHOD])
 anno 0 org.junit.jupiter.api.Tag(java.lang.String value="dsqlsim")
 anno 0 org.junit.jupiter.api.Test()
 anno 0 org.junit.jupiter.api.extension.ExtendWith(java.lang.Class<? extends org.junit.jupiter.api.extension.Extension>[] value=[class dsqlsim.apptest.DsqlExtension])
intf java.lang.annotation.Annotation
meth public abstract !hasdefault boolean lateStarts()
meth public abstract !hasdefault dsqlsim.apptest.FaultType[] faults()
meth public abstract !hasdefault int maxFaults()
meth public abstract !hasdefault int runs()
meth public abstract !hasdefault int seconds()
meth public abstract !hasdefault java.lang.String replay()

CLSS public final dsqlsim.apptest.FaultPlan
cons public init(long,java.util.List<dsqlsim.apptest.AimedFault>)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public java.lang.String toString()
meth public java.util.List<dsqlsim.apptest.AimedFault> faults()
meth public long seed()
meth public static dsqlsim.apptest.FaultPlan parse(java.lang.String)
supr java.lang.Record
hfds FAULT,REPLAY,SEED,faults,seed,start

CLSS public final !enum dsqlsim.apptest.FaultType
fld public final static dsqlsim.apptest.FaultType CONFLICT
fld public final static dsqlsim.apptest.FaultType CRASH
fld public final static dsqlsim.apptest.FaultType CRASH_AT_COMMIT
fld public final static dsqlsim.apptest.FaultType DELAY_COMMIT
fld public final static dsqlsim.apptest.FaultType DROP_CONNECTION
fld public final static dsqlsim.apptest.FaultType LOSE_REPLY
fld public final static dsqlsim.apptest.FaultType LOSE_REQUEST
fld public final static dsqlsim.apptest.FaultType PAUSE
fld public final static dsqlsim.apptest.FaultType REGION_LOSS
fld public final static dsqlsim.apptest.FaultType SCHEMA_CONFLICT
fld public final static dsqlsim.apptest.FaultType UNAVAILABLE
fld public final static dsqlsim.apptest.FaultType ZONE_LOSS
meth public static dsqlsim.apptest.FaultType valueOf(java.lang.String)
meth public static dsqlsim.apptest.FaultType[] values()
supr java.lang.Enum<dsqlsim.apptest.FaultType>
hfds millisMax

CLSS public final dsqlsim.apptest.InstanceCrashedException
supr java.lang.RuntimeException
hfds serialVersionUID

CLSS public final dsqlsim.apptest.MemorySocketFactory
cons public init(java.lang.String)
meth public java.net.Socket createSocket() throws java.io.IOException
meth public java.net.Socket createSocket(java.lang.String,int) throws java.io.IOException
meth public java.net.Socket createSocket(java.lang.String,int,java.net.InetAddress,int) throws java.io.IOException
meth public java.net.Socket createSocket(java.net.InetAddress,int) throws java.io.IOException
meth public java.net.Socket createSocket(java.net.InetAddress,int,java.net.InetAddress,int) throws java.io.IOException
supr javax.net.SocketFactory
hfds region

CLSS public abstract interface !annotation dsqlsim.apptest.MustCover
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[METHOD])
intf java.lang.annotation.Annotation
meth public abstract dsqlsim.apptest.Situation[] value()

CLSS public final dsqlsim.apptest.PropertyHook
cons public init()
intf net.jqwik.api.lifecycle.AroundPropertyHook
intf net.jqwik.api.lifecycle.AroundTryHook
meth public boolean appliesTo(java.util.Optional<java.lang.reflect.AnnotatedElement>)
meth public net.jqwik.api.lifecycle.PropagationMode propagateTo()
meth public net.jqwik.api.lifecycle.PropertyExecutionResult aroundProperty(net.jqwik.api.lifecycle.PropertyLifecycleContext,net.jqwik.api.lifecycle.PropertyExecutor)
meth public net.jqwik.api.lifecycle.TryExecutionResult aroundTry(net.jqwik.api.lifecycle.TryLifecycleContext,net.jqwik.api.lifecycle.TryExecutor,java.util.List<java.lang.Object>)
supr java.lang.Object

CLSS public final dsqlsim.apptest.SimulatedApp
cons public init(dsqlsim.apptest.FaultPlan)
innr public abstract interface static AppCode
innr public abstract interface static Migration
intf java.lang.AutoCloseable
meth public !varargs dsqlsim.apptest.SimulatedApp allow(java.lang.String[])
meth public !varargs dsqlsim.apptest.SimulatedApp tolerate(java.lang.String[])
meth public <%0 extends java.lang.Object> dsqlsim.apptest.AppInstance<{%%0}> instance(java.lang.String,java.util.concurrent.Callable<{%%0}>)
meth public boolean covered(dsqlsim.apptest.Situation)
meth public dsqlsim.apptest.SimulatedApp actor(java.lang.String,dsqlsim.apptest.SimulatedApp$AppCode)
meth public dsqlsim.apptest.SimulatedApp always(java.lang.String,java.lang.String)
meth public dsqlsim.apptest.SimulatedApp eventually(java.lang.String,java.lang.String)
meth public dsqlsim.apptest.SimulatedApp eventually(java.lang.String,java.util.function.BooleanSupplier)
meth public dsqlsim.apptest.SimulatedApp migrate(java.lang.String,dsqlsim.apptest.SimulatedApp$Migration)
meth public dsqlsim.apptest.SimulatedApp never(java.lang.String,java.lang.String)
meth public dsqlsim.apptest.SimulatedApp restartable(java.lang.String,dsqlsim.apptest.SimulatedApp$AppCode)
meth public dsqlsim.apptest.SimulatedApp schema(java.lang.String)
meth public dsqlsim.apptest.SimulatedApp schemaResource(java.lang.String)
meth public dsqlsim.apptest.SimulatedApp set(java.lang.String,java.lang.String)
meth public dsqlsim.apptest.SimulatedApp timeLimit(java.time.Duration)
meth public java.lang.String jdbcUrl()
meth public java.lang.String jdbcUrl(java.lang.String)
meth public java.util.List<java.lang.String> history()
meth public java.util.List<java.util.List<java.lang.String>> query(java.lang.String)
meth public javax.sql.DataSource dataSource()
meth public javax.sql.DataSource dataSource(java.lang.String)
meth public javax.sql.DataSource dataSource(java.lang.String,java.time.Duration)
meth public long queryLong(java.lang.String)
meth public void close()
meth public void run()
supr java.lang.Object
hfds CURRENT,STATEMENT_LIMIT_NANOS,actors,checks,closed,cluster,database,deployFailure,ended,initial,migrated,monitor,overrides,reported,rules,scheduler,series,started,timeLimit

CLSS public abstract interface static dsqlsim.apptest.SimulatedApp$AppCode
 outer dsqlsim.apptest.SimulatedApp
 anno 0 java.lang.FunctionalInterface()
meth public abstract void run() throws java.lang.Exception

CLSS public abstract interface static dsqlsim.apptest.SimulatedApp$Migration
 outer dsqlsim.apptest.SimulatedApp
 anno 0 java.lang.FunctionalInterface()
meth public abstract void run(javax.sql.DataSource) throws java.lang.Exception

CLSS public final !enum dsqlsim.apptest.Situation
fld public final static dsqlsim.apptest.Situation ABORTED
fld public final static dsqlsim.apptest.Situation CONNECTION_BROKEN
fld public final static dsqlsim.apptest.Situation CRASHED
fld public final static dsqlsim.apptest.Situation OUTAGE
fld public final static dsqlsim.apptest.Situation PAUSED
fld public final static dsqlsim.apptest.Situation REAL_CONFLICT
fld public final static dsqlsim.apptest.Situation TIMED_OUT
fld public final static dsqlsim.apptest.Situation UNKNOWN_COMMITTED
fld public final static dsqlsim.apptest.Situation UNKNOWN_NOT_COMMITTED
meth public static dsqlsim.apptest.Situation valueOf(java.lang.String)
meth public static dsqlsim.apptest.Situation[] values()
supr java.lang.Enum<dsqlsim.apptest.Situation>

CLSS public final dsqlsim.apptest.control.Actor
fld public final static long FOREVER = -1
meth public boolean hasCrashed()
meth public boolean isAdopted()
meth public boolean isHousekeeping()
meth public boolean isTest()
meth public boolean runsScheduledTask()
meth public dsqlsim.apptest.control.ActorScheduler scheduler()
meth public java.lang.String instance()
meth public java.lang.String name()
meth public java.lang.String role()
meth public java.lang.String timer()
meth public long roundStartedAt()
meth public static <%0 extends java.lang.Object> {%%0} inRealTime(java.util.function.Supplier<{%%0}>)
meth public static dsqlsim.apptest.control.Actor current()
meth public void noteCommit()
meth public void noteError()
meth public void noteStatement()
meth public void pause(long)
meth public void requireLive()
meth public void wakeAfter(long)
supr java.lang.Object
hfds CLOCK_READS_PER_TEST_TURN,CLOCK_READS_PER_TURN,CURRENT,PAUSE_NANOS_MAX,SPINS_PER_TURN,STOPS_MAX,activity,clockReads,entered,finished,group,housekeeping,monitors,name,origin,permit,randoms,role,running,scheduler,simulating,spins,stopped,stops,subject,surrendered,thread,turn,turnMonitor,waiting,wakeUp,wakesAt
hcls ActorOrigin,RunEnded

CLSS public final dsqlsim.apptest.control.ActorScheduler
cons public init(long,java.util.function.Supplier<dsqlsim.serve.session.ServedCluster>)
intf java.lang.AutoCloseable
meth public boolean hasDeadlock()
meth public boolean hasUnfinished()
meth public boolean isInconclusive()
meth public dsqlsim.kernel.Event after(long,java.lang.Runnable)
meth public dsqlsim.serve.session.ServedCluster cluster()
meth public java.lang.String describeWaits()
meth public java.lang.String escape()
meth public java.util.List<java.lang.String> standingRoles()
meth public java.util.List<java.lang.String> standingWork()
meth public java.util.List<java.lang.String> undoneWork()
meth public java.util.List<java.lang.String> unfinished()
meth public java.util.Set<java.lang.String> adoptedRoles()
meth public long lastTimerDue(long)
meth public long now()
meth public static void escapedAnywhere(java.lang.String)
meth public void advanceWhile(java.util.function.BooleanSupplier,long)
meth public void close()
meth public void crash(java.lang.String)
meth public void drain(java.util.function.BooleanSupplier,java.util.function.BooleanSupplier,long)
meth public void escaped(java.lang.String)
meth public void interrupt()
meth public void onTaskFailure(java.util.function.BiConsumer<dsqlsim.apptest.control.Actor,java.lang.Throwable>)
meth public void onUncaught(java.util.function.BiConsumer<dsqlsim.apptest.control.Actor,java.lang.Throwable>)
meth public void pause(java.lang.String,long)
meth public void start(java.lang.String,long,java.util.concurrent.Callable<?>,java.util.function.Consumer<java.lang.Throwable>)
meth public void startIn(java.lang.String,java.lang.String,long,java.util.concurrent.Callable<?>,java.util.function.Consumer<java.lang.Throwable>)
meth public void stopActors()
meth public void suspend(boolean)
supr java.lang.Object
hfds OPEN,TEST_WAIT_NANOS,WAKE_NANOS_MAX,actors,background,closed,cluster,deferred,escape,inconclusive,instances,monitors,seed,standIn,starter,stopped,suspended,test,testInterrupted,threads,turnEnded,woken

CLSS public final dsqlsim.apptest.control.ThreadGuard
meth public static <%0 extends java.lang.Object> java.util.concurrent.CompletableFuture<java.net.http.HttpResponse<{%%0}>> sendAsync(java.net.http.HttpClient,java.net.http.HttpRequest,java.net.http.HttpResponse$BodyHandler<{%%0}>)
meth public static <%0 extends java.lang.Object> java.util.concurrent.CompletableFuture<{%%0}> completeOnTimeout(java.util.concurrent.CompletableFuture<{%%0}>,{%%0},long,java.util.concurrent.TimeUnit)
meth public static <%0 extends java.lang.Object> java.util.concurrent.CompletableFuture<{%%0}> orTimeout(java.util.concurrent.CompletableFuture<{%%0}>,long,java.util.concurrent.TimeUnit)
meth public static java.lang.Object ownSingleton(java.lang.Object)
meth public static java.net.InetAddress getLocalHost() throws java.net.UnknownHostException
meth public static java.util.concurrent.Executor delayedExecutor(long,java.util.concurrent.TimeUnit)
meth public static java.util.concurrent.Executor delayedExecutor(long,java.util.concurrent.TimeUnit,java.util.concurrent.Executor)
meth public static void beforeBlock(java.lang.Object)
meth public static void beforeHandOver(java.lang.String)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public static void beforeStart(java.lang.Object)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public static void entering(java.lang.Object)
meth public static void insideMethod(java.lang.Object)
meth public static void notify(java.lang.Object)
meth public static void notifyAll(java.lang.Object)
meth public static void onSpinWait()
meth public static void taskFailed(java.lang.Object)
meth public static void wait(java.lang.Object) throws java.lang.InterruptedException
meth public static void wait(java.lang.Object,long) throws java.lang.InterruptedException
meth public static void wait(java.lang.Object,long,int) throws java.lang.InterruptedException
meth public static void yield()
supr java.lang.Object
hfds YIELD_NANOS

CLSS public final dsqlsim.apptest.control.VirtualAgent
intf java.lang.instrument.ClassFileTransformer
meth public byte[] transform(java.lang.ClassLoader,java.lang.String,java.lang.Class<?>,java.security.ProtectionDomain,byte[])
meth public static java.lang.String failure()
meth public static void attach()
supr java.lang.Object
hfds DRIVER_CLASSES,FAILURE,UNTOUCHED,attached

CLSS public final dsqlsim.apptest.control.VirtualRandomness
innr public final static ActorRandom
innr public final static ActorSecureRandom
meth public static boolean nextBoolean(java.util.random.RandomGenerator)
meth public static double nextDouble(java.util.random.RandomGenerator)
meth public static double nextDouble(java.util.random.RandomGenerator,double)
meth public static double nextDouble(java.util.random.RandomGenerator,double,double)
meth public static double nextGaussian(java.util.random.RandomGenerator)
meth public static double random()
meth public static float nextFloat(java.util.random.RandomGenerator)
meth public static int nextInt(java.util.random.RandomGenerator)
meth public static int nextInt(java.util.random.RandomGenerator,int)
meth public static int nextInt(java.util.random.RandomGenerator,int,int)
meth public static java.security.SecureRandom getInstanceStrong() throws java.security.NoSuchAlgorithmException
meth public static java.util.SplittableRandom newSplittable()
meth public static java.util.UUID randomUUID()
meth public static java.util.random.RandomGenerator create(java.util.random.RandomGeneratorFactory<?>)
meth public static java.util.random.RandomGenerator getDefault()
meth public static java.util.random.RandomGenerator of(java.lang.String)
meth public static java.util.stream.IntStream ints(java.util.random.RandomGenerator,long,int,int)
meth public static long nextLong(java.util.random.RandomGenerator)
meth public static long nextLong(java.util.random.RandomGenerator,long)
meth public static long nextLong(java.util.random.RandomGenerator,long,long)
meth public static long seed()
meth public static void nextBytes(java.util.random.RandomGenerator,byte[])
meth public static void shuffle(java.util.List<?>)
supr java.lang.Object
hfds STACK

CLSS public final static dsqlsim.apptest.control.VirtualRandomness$ActorRandom
 outer dsqlsim.apptest.control.VirtualRandomness
cons public init()
cons public init(long)
meth protected int next(int)
meth public double nextGaussian()
meth public void setSeed(long)
supr java.util.Random
hfds seeded,serialVersionUID

CLSS public final static dsqlsim.apptest.control.VirtualRandomness$ActorSecureRandom
 outer dsqlsim.apptest.control.VirtualRandomness
cons public init()
cons public init(byte[])
meth public void nextBytes(byte[])
supr java.security.SecureRandom
hfds serialVersionUID

CLSS public final dsqlsim.apptest.control.VirtualTime
fld public final static java.time.Instant START
meth public static java.time.Clock controlled(java.time.Clock)
meth public static java.time.Clock system(java.time.ZoneId)
meth public static java.time.Clock systemDefaultZone()
meth public static java.time.Clock systemUTC()
meth public static java.time.Instant instant(java.time.InstantSource)
meth public static java.time.Instant now()
meth public static java.time.Instant uncountedNow()
meth public static java.util.Calendar getInstance()
meth public static long currentTimeMillis()
meth public static long millis(java.time.InstantSource)
meth public static long nanoTime()
meth public static void addTimerTask(org.postgresql.core.BaseConnection,java.util.TimerTask,long)
meth public static void parkNanos(long)
meth public static void sleep(java.time.Duration) throws java.lang.InterruptedException
meth public static void sleep(java.util.concurrent.TimeUnit,long) throws java.lang.InterruptedException
meth public static void sleep(long) throws java.lang.InterruptedException
meth public static void sleep(long,int) throws java.lang.InterruptedException
supr java.lang.Object
hfds SLEEP_NANOS_MAX,SYSTEM_CLOCK
hcls ActorClock

CLSS abstract interface dsqlsim.apptest.control.package-info

CLSS abstract interface dsqlsim.apptest.package-info

CLSS public abstract interface java.io.Serializable

CLSS public java.lang.AssertionError
cons public init()
cons public init(boolean)
cons public init(char)
cons public init(double)
cons public init(float)
cons public init(int)
cons public init(java.lang.Object)
cons public init(java.lang.String,java.lang.Throwable)
cons public init(long)
supr java.lang.Error
hfds serialVersionUID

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

CLSS public abstract interface !annotation java.lang.annotation.Inherited
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE])
intf java.lang.annotation.Annotation

CLSS public abstract interface !annotation java.lang.annotation.Repeatable
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE])
intf java.lang.annotation.Annotation
meth public abstract java.lang.Class<? extends java.lang.annotation.Annotation> value()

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

CLSS public abstract interface java.lang.instrument.ClassFileTransformer
meth public byte[] transform(java.lang.ClassLoader,java.lang.String,java.lang.Class<?>,java.security.ProtectionDomain,byte[]) throws java.lang.instrument.IllegalClassFormatException
meth public byte[] transform(java.lang.Module,java.lang.ClassLoader,java.lang.String,java.lang.Class<?>,java.security.ProtectionDomain,byte[]) throws java.lang.instrument.IllegalClassFormatException

CLSS public java.security.SecureRandom
cons protected init(java.security.SecureRandomSpi,java.security.Provider)
cons public init()
cons public init(byte[])
meth protected final int next(int)
meth public byte[] generateSeed(int)
meth public final java.security.Provider getProvider()
meth public java.lang.String getAlgorithm()
meth public java.lang.String toString()
meth public java.security.SecureRandomParameters getParameters()
meth public static byte[] getSeed(int)
meth public static java.security.SecureRandom getInstance(java.lang.String) throws java.security.NoSuchAlgorithmException
meth public static java.security.SecureRandom getInstance(java.lang.String,java.lang.String) throws java.security.NoSuchAlgorithmException,java.security.NoSuchProviderException
meth public static java.security.SecureRandom getInstance(java.lang.String,java.security.Provider) throws java.security.NoSuchAlgorithmException
meth public static java.security.SecureRandom getInstance(java.lang.String,java.security.SecureRandomParameters) throws java.security.NoSuchAlgorithmException
meth public static java.security.SecureRandom getInstance(java.lang.String,java.security.SecureRandomParameters,java.lang.String) throws java.security.NoSuchAlgorithmException,java.security.NoSuchProviderException
meth public static java.security.SecureRandom getInstance(java.lang.String,java.security.SecureRandomParameters,java.security.Provider) throws java.security.NoSuchAlgorithmException
meth public static java.security.SecureRandom getInstanceStrong() throws java.security.NoSuchAlgorithmException
meth public void nextBytes(byte[])
meth public void nextBytes(byte[],java.security.SecureRandomParameters)
meth public void reseed()
meth public void reseed(java.security.SecureRandomParameters)
meth public void setSeed(byte[])
meth public void setSeed(long)
supr java.util.Random
hfds algorithm,counter,digest,pdebug,provider,randomBytes,randomBytesUsed,secureRandomSpi,seedGenerator,serialVersionUID,skipDebug,state,threadSafe
hcls StrongPatternHolder

CLSS public java.util.Random
cons public init()
cons public init(long)
intf java.io.Serializable
intf java.util.random.RandomGenerator
meth protected int next(int)
meth public boolean nextBoolean()
meth public double nextDouble()
meth public double nextGaussian()
meth public float nextFloat()
meth public int nextInt()
meth public int nextInt(int)
meth public java.util.stream.DoubleStream doubles()
meth public java.util.stream.DoubleStream doubles(double,double)
meth public java.util.stream.DoubleStream doubles(long)
meth public java.util.stream.DoubleStream doubles(long,double,double)
meth public java.util.stream.IntStream ints()
meth public java.util.stream.IntStream ints(int,int)
meth public java.util.stream.IntStream ints(long)
meth public java.util.stream.IntStream ints(long,int,int)
meth public java.util.stream.LongStream longs()
meth public java.util.stream.LongStream longs(long)
meth public java.util.stream.LongStream longs(long,long)
meth public java.util.stream.LongStream longs(long,long,long)
meth public long nextLong()
meth public void nextBytes(byte[])
meth public void setSeed(long)
supr java.lang.Object
hfds DOUBLE_UNIT,addend,haveNextNextGaussian,mask,multiplier,nextNextGaussian,seed,seedOffset,seedUniquifier,serialPersistentFields,serialVersionUID,unsafe

CLSS public abstract interface java.util.random.RandomGenerator
innr public abstract interface static ArbitrarilyJumpableGenerator
innr public abstract interface static JumpableGenerator
innr public abstract interface static LeapableGenerator
innr public abstract interface static SplittableGenerator
innr public abstract interface static StreamableGenerator
meth public abstract long nextLong()
meth public boolean isDeprecated()
meth public boolean nextBoolean()
meth public double nextDouble()
meth public double nextDouble(double)
meth public double nextDouble(double,double)
meth public double nextExponential()
meth public double nextGaussian()
meth public double nextGaussian(double,double)
meth public float nextFloat()
meth public float nextFloat(float)
meth public float nextFloat(float,float)
meth public int nextInt()
meth public int nextInt(int)
meth public int nextInt(int,int)
meth public java.util.stream.DoubleStream doubles()
meth public java.util.stream.DoubleStream doubles(double,double)
meth public java.util.stream.DoubleStream doubles(long)
meth public java.util.stream.DoubleStream doubles(long,double,double)
meth public java.util.stream.IntStream ints()
meth public java.util.stream.IntStream ints(int,int)
meth public java.util.stream.IntStream ints(long)
meth public java.util.stream.IntStream ints(long,int,int)
meth public java.util.stream.LongStream longs()
meth public java.util.stream.LongStream longs(long)
meth public java.util.stream.LongStream longs(long,long)
meth public java.util.stream.LongStream longs(long,long,long)
meth public long nextLong(long)
meth public long nextLong(long,long)
meth public static java.util.random.RandomGenerator getDefault()
meth public static java.util.random.RandomGenerator of(java.lang.String)
meth public void nextBytes(byte[])

CLSS public abstract javax.net.SocketFactory
cons protected init()
meth public abstract java.net.Socket createSocket(java.lang.String,int) throws java.io.IOException
meth public abstract java.net.Socket createSocket(java.lang.String,int,java.net.InetAddress,int) throws java.io.IOException
meth public abstract java.net.Socket createSocket(java.net.InetAddress,int) throws java.io.IOException
meth public abstract java.net.Socket createSocket(java.net.InetAddress,int,java.net.InetAddress,int) throws java.io.IOException
meth public java.net.Socket createSocket() throws java.io.IOException
meth public static javax.net.SocketFactory getDefault()
supr java.lang.Object
hfds theFactory

CLSS public jdk.internal.util.random.RandomSupport
cons protected init()
fld public final static int GOLDEN_RATIO_32 = -1640531527
fld public final static int SILVER_RATIO_32 = 1779033703
fld public final static java.lang.String BAD_BOUND = "bound must be positive"
fld public final static java.lang.String BAD_DISTANCE = "jump distance must be finite, positive, and an exact integer"
fld public final static java.lang.String BAD_FLOATING_BOUND = "bound must be finite and positive"
fld public final static java.lang.String BAD_RANGE = "bound must be greater than origin"
fld public final static java.lang.String BAD_SIZE = "size must be non-negative"
fld public final static long GOLDEN_RATIO_64 = -7046029254386353131
fld public final static long SILVER_RATIO_64 = 7640891576956012809
innr public abstract interface static !annotation RandomGeneratorProperties
innr public abstract static AbstractArbitrarilyJumpableGenerator
innr public abstract static AbstractSpliteratorGenerator
innr public abstract static AbstractSplittableGenerator
innr public abstract static AbstractSplittableWithBrineGenerator
innr public abstract static RandomSpliterator
innr public static RandomDoublesSpliterator
innr public static RandomIntsSpliterator
innr public static RandomLongsSpliterator
meth public static double boundedNextDouble(java.util.random.RandomGenerator,double)
meth public static double boundedNextDouble(java.util.random.RandomGenerator,double,double)
meth public static double computeNextExponential(java.util.random.RandomGenerator)
meth public static double computeNextGaussian(java.util.random.RandomGenerator)
meth public static float boundedNextFloat(java.util.random.RandomGenerator,float)
meth public static float boundedNextFloat(java.util.random.RandomGenerator,float,float)
meth public static int boundedNextInt(java.util.random.RandomGenerator,int)
meth public static int boundedNextInt(java.util.random.RandomGenerator,int,int)
meth public static int mixLea32(int)
meth public static int mixMurmur32(int)
meth public static int[] convertSeedBytesToInts(byte[],int,int)
meth public static long boundedNextLong(java.util.random.RandomGenerator,long)
meth public static long boundedNextLong(java.util.random.RandomGenerator,long,long)
meth public static long initialSeed()
meth public static long mixLea64(long)
meth public static long mixMurmur64(long)
meth public static long mixStafford13(long)
meth public static long[] convertSeedBytesToLongs(byte[],int,int)
meth public static void checkBound(double)
meth public static void checkBound(float)
meth public static void checkBound(int)
meth public static void checkBound(long)
meth public static void checkRange(double,double)
meth public static void checkRange(float,float)
meth public static void checkRange(int,int)
meth public static void checkRange(long,long)
meth public static void checkStreamSize(long)
supr java.lang.Object
hfds useSecureRandomSeed
hcls DoubleZigguratTables

CLSS public abstract interface static !annotation jdk.internal.util.random.RandomSupport$RandomGeneratorProperties
 outer jdk.internal.util.random.RandomSupport
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[TYPE])
intf java.lang.annotation.Annotation
meth public abstract !hasdefault boolean isHardware()
meth public abstract !hasdefault boolean isStochastic()
meth public abstract !hasdefault int equidistribution()
meth public abstract !hasdefault int i()
meth public abstract !hasdefault int j()
meth public abstract !hasdefault int k()
meth public abstract !hasdefault java.lang.String group()
meth public abstract java.lang.String name()

CLSS public abstract interface net.jqwik.api.lifecycle.AroundPropertyHook
 anno 0 java.lang.FunctionalInterface()
 anno 0 org.apiguardian.api.API(java.lang.String since="1.4.0", java.lang.String[] consumers=["*"], org.apiguardian.api.API$Status status=MAINTAINED)
fld public final static net.jqwik.api.lifecycle.AroundPropertyHook BASE
 anno 0 org.apiguardian.api.API(java.lang.String since="", java.lang.String[] consumers=["*"], org.apiguardian.api.API$Status status=INTERNAL)
intf net.jqwik.api.lifecycle.LifecycleHook
meth public abstract net.jqwik.api.lifecycle.PropertyExecutionResult aroundProperty(net.jqwik.api.lifecycle.PropertyLifecycleContext,net.jqwik.api.lifecycle.PropertyExecutor) throws java.lang.Throwable
meth public int aroundPropertyProximity()
meth public int compareTo(net.jqwik.api.lifecycle.AroundPropertyHook)
 anno 0 org.apiguardian.api.API(java.lang.String since="", java.lang.String[] consumers=["*"], org.apiguardian.api.API$Status status=INTERNAL)

CLSS public abstract interface net.jqwik.api.lifecycle.AroundTryHook
 anno 0 java.lang.FunctionalInterface()
 anno 0 org.apiguardian.api.API(java.lang.String since="1.4.0", java.lang.String[] consumers=["*"], org.apiguardian.api.API$Status status=MAINTAINED)
fld public final static net.jqwik.api.lifecycle.AroundTryHook BASE
 anno 0 org.apiguardian.api.API(java.lang.String since="", java.lang.String[] consumers=["*"], org.apiguardian.api.API$Status status=INTERNAL)
intf net.jqwik.api.lifecycle.LifecycleHook
meth public abstract net.jqwik.api.lifecycle.TryExecutionResult aroundTry(net.jqwik.api.lifecycle.TryLifecycleContext,net.jqwik.api.lifecycle.TryExecutor,java.util.List<java.lang.Object>) throws java.lang.Throwable
meth public int aroundTryProximity()
meth public int compareTo(net.jqwik.api.lifecycle.AroundTryHook)
 anno 0 org.apiguardian.api.API(java.lang.String since="", java.lang.String[] consumers=["*"], org.apiguardian.api.API$Status status=INTERNAL)

CLSS public abstract interface net.jqwik.api.lifecycle.LifecycleHook
 anno 0 org.apiguardian.api.API(java.lang.String since="1.4.0", java.lang.String[] consumers=["*"], org.apiguardian.api.API$Status status=MAINTAINED)
meth public boolean appliesTo(java.util.Optional<java.lang.reflect.AnnotatedElement>)
meth public net.jqwik.api.lifecycle.PropagationMode propagateTo()

CLSS public abstract interface net.jqwik.api.providers.ArbitraryProvider
 anno 0 org.apiguardian.api.API(java.lang.String since="1.0", java.lang.String[] consumers=["*"], org.apiguardian.api.API$Status status=MAINTAINED)
innr public abstract interface static SubtypeProvider
meth public abstract boolean canProvideFor(net.jqwik.api.providers.TypeUsage)
meth public abstract java.util.Set<net.jqwik.api.Arbitrary<?>> provideFor(net.jqwik.api.providers.TypeUsage,net.jqwik.api.providers.ArbitraryProvider$SubtypeProvider)
meth public int priority()

CLSS public abstract interface !annotation org.apiguardian.api.API
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[TYPE, METHOD, CONSTRUCTOR, FIELD, PACKAGE])
innr public final static !enum Status
intf java.lang.annotation.Annotation
meth public abstract !hasdefault java.lang.String since()
meth public abstract !hasdefault java.lang.String[] consumers()
meth public abstract org.apiguardian.api.API$Status status()

CLSS public abstract interface !annotation org.junit.jupiter.api.Tag
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Inherited()
 anno 0 java.lang.annotation.Repeatable(java.lang.Class<? extends java.lang.annotation.Annotation> value=class org.junit.jupiter.api.Tags)
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[TYPE, METHOD])
 anno 0 org.apiguardian.api.API(java.lang.String since="5.0", java.lang.String[] consumers=["*"], org.apiguardian.api.API$Status status=STABLE)
intf java.lang.annotation.Annotation
meth public abstract java.lang.String value()

CLSS public abstract interface !annotation org.junit.jupiter.api.Test
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE, METHOD])
 anno 0 org.apiguardian.api.API(java.lang.String since="5.0", java.lang.String[] consumers=["*"], org.apiguardian.api.API$Status status=STABLE)
 anno 0 org.junit.platform.commons.annotation.Testable()
intf java.lang.annotation.Annotation

CLSS public abstract interface !annotation org.junit.jupiter.api.extension.ExtendWith
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Inherited()
 anno 0 java.lang.annotation.Repeatable(java.lang.Class<? extends java.lang.annotation.Annotation> value=class org.junit.jupiter.api.extension.Extensions)
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[TYPE, METHOD, FIELD, PARAMETER])
 anno 0 org.apiguardian.api.API(java.lang.String since="5.0", java.lang.String[] consumers=["*"], org.apiguardian.api.API$Status status=STABLE)
intf java.lang.annotation.Annotation
meth public abstract java.lang.Class<? extends org.junit.jupiter.api.extension.Extension>[] value()

CLSS public abstract interface !annotation org.junit.platform.commons.annotation.Testable
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Inherited()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 org.apiguardian.api.API(java.lang.String since="1.0", java.lang.String[] consumers=["*"], org.apiguardian.api.API$Status status=STABLE)
intf java.lang.annotation.Annotation

