/**
 * The assessment of a system against its objectives. {@link dsqlsim.assess.internal.Assessor} is the entry point.
 *
 * <ol>
 *   <li>{@code SystemFile} is the user's file, or a changed copy of it. {@code Refit} moves it to another architecture.
 *   <li>{@code StandardFailures} and {@code FileFault} list the rows of the matrix, each with its targets.
 *   <li>{@code CellScenario} writes the scenario of one target. {@code CellRun} gives it to the engine in
 *       {@code dsqlsim.failure.internal}, and returns a {@code CellMeasurement}. {@code Trials} asks the engine for a verdict or a
 *       screening, and never simulates one scenario twice. {@code RowTrial} adds the range, and tests each assumed {@code UserFact}.
 *   <li>Each {@code Remedy} of {@code Remedies} proposes changes for a {@code Symptom}. {@code CauseSearch} groups symptoms by the changes
 *       that remove them, and a {@code RealSetting} names their cause. {@code RemedySearch} tests each change for its {@code SideEffects}.
 *   <li>{@code OptionSearch} compares whole options. {@code ArchitectureMoves} proposes other architectures, and {@code RemedyCombination}
 *       adds remedies until no miss is left.
 *   <li>{@code TimerMargins} chooses unpublished timers, and {@code MarginSearch} raises them until an objective is missed.
 * </ol>
 *
 * <p>Every run is a function of its scenario text, and every decision is a function of runs. Threads, workers and resuming therefore
 * cannot change a result. Only {@code SharedRunner} and {@code AssessmentFolder} use threads, files or Jackson.
 */
package dsqlsim.assess.internal;
