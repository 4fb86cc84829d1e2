package dsqlsim;

import dsqlsim.testing.Campaign;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Chooses the seed of each jqwik property that states none. It follows from {@link Campaign#seed}. jqwik loads this hook as a
 * service.
 *
 * <p>{@code -Ddsqlsim.property-seed=N} repeats a seed. {@code -Ddsqlsim.property-factor=N} multiplies the stated tries of these properties.
 */
public final class PropertySeed implements AroundPropertyHook {
    private static final String OPTION = "dsqlsim.property-seed";
    private static final int FACTOR = Integer.getInteger("dsqlsim.property-factor", 1);

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        if (context.attributes().seed().isEmpty()) {
            context.attributes().tries().ifPresent(tries -> context.attributes().setTries(tries * FACTOR));
        }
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
