package com.example.postgres;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Writes an invoice for each order of a table. Its bug: its two writes have no common transaction. */
@SpringBootApplication
@EnableScheduling
class Clerk {

    private final JdbcTemplate database;

    Clerk(JdbcTemplate database) {
        this.database = database;
    }

    @Scheduled(fixedDelay = 200)
    void bill() {
        for (String order : database.queryForList("select item from orders", String.class)) {
            database.update("insert into invoices values (?)", order);
            database.update("delete from orders where item = ?", order);
        }
    }
}
