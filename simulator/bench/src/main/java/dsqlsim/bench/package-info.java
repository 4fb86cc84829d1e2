/** Benchmarks of the kernel and of whole commands, built only with {@code -Pbench}. */
package dsqlsim.bench;
