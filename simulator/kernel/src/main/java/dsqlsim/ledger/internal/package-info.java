/** Rules between model parameters that several packages apply. */
package dsqlsim.ledger.internal;
