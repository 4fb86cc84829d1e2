/** Starts or finds the PostgreSQL server that evaluates SQL, and connects to it. */
package dsqlsim.serve.postgres;
