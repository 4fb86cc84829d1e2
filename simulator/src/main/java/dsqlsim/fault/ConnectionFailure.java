package dsqlsim.fault;

import dsqlsim.fault.Action.Healing;
import dsqlsim.fault.Targets.FaultScope;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/** A share of connections is refused, and optionally dropped. {@code endpoints} null is all.
 * AWS describes its FIS action as failing a share of connection attempts (read in quotation), and says nothing about open connections. */
public record ConnectionFailure(List<Target> endpoints, double share, String mode) implements Action {
    static final FaultKind KIND = FaultKind.of(
                    "connection-failure",
                    "A share of new connections is refused (the AWS FIS action for DSQL). `mode: drop` also closes open ones.",
                    "connection-failure: {target: us-east-1, share: 30%}",
                    ConnectionFailure::parse)
            .everywhere("The affected clients reconnect and retry their transactions.");

    static Action parse(Cursor yaml, FaultScope scope) {
        return yaml.record(fields -> new ConnectionFailure(
                fields.optional("target", "Regions whose endpoints fail. Default: all.")
                        .or(null, each -> Targets.regions(each, scope)),
                fields.field("share", "Share of connections that fail.").value(Shape.SHARE),
                fields.optional(
                                "mode",
                                "`refuse` rejects new connections; `drop` also closes open ones. Default: refuse.")
                        .or("refuse", Shape.word(List.of("drop", "refuse")))));
    }

    @Override
    public Healing begin(RunningSystem system) {
        return system.refuseConnections(endpoints, share, mode.equals("drop"));
    }

    @Override
    public Action moved(UnaryOperator<Target> places) {
        return new ConnectionFailure(Target.moved(endpoints, places), share, mode);
    }

    @Override
    public Disruption disruption() {
        return Disruption.APPLICATION;
    }

    @Override
    public List<Target> targets() {
        return endpoints == null ? List.of() : endpoints;
    }

    @Override
    public String describe() {
        String where = endpoints == null ? "all endpoints" : Target.list(endpoints);
        return String.format(Locale.ROOT, "%.3g %% of connections to %s, %s", share * 100, where, mode);
    }
}
