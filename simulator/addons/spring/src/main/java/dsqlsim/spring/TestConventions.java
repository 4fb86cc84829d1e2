package dsqlsim.spring;

import static com.google.common.base.Preconditions.checkState;

import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ModifierSupport;
import org.junit.platform.commons.support.ReflectionSupport;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.test.context.BootstrapUtils;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.support.TestPropertySourceUtils;

/** Reads the annotations of Spring's test framework from a test class. It refuses those that it would otherwise ignore. */
final class TestConventions {
    private static final String CONTEXT = "org.springframework.test.context.";
    private static final String BOOT = "org.springframework.boot.test.";
    private static final String IMPORT = "org.springframework.context.annotation.Import";
    private static final List<String> PROPERTY_ANNOTATIONS = List.of(
            CONTEXT + "ActiveProfiles",
            CONTEXT + "TestPropertySource",
            CONTEXT + "TestPropertySources",
            BOOT + "context.SpringBootTest");

    private static final String PROVIDE = "Call service.provide(type, fake), or use @MockitoBean.";

    /** The remedy for each annotation that is refused. Looked up, never iterated. */
    private static final Map<String, String> REFUSED = Map.of(
            CONTEXT + "bean.override.mockito.MockitoSpyBean",
            PROVIDE,
            CONTEXT + "bean.override.mockito.MockitoSpyBeans",
            PROVIDE,
            CONTEXT + "bean.override.convention.TestBean",
            PROVIDE,
            BOOT + "mock.mockito.MockBean",
            PROVIDE,
            BOOT + "mock.mockito.SpyBean",
            PROVIDE,
            CONTEXT + "DynamicPropertySource",
            "Call service.property(key, value).",
            CONTEXT + "ContextConfiguration",
            "List the classes in @DsqlSpringBoot.",
            "org.springframework.beans.factory.annotation.Autowired",
            "Each run has its own context. Call its beans with service.call(type, ...).",
            CONTEXT + "jdbc.Sql",
            "Call app.schemaResource(name).",
            CONTEXT + "jdbc.SqlGroup",
            "Call app.schemaResource(name).");

    /** The test class, after the classes that enclose it if it is nested. */
    private final List<Class<?>> classes;

    TestConventions(List<Class<?>> classes) {
        this.classes = classes;
    }

    static MergedAnnotations annotations(AnnotatedElement element) {
        return MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY);
    }

    void refuseUnsupported(AnnotatedElement testMethod) {
        refuse(testMethod);
        for (Class<?> type : classes) {
            refuse(type);
            ReflectionSupport.findFields(type, field -> true, HierarchyTraversalMode.TOP_DOWN)
                    .forEach(TestConventions::refuse);
            ReflectionSupport.findMethods(type, ModifierSupport::isStatic, HierarchyTraversalMode.TOP_DOWN)
                    .forEach(TestConventions::refuse);
        }
    }

    private static void refuse(AnnotatedElement element) {
        annotations(element).forEach(annotation -> {
            String remedy = REFUSED.get(annotation.getType().getName());
            checkState(
                    remedy == null,
                    "@DsqlSpringBoot does not support @%s, which is on %s. %s",
                    annotation.getType().getSimpleName(),
                    element,
                    remedy);
        });
    }

    /** The test classes that import configuration, directly or through another annotation. */
    List<Class<?>> importers() {
        return classes.stream()
                .filter(type -> annotations(type).isPresent(IMPORT))
                .toList();
    }

    /** The test's nested {@code @TestConfiguration} classes. */
    List<Class<?>> sources() {
        List<Class<?>> sources = new ArrayList<>();
        for (Class<?> type : classes) {
            Stream.of(type.getDeclaredClasses())
                    .filter(each -> annotations(each).isPresent(BOOT + "context.TestConfiguration"))
                    .sorted(Comparator.comparing(Class::getName))
                    .forEach(sources::add);
        }
        return sources;
    }

    /** The test's profiles and properties, without those that would select another database. */
    Map<String, String> properties() {
        boolean annotated =
                classes.stream().anyMatch(type -> PROPERTY_ANNOTATIONS.stream().anyMatch(annotations(type)::isPresent));
        Map<String, String> properties =
                annotated ? SpringTestProperties.of(classes.get(classes.size() - 1)) : new LinkedHashMap<>();
        properties.keySet().removeIf(BootLauncher::selectsDatabase);
        return properties;
    }

    /** Lets Spring resolve inheritance and precedence. It is a class of its own because spring-test is optional. */
    private static final class SpringTestProperties {
        static Map<String, String> of(Class<?> testClass) {
            MergedContextConfiguration merged =
                    BootstrapUtils.resolveTestContextBootstrapper(testClass).buildMergedContextConfiguration();
            ConfigurableEnvironment environment = new AbstractEnvironment() {};
            TestPropertySourceUtils.addPropertySourcesToEnvironment(
                    environment, new DefaultResourceLoader(), merged.getPropertySourceDescriptors());
            TestPropertySourceUtils.addInlinedPropertiesToEnvironment(
                    environment, merged.getPropertySourceProperties());
            Map<String, String> properties = new TreeMap<>();
            for (PropertySource<?> source : environment.getPropertySources()) {
                for (String key : ((EnumerablePropertySource<?>) source).getPropertyNames()) {
                    properties.putIfAbsent(key, String.valueOf(source.getProperty(key)));
                }
            }
            if (merged.getActiveProfiles().length > 0) {
                String profiles = String.join(",", merged.getActiveProfiles());
                String other = properties.put("spring.profiles.active", profiles);
                checkState(
                        other == null || other.equals(profiles),
                        "%s selects the profiles '%s' with @ActiveProfiles, and '%s' with spring.profiles.active. Keep one of them.",
                        testClass.getName(),
                        profiles,
                        other);
            }
            return properties;
        }
    }
}
