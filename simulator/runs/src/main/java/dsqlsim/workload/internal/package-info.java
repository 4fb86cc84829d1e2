/** The contract between clients and the application instances that run them. */
package dsqlsim.workload.internal;
