/**
 * The measurements of a run. {@link dsqlsim.measure.Recorder} observes the run, and {@link dsqlsim.measure.ResultBuilder} and
 * {@link dsqlsim.measure.Measures} report on it.
 *
 * <p>Downtime is measured by one pipeline. {@code OutageRules} holds its thresholds, and docs/reference/results.md states them for users.
 *
 * <ol>
 *   <li><b>Requests to outages.</b> {@code RecoveryTimes} sorts requests into one {@code RecoverySeries} per region, workload,
 *       transaction type and endpoint. {@code RequestJudge} decides whether each request was served and counts it in a
 *       {@code ServiceGrid}; {@code RequestsBeforeFaults} does so where no baseline exists. {@code OutageFinder} defines an outage on
 *       that grid, and divides it into the time until service returned and the degradation that remained. {@code StallFinder} adds
 *       the times without any success.
 *   <li><b>Outages to faults.</b> {@code Attribution} lists the faults that can have caused an outage. If there are several,
 *       {@code FaultExperiments} decides by control runs. {@code FaultRecovery} selects the worst series of a fault, and states when
 *       the evidence is too thin.
 *   <li><b>Causes.</b> {@code WaitRecorder} logs what unserved requests waited for or failed with. {@code RecoveryParts} combines that
 *       log with the events of the database ({@code OutageMarks}) into phases. {@code OutageDetails} builds the result records.
 *   <li><b>Faults to verdicts.</b> {@code FaultVerdicts} applies the objectives.
 * </ol>
 *
 * <p>{@link dsqlsim.measure.internal.RequestLog} feeds the pipeline with requests that no simulated client sent.
 */
package dsqlsim.measure;
