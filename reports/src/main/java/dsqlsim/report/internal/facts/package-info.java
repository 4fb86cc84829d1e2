/**
 * The outages, data losses and states of a result. Start at {@code WorstOutage}. {@code RunAsWritten} separates the outages of a run from
 * the figures of overlapping faults.
 *
 * <ul>
 *   <li>Figures: {@code DataLoss}, {@code FigureOverRuns}, {@code PhaseFigures}, {@code VerdictDoubt}, {@code MarginalShare},
 *       {@code SuspectedPart}.
 *   <li>Descriptions: {@code FaultWords}, {@code DegradationLabel}, {@code MistakeStory}, {@code PeriodTitle}, {@code ServiceScope}.
 *   <li>States over time: {@code CoarseTimeline}, {@code Availability}, {@code TimeAway}, {@code StateLane}, {@code TopologyMoment}.
 * </ul>
 */
package dsqlsim.report.internal.facts;
