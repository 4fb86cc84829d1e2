package dsqlsim.drill;

import dsqlsim.cli.Driller.DrillRequest;
import dsqlsim.cli.Driller.FaultCommand;
import dsqlsim.cli.Main;
import dsqlsim.fault.Disruption;
import dsqlsim.report.FaultResult;
import dsqlsim.report.RunResult;
import dsqlsim.run.Runs;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.testing.BuildConsole;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs drills and simulations for tests. */
final class Drills {
    static final long SECOND = 1_000_000_000L;

    private Drills() {}

    static Scenario scenario(String text, String... overrides) throws InvalidScenario {
        return ScenarioReader.read("drill.yaml", text, List.of(overrides));
    }

    static DrillRequest request(Scenario scenario, List<String> urls, FaultCommand... injections) {
        return request(scenario, urls, "", "", injections);
    }

    static DrillRequest request(
            Scenario scenario, List<String> urls, String schema, String cleanup, FaultCommand... injections) {
        Disruption type = scenario.objectives().isEmpty()
                ? Disruption.INFRASTRUCTURE
                : scenario.objectives().get(0).disruption();
        return new DrillRequest(
                scenario,
                1,
                urls,
                "",
                scenario.durationNanos(),
                1,
                100,
                List.of(injections),
                false,
                type,
                false,
                schema,
                cleanup,
                false);
    }

    static RunResult drill(Scenario scenario, List<String> urls, FaultCommand... injections) throws Exception {
        return new JdbcDriller().prepare(request(scenario, urls, injections)).run(line -> {}, () -> false);
    }

    /** Drills until a status line matches, however slow the machine is. */
    static RunResult drillUntil(String statusLine, Scenario scenario, List<String> urls) throws Exception {
        AtomicBoolean seen = new AtomicBoolean();
        return new JdbcDriller()
                .prepare(request(scenario.lasting(600 * SECOND), urls))
                .run(line -> seen.compareAndSet(false, line.matches(statusLine)), seen::get);
    }

    /** Returns false, with a warning, if a busy machine distorted the drill. */
    static boolean isComparable(RunResult drilled) {
        if (drilled.run().measured().onSchedule()) {
            return true;
        }
        String warning = "[WARNING] A drill is not compared with the simulation, because "
                + drilled.run().measured().whyUnverified();
        BuildConsole.println(warning);
        System.out.println(warning); // .ci/full looks for it in the test reports.
        return false;
    }

    static RunResult simulate(Scenario scenario, long seed) {
        return Runs.run(scenario, scenario.topology().design(), seed, Options.STANDARD.withoutChecks());
    }

    /** The write downtime in the first region; infinite if it did not end. */
    static double writeRto(FaultResult fault) {
        return fault.rto().stream()
                .filter(each -> each.operation().equals("write"))
                .mapToDouble(each -> each.recovered() ? each.seconds() : Double.POSITIVE_INFINITY)
                .findFirst()
                .orElseThrow();
    }

    /** A new JVM with this class path, and without the {@code PG} variables of the test's environment. */
    static ProcessBuilder java(String mainClass, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-Xmn32m",
                "-cp",
                System.getProperty("java.class.path"),
                mainClass));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("PG"));
        return builder;
    }

    static ProcessBuilder command(String... arguments) {
        return java(Main.class.getName(), arguments);
    }
}
