/** Studies: a scenario at many points, many times; kept in a folder, so that they go on where they stopped, on one machine or several. */
package dsqlsim.study;
