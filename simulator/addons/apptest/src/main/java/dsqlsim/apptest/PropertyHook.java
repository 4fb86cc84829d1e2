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
        List<Class<?>> parameters = List.of(context.targetMethod().getParameterTypes());
        if (parameters.contains(FaultPlan.class)) {
            VirtualAgent.attach(); // A method that is already running would keep its real clock.
            if (System.getProperty(FaultPlan.SEED) != null) {
                context.attributes().setSeed(System.getProperty(FaultPlan.SEED));
            }
            if (FaultPlan.replayed() != null && parameters.size() == 1) {
                context.attributes().setTries(1);
            }
        }
        RunSeries series = new RunSeries(context.containerClass(), context.targetMethod());
        series.bindToThisThread();
        try {
            Store.create(RunSeries.class, Lifespan.PROPERTY, () -> series);
            PropertyExecutionResult result = property.execute();
            if (result.throwable().orElse(null) instanceof AppFailure failure
                    && parameters.size() > 1
                    && result.seed().isPresent()) {
                return result.mapToFailed(failure.withInputSeed(result.seed().get()));
            }
            boolean passed = result.status() == PropertyExecutionResult.Status.SUCCESSFUL;
            return passed && FaultPlan.replayed() == null ? checkCoverage(series, result) : result;
        } finally {
            RunSeries.unbind();
        }
    }

    private static PropertyExecutionResult checkCoverage(RunSeries series, PropertyExecutionResult result) {
        try {
            series.verifyCoverage();
        } catch (AssertionError e) {
            return result.mapToFailed(e);
        }
        if (series.runs() > 0) {
            System.out.println("dsqlsim: " + series.test + " passed " + series.runs() + " runs with random faults.\n"
                    + series.coverage(series.plannedTypes()));
        }
        return result;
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
