package dsqlsim.serve.session;

import dsqlsim.serve.engine.Evaluation;
import dsqlsim.serve.engine.Evaluation.FunctionRequest;
import dsqlsim.serve.protocol.PgMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * A firing of a deferred constraint trigger that its transaction still owes. See triggers.sql.
 *
 * @param call the statement that runs the trigger's function
 */
record TriggerEvent(long constraint, String call) {
    /** Ends the context of an error at the trigger's function. */
    static PgMessage withoutEngineCalls(PgMessage error) {
        String context =
                error.field('W').replaceFirst("dsqlsim\\.deferred_.*text\\[]\\)(.*)(?s).*", "of a deferred trigger,$1");
        return context.isEmpty() ? error : error.withField('W', context);
    }

    /** Removes the reports of events from a statement's result, and returns the events that no subtransaction has undone. */
    static List<TriggerEvent> takeFrom(Evaluation result) {
        List<TriggerEvent> events = new ArrayList<>();
        for (FunctionRequest report : result.requests) {
            if (report.what().equals("trigger")) {
                String[] numbers = report.argument().split(" ", 2);
                events.subList(Integer.parseInt(numbers[0]), events.size()).clear();
                if (numbers.length > 1) {
                    events.add(new TriggerEvent(Long.parseLong(numbers[1]), report.extra()));
                }
            }
        }
        result.requests.removeIf(report -> report.what().equals("trigger"));
        return events;
    }
}
