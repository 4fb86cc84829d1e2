/** The simulator in a worker of a browser. */
package dsqlsim.lab.browser;
