/** Types of {@code dsqlsim.txn} that are public only for other packages of dsqlsim. They may change in any release. */
package dsqlsim.txn.internal;
