/** The messages of a run, for those who want to look closely: traces of a window, and transactions under a lens. */
package dsqlsim.trace;
