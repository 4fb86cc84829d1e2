package example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import com.sun.net.httpserver.HttpServer;
import dsqlsim.apptest.DsqlTest;
import dsqlsim.apptest.FaultPlan;
import dsqlsim.apptest.SimulatedApp;
import dsqlsim.spring.DsqlSpringBoot;
import dsqlsim.spring.SpringService;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.DatabaseInitializationSettings;
import org.springframework.boot.sql.init.dependency.DatabaseInitializationDependencyConfigurer;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportSelector;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.bean.override.convention.TestBean;
import org.springframework.web.client.RestClient;

/** The annotations and clients that Spring's users expect either work or are refused. */
@Tag("slow")
@DsqlSpringBoot(ConventionsTest.Checkout.class)
@ActiveProfiles("audit")
@TestPropertySource(locations = "/conventions.properties", properties = "greeting=inlined")
@Import(ConventionsTest.Receipt.class)
@ConventionsTest.WithVouchers
class ConventionsTest {
    interface Broker {
        void send(String message);
    }

    interface Prices {
        int of(String item);
    }

    record Till(Broker broker, Prices prices, JdbcTemplate jdbc) {
        void sell() {
            broker.send(
                    "total " + jdbc.queryForObject("select ? + ?", Integer.class, prices.of("tea"), prices.of("jam")));
        }
    }

    static class Numbers {
        private int last;

        @Cacheable("numbers")
        public int next() {
            return ++last;
        }
    }

    @ImportAutoConfiguration({DataSourceAutoConfiguration.class, JdbcTemplateAutoConfiguration.class})
    @Import(DatabaseInitializationDependencyConfigurer.class)
    @EnableCaching
    static class Checkout {
        @Bean
        CacheManager caches() {
            return new ConcurrentMapCacheManager();
        }

        @Bean
        Numbers numbers() {
            return new Numbers();
        }

        /** The migrations create this bean, and so need the fake too. */
        @Bean
        DataSourceScriptDatabaseInitializer initializer(DataSource source, Prices prices) {
            return new DataSourceScriptDatabaseInitializer(source, new DatabaseInitializationSettings());
        }

        @Bean
        @Qualifier("outbound")
        Broker broker() {
            throw new IllegalStateException("no broker is reachable from a test");
        }

        @Bean
        Prices priceService() {
            throw new IllegalStateException("no price service is reachable from a test");
        }

        @Bean
        Till till(@Qualifier("outbound") Broker broker, @Qualifier("priceService") Prices prices, JdbcTemplate jdbc) {
            return new Till(broker, prices, jdbc);
        }
    }

    @DsqlSpringBoot(Checkout.class)
    static class WithATestBean {
        @TestBean
        Prices prices;

        @DsqlTest
        void isRefused(SimulatedApp app) {}
    }

    @DsqlSpringBoot(Checkout.class)
    static class WithAnAutowiredField {
        @Autowired
        Till till;

        @DsqlTest
        void isRefused(SimulatedApp app) {}
    }

    @DsqlSpringBoot(Checkout.class)
    @ActiveProfiles("audit")
    @TestPropertySource(properties = "spring.profiles.active=production")
    static class WithTwoProfiles {
        @DsqlTest
        void isRefused(SimulatedApp app) {}
    }

    /** A bean has the name of its configuration class, which is legal for an imported class. */
    static class Receipt {
        @Bean
        String receipt() {
            return "imported";
        }
    }

    static class VoucherSelector implements ImportSelector {
        static class Vouchers {
            @Bean
            Integer voucher() {
                return 5;
            }
        }

        @Override
        public String[] selectImports(AnnotationMetadata importer) {
            return new String[] {Vouchers.class.getName()};
        }
    }

    @Retention(RetentionPolicy.RUNTIME)
    @Import(VoucherSelector.class)
    @interface WithVouchers {}

    @DsqlTest(
            faults = {},
            runs = 2)
    void fakesImportsProfilesAndPropertiesApply(SimulatedApp app, SpringService service) throws Exception {
        List<String> sent = new ArrayList<>();
        service.provide(Broker.class, sent::add);
        service.provide(Prices.class, String::length);
        app.actor("clerk", () -> service.run(Till.class, Till::sell)).run();
        assertThat(sent).containsExactly("total 6");
        ApplicationContext context = service.instance().get();
        assertThat(List.of("receipt", "voucher")).map(context::getBean).containsExactly("imported", 5);
        assertThat(context.getBeanNamesForType(ConventionsTest.class)).isEmpty();
        Numbers numbers = context.getBean(Numbers.class); // Each context has a new bean, with Spring's proxy around it.
        assertThat(List.of(numbers.next(), numbers.next())).containsExactly(1, 1);
        Environment environment = context.getEnvironment();
        assertThat(List.of("profile.file", "greeting", "farewell"))
                .map(environment::getProperty)
                .containsExactly("read", "inlined", "from the file");
        assertThat(LoggerFactory.getLogger("example.noisy").isErrorEnabled()).isFalse();
    }

    @Test
    void anUnsupportedAnnotationIsRefused() {
        assertThat(failureOf(WithATestBean.class))
                .hasMessageContainingAll("does not support @TestBean", "WithATestBean.prices", "provide");
        assertThat(failureOf(WithAnAutowiredField.class)).hasMessageContainingAll("@Autowired", "service.call");
        assertThat(failureOf(WithTwoProfiles.class)).hasMessageContainingAll("'audit'", "'production'");
    }

    private static Throwable failureOf(Class<?> test) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(test))
                                .build(),
                        listener);
        return listener.getSummary().getFailures().get(0).getException();
    }

    @Test
    void restClientCallsALoopbackStub() throws IOException {
        HttpServer stub = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        stub.createContext("/", exchange -> {
            byte[] reply = ("got " + new String(exchange.getRequestBody().readAllBytes(), UTF_8)).getBytes(UTF_8);
            exchange.sendResponseHeaders(200, reply.length);
            exchange.getResponseBody().write(reply);
            exchange.close();
        });
        stub.start();
        List<String> replies = new ArrayList<>();
        try (SimulatedApp app = new SimulatedApp(FaultPlan.parse("1"))) {
            app.actor("client", () -> {
                RestClient client = RestClient.create(
                        "http://127.0.0.1:" + stub.getAddress().getPort());
                replies.add(client.get().retrieve().body(String.class));
                replies.add(client.post().body("an order").retrieve().body(String.class));
            });
            app.run();
        } finally {
            stub.stop(0);
        }
        assertThat(replies).containsExactly("got ", "got an order");
    }
}
