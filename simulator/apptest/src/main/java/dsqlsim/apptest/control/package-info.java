/** Runs application code one thread at a time, with virtual time and randomness. These types are not part of the supported API. */
package dsqlsim.apptest.control;
