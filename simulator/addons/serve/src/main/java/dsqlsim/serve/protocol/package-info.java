/** Messages of the PostgreSQL wire protocol, version 3.0. */
package dsqlsim.serve.protocol;
