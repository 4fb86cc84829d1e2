package dsqlsim.importer.log;

import dsqlsim.importer.replay.ReplayTally;
import dsqlsim.importer.replay.SimulatedAborts;
import dsqlsim.report.Contention;
import dsqlsim.report.Contention.PairAborts;
import dsqlsim.report.Contention.TransactionAborts;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.text.Figures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Changes the keys of a scenario until its simulated aborts on DSQL are those that the commit rule gives for the log. Key frequencies
 * alone miss rows that are hot only for a moment. Both sides run without retries. The odds of an abort are then about proportional to
 * the chance of a collision, so each round scales that chance by the ratio of the odds.
 */
public final class CollisionFit {
    private static final int ROUNDS_MAX = 6;

    /** Fewer transactions do not show the abort rate of their type. */
    private static final int TRANSACTIONS_MIN = 20;

    /** A type is modelled with bursts if they cause more than this share of its aborts. */
    private static final double BURST_SHARE_MIN = 0.6;

    private static final double BURST_SIZE_MAX = 20;

    /** Writes the scenario with its current keys. */
    public interface ScenarioDraft {
        String text() throws InvalidScenario;
    }

    /** The aborts of one type in the log and in a simulation, as shares of its attempts. */
    private record TypeFit(ObservedType type, ReplayTally log, double attempts, Map<String, Double> simulatedByTable) {
        double wanted() {
            return log.abortRate(false);
        }

        double simulated() {
            return simulatedByTable.values().stream().mapToDouble(each -> each).sum();
        }

        /** Returns the standard error of an abort rate that was counted in some attempts. */
        double error(double count) {
            double mean = (wanted() + simulated()) / 2;
            return Math.sqrt(mean * (1 - mean) / count);
        }

        double missingOn(String table) {
            return log.abortsByTable.getOrDefault(table, 0.0) / log.transactions
                    - simulatedByTable.getOrDefault(table, 0.0);
        }
    }

    private final LoggedWorkload workload;
    private final ScenarioDraft draft;
    private final boolean allowsBursts;

    public CollisionFit(LoggedWorkload workload, ScenarioDraft draft, boolean allowsBursts) {
        this.workload = workload;
        this.draft = draft;
        this.allowsBursts = allowsBursts;
    }

    /**
     * Keeps the best keys of all rounds, and returns a warning for each type that still differs. Those of too few
     * aborts also go to a list.
     */
    public List<String> run(List<String> omittedConflicts) throws InvalidScenario {
        List<TypeFit> fits = simulate();
        List<TypeFit> best = fits;
        Runnable restoreBest = workload.snapshot();
        for (int round = 0; round < ROUNDS_MAX && adjust(fits); round++) {
            workload.write();
            fits = simulate();
            if (distance(fits) < distance(best)) {
                best = fits;
                restoreBest = workload.snapshot();
            }
        }
        restoreBest.run();
        List<String> warnings = new ArrayList<>();
        for (TypeFit fit : best) {
            if (SimulatedAborts.differs(fit.wanted(), fit.simulated(), Math.min(fit.attempts, fit.log.transactions))) {
                warnings.add("without retries, " + fit.type.name + " aborts " + Figures.share(fit.wanted())
                        + " by DSQL's commit rule but " + Figures.share(fit.simulated())
                        + " in the scenario, so its simulated results are unreliable");
                if (fit.simulated() < fit.wanted()) {
                    omittedConflicts.add(warnings.getLast());
                }
            }
        }
        return warnings;
    }

    private static double distance(List<TypeFit> fits) {
        return fits.stream()
                .mapToDouble(each -> Math.sqrt(each.log.transactions) * Math.abs(each.wanted() - each.simulated()))
                .sum();
    }

    private List<TypeFit> simulate() throws InvalidScenario {
        Contention contention = SimulatedAborts.onDsqlWithoutRetries(draft.text());
        List<TypeFit> fits = new ArrayList<>();
        for (ObservedType type : workload.modelled.keySet()) {
            for (TransactionAborts run : contention.transactions()) {
                // An attempt that exceeds a limit never reaches the conflict check.
                double attempts = (double) (run.attempts() - run.aborted().getOrDefault("limit", 0L));
                if (run.name().equals(type.name) && attempts > 0 && type.replayed().transactions >= TRANSACTIONS_MIN) {
                    Map<String, Double> byTable = new LinkedHashMap<>();
                    for (PairAborts pair : contention.pairs()) {
                        if (pair.loser().equals(run.workload() + "/" + run.name())) {
                            byTable.merge(workload.tables.sqlName(pair.table()), pair.aborts() / attempts, Double::sum);
                        }
                    }
                    fits.add(new TypeFit(type, type.replayed(), attempts, byTable));
                }
            }
        }
        return fits;
    }

    /** Returns true if it changed a type. Keys that were never changed are kept unless the log contradicts them beyond chance. */
    private boolean adjust(List<TypeFit> fits) {
        List<Runnable> changes = new ArrayList<>();
        for (TypeFit fit : fits) {
            TypeSteps steps = workload.steps(fit.type);
            double missing = fit.wanted() - fit.simulated();
            double tolerated = steps.isFitted()
                    ? Math.max(Math.max(0.005, 0.04 * fit.wanted()), 1.5 * fit.error(fit.attempts))
                    : Math.max(
                            Math.max(0.015, 0.1 * fit.wanted()),
                            2 * fit.error(Math.min(fit.attempts, fit.log.transactions)));
            if (Math.abs(missing) <= tolerated || (missing < 0 && workload.hidesConflicts(fit.type))) {
                continue;
            }
            boolean bursts = allowsBursts && fit.log.burstAborts > BURST_SHARE_MIN * fit.log.aborts;
            if (bursts && (missing > 0 || steps.burstSize > 1)) {
                changes.add(() -> resizeBursts(fit, steps));
            } else {
                resizeKey(fit, steps, changes);
            }
        }
        changes.forEach(Runnable::run);
        return !changes.isEmpty();
    }

    /** One transaction of each burst commits, so the odds of an abort are the size of the burst less 1. */
    private static void resizeBursts(TypeFit fit, TypeSteps steps) {
        double size = steps.burstSize * (1 + odds(fit.wanted())) / (1 + odds(fit.simulated()));
        steps.burstSize = Math.max(1, Math.min(BURST_SIZE_MAX, size));
        // The gap in the log is that from the winner, which is the mean gap of the later members.
        steps.burstGapMicros = fit.log.burstGapMicros / fit.log.burstAborts / Math.max(1, steps.burstSize / 2);
    }

    /** Adds a change of the widest key on the table that explains most of the difference, if that key can change. */
    private void resizeKey(TypeFit fit, TypeSteps steps, List<Runnable> changes) {
        double sign = Math.signum(fit.wanted() - fit.simulated());
        Map<String, List<KeyDraws>> keys = steps.claimedKeys();
        String table = keys.keySet().stream()
                .max(Comparator.comparingDouble(each -> sign * fit.missingOn(each)))
                .orElse(null);
        if (table == null) {
            return;
        }
        double widest = keys.get(table).stream()
                .mapToDouble(KeyDraws::uniformSize)
                .max()
                .orElseThrow();
        double least = 0.5 / fit.attempts;
        double share = Math.max(least, fit.simulatedByTable.getOrDefault(table, 0.0));
        double now = Math.max(least, odds(fit.simulated()) * share / Math.max(least, fit.simulated()));
        double wanted = Math.max(least / 10, now + odds(fit.wanted()) - odds(fit.simulated()));
        for (KeyDraws key : keys.get(table)) {
            double size = Math.max(1, Math.min(KeyDraws.SIZE_MAX, key.uniformSize() * now / wanted));
            // The keys of a loop or a transfer have about the same size, and change together.
            if (key.uniformSize() >= widest / 2 && size != key.uniformSize()) {
                changes.add(() -> workload.tables.resize(key, size));
            }
        }
    }

    private static double odds(double rate) {
        return rate / Math.max(0.005, 1 - rate);
    }
}
