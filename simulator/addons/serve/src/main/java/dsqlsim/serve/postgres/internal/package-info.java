/** Copies of a prepared database. These types are public only for other packages of dsqlsim, and may change in any release. */
package dsqlsim.serve.postgres.internal;
