package dsqlsim;

import dsqlsim.testing.Campaign;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Chooses the seed of each jqwik property that states none. It follows from {@link Campaign#firstSeed}. jqwik loads this hook as a
 * service.
 *
 * <p>{@code -Ddsqlsim.property-seed=N} repeats a seed.
 */
public final class PropertySeed implements AroundPropertyHook {
    private static final String OPTION = "dsqlsim.property-seed";

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        String seed = context.attributes().seed().orElseGet(() -> System.getProperty(OPTION, defaultSeed()));
        context.attributes().setSeed(seed);
        Campaign.running("-D" + OPTION + "=" + seed);
        return property.execute();
    }

    private static String defaultSeed() {
        return Integer.toString(1 + Campaign.firstSeed());
    }

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }
}
