package dsqlsim.spring;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

/** Starts a Spring Boot application whose data source is the simulated cluster, and which opens no port. */
final class BootLauncher {
    static final String ROOT_LOG_LEVEL = "logging.level.root";

    /** Its thread only loads classes, and only once per JVM. */
    private static final String PREINITIALIZER_OFF = "spring.backgroundpreinitializer.ignore";

    /** The migrations have run before, and have built the initial state. */
    private static final Map<String, String> NO_MIGRATIONS = Map.of(
            "spring.flyway.enabled", "false",
            "spring.liquibase.enabled", "false",
            "spring.sql.init.mode", "never",
            "spring.jpa.generate-ddl", "false",
            "spring.jpa.hibernate.ddl-auto", "none",
            "spring.batch.jdbc.initialize-schema", "never",
            "spring.integration.jdbc.initialize-schema", "never",
            "spring.quartz.jdbc.initialize-schema", "never",
            "spring.session.jdbc.initialize-schema", "never");

    /** If the application sets one of these, it would bypass spring.datasource.url and reach a real database. */
    private static final List<String> OTHER_URLS = List.of(
            "spring.datasource.jdbc-url",
            "spring.datasource.hikari.jdbc-url",
            "spring.flyway.url",
            "spring.liquibase.url");

    /** Changes the environment. At the highest precedence, it does so before Spring Boot reads files, and so can select profiles. */
    private record EnvironmentStep(int order, Consumer<ConfigurableEnvironment> change)
            implements SmartApplicationListener {
        @Override
        public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
            return type == ApplicationEnvironmentPreparedEvent.class;
        }

        @Override
        public int getOrder() {
            return order;
        }

        @Override
        public void onApplicationEvent(ApplicationEvent event) {
            change.accept(((ApplicationEnvironmentPreparedEvent) event).getEnvironment());
        }
    }

    private final AppDefinition definition;
    private final String url;
    private final Map<String, String> properties;
    private final List<BeanReplacement> beans;

    BootLauncher(AppDefinition definition, String url, Map<String, String> overrides, List<BeanReplacement> beans) {
        this.definition = definition;
        this.url = url;
        this.beans = beans;
        properties = new LinkedHashMap<>(definition.properties());
        properties.putAll(overrides);
    }

    /** Runs the application's database initializers, such as Flyway, and creates none of its other beans. */
    void migrate() {
        SpringApplication application = application(Map.of());
        application.setApplicationContextFactory(type -> new MigrationContext());
        try {
            application.run();
        } catch (SpringApplication.AbandonedRunException e) {
            // The context ends every successful run in this way.
        }
    }

    ConfigurableApplicationContext start() {
        SpringApplication application = application(NO_MIGRATIONS);
        application.setApplicationContextFactory(BootLauncher::context);
        return application.run();
    }

    /** Spring parses each importing test class as a configuration class. Its definition is abstract, so it never becomes a bean. */
    private void addTestBeans(GenericApplicationContext context) {
        for (Class<?> importer : definition.importers()) {
            new AnnotatedBeanDefinitionReader(context)
                    .registerBean(
                            importer,
                            importer.getName(),
                            null,
                            bean -> ((AbstractBeanDefinition) bean).setAbstract(true));
        }
        beans.forEach(each -> each.applyTo(context));
    }

    /** A servlet application gets a mock servlet context if spring-test is present. No application gets a web server. */
    private static ConfigurableApplicationContext context(WebApplicationType type) {
        boolean mock = type == WebApplicationType.SERVLET
                && ClassUtils.isPresent("org.springframework.mock.web.MockServletContext", null);
        return mock ? MockServletContexts.create() : new ClassCaches.PlainContext();
    }

    private SpringApplication application(Map<String, String> phase) {
        System.getProperties().putIfAbsent(PREINITIALIZER_OFF, "true");
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("spring.datasource.url", url);
        values.put("spring.datasource.driver-class-name", "org.postgresql.Driver");
        values.put("spring.test.database.replace", "none");
        values.put("spring.main.banner-mode", "off");
        values.put("spring.main.log-startup-info", "false");
        values.put("spring.main.register-shutdown-hook", "false");
        values.put("spring.main.keep-alive", "false");
        values.put("spring.jmx.enabled", "false"); // Instances would register the same names.
        values.put("spring.datasource.hikari.register-mbeans", "false");
        values.put("spring.docker.compose.enabled", "false");
        values.put("management.server.port", "-1");
        values.put("logging.register-shutdown-hook", "false");
        values.putAll(properties);
        values.putAll(phase);
        SpringApplication application =
                new SpringApplication(definition.sources().toArray(Class<?>[]::new));
        application.addListeners(new EnvironmentStep(
                Ordered.HIGHEST_PRECEDENCE,
                environment -> environment.getPropertySources().addFirst(new MapPropertySource("dsqlsim", values))));
        if (System.getProperty("dsqlsim.replay", "").isEmpty() && !properties.containsKey(ROOT_LOG_LEVEL)) {
            application.addListeners(new EnvironmentStep(
                    LoggingApplicationListener.DEFAULT_ORDER - 1, environment -> silence(environment, values)));
        }
        application.addInitializers(context -> redirectOtherUrls(context.getEnvironment(), values));
        ApplicationContextInitializer<GenericApplicationContext> testBeans = this::addTestBeans;
        application.addInitializers(testBeans);
        ClassCaches.applyTo(application);
        return application;
    }

    /** Turns off every logger that the test does not name, because hundreds of runs with faults would bury the result. */
    private static void silence(ConfigurableEnvironment environment, Map<String, Object> values) {
        Map<String, Object> quiet = new LinkedHashMap<>(Map.of(ROOT_LOG_LEVEL, "off", "spring.jpa.show-sql", "false"));
        Binder.get(environment)
                .bind("logging.level", Bindable.mapOf(String.class, String.class))
                .ifBound(levels -> levels.keySet().forEach(logger -> quiet.put("logging.level." + logger, "off")));
        quiet.keySet().removeAll(values.keySet());
        environment.getPropertySources().addFirst(new MapPropertySource("dsqlsim logging", quiet));
    }

    /** Returns true for a property that would point the application at another database. */
    static boolean selectsDatabase(String key) {
        return OTHER_URLS.contains(key) || key.matches("spring\\.datasource\\.(url|driver-?[cC]lass-?[nN]ame)");
    }

    private void redirectOtherUrls(ConfigurableEnvironment environment, Map<String, Object> values) {
        Map<String, Object> redirected = new LinkedHashMap<>();
        for (String key : OTHER_URLS) {
            if (environment.containsProperty(key) && !values.containsKey(key)) {
                redirected.put(key, url);
            }
        }
        environment.getPropertySources().addFirst(new MapPropertySource("dsqlsim urls", redirected));
    }
}
