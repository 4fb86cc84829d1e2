package dsqlsim.apptest;

import dsqlsim.apptest.control.VirtualAgent;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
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

/** Closes each try's {@link SimulatedApp}, adds its history to a failure and checks {@link MustCover}. jqwik finds this class by itself. */
public final class PropertyHook implements AroundPropertyHook, AroundTryHook {
    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public boolean appliesTo(Optional<AnnotatedElement> element) {
        return element.filter(Method.class::isInstance).isPresent();
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        if (List.of(context.targetMethod().getParameterTypes()).contains(FaultPlan.class)) {
            VirtualAgent.attach(); // A method that is already running would keep its real clock.
        }
        RunSeries series = new RunSeries(context.containerClass(), context.targetMethod());
        try {
            Store.create(RunSeries.class, Lifespan.PROPERTY, () -> series);
            PropertyExecutionResult result = property.execute();
            try {
                if (result.status() == PropertyExecutionResult.Status.SUCCESSFUL) {
                    series.verifyCoverage();
                }
                return result;
            } catch (AssertionError e) {
                return result.mapToFailed(e);
            }
        } finally {
            RunSeries.unbind();
        }
    }

    @Override
    public TryExecutionResult aroundTry(TryLifecycleContext context, TryExecutor executor, List<Object> parameters) {
        RunSeries series = Store.<RunSeries>get(RunSeries.class).get();
        series.bindToThisThread(); // jqwik shrinks on another thread.
        TryExecutionResult result = executor.execute(parameters);
        Throwable thrown = result.isFalsified()
                ? result.throwable().orElseGet(() -> new AssertionError("the property returned false"))
                : null;
        AppFailure failure = series.endRun(thrown);
        return failure == null || result.isInvalid() ? result : TryExecutionResult.falsified(failure);
    }
}
