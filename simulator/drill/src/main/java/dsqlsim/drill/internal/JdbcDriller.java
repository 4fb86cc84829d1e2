package dsqlsim.drill.internal;

import dsqlsim.cli.internal.Driller;
import dsqlsim.drill.internal.LivePass.LiveResult;
import dsqlsim.report.DrillFacts;
import dsqlsim.report.Figures;
import dsqlsim.report.RunResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The steps of a drill: log in, create the schema, run the load, audit the writes, drop the schema, and judge. */
public final class JdbcDriller implements Driller {
    /** The time for which the audit waits for a writer, unless the user has interrupted the drill. */
    private static long auditPatienceNanos() {
        return Long.getLong("dsqlsim.drill.audit-seconds", 20) * 1_000_000_000L;
    }

    @Override
    public PreparedDrill prepare(DrillRequest request) throws DrillException {
        DrillPlan plan = new DrillPlan(request);
        RealEndpoints endpoints = new RealEndpoints(request, System.getenv());
        for (RealEndpoint each : endpoints.all()) {
            try (Connection connection = each.connect()) {
                plan.checkConnectionLimit(connection);
            } catch (SQLException e) {
                throw each.problem("connect", e);
            }
        }
        String schema = "dsqlsim_drill_" + HexFormat.of().toHexDigits(new SecureRandom().nextLong());
        return new JdbcDrill(request, plan, endpoints, new DrillSql(schema, request.scenario()));
    }

    private record JdbcDrill(DrillRequest request, DrillPlan load, RealEndpoints endpoints, DrillSql sql)
            implements PreparedDrill {
        @Override
        public List<String> plan() {
            return load.lines(endpoints, sql);
        }

        @Override
        public RunResult run(Consumer<String> log, BooleanSupplier interrupted)
                throws DrillException, InterruptedException {
            try (AnswerRecording recording = new AnswerRecording()) {
                return run(recording, log, interrupted);
            } catch (IOException | UncheckedIOException e) {
                throw new DrillException("cannot write a temporary file: " + e.getMessage());
            }
        }

        private RunResult run(AnswerRecording recording, Consumer<String> log, BooleanSupplier interrupted)
                throws DrillException, InterruptedException {
            DrillSchema schema = new DrillSchema(sql, endpoints.all());
            InjectedCommands commands = new InjectedCommands(request.injections(), log);
            MarkAudit audit = new MarkAudit(sql, recording);
            List<String> notes = new ArrayList<>(load.caveats());
            LiveResult live;
            try {
                schema.create(load.keyspace, request.loadedRows(), load.verbs, interrupted);
                if (interrupted.getAsBoolean()) {
                    throw new DrillException("interrupted before the load began");
                }
                live = new LivePass(request, endpoints, sql, recording, commands).run(log, interrupted);
                commands.await();
                log.accept("Reading the writes back.");
                audit.run(endpoints.all(), interrupted.getAsBoolean() ? 0 : auditPatienceNanos());
                if (!audit.writers().isEmpty()
                        && audit.writers().size() < endpoints.all().size()) {
                    notes.add(
                            "The writes were read back from " + audit.writers().size() + " of "
                                    + endpoints.all().size() + " endpoints. The others were down or read-only.");
                }
            } finally {
                if (!schema.drop(audit.writers().isEmpty() ? endpoints.all() : audit.writers())) {
                    String advice = "The drill could not drop its schema. Run: "
                            + String.join("; ", schema.dropStatements()) + ";";
                    log.accept(advice);
                    notes.add(advice);
                }
            }
            live.otherErrors()
                    .forEach(
                            (error, count) -> notes.add(Figures.counted(count, "request") + " failed: " + error + "."));
            DrillFaults faults = new DrillFaults(request, commands, live.outages(), audit.firstLossNanos());
            DrillFacts measurement = new DrillFacts(
                    live.schedule().wasKept(),
                    live.schedule().longestDelaySeconds(),
                    live.endNanos() < request.durationNanos(),
                    request.scale(),
                    audit.counts().orElse(null));
            return MeasuredResult.of(replay(recording, live, audit, faults), request, measurement, faults, notes);
        }

        private RunResult replay(AnswerRecording recording, LiveResult live, MarkAudit audit, DrillFaults faults) {
            Pass pass = new Pass(request, DrillGateway.Wire.NONE, audit::isLost);
            RunResult result = pass.run(faults.all(), live.endNanos(), List.of(faults.evidence), simulation -> {
                        recording.replay(arrival -> pass.deliver(simulation, arrival.atNanos(), arrival));
                        simulation.runUntil(live.endNanos());
                    })
                    .result();
            if (pass.digest() != live.digest()) {
                throw new IllegalStateException("the replay of the drill differs from the live pass");
            }
            return result;
        }
    }
}
