package com.example.orders;

import java.util.UUID;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Stores each order and its message in one transaction. A client may repeat a request. */
@Service
public class OrderService {
    private final JdbcTemplate jdbc;

    public OrderService(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @Transactional
    public void place(String order) {
        if (jdbc.update("insert into orders values (?) on conflict do nothing", order) == 1) {
            jdbc.update("insert into outbox values (?, ?)", UUID.randomUUID(), order);
        }
    }
}
