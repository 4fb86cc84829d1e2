/**
 * Named metrics, and expectations on them. Start at {@code MetricCatalog}, which lists the metrics. {@code Measures}
 * computes them for a run, and {@code LimitMeter} gives each expectation its figure.
 */
package dsqlsim.metric;
