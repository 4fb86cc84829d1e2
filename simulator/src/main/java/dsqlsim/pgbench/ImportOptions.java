package dsqlsim.pgbench;

import java.util.Map;

/**
 * The pgbench options that shape the workload.
 *
 * @param scale {@code -s}
 * @param defines {@code -D}, in order
 * @param clients {@code -c}
 * @param rate {@code -R}, in script runs per second; 0 for a closed loop
 * @param seconds {@code -T}; 0 if it was not given
 * @param maxTries {@code --max-tries}; 0 for no limit
 */
public record ImportOptions(
        long scale, Map<String, String> defines, int clients, double rate, long seconds, int maxTries) {
    boolean isClosedLoop() {
        return rate == 0;
    }
}
