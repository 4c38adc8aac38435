package io.embeddedcluster.corpus.sql;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** Stores an order and announces it, in each of the ways that teams choose. */
class OrderService {

    static final String[] TABLES = {
        "create table orders (id serial, item text primary key)",
        "create table outbox (id serial, item text)",
        "create table audit (id serial, note text)"
    };

    private final JdbcTemplate jdbc;
    private final KafkaTemplate<String, String> kafka;

    OrderService(JdbcTemplate jdbc, KafkaTemplate<String, String> kafka) {
        this.jdbc = jdbc;
        this.kafka = kafka;
    }

    // tag::mistake[]
    void storeThenSend(String item) {
        store(item);
        send(item);
    }
    // end::mistake[]

    @Transactional
    void sendInsideTransaction(String item) {
        store(item);
        send(item);
    }

    // tag::outbox[]
    @Transactional
    void storeWithOutbox(String item) {
        store(item);
        jdbc.update("insert into outbox (item) values (?)", item);
    }

    @Scheduled(fixedDelay = 500)
    void relay() {
        for (String item : jdbc.queryForList("select item from outbox order by id", String.class)) {
            send(item);
            jdbc.update("delete from outbox where item = ?", item);
        }
    }

    // end::outbox[]

    /** The note outlives a failed order on purpose. */
    void audit(String item) {
        jdbc.update("insert into audit (note) values (?)", "asked for " + item);
    }

    private void store(String item) {
        jdbc.update("insert into orders (item) values (?)", item);
    }

    private void send(String item) {
        kafka.send("events", item).join();
    }
}
