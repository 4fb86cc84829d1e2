/** Joins the reports of several clusters. These types are not part of the public API. */
package dsqlsim.serve.summary.internal;
