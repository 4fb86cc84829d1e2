package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsqlsim.apptest.FaultPlan;
import dsqlsim.apptest.MustCover;
import dsqlsim.apptest.SimulatedApp;
import dsqlsim.apptest.Situation;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** With jqwik, the application's inputs are generated and shrunk together with the faults. */
class PaymentPropertyTest {
    @Property(tries = 50, seed = "1")
    @MustCover(Situation.UNKNOWN_COMMITTED)
    void paysEachInvoiceOnce(@ForAll FaultPlan plan, @ForAll @IntRange(min = 1, max = 5) int invoices) {
        SimulatedApp app = new SimulatedApp(plan).schemaResource("schema.sql");
        ShopService shop = new ShopService(new ShopDatabase(app.dataSource("us-east-1"), app.dataSource("us-east-2")));
        app.actor("payer", () -> {
            for (int i = 0; i < invoices; i++) {
                shop.pay("invoice-" + i);
            }
        });
        app.run();
        assertEquals(invoices, app.queryLong("select count(*) from payment"));
    }
}
