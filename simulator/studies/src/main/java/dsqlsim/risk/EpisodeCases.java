package dsqlsim.risk;

import dsqlsim.evidence.CaseStore;
import dsqlsim.evidence.FailureCase;
import dsqlsim.evidence.RunRequest;
import dsqlsim.parallel.Latest;
import dsqlsim.refit.Port;
import dsqlsim.risk.DesignRisk.FailingSystem;
import dsqlsim.risk.EpisodeOutcome.LastingOutage;
import dsqlsim.risk.JudgedFailure.FailureJudge;
import dsqlsim.scenario.Architectures;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.Scenario.Source;
import dsqlsim.scenario.parse.ScenarioReader;
import java.io.Serializable;

/** Turns the questions about one {@link SimulatedSystem} into cases, which a store can keep or send to a worker. */
record EpisodeCases(CaseStore store, SystemPlan plan) implements FailingSystem, FailureJudge {
    @Override
    public EpisodeOutcome suffer(Episode episode, double watched, long key) {
        return store.run(new EpisodeCase(plan, new EpisodeRun(episode, watched, key, false)));
    }

    @Override
    public EpisodeOutcome sufferAtFullLoad(Episode episode, double watched, long key) {
        return store.run(new EpisodeCase(plan, new EpisodeRun(episode, watched, key, true)));
    }

    @Override
    public LastingOutage testCause(EpisodeRun run) {
        return store.run(new CauseCase(plan, run));
    }

    @Override
    public JudgedFailure judge(int hazard, long key, RunRequest request) {
        return store.run(new VerdictCase(plan, hazard, key, request));
    }

    /** A system, with the inputs from which another process builds it again. */
    static final class SystemPlan implements Serializable {
        private static final long serialVersionUID = 1;
        private static final Latest<SystemInputs, SimulatedSystem> ON_WORKER = new Latest<>();

        private final SystemInputs inputs;

        /** Null in another process. */
        private final transient SimulatedSystem system;

        /** {@code parameter} is null unless the system has another value than its scenario. */
        SystemPlan(Source source, Port fit, String parameter, String value, boolean shorten) {
            inputs = new SystemInputs(source, fit.architecture().name(), parameter, value, shorten);
            system = inputs.system(fit);
        }

        private SimulatedSystem system() {
            return system != null ? system : ON_WORKER.of(inputs, SystemInputs::read);
        }

        @Override
        public String toString() {
            return inputs.architecture + " " + inputs.parameter + "=" + inputs.value;
        }
    }

    private record SystemInputs(Source source, String architecture, String parameter, String value, boolean shorten)
            implements Serializable {
        SimulatedSystem system(Port fit) {
            return new SimulatedSystem(
                    parameter == null ? fit : fit.assuming(parameter, value),
                    fit.scenario().failures(),
                    shorten);
        }

        SimulatedSystem read() {
            try {
                Scenario scenario = ScenarioReader.read(source.path(), source.text(), source.overrides());
                return system(Port.to(scenario, Architectures.find(architecture).orElseThrow()));
            } catch (InvalidScenario e) {
                throw new IllegalStateException("a worker could not read the scenario: " + e.getMessage(), e);
            }
        }
    }

    private record EpisodeCase(SystemPlan plan, EpisodeRun run) implements FailureCase<EpisodeOutcome> {
        @Override
        public String key() {
            return toString();
        }

        @Override
        public Class<EpisodeOutcome> detailType() {
            return EpisodeOutcome.class;
        }

        @Override
        public EpisodeOutcome simulate() {
            return run.on(plan.system());
        }
    }

    private record CauseCase(SystemPlan plan, EpisodeRun run) implements FailureCase<LastingOutage> {
        @Override
        public String key() {
            return toString();
        }

        @Override
        public Class<LastingOutage> detailType() {
            return LastingOutage.class;
        }

        @Override
        public LastingOutage simulate() {
            return plan.system().testCause(run);
        }
    }

    private record VerdictCase(SystemPlan plan, int hazard, long seedKey, RunRequest request)
            implements FailureCase<JudgedFailure> {
        @Override
        public String key() {
            return plan + " verdict " + hazard + " " + seedKey + " " + request.key();
        }

        @Override
        public Class<JudgedFailure> detailType() {
            return JudgedFailure.class;
        }

        @Override
        public JudgedFailure simulate() {
            return plan.system().judge(hazard, seedKey, request);
        }
    }
}
