package dsqlsim.validate;

import dsqlsim.render.drawing.Plot;
import dsqlsim.render.study.ValidationReport.Curve;
import dsqlsim.validate.Case.CaseOutcome;
import dsqlsim.validate.Case.Measure;
import dsqlsim.validate.ValidationPage.ValidationTable;
import dsqlsim.validate.ValidationRecord.ResultPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;

/** The pictures by which a sceptic sees at a glance whether the model agrees. A picture whose cases were not run is left out. */
final class Curves {
    private static final double[] LOADS = {0.1, 0.25, 0.5, 1, 1.5, 2, 3, 4};
    /** Policies as the bench is told them, and as people call them. */
    private static final List<String> JITTERS = List.of("without", "none", "decorrelated", "equal", "full");

    private static final List<String> POLICIES =
            List.of("no backoff", "exponential", "decorrelated jitter", "equal jitter", "full jitter");
    private static final List<String> ELECTIONS = List.of("none failed", "one failed", "two failed");

    private final ValidationTable table;
    private final Campaign campaign;

    /** {@code campaign} runs what pictures need beyond the table. */
    Curves(ValidationTable table, Campaign campaign) {
        this.table = table;
        this.campaign = campaign;
    }

    List<Curve> all() throws InterruptedException {
        List<Curve> curves = new ArrayList<>();
        curves.add(tolerances());
        if (has("C1a")) {
            curves.add(aborts());
        }
        if (has("D3")) {
            curves.add(elections());
        }
        if (has("B5")) {
            curves.add(latencies());
        }
        if (has("C8")) {
            curves.add(backoff());
        }
        return curves;
    }

    private boolean has(String id) {
        return table.outcomes().stream().anyMatch(each -> each.of().id().equals(id));
    }

    private List<CaseOutcome> of(String id) {
        return table.outcomes().stream()
                .filter(each -> each.of().id().equals(id))
                .toList();
    }

    // ---- how far each number is off

    private Curve tolerances() {
        List<CaseGroup> groups = CaseGroup.of(table.outcomes());
        Plot plot =
                Plot.rows(groups.stream().map(CaseGroup::name).toList(), "deviation as a share of the tolerance", 1);
        for (CaseGroup group : groups) {
            for (CaseOutcome outcome : group.outcomes()) {
                dots(plot, groups.indexOf(group), outcome);
            }
        }
        plot.named("dot many w0", "within tolerance").named("dot miss", "out of tolerance");
        return new Curve(
                "Deviation from expected values",
                "Each point is one measurement. Most tolerances are four standard errors, so most points lie below"
                        + " 0.5. Exact values and one-sided bounds are not shown.",
                plot);
    }

    private static void dots(Plot plot, int row, CaseOutcome outcome) {
        for (CaseOutcome.MeasuredNumber found : outcome.found()) {
            double used = found.value() == null ? 1 : found.measure().used(found.value(), outcome.shrink());
            if (!Double.isNaN(used)) {
                String what = outcome.of().id() + " " + outcome.of().title() + ", "
                        + found.measure().what() + ": " + found.shown();
                plot.dot(row, found.holds() ? "many w0" : "miss", used, what);
            }
        }
    }

    // ---- aborts

    private Curve aborts() throws InterruptedException {
        List<double[]> measured = new ArrayList<>();
        for (double load : LOADS) {
            JsonNode result = campaign.scenario(
                    "c1-uniform-one-key",
                    List.of(
                            "stop.attempts=20000",
                            "workload.writers.arrivals=" + load * 2000 + "/s",
                            "workload.writers.transactions={writes: 1, blind: true, work: 50ms}",
                            "workload.writers.keys={space: 100, distribution: uniform}"));
            measured.add(new double[] {
                load, ResultPath.find(result, "workloads/writers/abort-rate").asDouble()
            });
        }
        List<double[]> theory = new ArrayList<>();
        List<double[]> birthday = new ArrayList<>();
        for (int i = 0; i <= 80; i++) {
            double load = i / 20.0;
            theory.add(new double[] {load, load / (1 + load)});
            birthday.add(new double[] {load, 1 - StrictMath.exp(-load)});
        }
        Plot plot = Plot.axes("attempts per key and window", 4, "abort probability", 1)
                .curve("dashed offered", "1 - exp(-aT), often quoted", birthday)
                .curve("w0", "theory: aT / (1 + aT)", theory)
                .points("w1", "simulated", measured);
        return new Curve(
                "Abort probability under load",
                "Each transaction writes one of 100 rows and takes 50 ms. The often quoted formula overstates the"
                        + " abort probability, because an aborted attempt causes no conflicts.",
                plot);
    }

    // ---- elections

    private Curve elections() throws InterruptedException {
        Plot plot = Plot.axes("time to elect a leader (ms)", 2000, "share of elections", 1);
        List<CaseOutcome> cases = of("D3");
        for (int i = 0; i < cases.size(); i++) {
            List<String> set = new ArrayList<>(cases.get(i).of().runs().get(""));
            set.add("repeat=1000");
            JsonNode values = ResultPath.find(
                    campaign.scenario(cases.get(i).of().scenario(), set), "replications/scalars/leader-gap/values");
            plot.curve(
                    "w" + i, ELECTIONS.get(i), distribution(values, cases.get(i).of()));
            plot.points("ring w" + i, "", quantiles(cases.get(i).of()));
        }
        plot.named("dot ring offered", "published quantiles");
        return new Curve(
                "Election time",
                "Five servers over a wide-area network with one-way delays of 30 to 40 ms and timeouts of 300 to 600 ms. Lines: simulated;"
                        + " rings: medians and 99th percentiles read off the figures of the Raft dissertation.",
                plot);
    }

    /** The least and the most of the values in steps of a hundredth. */
    private static List<double[]> distribution(JsonNode values, Case of) {
        double from = of.measures().get(0).minus();
        double[] sorted = StreamSupport.stream(values.spliterator(), false)
                .filter(JsonNode::isNumber)
                .mapToDouble(each -> 1000 * each.asDouble() - from)
                .sorted()
                .toArray();
        List<double[]> curve = new ArrayList<>();
        for (int percent = 0; percent <= 100; percent++) {
            int at = Math.min(sorted.length - 1, sorted.length * percent / 100);
            curve.add(new double[] {sorted[at], percent / 100.0});
        }
        return curve;
    }

    private static List<double[]> quantiles(Case of) {
        return of.measures().stream()
                .filter(each -> each.what().startsWith("p"))
                .map(each -> new double[] {
                    each.expected(), Double.parseDouble(each.what().substring(1)) / 100
                })
                .toList();
    }

    // ---- latencies

    private Curve latencies() {
        Predicate<CaseOutcome.MeasuredNumber> both =
                each -> each.measure().from() != null && each.measure().unit().equals("ms") && each.value() != null;
        List<String> names = new ArrayList<>();
        List<CaseOutcome.MeasuredNumber> rows = new ArrayList<>();
        for (CaseOutcome outcome : of("B5")) {
            outcome.found().stream().filter(both).forEach(each -> {
                names.add(
                        each.measure().what().contains(",")
                                ? each.measure().what()
                                : each.measure().what() + ", " + outcome.of().title());
                rows.add(each);
            });
        }
        Plot plot = Plot.rows(names, "ms", 40);
        for (int i = 0; i < rows.size(); i++) {
            Measure measure = rows.get(i).measure();
            plot.range(i, "offered", measure.from(), measure.to());
            plot.dot(i, "ring w0", measure.expected(), names.get(i) + ", published: " + measure.expected() + " ms");
            plot.dot(
                    i,
                    "w1",
                    rows.get(i).value(),
                    names.get(i) + ", simulated: " + rows.get(i).shown());
        }
        plot.named("dot ring w0", "published").named("dot w1", "simulated").named("range offered", "accepted");
        return new Curve(
                "Latency compared with the DSQL paper",
                "99th percentiles. The aws preset was calibrated to these figures, so agreement is not independent evidence.",
                plot);
    }

    // ---- back-off

    private Curve backoff() {
        Plot plot = Plot.axes("clients", 200, "total calls", most());
        for (int i = 0; i < JITTERS.size(); i++) {
            String jitter = JITTERS.get(i);
            Map<Double, CaseOutcome.MeasuredNumber> calls = new TreeMap<>();
            of("C8").stream()
                    .filter(each -> jitter.equals(each.of().with().get("jitter")))
                    .forEach(each -> calls.put(
                            Double.valueOf(each.of().with().get("clients")),
                            each.found().get(0)));
            List<double[]> published = new ArrayList<>();
            List<double[]> simulated = new ArrayList<>();
            calls.forEach((clients, found) -> {
                published.add(new double[] {clients, found.measure().expected()});
                simulated.add(new double[] {clients, found.value()});
            });
            plot.curve("w" + i, POLICIES.get(i), published).points("w" + i, "", simulated);
        }
        plot.named("dot offered", "simulated; lines: published");
        return new Curve(
                "Backoff and jitter",
                "Each client writes the same row and retries until it succeeds. Lines: the simulation from the AWS Architecture Blog (2015); points: simulated.",
                plot);
    }

    private double most() {
        return of("C8").stream()
                .mapToDouble(each -> each.found().get(0).measure().expected())
                .max()
                .orElse(1);
    }

    /** The outcomes of a group of cases, and what they are about. */
    record CaseGroup(String name, List<CaseOutcome> outcomes) {
        private static final Map<Character, String> NAMES = Map.of(
                'A', "queues and sampling",
                'B', "quorums and latency",
                'C', "aborts and retries",
                'D', "elections",
                'E', "clocks",
                'F', "other architectures",
                'G', "recovery and retry storms");

        /** Those about Aurora DSQL by themselves, the others by the first letter of the case; in the order in which they first come. */
        static List<CaseGroup> of(List<CaseOutcome> outcomes) {
            return outcomes.stream()
                    .map(CaseGroup::nameOf)
                    .distinct()
                    .map(name -> group(name, outcomes))
                    .toList();
        }

        private static CaseGroup group(String name, List<CaseOutcome> outcomes) {
            return new CaseGroup(
                    name,
                    outcomes.stream().filter(each -> nameOf(each).equals(name)).toList());
        }

        private static String nameOf(CaseOutcome outcome) {
            return switch (outcome.of().kind()) {
                case CALIBRATION -> "Aurora DSQL, calibrated";
                case PREDICTION -> "Aurora DSQL, predicted";
                case FIELD -> "field measurements, predicted";
                case FIELD_FITTED -> "field measurements, fitted";
                case ETCD -> "measurements of etcd";
                case THEORY, PUBLICATION ->
                    NAMES.getOrDefault(outcome.of().id().charAt(0), outcome.of().title());
            };
        }
    }
}
