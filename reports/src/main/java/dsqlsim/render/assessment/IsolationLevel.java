package dsqlsim.render.assessment;

import dsqlsim.report.AssessmentResult.AssessedArchitecture;
import java.util.Locale;
import java.util.Optional;

/** The isolation levels of the designs in a review, in ascending order. */
enum IsolationLevel {
    READ_COMMITTED,
    SNAPSHOT,
    SERIALIZABLE;

    /** Returns the condition under which an application can take a design with weaker isolation; empty for any other design. */
    static Optional<String> condition(AssessedArchitecture present, AssessedArchitecture chosen) {
        String level =
                chosen.overwritesUpdates() ? "last-writer-wins" : of(chosen).label();
        return of(chosen).compareTo(of(present)) < 0
                ? Optional.of("is correct with " + level + " in place of "
                        + of(present).label() + " isolation")
                : Optional.empty();
    }

    private static IsolationLevel of(AssessedArchitecture system) {
        if (states(system, "isolation", "serializable")) {
            return SERIALIZABLE;
        }
        boolean snapshot = system.name().startsWith("dsql") || states(system, "engine.isolation", "repeatable-read");
        return snapshot && !system.overwritesUpdates() ? SNAPSHOT : READ_COMMITTED;
    }

    private static boolean states(AssessedArchitecture system, String key, String value) {
        return system.furtherKeys().stream()
                .anyMatch(each -> each.key().equals(key)
                        && each.value().toLowerCase(Locale.ROOT).contains(value));
    }

    private String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
