package dsqlsim.workload;

import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.Warning;
import dsqlsim.vocabulary.WarningKind;
import java.util.List;
import java.util.Optional;

/** A difference between a library and its preset. A run reports it only if it reached the situation in which they differ. */
enum LibraryCaveat {
    NO_POOL(
            "has no pool. This result assumes that the application replaces broken connections (connections.on-broken).",
            "dsql-jdbc",
            "dsql-php-pdo"),
    UNTESTED_USE(
            "can fail a request on a connection that broke while idle, which this run omits",
            "hikaricp",
            "dsql-npgsql"),
    ERROR_EVENT(
            "ends the process when an idle connection breaks. This result assumes a listener for the pool's 'error' event.",
            "dsql-node-postgres"),
    RECONNECT_DELAY(
            "waits up to 20 s before it reconnects after repeated errors, which is not modelled", "dsql-postgres-js"),
    PIPELINING(
            "can pipeline up to 100 statements on one connection, which is not modelled."
                    + " Requests waited for the simulated pool, and real ones may wait less.",
            "dsql-postgres-js"),
    PARALLEL_REFILL(
            "reconnects with a separate backoff for each connection. The simulated pool shares one, and can recover later.",
            "dsql-python",
            "dsql-sqlx"),
    IDLE_EXPIRY(
            "renews no idle connection, but the simulated pool does. This pool was idle until DSQL's age limit, so real"
                    + " requests can fail",
            "dsql-python"),
    TEST_ON_RELEASE(
            "also tests a connection after each use, which is not modelled. The real pool is exhausted sooner",
            "dsql-sqlx");

    /** The longest wait of {@link #RECONNECT_DELAY}. */
    private static final double RECONNECT_SECONDS = 20;

    private final String text;

    @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
    private final List<String> libraries;

    LibraryCaveat(String text, String... libraries) {
        this.text = text;
        this.libraries = List.of(libraries);
    }

    /** Returns the warnings of a difference that is no doubt. */
    List<Warning> warnings(WorkloadSpec workload) {
        return doubt(text, 0).isPresent() ? List.of() : Warning.all(WarningKind.ASSUMED_CLIENT, texts(workload));
    }

    /** Returns the doubts of a difference by which the real pool can do worse. Each of its connections can fail one request. */
    List<Doubt> doubts(WorkloadSpec workload, double connections) {
        return texts(workload).stream()
                .flatMap(each -> doubt(each, connections).stream())
                .toList();
    }

    private Optional<Doubt> doubt(String reason, double connections) {
        return switch (this) {
            case UNTESTED_USE ->
                omitted(reason, "set connections.on-broken to fail-once", MetricKind.AVAILABILITY, connections);
            case IDLE_EXPIRY ->
                omitted(reason, "set connections.max-age to never", MetricKind.AVAILABILITY, connections);
            case RECONNECT_DELAY ->
                omitted(reason, "allow for that wait in the limit", MetricKind.DOWNTIME, RECONNECT_SECONDS);
            case TEST_ON_RELEASE ->
                omitted(reason, "increase connections.pool", MetricKind.LATENCY, Double.POSITIVE_INFINITY);
            default -> Optional.empty();
        };
    }

    private static Optional<Doubt> omitted(String reason, String step, MetricKind limit, double error) {
        return Optional.of(Doubt.of(WarningKind.OMITTED_BEHAVIOUR, reason, step)
                .about(limit)
                .within(error));
    }

    private List<String> texts(WorkloadSpec workload) {
        ClientSpec client = workload.client();
        boolean overridden = this == NO_POOL && client.libraries().size() > 1;
        return libraries.stream()
                .filter(name -> !overridden && client.libraries().stream().anyMatch(id -> id.startsWith(name + "@")))
                .map(name -> workload.name() + ": " + name + " " + text)
                .toList();
    }
}
