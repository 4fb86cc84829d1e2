/** Contracts between nodes, faults and tracers that are not API. */
package dsqlsim.world.internal;
