/** Types of {@code dsqlsim.validate} that are public only for other packages of dsqlsim. They may change in any release. */
package dsqlsim.validate.internal;
