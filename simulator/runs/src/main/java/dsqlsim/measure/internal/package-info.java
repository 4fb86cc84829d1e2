/** Types of {@code dsqlsim.measure} that are public only for other packages of dsqlsim. They may change in any release. */
package dsqlsim.measure.internal;
