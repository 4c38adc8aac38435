package com.example.jms;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jms.annotation.JmsListener;

/** Writes an invoice for each order. Its bug: a second delivery gets a second invoice. */
@SpringBootApplication
class Biller {

    private final JdbcTemplate database;

    Biller(JdbcTemplate database) {
        this.database = database;
    }

    @JmsListener(destination = "orders")
    void bill(String order) {
        database.update("insert into invoices values (?)", order);
    }
}
