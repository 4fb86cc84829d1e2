/** Types of {@code dsqlsim.run} that are public only for other packages of dsqlsim. They may change in any release. */
package dsqlsim.run.internal;
