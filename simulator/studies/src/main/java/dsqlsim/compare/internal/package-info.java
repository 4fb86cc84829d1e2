/** Types of {@code dsqlsim.compare} that are public only for other packages of dsqlsim. They may change in any release. */
package dsqlsim.compare.internal;
