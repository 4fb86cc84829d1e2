/**
 * The assessment of a system against its objectives. {@link dsqlsim.assess.Assessor} is the entry point.
 *
 * <ol>
 *   <li>{@link dsqlsim.assess.matrix matrix} runs each failure on a system, and records a symptom for each missed objective.
 *   <li>{@link dsqlsim.assess.remedy remedy} is the catalogue of changes that can remove a symptom.
 *   <li>{@link dsqlsim.assess.advice advice} tests those changes, and combines them into options.
 * </ol>
 *
 * <p>This package runs the stages and builds the result. {@code Advisor} asks for the advice, {@code AssessmentDraft} collects the records,
 * and {@code AssessmentDrills} adds the drills.
 *
 * <p>Every run is a function of its scenario text, and every decision is a function of runs. Threads, workers and resuming therefore cannot
 * change a result. Only {@code Assessor.assess} and {@code AssessmentFolder} start threads or access the assessment's folder.
 */
package dsqlsim.assess;
