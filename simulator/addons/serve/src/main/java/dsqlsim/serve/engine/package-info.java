/** Evaluates statements in PostgreSQL on the snapshot of a simulated transaction. */
package dsqlsim.serve.engine;
