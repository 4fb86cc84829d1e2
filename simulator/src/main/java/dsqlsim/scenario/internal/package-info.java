/** Parts of the scenario language that the importers share. */
package dsqlsim.scenario.internal;
