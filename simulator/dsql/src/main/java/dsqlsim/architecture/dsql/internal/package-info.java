/** The components of DSQL, each in its own package. They are not API. {@link dsqlsim.architecture.dsql} follows one commit through them. */
package dsqlsim.architecture.dsql.internal;
