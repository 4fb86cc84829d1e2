package dsqlsim.kit;

import dsqlsim.explore.KeptFailure;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.jqwik.api.JqwikException;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.AroundTryHook;
import net.jqwik.api.lifecycle.Lifespan;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import net.jqwik.api.lifecycle.Store;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import net.jqwik.api.lifecycle.TryLifecycleContext;

/**
 * Gives a property one further try for each kept counterexample. jqwik fixes the number of tries before it asks for a
 * generator, so this hook stops such a property before its first try, and starts it again. jqwik loads it as a service.
 */
public final class KeptTriesHook implements AroundPropertyHook, AroundTryHook {
    /** Orders this hook inside all others for a property, and outside them for a try. They therefore see no restart. */
    private static final int PROXIMITY = 1_000;

    /** The kept counterexamples of the running property. */
    static final class KeptInProperty {
        /** Whether each counterexample has been tried, by its label. */
        final Map<String, Boolean> tried = new TreeMap<>();

        /** The order in which the sequences began, by the labels of their counterexamples and by their seed. */
        final Map<String, Map<Long, Integer>> places = new TreeMap<>();

        /** The size that jqwik gave to a generator. It is the number of tries, also if the property states none. */
        private int size;

        private boolean begun;
        private boolean stopped;

        void add(List<KeptFailure> kept, int generatorSize) {
            kept.forEach(each -> tried.putIfAbsent(each.label(), false));
            size = generatorSize;
        }
    }

    static KeptInProperty current() {
        try {
            return Store.getOrCreate(KeptInProperty.class, Lifespan.PROPERTY, KeptInProperty::new)
                    .get();
        } catch (JqwikException e) {
            return new KeptInProperty(); // Outside a property, there is no store.
        }
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        KeptInProperty kept = current();
        PropertyExecutionResult result = property.execute();
        if (!kept.stopped) {
            return result;
        }
        kept.places.clear();
        context.attributes().setTries(context.attributes().tries().orElse(kept.size) + kept.tried.size());
        return property.execute();
    }

    @Override
    public TryExecutionResult aroundTry(TryLifecycleContext context, TryExecutor next, List<Object> parameters) {
        KeptInProperty kept = current();
        boolean stops = !kept.begun && !kept.tried.isEmpty();
        kept.begun = true;
        kept.stopped |= stops;
        return stops ? TryExecutionResult.satisfied(true) : next.execute(parameters);
    }

    @Override
    public int aroundPropertyProximity() {
        return PROXIMITY;
    }

    @Override
    public int aroundTryProximity() {
        return -PROXIMITY;
    }

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }
}
