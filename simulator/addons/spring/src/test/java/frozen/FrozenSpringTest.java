package frozen;

import dsqlsim.apptest.DsqlTest;
import dsqlsim.apptest.FaultType;
import dsqlsim.apptest.SimulatedApp;
import dsqlsim.spring.DsqlSpringBoot;
import dsqlsim.spring.SpringService;
import java.time.Clock;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;

/** A program that was written against release 0.2.0. It must keep compiling and passing without a change. */
@DsqlSpringBoot(value = FrozenSpringTest.Shop.class, properties = "spring.datasource.hikari.maximum-pool-size=2")
class FrozenSpringTest {
    @EnableAutoConfiguration
    static class Shop {}

    @DsqlTest(runs = 2, faults = FaultType.DELAY_COMMIT)
    void pays(SimulatedApp app, SpringService service) {
        app.schema("create table payment (id int primary key)");
        service.region("us-east-2").property("spring.application.name", "shop").provide(Clock.class, Clock.systemUTC());
        app.actor(
                "customer", () -> service.run(JdbcTemplate.class, sql -> sql.update("insert into payment values (1)")));
        app.eventually("it is paid", "select count(*) = 1 from payment");
        app.run();
    }
}
