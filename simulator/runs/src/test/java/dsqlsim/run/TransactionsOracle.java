package dsqlsim.run;

import java.util.ArrayList;
import java.util.List;

/**
 * Computes outages from the CSV that {@code run --transactions} writes. It shares no code and no algorithm with the measures: it
 * clusters the requests that failed or were late.
 */
final class TransactionsOracle {
    /** A request; {@code end} is infinite if it was open when the run ended. */
    private record Request(double start, double end, boolean succeeded) {}

    /** A cluster of unserved requests, and their share of all requests in it. */
    record Gap(double from, double to, double share) {
        double seconds() {
            return to - from;
        }
    }

    private TransactionsOracle() {}

    /** The outages of one workload and operation in a run of {@code duration} seconds whose first fault is at {@code fault}. */
    static List<Gap> outages(String csv, String workload, String operation, double fault, double duration) {
        List<Request> all = csv.lines()
                .skip(1)
                .map(line -> line.split(",", -1))
                .filter(cells -> cells[1].equals(operation) && cells[2].startsWith(workload + "/"))
                .map(cells -> new Request(
                        Double.parseDouble(cells[3]),
                        cells[4].isEmpty() ? Double.POSITIVE_INFINITY : Double.parseDouble(cells[4]),
                        Boolean.parseBoolean(cells[5])))
                .toList();
        double[] calm = all.stream()
                .filter(each -> each.end < fault)
                .mapToDouble(each -> each.end - each.start)
                .sorted()
                .toArray();
        double limit = calm[calm.length / 2] + 1;
        List<Request> unserved = all.stream()
                .filter(each -> each.start < duration - limit && (!each.succeeded || each.end - each.start > limit))
                .toList();
        List<Gap> gaps = new ArrayList<>();
        for (int first = 0, last = 0; first < unserved.size(); first = ++last) {
            while (last + 1 < unserved.size() && unserved.get(last + 1).start - unserved.get(last).start < 10) {
                last++;
            }
            double from = unserved.get(first).start;
            Request latest = unserved.get(last);
            long requests = all.stream()
                    .filter(each -> each.start >= from && each.start <= latest.start)
                    .count();
            // A request that waited shows when service returned. One that failed shows only that it was down at its
            // start.
            double to = latest.succeeded ? latest.end : latest.start;
            if (last - first >= 2) {
                gaps.add(new Gap(from, to, (last - first + 1.0) / requests));
            }
        }
        return gaps;
    }
}
