/** Parts of the scenario language that other packages share. */
package dsqlsim.scenario.internal;
