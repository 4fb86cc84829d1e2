/** Finds what a statement can reach, and restores databases. These types are public only for other packages of dsqlsim, and may change in any release. */
package dsqlsim.serve.engine.internal;
