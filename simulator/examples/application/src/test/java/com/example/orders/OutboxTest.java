package com.example.orders;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsqlsim.apptest.DsqlTest;
import dsqlsim.apptest.InstanceCrashedException;
import dsqlsim.apptest.MustCover;
import dsqlsim.apptest.SimulatedApp;
import dsqlsim.apptest.Situation;
import dsqlsim.spring.DsqlSpringBoot;
import dsqlsim.spring.SpringService;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;

@DsqlSpringBoot(OrdersApplication.class)
class OutboxTest {
    private static final List<String> ORDERS = List.of("order-1", "order-2");

    @DsqlTest(runs = 500)
    @MustCover(Situation.CRASHED)
    void announcesEachOrderOnce(SimulatedApp app, SpringService service) {
        placeOrders(app, service);
    }

    static void placeOrders(SimulatedApp app, SpringService service) {
        Map<UUID, String> delivered = new HashMap<>();
        service.provide(Broker.class, delivered::putIfAbsent);
        for (String order : ORDERS) {
            app.actor(order, () -> place(service, order));
        }
        app.eventually("the outbox is empty", "select count(*) = 0 from outbox");
        app.run();
        assertEquals(ORDERS, delivered.values().stream().sorted().toList(), "delivered messages");
    }

    /** Repeats the request until it succeeds, as a client would. */
    private static void place(SpringService service, String order) throws Exception {
        while (true) {
            try {
                service.run(OrderService.class, orders -> orders.place(order));
                return;
            } catch (InstanceCrashedException | DataAccessException | TransactionException e) {
                Thread.sleep(1_000);
            }
        }
    }
}
