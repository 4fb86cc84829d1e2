package dsqlsim.apptest;

import static com.google.common.base.Preconditions.checkArgument;

import dsqlsim.apptest.control.VirtualAgent;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;
import org.opentest4j.TestAbortedException;

/** Runs a {@link DsqlTest} with one fault plan after another, and shrinks the first that fails. */
final class DsqlExtension implements ParameterResolver, InvocationInterceptor {
    private static final int SHRINK_RUNS_MAX = 60;

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == SimulatedApp.class
                && parameter.getDeclaringExecutable().equals(context.getRequiredTestMethod());
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return null; // Each run gets its own.
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context) {
        invocation.skip();
        Method method = call.getExecutable();
        DsqlTest test = AnnotationSupport.findAnnotation(method, DsqlTest.class).orElseThrow();
        int runs = Integer.getInteger("dsqlsim.runs", test.runs());
        checkArgument(runs > 0 && test.maxFaults() >= 0, "runs must be positive, and maxFaults must not be negative");
        checkArgument(
                List.of(method.getParameterTypes()).contains(SimulatedApp.class),
                "a @DsqlTest method needs a parameter of type SimulatedApp");
        VirtualAgent.attach();
        RunSeries series = new RunSeries(call.getTargetClass(), method);
        series.bindToThisThread();
        try {
            FaultPlan replayed = FaultPlan.replayed();
            long firstSeed = Long.getLong("dsqlsim.seed", 1);
            for (int run = 0; run < (replayed == null ? runs : 1); run++) {
                FaultPlan plan = replayed == null ? draw(test, firstSeed + run, series) : replayed;
                AppFailure failure = attempt(call, series, plan);
                if (failure != null) {
                    throw replayed != null || failure.isEscape() ? failure : shrink(call, series, failure, run + 1);
                }
            }
            series.verifyCoverage();
        } finally {
            series.endRun(null);
            RunSeries.unbind();
        }
    }

    /** Draws faults over as many commits and statements as the runs so far had on average. Half strike right after the one before. */
    private static FaultPlan draw(DsqlTest test, long seed, RunSeries series) {
        SplittableRandom random = new SplittableRandom(seed).split();
        FaultType[] types = test.faults();
        boolean calm = types.length == 0 || test.maxFaults() == 0 || random.nextInt(10) == 0;
        List<AimedFault> faults = new ArrayList<>();
        AimedFault last = null;
        for (int left = calm ? 0 : 1 + random.nextInt(test.maxFaults()); left > 0; left--) {
            boolean follows = last != null && random.nextBoolean();
            FaultType type = follows && random.nextBoolean() ? last.type() : types[random.nextInt(types.length)];
            int span = type == FaultType.DROP_CONNECTION ? series.meanStatements() : series.meanCommits();
            last = new AimedFault(
                    type, follows ? last.target() + 1 : 1 + random.nextInt(span), random.nextInt(type.millisMax + 1));
            faults.add(last);
        }
        return new FaultPlan(seed, faults);
    }

    private static AppFailure attempt(ReflectiveInvocationContext<Method> call, RunSeries series, FaultPlan plan) {
        Object[] arguments = call.getArguments().toArray();
        arguments[List.of(call.getExecutable().getParameterTypes()).indexOf(SimulatedApp.class)] =
                new SimulatedApp(plan);
        try {
            ReflectionSupport.invokeMethod(
                    call.getExecutable(), call.getTarget().orElseThrow(), arguments);
        } catch (TestAbortedException e) {
            throw e;
        } catch (Throwable e) {
            return series.endRun(e);
        }
        return series.endRun(null);
    }

    private static AppFailure shrink(
            ReflectiveInvocationContext<Method> call, RunSeries series, AppFailure first, int run) {
        AppFailure best = first;
        List<FaultPlan> candidates = new ArrayList<>(best.plan().simplifications());
        for (int i = 0; i < SHRINK_RUNS_MAX && !candidates.isEmpty(); i++) {
            AppFailure failure = attempt(call, series, candidates.remove(0));
            if (failure != null && failure.kind.equals(first.kind)) {
                best = failure;
                candidates = new ArrayList<>(best.plan().simplifications());
            }
        }
        AppFailure again = attempt(call, series, best.plan());
        String note = "Found in run " + run
                + (best.plan().equals(first.plan()) ? "." : ", and shrunk from " + first.plan() + ".");
        if (again == null || !again.history().equals(best.history())) {
            note +=
                    "\nWarning: this plan gave another history when it ran again, so the replay may differ. Look for state that"
                            + " outlives a run, such as fields of the test, static counters and caches.";
        }
        return best.withNote(note);
    }
}
