/**
 * The summary and the sections of one run. Start at {@code Summarizer}, which computes the {@code Summary} that every
 * output formats. Its {@code FirstScreen} takes every figure from one {@code DecidingCase}. {@code SummaryScreen}
 * lays it out for a terminal.
 */
package dsqlsim.render.summary;
