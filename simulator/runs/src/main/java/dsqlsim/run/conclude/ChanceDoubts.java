package dsqlsim.run.conclude;

import dsqlsim.collect.Lazy;
import dsqlsim.measure.ResultBuilder;
import dsqlsim.metric.Measures;
import dsqlsim.report.AbortSample;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.Limit;
import dsqlsim.report.Outages;
import dsqlsim.report.WorkloadInterval;
import dsqlsim.report.WorkloadInterval.IntervalService;
import dsqlsim.report.WorkloadResult;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.MetricName;
import dsqlsim.vocabulary.RecoveryPhase;
import dsqlsim.vocabulary.WarningKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds the passes that another seed can reverse. */
record ChanceDoubts(FinishedRun run, ResultBuilder builder, Measures measures) {
    /** A count of independent failures stays within this many standard errors in about 95 % of the runs. */
    private static final double STANDARD_ERRORS = 2;

    /** Fewer unserved requests are strays, which do not show a share. */
    private static final int FEWEST_UNSERVED = 5;

    private static final String LONGER = "measure for longer";

    List<Doubt> all(List<FaultResult> faults, List<WorkloadResult> workloads) {
        List<Doubt> doubts = new ArrayList<>();
        run.measuredLimits().forEach(each -> abortRate(each).ifPresent(doubts::add));
        if (faults.isEmpty()) {
            failedRequests(workloads).ifPresent(doubts::add);
        } else if (!run.isDriven()) {
            double downtime = faults.stream()
                    .mapToDouble(each -> each.downtime().seconds())
                    .sum();
            for (FaultResult fault : faults) {
                timers(fault).ifPresent(doubt -> {
                    doubts.add(doubt);
                    doubts.addAll(aboutAvailability(doubt, 1 + doubt.error() / downtime));
                });
            }
            doubts.addAll(marginalShares(faults, workloads));
            race().ifPresent(doubts::add);
        }
        return doubts;
    }

    /**
     * Widens a doubt about DNS caches. With other answers, an outage can last until health checks remove the endpoint. It has no known
     * bound if they removed none, or if no client met the fault.
     */
    Doubt untilDetection(Doubt doubt, List<FaultResult> faults) {
        double further = 0;
        for (FaultResult fault : faults) {
            double downtime = fault.downtime().seconds();
            double detection = builder.events().stream()
                    .filter(each -> downtime > 0
                            && each.type().equals(EventTypes.ENDPOINT_UNHEALTHY)
                            && each.at() >= fault.at())
                    .mapToDouble(each -> each.at() - fault.at())
                    .findFirst()
                    .orElse(Double.POSITIVE_INFINITY);
            further = Math.max(further, detection - downtime);
        }
        return doubt.within(doubt.error() + further);
    }

    /** The spread of an outage has its lengths in nineteen of twenty runs with other timers. */
    private Optional<Doubt> timers(FaultResult fault) {
        double longest = fault.rto().stream()
                .mapToDouble(each -> longestSeconds(each, restOfSwitch(each)))
                .reduce(0, Math::max);
        // An RTO that counts from the repair grows by as much as the whole outage does.
        double outage = Outages.longest(fault).map(RecoveryTime::seconds).orElse(0.0);
        // An undecided objective leaves the downtime as a lower bound, but an expectation is judged by the whole
        // outage.
        double measured = fault.findings().rtoFrom() == null
                ? Math.max(fault.downtime().seconds(), fault.downtime().is(ExtentKind.MEASURED) ? 0 : outage)
                : outage;
        double error = longest - measured;
        String reason = "the recovery timers of '" + fault.id() + "' are random, and another seed can take "
                + Figures.duration(
                        fault.findings().rtoFrom() == null
                                ? longest
                                : fault.downtime().seconds() + error);
        return error <= 0
                ? Optional.empty()
                : Optional.of(Doubt.of(WarningKind.RANDOM_TIMERS, reason, RunDoubts.REPEAT)
                        .about(MetricKind.DOWNTIME)
                        .aboutFault(fault.id())
                        .within(error));
    }

    private static double longestSeconds(RecoveryTime outage, double rest) {
        double own = rest > 0 ? outage.seconds() : 0;
        return Outages.evidence(outage).spread().stream().reduce(own, Math::max) + rest;
    }

    /** Returns the time for which users still moved after an outage that their move ended. At a low rate, none of them need send a request. */
    private double restOfSwitch(RecoveryTime outage) {
        if (outage.seconds() == null || outage.from() == null || !RecoveryPhase.TRAFFIC_SWITCH.isIn(outage.parts())) {
            return 0;
        }
        double end = outage.from() + outage.seconds();
        double started = Double.NEGATIVE_INFINITY;
        for (var event : builder.events()) {
            if (!Objects.equals(event.subject(), outage.workload())) {
                continue;
            }
            if (event.type().equals(EventTypes.TRAFFIC_SWITCH_STARTED)) {
                started = event.at();
            } else if (event.type().equals(EventTypes.TRAFFIC_SWITCHED) && event.at() > end) {
                // If most users had not moved yet, something else ended the outage.
                return event.at() - end < end - started && Double.isFinite(started) ? event.at() - end : 0;
            }
        }
        return 0;
    }

    /** Returns a doubt for each limit on the whole run's availability that fails if the outages are longer by a factor. */
    private List<Doubt> aboutAvailability(Doubt timers, double factor) {
        List<Doubt> doubts = new ArrayList<>();
        for (Limit limit : run.scenario().expectations()) {
            boolean share =
                    limit.kind() == MetricKind.AVAILABILITY && limit.name().isHigherBetter();
            Double value = share && limit.period().isWhole() ? measures.value(limit.metric()) : null;
            if (value != null && value < 1 && !limit.holds(1 - (1 - value) * factor)) {
                doubts.add(timers.aboutExpectation(limit.text()));
            }
        }
        return doubts;
    }

    private Optional<Doubt> abortRate(Limit limit) {
        if (limit.name() != MetricName.ABORT_RATE) {
            return Optional.empty();
        }
        return measures.abortRateInterval(limit.metric())
                .filter(ends -> ends.get(0) < limit.bound() && limit.bound() < ends.get(1))
                .map(ends -> "the limit lies inside the abort rate's 95 % interval, " + AbortSample.text(ends))
                .map(each -> Doubt.of(WarningKind.SAMPLING_ERROR, each, LONGER).aboutExpectation(limit.text()));
    }

    /** Without a fault, requests fail independently of each other. */
    private static Optional<Doubt> failedRequests(List<WorkloadResult> workloads) {
        long failed = workloads.stream()
                .mapToLong(each -> each.transactions().gaveUp())
                .sum();
        String reason = "the limit lies within the sampling error of " + Figures.count(failed) + " failed requests";
        return failed < FEWEST_UNSERVED
                ? Optional.empty()
                : Optional.of(Doubt.of(WarningKind.SAMPLING_ERROR, reason, LONGER)
                        .about(MetricKind.AVAILABILITY)
                        .within(STANDARD_ERRORS * Math.sqrt((double) failed)));
    }

    /** Returns a doubt for each limit on the downtime with a longer period that was almost an outage. */
    private List<Doubt> marginalShares(List<FaultResult> faults, List<WorkloadResult> workloads) {
        List<Doubt> doubts = new ArrayList<>();
        Supplier<List<WorkloadInterval>> rows = new Lazy<>(() -> builder.withPeriods(workloads).stream()
                .flatMap(each -> each.intervals().stream())
                .toList());
        for (FaultResult fault : faults) {
            Doubt doubt = Doubt.of(
                            WarningKind.SAMPLING_ERROR,
                            "a few more unserved requests would be an outage of '" + fault.id() + "'",
                            RunDoubts.REPEAT)
                    .about(MetricKind.DOWNTIME)
                    .aboutFault(fault.id());
            for (Limit limit : run.scenario().downtimeLimits(fault)) {
                if (limit.holds(fault.downtime().seconds())
                        && rows.get().stream().anyMatch(row -> isAlmostOutage(row, fault, limit))) {
                    doubts.add(limit.isExpectation() ? doubt.aboutExpectation(limit.text()) : doubt);
                }
            }
        }
        return doubts;
    }

    private boolean isAlmostOutage(WorkloadInterval row, FaultResult fault, Limit limit) {
        if (row.service() != IntervalService.SERVED
                || row.late() == null
                || row.to() <= fault.at()
                || (fault.healed() != null && row.from() >= fault.healed())
                || limit.holds(row.to() - row.from())) {
            return false;
        }
        double served = fault.objective() == null
                ? run.scenario().settings().number("measure.served-share")
                : fault.objective().served();
        double tolerated = (1 - served) * (double) row.requests();
        // Far more late requests than that are slow service, which is no outage by definition.
        boolean slow = row.late() - STANDARD_ERRORS * Math.sqrt(row.late()) > tolerated;
        double unserved = (double) (row.failed() + (slow ? 0 : row.late()));
        return unserved >= FEWEST_UNSERVED && unserved + STANDARD_ERRORS * Math.sqrt(unserved) >= tolerated;
    }

    /** Clients in the evicted region have met the worse outcome of a race. */
    private Optional<Doubt> race() {
        return builder.events().stream()
                .filter(each -> each.type().equals(EventTypes.EVICTION_RACE))
                .filter(each -> run.scenario().workloads().stream()
                        .noneMatch(workload -> workload.routing().home().equals(each.subject())))
                .findFirst()
                .map(each -> Doubt.of(
                                WarningKind.RANDOM_CHOICE,
                                "another seed can evict the clients' region in place of " + each.subject(),
                                RunDoubts.REPEAT)
                        .about(MetricKind.DOWNTIME, MetricKind.AVAILABILITY));
    }
}
