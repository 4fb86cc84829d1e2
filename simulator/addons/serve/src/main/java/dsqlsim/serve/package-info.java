/** The command {@code dsqlsim serve}: ports, TLS, threads and the wall clock. */
package dsqlsim.serve;
