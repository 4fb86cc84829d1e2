package com.example.orders;

import dsqlsim.apptest.DsqlTest;
import dsqlsim.apptest.FaultType;
import dsqlsim.apptest.SimulatedApp;
import dsqlsim.spring.DsqlSpringBoot;
import dsqlsim.spring.SpringService;

/** This test fails. Maven runs it only on request: {@code mvn test -Dtest=OutboxBugs}. */
@DsqlSpringBoot(value = OrdersApplication.class, properties = "relay.delete-first=true")
class OutboxBugs {
    @DsqlTest(faults = {FaultType.CRASH, FaultType.CRASH_AT_COMMIT})
    void announcesEachOrderOnce(SimulatedApp app, SpringService service) {
        OutboxTest.placeOrders(app, service);
    }
}
