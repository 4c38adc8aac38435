package com.example.gallery;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.UUID;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.retry.support.RetryTemplate;

/**
 * Makes a thumbnail for each uploaded photo. Its bug: it does not recognize a message that comes again, and makes a
 * second thumbnail.
 *
 * @see <a href="https://github.com/videlalvaro/cloudstagram/issues/6">The report</a>
 */
@SpringBootApplication
class Gallery {

    private static final RetryTemplate RETRY = RetryTemplate.builder()
            .withTimeout(Duration.ofMinutes(1))
            .fixedBackoff(500)
            .build();

    private final RabbitTemplate rabbit;
    private final JdbcTemplate database;
    private final boolean corrected;

    Gallery(RabbitTemplate rabbit, JdbcTemplate database, @Value("${corrected:false}") boolean corrected) {
        this.rabbit = rabbit;
        this.database = database;
        this.corrected = corrected;
    }

    @Bean
    static Queue uploads() {
        return new Queue("uploads");
    }

    void upload(String photo) {
        RETRY.execute(_ -> rabbit.invoke(channel -> {
            channel.convertAndSend("uploads", photo);
            channel.waitForConfirmsOrDie(5_000);
            return null;
        }));
    }

    @RabbitListener(queues = "uploads")
    void shrink(String photo) {
        UUID id = corrected ? UUID.nameUUIDFromBytes(photo.getBytes(UTF_8)) : UUID.randomUUID();
        database.update("insert into thumbnails values (?, ?) on conflict do nothing", id, photo);
    }
}
