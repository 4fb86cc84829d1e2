package dsqlsim.serve.session;

import dsqlsim.serve.engine.Evaluation;
import dsqlsim.serve.engine.Evaluation.FunctionRequest;
import dsqlsim.serve.sql.SqlKind;
import dsqlsim.serve.sql.SqlStatement;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The DDL statements that the routines of one statement have run, as the guard in session.sql reports them. */
final class RoutineDdl {
    /** The frame below the guard's. The frame of a function in the language SQL has no text. */
    private static final Pattern CALLER =
            Pattern.compile("[^\n]*\nSQL statement \"(.*?)\"\nPL/pgSQL function ", Pattern.DOTALL);

    private final List<SqlStatement> statements = new ArrayList<>();

    /** Removes the guard's reports from a result. One statement can cause several equal reports. */
    RoutineDdl(Evaluation result) {
        for (FunctionRequest report : new LinkedHashSet<>(result.requests)) {
            if (report.what().equals("ddl")) {
                statements.addAll(statementsOf(report));
            }
        }
        result.requests.removeIf(request -> request.what().equals("ddl"));
    }

    private static List<SqlStatement> statementsOf(FunctionRequest report) {
        Matcher caller = CALLER.matcher(report.argument());
        if (!caller.lookingAt()) {
            return SqlStatement.split(report.extra());
        }
        List<SqlStatement> all = SqlStatement.split(caller.group(1));
        return all.size() == 1
                ? all
                : all.stream().filter(each -> each.kind() == SqlKind.DDL).toList();
    }

    /** Throws the error of the first rule that they break, given the census before and after them. */
    void check(RuleEnforcer enforcer, List<String> before, List<String> after) {
        statements.forEach(statement -> enforcer.enforce(enforcer.rules().brokenBy(statement), statement));
        if (statements.size() > 1) {
            enforcer.enforce("multiple-ddl");
        } else {
            statements.forEach(only -> enforcer.enforce(enforcer.rules().brokenBy(only, before, after), only));
        }
    }
}
