/**
 * The results of all commands, and their rendering. This package does not simulate, so it can also show stored results.
 * Despite its name, it also holds the result records and the rules that judge them.
 *
 * <ol>
 *   <li><b>Records.</b> {@code RunResult} with its {@code FaultResult}s, {@code Comparison}, {@code AssessmentResult}, {@code RiskResult}
 *       and {@code SweepResult} are the content of the JSON files. {@code ResultJson} reads and writes them.
 *   <li><b>Verdicts.</b> {@code Judge} applies objectives to measurements. An assessment can then qualify its verdict.
 *   <li><b>Words.</b> {@code WorstOutage} and {@code Story} describe an outage, and {@code Figures} formats numbers.
 *       {@code internal.RecoveryPhase} lists the phases of an outage with their parameters, and {@code internal.OutageCause} names its cause.
 *   <li><b>Composition.</b> {@code RunReport}, {@code ComparisonReport}, {@code AssessmentReport} and {@code RiskReport} each build one
 *       {@code ComposedReport} of sentences, tables and pictures.
 *   <li><b>Rendering.</b> {@code TerminalReport}, {@code MarkdownReport} and {@code ReportPage} print it. Pictures are drawn on {@code Svg}.
 * </ol>
 */
package dsqlsim.report;
