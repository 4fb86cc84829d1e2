package com.example.orders;

import java.util.List;
import java.util.UUID;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Moves messages from the outbox to the broker. The property {@code relay.delete-first} selects the version with the bug. */
@Component
public class OutboxRelay {
    private record OutboxEntry(UUID id, String order) {}

    private final JdbcTemplate jdbc;
    private final Broker broker;
    private final boolean deleteFirst;

    public OutboxRelay(JdbcTemplate jdbc, Broker broker, @Value("${relay.delete-first:false}") boolean deleteFirst) {
        this.jdbc = jdbc;
        this.broker = broker;
        this.deleteFirst = deleteFirst;
    }

    @Scheduled(fixedDelay = 2_000)
    public void relay() {
        List<OutboxEntry> messages = jdbc.query(
                "select id, order_id from outbox order by order_id",
                (row, number) -> new OutboxEntry(row.getObject(1, UUID.class), row.getString(2)));
        messages.forEach(deleteFirst ? this::deleteThenPublish : this::publishThenDelete);
    }

    /** Bug: a crash after the delete loses the message. */
    private void deleteThenPublish(OutboxEntry message) {
        jdbc.update("delete from outbox where id = ?", message.id());
        broker.publish(message.id(), message.order());
    }

    /** Fix: a crash before the delete repeats the message, and the broker recognizes its id. */
    private void publishThenDelete(OutboxEntry message) {
        broker.publish(message.id(), message.order());
        jdbc.update("delete from outbox where id = ?", message.id());
    }
}
