/** Kernel types that only other packages of the simulator use. They are not part of the Java API. */
package dsqlsim.kernel.internal;
