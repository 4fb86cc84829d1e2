package dsqlsim.apptest;

import org.jspecify.annotations.Nullable;

/**
 * A fault that the search aims at one execution of a statement. When it strikes, the run adds it to its plan as an {@link AimedFault}.
 *
 * @param site the target, or null for the first opportunity after the preceding aim has struck
 * @param execution the execution of the site, counted from 1
 */
record FaultAim(FaultType type, @Nullable FaultSite site, int execution, int millis) {}
