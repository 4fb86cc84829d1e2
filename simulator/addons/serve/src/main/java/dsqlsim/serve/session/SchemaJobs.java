package dsqlsim.serve.session;

import dsqlsim.serve.protocol.SqlError;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Ends the jobs of asynchronous DDL after a simulated time. Their work is done at COMMIT, but stays invalid until then. */
final class SchemaJobs {
    private final ServedCluster cluster;
    private final long jobNanos;
    /** The session that started each running job. */
    private final Map<String, Integer> running = new LinkedHashMap<>();
    /** The session that started each job, until it has waited for the job or learned of its end. */
    private final Map<String, Integer> unawaited = new LinkedHashMap<>();

    SchemaJobs(ServedCluster cluster, long jobNanos) {
        this.cluster = cluster;
        this.jobNanos = jobNanos;
    }

    /** Schedules the end of the jobs that a session has just committed. */
    void start(int session) {
        for (List<String> row :
                query("select job_id from information_schema.dsqlsim_job where status = 'processing' order by 1")) {
            String job = row.get(0);
            if (running.putIfAbsent(job, session) == null) {
                unawaited.put(job, session);
                cluster.after(jobNanos, () -> finish(job));
            }
        }
    }

    /** Ends the running jobs now. */
    void finishAll() {
        List.copyOf(running.keySet()).forEach(this::finish);
    }

    /** Forgets the running jobs, after a reset has removed them. */
    void clear() {
        running.clear();
        unawaited.clear();
    }

    /** Notes a call of {@code sys.wait_for_job}. The end of its own job then does not surprise a session. */
    void awaitedBy(int session, String job) {
        unawaited.remove(job, session);
    }

    /** Returns true once if a job of a session has ended without that session waiting for it. */
    boolean takeUnawaitedEnds(int session) {
        return unawaited.entrySet().removeIf(job -> job.getValue() == session && !running.containsKey(job.getKey()));
    }

    void sessionClosed(int session) {
        unawaited.values().removeIf(author -> author == session);
    }

    private void finish(String job) {
        if (!running.containsKey(job)) {
            return;
        }
        cluster.schema.changedBy(running.remove(job));
        query(
                "select dsqlsim.finish_job($1, to_timestamp($2::bigint / 1e6))",
                job,
                String.valueOf(cluster.nowMicros()));
    }

    private List<List<String>> query(String sql, String... parameters) {
        try {
            return cluster.backends.owner().query(sql, parameters);
        } catch (SqlError e) {
            cluster.defect("a job could not be updated: " + e.getMessage());
            return List.of();
        }
    }
}
