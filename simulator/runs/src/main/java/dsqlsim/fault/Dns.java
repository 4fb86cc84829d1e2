package dsqlsim.fault;

import dsqlsim.fault.Action.Healing;
import dsqlsim.fault.Targets.FaultScope;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * DNS goes on answering what it answered ({@code stale}), has no address for endpoints' own names ({@code empty}), or health checks stop
 * ({@code health-checks}). {@code endpoints} null is all.
 */
public record Dns(String what, List<Target> endpoints) implements Action {
    static final FaultKind KIND = FaultKind.of(
                    "dns",
                    "DNS fails: `stale` answers, `empty` answers, or an outage of `health-checks`.",
                    "dns: {what: empty, target: us-east-1}",
                    Dns::parse)
            .everywhere(
                    "Stale: clients that route by DNS keep their endpoint, and other clients are unaffected. Empty: no new connection can be opened, and open connections keep working.");

    private static final String EMPTY = "empty";
    private static final List<String> WHATS = List.of("stale", EMPTY, "health-checks");

    static Action parse(Cursor yaml, FaultScope scope) {
        return yaml.byForm(
                "stale, empty or health-checks",
                each -> new Dns(each.value(Shape.word(WHATS)), null),
                null,
                each -> each.record(fields -> new Dns(
                        fields.field("what", "Stale answers, empty answers, or an outage of health checks.")
                                .value(Shape.word(WHATS)),
                        fields.optional("target", "Regions whose endpoints are affected. Default: all.")
                                .or(null, target -> Targets.regions(target, scope)))));
    }

    @Override
    public Healing begin(RunningSystem system) {
        // Without an address nobody can connect; who is connected needs none.
        return what.equals(EMPTY) ? system.refuseConnections(endpoints, 1, false) : system.dns(what, endpoints);
    }

    @Override
    public Action moved(UnaryOperator<Target> places) {
        return new Dns(what, Target.moved(endpoints, places));
    }

    @Override
    public Disruption disruption() {
        return Disruption.INFRASTRUCTURE;
    }

    @Override
    public String describe() {
        String about = endpoints == null ? "all endpoints" : Target.list(endpoints);
        return switch (what) {
                    case EMPTY -> "no address for ";
                    case "stale" -> "stale answers for ";
                    default -> "no health checks for ";
                }
                + about;
    }

    @Override
    public List<Target> targets() {
        return endpoints == null ? List.of() : endpoints;
    }
}
