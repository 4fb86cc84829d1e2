/** Rules about faults that other packages share. They are not part of the supported API. */
package dsqlsim.fault.internal;
