/** Tests of an application's JDBC code against the simulated cluster. Start with {@link dsqlsim.apptest.SimulatedApp}. */
package dsqlsim.apptest;
