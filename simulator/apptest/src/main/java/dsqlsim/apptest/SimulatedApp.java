package dsqlsim.apptest;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import com.google.common.base.Throwables;
import dsqlsim.apptest.control.Actor;
import dsqlsim.apptest.control.ActorScheduler;
import dsqlsim.apptest.control.VirtualAgent;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.session.ServeOptions;
import dsqlsim.serve.session.ServeScenario;
import dsqlsim.serve.session.ServedCluster;
import dsqlsim.serve.sql.SqlStatement;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * One run of an application against a simulated DSQL cluster, in virtual time.
 *
 * <pre>
 * app.schema("create table payment (id uuid primary key, invoice text)");
 * Shop shop = new Shop(app.dataSource("us-east-1"));
 * app.actor("payer", () -&gt; shop.pay("invoice-1"));
 * app.never("paid twice", "select invoice from payment group by invoice having count(*) &gt; 1");
 * app.run();
 * </pre>
 *
 * The test's own thread may use the data sources before and after {@link #run}, without faults. {@link DsqlTest} and jqwik close the
 * app. Elsewhere, use try-with-resources.
 */
public final class SimulatedApp implements AutoCloseable {
    private static final long SECOND = 1_000_000_000L;
    private static final long SETTLE_NANOS = 180 * SECOND;
    /** The real time that PostgreSQL may spend on one statement. */
    private static final long STATEMENT_LIMIT_NANOS = 60 * SECOND;

    private static final ThreadLocal<SimulatedApp> CURRENT = new ThreadLocal<>();

    /** Application code, which may throw anything. */
    @FunctionalInterface
    public interface AppCode {
        void run() throws Exception;
    }

    private record SqlInvariant(String name, String sql, boolean mustBeTrue) {}

    private record FirstProblem(String kind, String text, Throwable cause) {}

    private final FaultPlan plan;
    private final RunSeries series = RunSeries.current();
    private final ActorScheduler scheduler;
    private final RunMonitor monitor;
    private final List<String> overrides = new ArrayList<>();
    private final Map<String, AppCode> actors = new LinkedHashMap<>();
    private final List<SqlInvariant> invariants = new ArrayList<>();
    private final List<String> toleratedStates = new ArrayList<>();
    private final StringBuilder schema = new StringBuilder();
    private Duration timeLimit = Duration.ofMinutes(10);
    private ReusableDatabase database;
    private ServedCluster cluster;
    private FirstProblem problem;
    private boolean started;
    private boolean ended;
    private boolean reported;
    private boolean closed;

    /** Prepares a run on the calling thread, and closes that thread's previous one. */
    public SimulatedApp(FaultPlan plan) {
        this(plan, List.of());
    }

    SimulatedApp(FaultPlan plan, List<FaultAim> aims) {
        VirtualAgent.attach();
        checkState(Actor.current() == null || Actor.current().isTest(), "an actor cannot create a SimulatedApp");
        if (CURRENT.get() != null) {
            CURRENT.get().close();
        }
        this.plan = plan;
        scheduler = new ActorScheduler(plan.seed(), this::deploy);
        monitor = new RunMonitor(plan, aims, scheduler, this::checkInvariants);
        CURRENT.set(this);
        if (series != null) {
            series.began(this);
        }
    }

    FaultTargets targets() {
        return monitor.targets;
    }

    static RunMonitor monitorOfCaller() {
        return CURRENT.get().monitor;
    }

    // ---- the cluster

    /** Adds SQL that creates tables and initial rows. Every run starts from this state. */
    public SimulatedApp schema(String sql) {
        checkState(cluster == null, "call schema(...) before the first connection");
        schema.append(sql).append("\n;");
        return this;
    }

    /** Adds the SQL of a class path resource, such as {@code schema.sql}, to the {@link #schema}. */
    public SimulatedApp schemaResource(String name) {
        return schema(ReusableDatabase.resource(name));
    }

    /** Overrides a scenario value or a model parameter, as {@code --set path=value} does. */
    public SimulatedApp set(String path, String value) {
        checkState(cluster == null, "call set(...) before the first connection");
        overrides.add(path + "=" + value);
        return this;
    }

    private ServedCluster deploy() {
        checkState(!closed, "this SimulatedApp is closed");
        Scenario scenario;
        try {
            scenario = ServeScenario.read(
                    ServeScenario.DEFAULT,
                    Stream.concat(overrides.stream(), Stream.of("seed=" + plan.seed()))
                            .toList());
        } catch (InvalidScenario e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        database = ReusableDatabase.borrow(schema.toString());
        cluster =
                database.deploy(scenario, new ServeOptions(ReusableDatabase.RULES, STATEMENT_LIMIT_NANOS, 0, monitor));
        return cluster;
    }

    /** Returns a data source for the first region, by default us-east-1. */
    public DataSource dataSource() {
        return dataSource(RunMonitor.FIRST_REGION);
    }

    /** Returns a data source for a region, without a socket time-out. It stays valid in later runs. */
    public DataSource dataSource(String region) {
        return dataSource(region, Duration.ZERO);
    }

    /** Returns a data source for a region. pgjdbc takes the socket time-out in whole seconds. */
    public DataSource dataSource(String region, Duration socketTimeout) {
        checkArgument(
                !socketTimeout.isNegative() && socketTimeout.toNanosPart() == 0,
                "pgjdbc's socket time-out must be whole seconds, but it is %s",
                socketTimeout);
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(jdbcUrl(region) + "&socketTimeout=" + socketTimeout.toSeconds());
        return source;
    }

    /** Returns a region's URL for {@code DriverManager}. Append more of pgjdbc's parameters with {@code &}. */
    public String jdbcUrl(String region) {
        checkArgument(region.matches("[\\w-]+"), "'%s' is not the name of a region", region);
        return "jdbc:postgresql://127.0.0.1/postgres?user=admin&password=none&sslmode=disable&gssEncMode=disable"
                + "&assumeMinServerVersion=15&binaryTransfer=false&hostRecheckSeconds=0&socketFactory="
                + MemorySocketFactory.class.getName() + "&socketFactoryArg=" + region;
    }

    // ---- actors and checks

    /** Adds code that runs concurrently with the other actors. An actor may add more. An exception fails the run. */
    public SimulatedApp actor(String name, AppCode code) {
        checkState(!ended, "the run has ended; add actors before run()");
        checkArgument(actors.putIfAbsent(name, code) == null, "there is already an actor named '%s'", name);
        if (started) {
            start(name, code);
        }
        return this;
    }

    /** Lets actors end with an {@link SQLException} whose SQLSTATE starts with one of these, such as {@code 08}, even as a cause. */
    public SimulatedApp tolerate(String... sqlStates) {
        toleratedStates.addAll(List.of(sqlStates));
        return this;
    }

    /** Requires that a query returns no rows in every committed state. */
    public SimulatedApp never(String name, String query) {
        return invariant(name, query, false);
    }

    /** Requires that a query returns only true, and at least one row, in every committed state. */
    public SimulatedApp always(String name, String query) {
        return invariant(name, query, true);
    }

    private SimulatedApp invariant(String name, String query, boolean mustBeTrue) {
        checkState(!started, "add invariants before run()");
        invariants.add(new SqlInvariant(name, single(query), mustBeTrue));
        return this;
    }

    private static String single(String query) {
        List<SqlStatement> statements = SqlStatement.split(query);
        checkArgument(statements.size() == 1 && statements.get(0).length() > 0, "expected one query, not '%s'", query);
        return statements.get(0).executable();
    }

    /** Sets the simulated time within which all actors must finish. The default is ten minutes. */
    public SimulatedApp timeLimit(Duration limit) {
        checkArgument(!limit.isNegative() && limit.toDays() <= 30, "the time limit must be between 0 and 30 days");
        timeLimit = limit;
        return this;
    }

    /** Returns a query's rows as text. It reads what has truly committed, and takes no simulated time. */
    public List<List<String>> query(String sql) {
        checkState(!closed, "this SimulatedApp is closed");
        try {
            return scheduler.cluster().queryCommitted(single(sql));
        } catch (SqlError e) {
            throw new IllegalArgumentException(e.getMessage() + " (SQLSTATE " + e.state() + ") in: " + sql, e);
        }
    }

    /** Returns the single number that a {@link #query} yields. */
    public long queryLong(String sql) {
        List<List<String>> rows = query(sql);
        checkArgument(
                rows.size() == 1 && rows.get(0).size() == 1 && rows.get(0).get(0) != null,
                "expected one number, but got %s from: %s",
                rows,
                sql);
        return Long.parseLong(rows.get(0).get(0));
    }

    /** The statements, faults and true outcomes so far, one per line. */
    public List<String> history() {
        return List.copyOf(monitor.history);
    }

    /** Returns true if a situation has occurred in this run. */
    public boolean covered(Situation situation) {
        return monitor.situations.contains(situation);
    }

    // ---- the run

    /** Runs the actors until all have finished and the true outcome of every commit is known. A failure throws {@link AppFailure}. */
    public void run() {
        checkState(!started && !closed, "run() can be called only once");
        checkState(!actors.isEmpty(), "add at least one actor before run()");
        scheduler.cluster();
        started = true;
        monitor.begin();
        checkInvariants();
        actors.forEach(this::start);
        advance(() -> scheduler.hasUnfinished() && !isExhausted(), cluster.now() + timeLimit.toNanos());
        if (isSound() && scheduler.hasUnfinished()) {
            String limit = isExhausted()
                    ? RunMonitor.STATEMENTS_MAX + " statements"
                    : timeLimit.toSeconds() + " simulated seconds";
            fail(
                    "unfinished",
                    "Actors did not finish within " + limit + ": " + String.join("; ", scheduler.unfinished()),
                    null);
        }
        scheduler.stopActors();
        ended = true;
        settle();
        monitor.end();
        if (isSound() && targets().hadOutage()) {
            awaitService();
        }
        AppFailure failure = failure();
        if (failure != null) {
            reported = true;
            throw failure;
        }
    }

    private boolean isExhausted() {
        return targets().statements() > RunMonitor.STATEMENTS_MAX;
    }

    private boolean isSound() {
        return problem == null && scheduler.escape() == null;
    }

    private void advance(BooleanSupplier condition, long deadline) {
        scheduler.advanceWhile(() -> isSound() && condition.getAsBoolean(), deadline);
    }

    private void start(String name, AppCode code) {
        scheduler.start(
                name,
                monitor.nextStart(),
                () -> {
                    CURRENT.set(this);
                    code.run();
                    return null;
                },
                thrown -> finished(name, thrown));
    }

    private void finished(String name, Throwable thrown) {
        monitor.log(name, thrown == null ? "finishes" : "throws " + thrown);
        List<String> states = thrown == null
                ? List.of()
                : Throwables.getCausalChain(thrown).stream()
                        .filter(each -> each instanceof SQLException error && error.getSQLState() != null)
                        .map(each -> ((SQLException) each).getSQLState())
                        .toList();
        if (thrown != null
                && states.stream().noneMatch(state -> toleratedStates.stream().anyMatch(state::startsWith))) {
            String hint = states.isEmpty()
                    ? ""
                    : "\nThe SQLSTATE is " + states.get(0)
                            + ". If the application may give up on it, call app.tolerate(\"" + states.get(0)
                            + "\") or inject fewer fault types.";
            fail(thrown.getClass().getName() + states, "Actor '" + name + "' threw " + thrown + hint, thrown);
        }
    }

    /** Lets delayed and undecided commits reach their outcome. */
    private void settle() {
        cluster.run().keepAwake(); // The test's later statements are not announced by events.
        advance(() -> true, Math.max(cluster.now(), monitor.heldUntil()) + 1);
        long deadline = cluster.now() + SETTLE_NANOS;
        while (isSound() && !cluster.isSettled() && cluster.now() < deadline) {
            advance(() -> true, cluster.now() + SECOND / 20);
        }
        if (isSound() && !cluster.isSettled()) {
            fail(
                    "undecided",
                    "A commit is still undecided three simulated minutes after the last actor finished.",
                    null);
        }
    }

    /** Waits until the test's own statements work again. */
    private void awaitService() {
        cluster.run().healAll();
        int lines = monitor.history.size();
        long deadline = cluster.now() + SETTLE_NANOS;
        for (String region : cluster.run().world().geography().fullRegionNames()) {
            while (isSound() && !serves(region) && cluster.now() < deadline) {
                advance(() -> true, cluster.now() + SECOND);
            }
        }
        monitor.history.subList(lines, monitor.history.size()).clear();
    }

    private boolean serves(String region) {
        try (Connection connection = dataSource(region).getConnection();
                Statement statement = connection.createStatement()) {
            return statement.execute("select 1");
        } catch (SQLException e) {
            return false;
        }
    }

    private void checkInvariants() {
        for (SqlInvariant each : problem == null ? invariants : List.<SqlInvariant>of()) {
            try {
                List<List<String>> rows = cluster.queryCommitted(each.sql);
                boolean holds = each.mustBeTrue
                        ? !rows.isEmpty() && rows.stream().allMatch(List.of("t")::equals)
                        : rows.isEmpty();
                if (!holds) {
                    monitor.log(RunMonitor.CLUSTER, "violates '" + each.name + "'");
                    fail(
                            each.name,
                            "The invariant '" + each.name + "' is violated. Its query returned "
                                    + (rows.isEmpty() ? "no rows" : ReplySummary.describe(rows)) + ".",
                            null);
                }
            } catch (SqlError e) {
                fail(each.name, "The query of the invariant '" + each.name + "' failed: " + e.getMessage(), null);
            }
        }
    }

    private void fail(String kind, String text, Throwable cause) {
        if (problem == null) {
            problem = new FirstProblem(kind, text, cause);
        }
        if (cluster != null) {
            scheduler.interrupt();
        }
    }

    private AppFailure failure() {
        String escape = scheduler.escape() != null ? scheduler.escape() : VirtualAgent.failure();
        if (escape == null && cluster != null && !cluster.recording().defects().isEmpty()) {
            escape =
                    "This is a bug in dsqlsim: " + cluster.recording().defects().get(0);
        }
        FirstProblem first = escape == null ? problem : new FirstProblem(AppFailure.ESCAPE, escape, null);
        return first == null
                ? null
                : new AppFailure(
                        first.kind,
                        first.text,
                        first.cause,
                        targets().plan(),
                        history(),
                        series == null ? null : "mvn test -Dtest='" + series.test + "'");
    }

    /** Closes the app at the end of a test method, which threw {@code thrown} or null. It returns the failure, or null. */
    AppFailure conclude(Throwable thrown) {
        if (thrown == null && reported) { // The test expected the failure and caught it.
            close();
            return null;
        }
        if (thrown != null) {
            fail(
                    thrown.getClass().getName(),
                    "The test failed " + (started ? "after" : "before") + " run(): " + thrown,
                    thrown);
        } else if (!started) {
            fail(AppFailure.ESCAPE, "The test did not call app.run(), so no actor ran.", null);
        }
        AppFailure failure = failure();
        close();
        return failure;
    }

    /** Releases the database, and gives the calling thread its real clock back. */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        scheduler.close();
        CURRENT.remove();
        monitor.end();
        if (series != null && started) {
            series.count(monitor);
        }
        if (cluster != null) {
            int lines = monitor.history.size();
            cluster.close();
            monitor.history.subList(lines, monitor.history.size()).clear();
            database.giveBack(!cluster.hasChangedSchema());
        }
    }
}
