/** Collects and renders what the application's connections experienced. */
package dsqlsim.serve.summary;
