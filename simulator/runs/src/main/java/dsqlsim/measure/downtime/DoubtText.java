package dsqlsim.measure.downtime;

import dsqlsim.measure.outage.PlanQueries;
import dsqlsim.measure.outage.SeriesId;
import dsqlsim.measure.plan.MeasurePlan;
import dsqlsim.text.Figures;

/** Words a {@link DowntimeDoubt} as a clause, for {@code rtoUnknown} of a result. */
final class DoubtText {
    private DoubtText() {}

    static String of(DowntimeDoubt doubt, MeasurePlan plan) {
        String time = Figures.duration(doubt.amount() / 1e9);
        String subject = doubt.series() == null ? null : subject(doubt.series(), plan);
        String silence = "no " + subject + " were sent for " + time;
        String ended = "the run ended " + time;
        return switch (doubt.kind()) {
            case NO_REQUEST -> "no request was sent";
            case ALL_SILENT -> "no request was sent for " + time + " after the fault began";
            case SERIES_SILENT -> silence + " after the fault began";
            case SILENT_BEFORE_OUTAGE -> silence + " after the fault began, and the first ones met an outage";
            case SILENT_AFTER_OUTAGE -> silence + " after the last failure";
            case UNRESOLVED_END ->
                time + " of the downtime decide the verdict, and only more " + subject + " would resolve them";
            case SILENT_AT_END -> silence + " before the run ended";
            case ENDED_AFTER_FAULT -> ended + " after the fault";
            case ENDED_WHILE_DOWN -> ended + " after the fault, before service recovered";
            case ENDED_WHILE_DEGRADED -> ended + " after the fault, while some requests still failed";
            case ENDED_IN_OUTAGE -> ended + " into the outage";
            case ENDED_AFTER_OUTAGE -> ended + " after the outage, too soon to show that the recovery lasts";
            case RECURRING -> "outages were still recurring when the run ended";
            case SHARED ->
                "the outage is shared with '"
                        + plan.faults().get((int) doubt.amount()).id() + "', and this fault may not have prolonged it";
            case UNDECIDED_SHARE ->
                Figures.share(Math.round(1000 * doubt.amount()) / 1000.0) + " of " + subject
                        + " were not served, and the run is too short to show whether that is more than usual";
            case UNSEEN_PAUSE ->
                "a shard had no leader for " + time + ", but the requests do not show a pause of that length";
            case FAILING_BEFORE -> "the system was failing before the fault";
        };
    }

    /** Such as {@code writes of orders}. */
    private static String subject(SeriesId series, MeasurePlan plan) {
        String requests = series.carriesTransactions() ? series.operation() + "s" : "connection attempts";
        return series.workload() < 0
                ? requests + " from " + plan.regions().get(series.place())
                : requests + " of " + PlanQueries.seriesName(plan, series);
    }
}
