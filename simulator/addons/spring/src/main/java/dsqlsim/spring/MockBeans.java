package dsqlsim.spring;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.util.MethodInvoker;
import org.springframework.util.ReflectionUtils;

/**
 * The {@code @MockitoBean}s of one test. {@code @BeforeEach} runs only once, and stubs a template. Each run gets a new mock that falls
 * back on the template, so no run sees the calls or stubs of another.
 */
final class MockBeans {
    private static final String MOCKITO = "org.mockito.Mockito";
    private static final String MOCKITO_BEAN = "org.springframework.test.context.bean.override.mockito.MockitoBean";

    private static final class MockBean {
        private final ResolvableType type;
        private final MergedAnnotation<?> annotation;
        private final Object test;

        /** The field that holds the mock, or null if the annotation is on the class. */
        private final @Nullable Field field;

        private final Object template;

        /** The answers of each of the template's stubs before the first run. */
        private final IdentityHashMap<Object, List<Object>> answers =
                new IdentityHashMap<>(); // Looked up, never iterated.

        MockBean(ResolvableType type, MergedAnnotation<?> annotation, Object test, @Nullable Field field) {
            this.type = type;
            this.annotation = annotation;
            this.test = test;
            this.field = field;
            template = assignMock(annotation.getValue("answers").orElseThrow());
        }

        private Object assignMock(Object fallback) {
            Object settings = call(call(MOCKITO, "withSettings"), "defaultAnswer", fallback);
            if (annotation.getClassArray("extraInterfaces").length > 0) {
                call(settings, "extraInterfaces", (Object) annotation.getClassArray("extraInterfaces"));
            }
            Object mock = call(MOCKITO, "mock", type.toClass(), settings);
            if (field != null) {
                ReflectionUtils.makeAccessible(field);
                ReflectionUtils.setField(field, test, mock);
            }
            return mock;
        }

        BeanReplacement renew() {
            call(MOCKITO, "clearInvocations", (Object) new Object[] {template});
            rewindStubs();
            Object mock = assignMock(call("org.mockito.AdditionalAnswers", "delegatesTo", template));
            return new MockReplacement(type, annotation.getString("name"), field, mock);
        }

        /** A stub such as {@code thenThrow(busy).thenReturn(ok)} removes each answer from a queue, which no public method refills. */
        @SuppressWarnings("unchecked") // The queue holds Mockito's answers.
        private void rewindStubs() {
            for (Object stub : (Collection<?>) call(call(MOCKITO, "mockingDetails", template), "getStubbings")) {
                Collection<Object> queue =
                        (Collection<Object>) new DirectFieldAccessor(stub).getPropertyValue("answers");
                List<Object> original = answers.computeIfAbsent(stub, key -> List.copyOf(queue));
                queue.clear();
                queue.addAll(original);
            }
        }
    }

    private final List<MockBean> mocks = new ArrayList<>();

    /** Creates the templates, and assigns them to the fields of the test's instances. */
    MockBeans(List<Object> tests) {
        for (Object test : tests) {
            ReflectionUtils.doWithFields(
                    test.getClass(),
                    field -> TestConventions.annotations(field).stream(MOCKITO_BEAN)
                            .forEach(each -> mocks.add(
                                    new MockBean(ResolvableType.forField(field, test.getClass()), each, test, field))));
            TestConventions.annotations(test.getClass()).stream(MOCKITO_BEAN).forEach(each -> {
                for (Class<?> type : each.getClassArray("types")) {
                    mocks.add(new MockBean(ResolvableType.forClass(type), each, test, null));
                }
            });
        }
    }

    /** Gives the other tests of a class their mocks too, because they share its {@code @BeforeEach} methods. */
    static void fillEmptyFields(List<Object> tests) {
        for (Object test : tests) {
            ReflectionUtils.doWithFields(test.getClass(), field -> {
                if (TestConventions.annotations(field).isPresent(MOCKITO_BEAN)) {
                    ReflectionUtils.makeAccessible(field);
                    if (field.get(test) == null) {
                        field.set(test, call(MOCKITO, "mock", field.getType()));
                    }
                }
            });
        }
    }

    /** Calls the application's own version of Mockito. The target is an object, or the name of a class. */
    private static Object call(Object target, String method, Object... arguments) {
        MethodInvoker invoker = new MethodInvoker();
        if (target instanceof String type) {
            invoker.setStaticMethod(type + "." + method);
        } else {
            invoker.setTargetObject(target);
            invoker.setTargetMethod(method);
        }
        invoker.setArguments(arguments);
        try {
            invoker.prepare();
            return invoker.invoke();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("@MockitoBean failed in Mockito's method " + method, e);
        }
    }

    /** Creates the mocks of the next run, and assigns them to the fields. */
    List<BeanReplacement> renew() {
        List<BeanReplacement> beans = new ArrayList<>();
        for (MockBean each : mocks) {
            beans.add(each.renew());
        }
        return beans;
    }
}
