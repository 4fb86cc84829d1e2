/** The integer expressions of pgbench: their syntax tree, their range of values, and their evaluation with keyed randomness. */
package dsqlsim.expression;
