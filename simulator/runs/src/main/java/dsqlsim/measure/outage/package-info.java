/**
 * Finds the outages of a run, without regard to their cause. Start at {@code RequestRouter}.
 *
 * <ol>
 *   <li>{@code RequestRouter} adds each request to the {@code RecoverySeries} of its region, workload and endpoint.
 *   <li>{@code RequestJudge} decides whether a request was served, and counts it in a {@code ServiceGrid}. {@code LatencyLimits} says
 *       whether it is late. {@code WaitRecorder} logs what
 *       unserved requests waited for.
 *   <li>{@code RequestJudge}, {@code LastingShares} and {@code StallFinder} detect bad periods, and {@code SeriesOutages} joins them.
 *       {@code ServedPauses} takes out the time in which requests were served.
 *   <li>{@code RunOutages} is the immutable result, with one {@code MeasuredSeries} for each series.
 * </ol>
 *
 * <p>{@code Baseline} and {@code NormalService} describe service without faults. {@code RequestsBeforeFaults} finds outages where no
 * baseline exists. {@code UnservedTime} gives the unserved share over time.
 */
package dsqlsim.measure.outage;
