/** The types through which the Java API uses the search for missed objectives. They are not API. */
package dsqlsim.explore.internal;
