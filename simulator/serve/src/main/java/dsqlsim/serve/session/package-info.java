/** Connects protocol sessions to the simulated cluster. It has no threads, sockets or wall clock. */
package dsqlsim.serve.session;
