package dsqlsim.measure;

import dsqlsim.measure.internal.counts.Period;
import dsqlsim.measure.internal.outage.MeasuredSeries;
import dsqlsim.measure.internal.outage.RunOutages;
import dsqlsim.measure.internal.outage.SeriesId;
import dsqlsim.measure.internal.outage.ServiceOutage;
import dsqlsim.report.Figures;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Finds the outages that several faults caused together, and that lasted longer than the RTO of each. */
final class JointOutages {
    /** An outage of the run with all faults. It has ended, and {@code faults} holds the ids of those that are charged with a part. */
    record JointOutage(SeriesId series, Period period, List<String> faults) {
        double seconds() {
            return period.nanos() / 1e9;
        }
    }

    private JointOutages() {}

    static List<JointOutage> of(FaultExperiments recoveries) {
        RunOutages run = recoveries.outages();
        List<MeasurePlan.FaultEntry> faults = run.plan().faults();
        List<JointOutage> found = new ArrayList<>();
        for (MeasuredSeries series : run.ofClients()) {
            for (ServiceOutage outage : series.outages()) {
                List<String> charged = new ArrayList<>();
                long longestNanos = 0;
                for (int fault = 0; fault < faults.size(); fault++) {
                    long nanos = recoveries.of(fault).chargedNanos(series.id(), outage.period());
                    if (nanos > 0) {
                        charged.add(faults.get(fault).id());
                        longestNanos = Math.max(longestNanos, nanos);
                    }
                }
                if (charged.size() > 1 && outage.ended()) {
                    Period whole = new Period(run.onset(series.id(), outage), outage.to());
                    if (whole.nanos() - faults.get(0).withinNanos() > longestNanos) {
                        found.add(new JointOutage(series.id(), whole, charged));
                    }
                }
            }
        }
        return found;
    }

    /** Returns a warning about the longest joint outage; none without one. */
    static List<String> warnings(FaultExperiments recoveries) {
        List<JointOutage> all = of(recoveries);
        if (all.isEmpty()) {
            return List.of();
        }
        JointOutage longest = Collections.max(all, Comparator.comparingDouble(JointOutage::seconds));
        String faults = longest.faults.stream().map(each -> "'" + each + "'").collect(Collectors.joining(", "));
        return List.of("The faults " + faults + " overlap. Together they caused an outage of "
                + Figures.duration(longest.seconds()) + " in "
                + recoveries.outages().plan().regions().get(longest.series.place())
                + ", which is longer than the RTO of each.");
    }
}
