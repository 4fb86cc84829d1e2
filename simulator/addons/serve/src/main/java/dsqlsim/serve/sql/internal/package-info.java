/** Reads scripts and dumps for {@code --init}. These types are not part of the public API. */
package dsqlsim.serve.sql.internal;
