package dsqlsim.drill;

import dsqlsim.cli.Driller;
import dsqlsim.cli.Driller.DrillException;
import dsqlsim.cli.Driller.DrillRequest;
import dsqlsim.cli.Driller.PreparedDrill;
import dsqlsim.drill.LivePass.LiveResult;
import dsqlsim.report.DrillFacts;
import dsqlsim.report.RunResult;
import dsqlsim.run.conclude.Trial;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.Warning;
import dsqlsim.vocabulary.WarningKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.security.Security;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The steps of a drill: log in, create the schema, run the load, audit the writes, drop the schema, and judge. */
public final class JdbcDriller implements Driller {
    /** After Ctrl-C, a silent server delays the clean-up by this time. */
    private static final long HURRIED_MILLIS = 2000;

    /** The time for which the audit waits for a writer, unless the user has interrupted the drill. */
    private static long auditPatienceNanos() {
        return Long.getLong("dsqlsim.drill.audit-seconds", 20) * 1_000_000_000L;
    }

    @Override
    public List<String> setupSql(String schema) {
        List<String> lines = new ArrayList<>(List.of(
                "-- Run each statement in its own transaction, and then drill with --schema " + schema + ".",
                "-- With logical replication, run them on every subscriber first, and refresh its subscription afterwards.",
                "-- For a blue/green deployment, run them before you create it.",
                "CREATE SCHEMA " + schema + ";"));
        DrillSchema.tableStatements(schema).forEach(each -> lines.add(each + ";"));
        lines.add("-- If the drill logs in as another role:");
        lines.add("-- GRANT USAGE ON SCHEMA " + schema + " TO drill_role;");
        lines.add("-- GRANT SELECT, INSERT, UPDATE, DELETE ON " + schema + ".item, " + schema + ".mark TO drill_role;");
        return lines;
    }

    @Override
    public PreparedDrill prepare(DrillRequest given) throws DrillException {
        DrillPlan stated = new DrillPlan(given);
        // Java reads these at its first lookup. Its defaults of 30 s and 10 s would prolong a failover by DNS.
        Security.setProperty("networkaddress.cache.ttl", Long.toString(stated.dnsSeconds()));
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
        RealEndpoints endpoints = new RealEndpoints(given, System.getenv(), stated.sessions());
        boolean exists = !given.schema().isEmpty();
        String fresh = DrillSchema.PREFIX + HexFormat.of().toHexDigits(new SecureRandom().nextLong());
        DrillSql sql = new DrillSql(exists ? given.schema() : fresh, given.scenario());
        DrillSchema schema = new DrillSchema(sql, endpoints.all(), exists);
        ServerRoom room = new ServerRoom();
        Set<String> warnings = new TreeSet<>();
        for (RealEndpoint each : endpoints.all()) {
            try (Connection connection = each.connect()) {
                each.identifyServer(connection);
                if (!each.isDsql()) {
                    room.read(each, connection); // DSQL does not list its sessions, and its quota exceeds any drill.
                }
                schema.requireUnpublished(each, connection);
                warnings.addAll(schema.leftovers(connection));
                schema.publicationWarning(connection).ifPresent(warnings::add);
            } catch (SQLException e) {
                throw each.problem("connect", e);
            }
        }
        warnings.addAll(room.warnings);
        DrillRequest request = PoolFit.withinOwnLimit(PoolFit.fit(given, stated, room, warnings), warnings);
        DrillPlan plan = new DrillPlan(request);
        plan.requireFewConnections();
        endpoints.limit.lowerTo(plan.sessions());
        return new JdbcDrill(request, plan, endpoints, sql, schema, warnings);
    }

    private record JdbcDrill(
            DrillRequest request,
            DrillPlan load,
            RealEndpoints endpoints,
            DrillSql sql,
            DrillSchema schema,
            Set<String> warnings)
            implements PreparedDrill {
        @Override
        public List<String> plan() {
            List<String> lines = new ArrayList<>(load.lines(endpoints, sql));
            warnings.forEach(each -> lines.add("  warning   " + each));
            return lines;
        }

        @Override
        public RunResult run(Consumer<String> log, BooleanSupplier interrupted)
                throws DrillException, InterruptedException {
            InjectedCommands commands = new InjectedCommands(request.injections(), request.cleanup(), log);
            try (AnswerRecording recording = new AnswerRecording()) {
                return run(recording, commands, log, interrupted);
            } catch (IOException | UncheckedIOException e) {
                throw new DrillException("cannot write a temporary file: " + e.getMessage());
            } finally {
                commands.cleanUp();
            }
        }

        private RunResult run(
                AnswerRecording recording, InjectedCommands commands, Consumer<String> log, BooleanSupplier interrupted)
                throws DrillException, InterruptedException {
            MarkAudit audit = new MarkAudit(sql, recording);
            List<String> notes = new ArrayList<>(warnings);
            LiveResult live;
            try {
                schema.create(load.keyspace, request.loadedRows(), load.verbs, interrupted);
                if (interrupted.getAsBoolean()) {
                    throw new DrillException("interrupted before the load began");
                }
                live = new LivePass(request, endpoints, sql, recording, commands).run(log, interrupted);
                commands.await();
                log.accept("Reading the writes back.");
                if (!request.cleanup().isEmpty()) {
                    // The clean-up may bring back a former writer, whose data would falsify the audit.
                    audit.readAll(endpoints.all(), interrupted.getAsBoolean() ? HURRIED_MILLIS : Long.MAX_VALUE);
                    commands.cleanUp();
                }
                if (audit.writers().isEmpty()) {
                    audit.run(endpoints.all(), interrupted.getAsBoolean() ? 0 : auditPatienceNanos());
                }
                if (!audit.writers().isEmpty()
                        && audit.writers().size() < endpoints.all().size()) {
                    notes.add(
                            "The writes were read back from " + audit.writers().size() + " of "
                                    + endpoints.all().size() + " endpoints. The others were down or read-only.");
                }
            } finally {
                commands.cleanUp();
                schema.drop(audit.writers().isEmpty() ? endpoints.all() : audit.writers())
                        .ifPresent(advice -> {
                            log.accept(advice);
                            notes.add(advice);
                        });
            }
            live.otherErrors()
                    .forEach((error, count) -> notes.add(Figures.counted(count, "request") + " failed: " + error
                            + ". The table of errors shows the nearest simulated cause."));
            if (endpoints.limit.heldBack()) {
                notes.add("Logins waited for abandoned sessions to end, to keep within " + load.sessions()
                        + " sessions. Your application may open more, and recover sooner or exhaust the server.");
            }
            DrillFaults faults = new DrillFaults(request, commands, live, audit.firstLossNanos());
            Trial replayed = replay(recording, live, audit, faults);
            DrillFacts measurement = new DrillFacts(
                    live.schedule().wasKept(),
                    live.schedule().longestDelaySeconds(),
                    live.endNanos() < request.durationNanos(),
                    request.scale(),
                    audit.counts().orElse(null),
                    live.schedule().rtoErrorSeconds(),
                    commands.outcomes(),
                    live.ownWaits().within(replayed.faults(), live.endNanos() / 1e9));
            List<Warning> all = new ArrayList<>(Warning.all(WarningKind.SCOPE, load.caveats()));
            all.addAll(Warning.all(WarningKind.DRILL_CONDITION, notes));
            return MeasuredResult.of(replayed, request, measurement, faults, all);
        }

        private Trial replay(AnswerRecording recording, LiveResult live, MarkAudit audit, DrillFaults faults) {
            Pass pass = new Pass(request, DrillGateway.Wire.NONE, audit::isLost);
            Trial result = pass.run(faults.all(), live.endNanos(), List.of(faults.evidence), simulation -> {
                recording.replay(arrival -> pass.deliver(simulation, arrival.atNanos(), arrival));
                simulation.runUntil(live.endNanos());
            });
            if (pass.digest() != live.digest()) {
                throw new IllegalStateException("the replay of the drill differs from the live pass");
            }
            return result;
        }
    }
}
