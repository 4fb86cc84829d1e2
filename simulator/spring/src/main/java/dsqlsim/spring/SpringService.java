package dsqlsim.spring;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import dsqlsim.apptest.AppInstance;
import dsqlsim.apptest.AppInstance.InstanceCall;
import dsqlsim.apptest.AppInstance.InstanceTask;
import dsqlsim.apptest.SimulatedApp;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/**
 * One instance of a Spring Boot application in one run. Its context starts at the first call or in {@link SimulatedApp#run}, and again
 * after each crash. Configure it before that.
 */
public final class SpringService {
    private final SimulatedApp app;
    private final List<Class<?>> sources;
    /** The properties that all instances of the application and its migrations share. */
    private final Map<String, String> shared;

    private final Map<String, String> own = new LinkedHashMap<>();
    private final List<Consumer<GenericApplicationContext>> beans = new ArrayList<>();
    private final AppInstance<ConfigurableApplicationContext> instance;
    private String url;
    private boolean started;

    private SpringService(SimulatedApp app, String name, List<Class<?>> sources, Map<String, String> shared) {
        this.app = app;
        this.sources = sources;
        this.shared = shared;
        url = app.jdbcUrl();
        instance = app.instance(name, this::start);
    }

    /**
     * Adds an application to a run, as {@link DsqlSpringBoot} does. Use this with jqwik, or for a second application. Its migrations run
     * once, and become part of the initial state.
     *
     * @param sources the application class, and any further configuration classes
     * @param properties overrides of the form {@code key=value}
     */
    public static SpringService add(SimulatedApp app, String name, List<Class<?>> sources, String... properties) {
        checkArgument(!sources.isEmpty(), "name at least one application class");
        Map<String, String> parsed = new LinkedHashMap<>();
        for (String each : properties) {
            int equals = each.indexOf('=');
            checkArgument(equals > 0, "expected a property of the form key=value, not '%s'", each);
            parsed.put(
                    each.substring(0, equals).strip(),
                    each.substring(equals + 1).strip());
        }
        List<Class<?>> classes = List.copyOf(sources);
        String url = app.jdbcUrl();
        app.migrate(
                name + " " + classes.stream().map(Class::getName).toList() + (parsed.isEmpty() ? "" : " " + parsed),
                source -> new BootLauncher(classes, url, parsed).migrate());
        return new SpringService(app, name, classes, parsed);
    }

    /** Adds another instance of the same application. It shares nothing that was set on this one. */
    public SpringService addReplica(String name) {
        return new SpringService(app, name, sources, shared);
    }

    private ConfigurableApplicationContext start() {
        started = true;
        Map<String, String> properties = new LinkedHashMap<>(shared);
        properties.putAll(own);
        return new BootLauncher(sources, url, properties).start(beans);
    }

    private void requireUnstarted(String method) {
        checkState(!started, "call %s(...) before the application starts", method);
    }

    /** Connects this instance to a region. Default: the first region. */
    public SpringService region(String region) {
        requireUnstarted("region");
        url = app.jdbcUrl(region);
        return this;
    }

    /** Overrides a property of this instance. Migrations do not see it. */
    public SpringService property(String key, String value) {
        requireUnstarted("property");
        own.put(key, value);
        return this;
    }

    /** Adds an object of the test as the primary bean of a type. It survives crashes, so it can be the fake of an outside system. */
    public <B> SpringService provide(Class<B> type, B bean) {
        requireUnstarted("provide");
        beans.add(context -> context.registerBean("dsqlsim " + type.getName(), type, () -> bean, definition -> {
            definition.setPrimary(true);
            definition.setDestroyMethodName(""); // The test owns the object.
        }));
        return this;
    }

    /** Calls a bean on a thread of this instance, as {@link AppInstance#call} does. */
    public <B, R> R call(Class<B> bean, InstanceCall<? super B, R> request) throws Exception {
        return instance.call(context -> request.apply(context.getBean(bean)));
    }

    /** Calls a bean without a result. */
    public <B> void run(Class<B> bean, InstanceTask<? super B> request) throws Exception {
        instance.run(context -> request.accept(context.getBean(bean)));
    }

    /** The instance, which gives access to the context and can be crashed or paused directly. */
    public AppInstance<ConfigurableApplicationContext> instance() {
        return instance;
    }
}
