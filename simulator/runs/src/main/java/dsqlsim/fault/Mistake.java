package dsqlsim.fault;

import dsqlsim.fault.Targets.FaultScope;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import java.util.Optional;

/**
 * A bad write or a dropped table. Every replica applies it, so only a {@link Restore} undoes it.
 *
 * @param table null for all tables
 */
public record Mistake(boolean dropsTable, String table) implements Action {
    static final FaultKind BAD_WRITE = FaultKind.of(
                    "bad-write",
                    "A committed statement corrupts a table, or all tables. Only a restore undoes it.",
                    "bad-write: {table: main}",
                    (yaml, scope) -> parse(false, yaml, scope))
            .everywhere("Transactions that use the table succeed with wrong data, and count as not served.");

    static final FaultKind DROP_TABLE = FaultKind.of(
                    "drop-table",
                    "A table, or every table, is dropped. Only a restore undoes it.",
                    "drop-table: {table: main}",
                    (yaml, scope) -> parse(true, yaml, scope))
            .everywhere("Transactions that use the table fail with SQLSTATE 42P01 and are not retried.");

    private static Action parse(boolean dropsTable, Cursor yaml, FaultScope scope) {
        Shape<String> tables = scope.tables().isEmpty() ? Shape.TEXT : Shape.known(scope.tables());
        String table = yaml.byForm(
                "a table, or {} for all tables",
                name -> name.value(tables),
                null,
                mapping -> mapping.record(fields -> fields.optional("table", "The affected table. Default: all tables.")
                        .or(null, tables)));
        return new Mistake(dropsTable, table);
    }

    @Override
    public Healing begin(RunningSystem system) {
        system.recover((recovery, fault) -> recovery.damage(fault, this));
        return Healing.NOTHING;
    }

    @Override
    public Optional<String> withoutDuration() {
        return Optional.of("a " + (dropsTable ? "dropped table" : "bad write") + " lasts until a 'restore' undoes it");
    }

    @Override
    public Disruption disruption() {
        return Disruption.APPLICATION;
    }

    @Override
    public String describe() {
        return table == null ? "all tables" : table;
    }
}
