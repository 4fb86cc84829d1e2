package dsqlsim.apptest;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Strings;
import dsqlsim.apptest.control.ActorScheduler;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.session.ClusterListener;
import dsqlsim.serve.session.CommitFault;
import dsqlsim.serve.session.CommitFault.CommitEffect;
import dsqlsim.serve.session.ServedCluster;
import dsqlsim.serve.session.WireSession;
import dsqlsim.serve.summary.UnknownCommit;
import dsqlsim.serve.summary.UnknownCommit.TrueOutcome;
import dsqlsim.world.Geography;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Follows one run: it applies the plan's faults, varies the timing, and records the history and the situations. */
final class RunMonitor implements ClusterListener {
    static final String CLUSTER = "cluster";
    static final String FIRST_REGION = "first";
    static final long MILLI = 1_000_000;
    static final int STATEMENTS_MAX = 20_000;

    private static final int LINE_CHARACTERS = 240;
    private static final int NAME_COLUMNS = 10;
    private static final Pattern READ = Pattern.compile("(?i)(select|show|commit|end)\\b");
    private static final CharMatcher BLANKS = CharMatcher.whitespace().or(CharMatcher.javaIsoControl());
    /** Each run draws one of these as the longest pause of a client, so that actors overlap closely in some runs and loosely in others. */
    private static final long[] PAUSE_NANOS = {MILLI, 10 * MILLI, 50 * MILLI, 150 * MILLI};

    final ActorScheduler scheduler;
    final FaultTargets targets;
    final Set<Situation> situations = EnumSet.noneOf(Situation.class);
    final List<String> history = new ArrayList<>();

    private final Runnable afterCommit;
    private final SplittableRandom timing;
    private final long pauseNanos;
    private final Map<Integer, MemorySocket> sockets = new HashMap<>(); // Looked up, never iterated.
    private final Map<Integer, String> pendingWrites = new HashMap<>(); // Looked up, never iterated.
    private boolean active;
    private boolean over;
    private int injectedConflict;
    private long heldUntil;
    private int lostRegion = -1;

    /** {@code afterCommit} runs for each new committed state while the actors run. */
    RunMonitor(FaultPlan plan, List<FaultAim> aims, ActorScheduler scheduler, Runnable afterCommit) {
        targets = new FaultTargets(plan, aims);
        this.scheduler = scheduler;
        this.afterCommit = afterCommit;
        timing = new SplittableRandom(plan.seed());
        pauseNanos = PAUSE_NANOS[timing.nextInt(PAUSE_NANOS.length)];
    }

    /** Starts to count commits and to inject faults. */
    void begin() {
        active = true;
    }

    void end() {
        active = false;
        over = true;
    }

    /** The time at which the last delayed COMMIT arrives. */
    long heldUntil() {
        return heldUntil;
    }

    long nextStart() {
        return timing.nextLong(pauseNanos);
    }

    long nextPause() {
        return active && timing.nextInt(4) == 0 ? timing.nextLong(pauseNanos) : 0;
    }

    // ---- connections

    private Geography places() {
        return scheduler.cluster().run().world().geography();
    }

    /** The index of a region. After the run, a surviving region stands in for a lost one. */
    int endpoint(String region) {
        List<String> names = places().fullRegionNames();
        int index = region.equals(FIRST_REGION) ? 0 : names.indexOf(region);
        if (index < 0) {
            String message = "The cluster has no endpoint in '" + region + "'. Its regions are " + names + ".";
            scheduler.escaped(message);
            throw new IllegalArgumentException(message);
        }
        return over && index == lostRegion ? (index + 1) % names.size() : index;
    }

    WireSession open(MemorySocket socket) {
        WireSession session = scheduler.cluster().open(socket.region, socket.region, socket);
        sockets.put(session.id(), socket);
        log(socket.user, "connects to " + places().regionName(socket.region));
        return session;
    }

    void cancel(int processId) {
        MemorySocket socket = sockets.get(WireSession.idOf(processId));
        log(socket.user, "cancels its statement");
        scheduler.after(0, socket.session::cancel);
    }

    // ---- history

    void log(String who, String text) {
        long millis = scheduler.now() / MILLI;
        String time = millis / 1000 + "." + Strings.padStart(String.valueOf(millis % 1000), 3, '0');
        history.add(Strings.padStart(time, 8, ' ') + "  " + Strings.padEnd(who, NAME_COLUMNS, ' ') + " "
                + Ascii.truncate(BLANKS.trimAndCollapseFrom(text, ' '), LINE_CHARACTERS, "..."));
    }

    void note(String who, Situation situation, String text) {
        log(who, text);
        if (active) {
            situations.add(situation);
        }
    }

    // ---- events of the cluster

    @Override
    public void statement(int session, String sql, Supplier<List<String>> parameters) {
        MemorySocket socket = sockets.get(session);
        List<String> values = parameters.get();
        log(socket.user, sql.isBlank() ? "(empty statement)" : sql + (values.isEmpty() ? "" : " " + values));
        String template = FaultSite.template(sql);
        if (socket.lastWrite.isEmpty() || !READ.matcher(template).lookingAt()) {
            socket.lastWrite = template;
        }
        if (!active) {
            return;
        }
        List<AimedFault> faults = targets.execute(new FaultSite(socket.user, template, false));
        if (targets.statements() > STATEMENTS_MAX) {
            scheduler.interrupt();
        }
        if (!faults.isEmpty()) {
            log("FAULT", "the connection of " + socket.user + " is dropped");
            scheduler.after(0, socket.session::disconnect);
        }
    }

    @Override
    public CommitFault committing(int session, Supplier<String> writes) {
        MemorySocket socket = sockets.get(session);
        pendingWrites.put(session, socket.user + ": " + writes.get());
        if (!active) {
            return null;
        }
        return targets.execute(new FaultSite(socket.user, socket.lastWrite, true)).stream()
                .findFirst()
                .map(each -> strike(each, socket))
                .orElse(null);
    }

    private CommitFault strike(AimedFault fault, MemorySocket socket) {
        FaultType type = fault.type();
        if (type.isOutage()) {
            startOutage(fault, socket);
            return null;
        }
        log(
                "FAULT",
                type.label() + (fault.millis() > 0 ? " by " + fault.millis() + " ms" : "") + " at the commit of "
                        + socket.user);
        switch (type) {
            case CONFLICT -> injectedConflict = socket.session.id();
            case DELAY_COMMIT -> {
                socket.heldUntil = scheduler.now() + fault.millis() * MILLI + 1;
                heldUntil = Math.max(heldUntil, socket.heldUntil);
                return new CommitFault(CommitEffect.DELAY, null, fault.millis() * MILLI);
            }
            default -> {}
        }
        return CommitFault.of(CommitEffect.valueOf(type.name()));
    }

    private void startOutage(AimedFault fault, MemorySocket socket) {
        boolean region = fault.type() == FaultType.REGION_LOSS;
        lostRegion = region ? socket.region : -1;
        String effect = region
                ? "region-outage: " + places().regionName(socket.region)
                : "zone-outage: "
                        + places().zoneName(socket.region, socket.session.id() % places().zones(socket.region));
        ServedCluster cluster = scheduler.cluster();
        cluster.after(fault.millis() * MILLI, () -> {
            if (active) {
                note("FAULT", Situation.OUTAGE, effect + " for 10 s");
                cluster.inject(cluster.parseFault("{for: 10s, " + effect + "}"));
            }
        });
    }

    @Override
    public void failed(int session, SqlError error) {
        if (active && error.state().equals("40001")) {
            pendingWrites.remove(session);
            situations.add(Situation.ABORTED);
            if (session != injectedConflict) {
                situations.add(Situation.REAL_CONFLICT);
            }
        }
        injectedConflict = 0;
    }

    @Override
    public void durable(int session, long timestamp) {
        String writes = pendingWrites.remove(session);
        if (writes != null) {
            log(CLUSTER, "committed for " + writes);
        }
        if (active) {
            afterCommit.run();
        }
    }

    @Override
    public void resolved(UnknownCommit commit) {
        boolean committed = commit.outcome() == TrueOutcome.COMMITTED;
        note(CLUSTER, committed ? Situation.UNKNOWN_COMMITTED : Situation.UNKNOWN_NOT_COMMITTED, commit.toString());
    }
}
