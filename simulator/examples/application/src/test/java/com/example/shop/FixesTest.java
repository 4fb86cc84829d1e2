package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsqlsim.apptest.DsqlTest;
import dsqlsim.apptest.FaultType;
import dsqlsim.apptest.MustCover;
import dsqlsim.apptest.SimulatedApp;
import dsqlsim.apptest.Situation;
import java.time.Duration;

/** The tests of {@link Bugs}, applied to the fixed code. */
class FixesTest {
    private static ShopService shop(SimulatedApp app) {
        app.schemaResource("schema.sql");
        Duration timeout = Duration.ofSeconds(2);
        return new ShopService(
                new ShopDatabase(app.dataSource("us-east-1", timeout), app.dataSource("us-east-2", timeout)));
    }

    @DsqlTest(faults = FaultType.CONFLICT)
    @MustCover(Situation.ABORTED)
    void keepsEveryDeposit(SimulatedApp app) {
        ShopService shop = shop(app);
        app.actor("ann", () -> shop.deposit(1, 10));
        app.actor("bob", () -> shop.deposit(1, 10));
        app.run();
        assertEquals(70, app.queryLong("select balance from account where id = 1"));
    }

    @DsqlTest
    @MustCover(Situation.UNKNOWN_COMMITTED)
    void paysOnce(SimulatedApp app) {
        ShopService shop = shop(app);
        app.actor("payer", () -> shop.pay("invoice-1"));
        app.never("paid twice", "select invoice from payment group by invoice having count(*) > 1");
        app.run();
        assertEquals(1, app.queryLong("select count(*) from payment"));
    }

    @DsqlTest(faults = {})
    void neverOverdraws(SimulatedApp app) {
        ShopService shop = shop(app);
        app.actor("ann", () -> shop.withdraw(1, 80));
        app.actor("bob", () -> shop.withdraw(2, 80));
        app.always("not overdrawn", "select sum(balance) >= 0 from account");
        app.run();
    }
}
