package com.example.orders;

import java.util.UUID;

/** A message broker that delivers each message id once, however often it is published. */
public interface Broker {
    void publish(UUID id, String order);
}
