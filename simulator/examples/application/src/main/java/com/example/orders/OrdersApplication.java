package com.example.orders;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;

/** A service that announces orders through a transactional outbox. It knows nothing of dsqlsim. */
@SpringBootApplication
@EnableScheduling
public class OrdersApplication {
    public static void main(String[] arguments) {
        SpringApplication.run(OrdersApplication.class, arguments);
    }

    @Bean
    Broker broker() {
        return (id, order) -> System.out.println("message " + id + ": order " + order);
    }
}
