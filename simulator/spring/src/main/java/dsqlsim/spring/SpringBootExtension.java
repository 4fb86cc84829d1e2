package dsqlsim.spring;

import static com.google.common.base.Preconditions.checkState;

import dsqlsim.apptest.DsqlTest;
import dsqlsim.apptest.internal.RunSetup;
import java.lang.reflect.Method;
import java.util.List;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** Adds the instances of a {@link DsqlSpringBoot} application to each run of a test. */
final class SpringBootExtension implements BeforeEachCallback, ParameterResolver {
    @Override
    public void beforeEach(ExtensionContext context) {
        Method method = context.getRequiredTestMethod();
        if (!AnnotationSupport.isAnnotated(method, DsqlTest.class)) {
            return;
        }
        DsqlSpringBoot boot = annotation(context);
        List<Class<?>> types = List.of(method.getParameterTypes());
        RunSetup.register(context, (app, arguments) -> {
            SpringService service = SpringService.add(app, "service", List.of(boot.value()), boot.properties());
            int count = 0;
            for (int i = 0; i < arguments.length; i++) {
                if (types.get(i) == SpringService.class) {
                    count++;
                    arguments[i] = count == 1 ? service : service.addReplica("service" + count);
                }
            }
        });
    }

    /** Looks at the method, its class, and the classes around a nested class. */
    private static DsqlSpringBoot annotation(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getElement(), DsqlSpringBoot.class)
                .orElseGet(() -> annotation(context.getParent().orElseThrow()));
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == SpringService.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        checkState(
                AnnotationSupport.isAnnotated(parameter.getDeclaringExecutable(), DsqlTest.class),
                "only a @DsqlTest method can have a SpringService parameter; elsewhere, call SpringService.add");
        return null; // Each run gets its own.
    }
}
