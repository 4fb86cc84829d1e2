package dsqlsim.importer.log;

import static dsqlsim.importer.script.ImportedScenario.SERIALIZABLE;

import dsqlsim.importer.log.LoggedAttempt.AttemptEnding;
import dsqlsim.importer.logformat.LoggedEvent.FailureCause;
import dsqlsim.text.Figures;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Derives the isolation level of a log from the levels that its writing transactions state, and from its errors. */
public final class LoggedIsolation {
    static final String UNSTATED = "";
    static final String READ_COMMITTED = "read-committed";
    public static final String REPEATABLE_READ = "repeatable-read";

    /** The levels, with the weakest first. */
    private static final List<String> LEVELS = List.of(READ_COMMITTED, REPEATABLE_READ, SERIALIZABLE);

    /** A smaller share of a type's attempts changes its abort rate by less than one point. */
    private static final double OTHER_LEVEL_SHARE_MIN = 0.01;

    /** The causes of the conflicts in transactions that state no level. */
    private final Set<FailureCause> causes = EnumSet.noneOf(FailureCause.class);

    private final Map<String, Long> counts = new TreeMap<>();

    void add(LoggedAttempt attempt) {
        if (attempt.counts.keySet().stream().anyMatch(StatementTemplate::mayLock)) {
            counts.merge(attempt.isolation, 1L, Long::sum);
        }
        if (attempt.conflict != null && attempt.isolation.equals(UNSTATED)) {
            causes.add(attempt.conflict);
        }
    }

    /** Returns the level of the transactions that state none. */
    private String assumed() {
        if (causes.contains(FailureCause.READ_WRITE_DEPENDENCY)) {
            return SERIALIZABLE;
        }
        return causes.contains(FailureCause.CONCURRENT_UPDATE) ? REPEATABLE_READ : READ_COMMITTED;
    }

    /** Returns the level of most writing transactions, and adds a caveat for each assumption. */
    public String choose(List<String> caveats) {
        Map<String, Long> levels = new TreeMap<>(counts);
        Long unstated = levels.remove(UNSTATED);
        String assumed = assumed();
        levels.merge(assumed, unstated == null ? 0 : unstated, Long::sum);
        String level =
                Collections.max(levels.entrySet(), Map.Entry.comparingByValue()).getKey();
        if (unstated != null) {
            caveats.add("transactions that state no isolation level are assumed to use " + assumed
                    + (assumed.equals(READ_COMMITTED)
                            ? ", PostgreSQL's default"
                            : ", because of the errors in the log"));
        }
        if (level.equals(SERIALIZABLE)) {
            caveats.add("DSQL offers snapshot isolation only; remove 'isolation: serializable' to simulate that");
        }
        return level;
    }

    /** Returns true if a level was chosen mainly for transactions that neither state one nor show it by their errors. */
    public boolean isGuess(String level) {
        return level.equals(READ_COMMITTED) && counts.getOrDefault(UNSTATED, 0L) > counts.getOrDefault(level, 0L);
    }

    /**
     * Adds a caveat for each level besides the chosen one, with the types that use it and can abort. Returns those of
     * too few aborts.
     */
    public List<String> addOtherLevels(List<String> caveats, String chosen, Collection<ObservedType> types) {
        List<String> ofStricter = new ArrayList<>();
        if (chosen.equals(SERIALIZABLE)) {
            ofStricter.add("PostgreSQL's serializable reads can lock pages and whole tables, but simulated ones lock"
                    + " rows, so the scenario can predict too few aborts on PostgreSQL and Aurora");
            caveats.addAll(ofStricter);
        }
        for (String level : LEVELS) {
            List<String> names = new ArrayList<>();
            for (ObservedType type : types) {
                double attempts = type.stating(level) + (level.equals(assumed()) ? type.stating(UNSTATED) : 0);
                boolean canAbort = type.key.templates().stream().anyMatch(StatementTemplate::mayLock)
                        || type.endedBy(AttemptEnding.CONFLICT) > 0;
                if (!level.equals(chosen) && canAbort && attempts >= OTHER_LEVEL_SHARE_MIN * type.attempts()) {
                    names.add(type.name + " (" + Figures.share(attempts / type.attempts()) + " of its attempts)");
                }
            }
            if (!names.isEmpty()) {
                boolean stricter = LEVELS.indexOf(level) > LEVELS.indexOf(chosen);
                String caveat = "a scenario has one isolation level, " + chosen
                        + ", so on PostgreSQL and Aurora it predicts too " + (stricter ? "few" : "many")
                        + " aborts for the types that use " + level + ": " + ObservedType.listed(names);
                caveats.add(caveat);
                if (stricter) {
                    ofStricter.add(caveat);
                }
            }
        }
        return ofStricter;
    }
}
