/** The parts of the web UI's back end that the local server and the web worker share. They are not API. */
package dsqlsim.lab.internal;
