package com.example.grading;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.GetResponse;
import com.rabbitmq.client.ShutdownSignalException;
import jakarta.annotation.PreDestroy;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.retry.support.RetryTemplate;

/**
 * Grades essays in a worker, which a monitor replaces if it crashes. Its bug: a worker that cannot reconnect ends
 * without an error, so the monitor does not replace it.
 *
 * @see <a href="https://github.com/openedx/xqueue/pull/72">The report</a>
 */
@SpringBootApplication
class Grader {

    private static final Logger LOG = LoggerFactory.getLogger(Grader.class);
    private static final RetryTemplate RETRY = RetryTemplate.builder()
            .withTimeout(Duration.ofMinutes(1))
            .fixedBackoff(500)
            .build();

    private final RabbitTemplate rabbit;
    private final CachingConnectionFactory broker;
    private final JdbcTemplate database;
    private final boolean corrected;
    private volatile boolean running = true;

    Grader(
            RabbitTemplate rabbit,
            CachingConnectionFactory broker,
            JdbcTemplate database,
            @Value("${corrected:false}") boolean corrected) {
        this.rabbit = rabbit;
        this.broker = broker;
        this.database = database;
        this.corrected = corrected;
    }

    @Bean
    static Queue essays() {
        return new Queue("essays");
    }

    void handIn(String essay) {
        RETRY.execute(_ -> rabbit.invoke(channel -> {
            channel.convertAndSend("essays", essay);
            channel.waitForConfirmsOrDie(5_000);
            return null;
        }));
    }

    @EventListener(ApplicationReadyEvent.class)
    void start() {
        Thread.ofPlatform().name("grader").daemon().start(this::monitor);
    }

    @PreDestroy
    void stop() {
        running = false;
    }

    private void monitor() {
        while (running) {
            try {
                work(connect());
                return;
            } catch (IOException | TimeoutException | RuntimeException crash) {
                LOG.warn("Replacing the worker", crash);
                pause(Duration.ofSeconds(1));
            }
        }
    }

    private void work(Connection first) throws IOException {
        Connection connection = first;
        while (running) {
            try {
                gradeAll(connection.createChannel());
                return;
            } catch (IOException | ShutdownSignalException disconnect) {
                if (corrected) {
                    throw disconnect;
                }
                LOG.warn("Reconnecting", disconnect);
            } finally {
                connection.abort(1_000);
            }
            try {
                connection = connect();
            } catch (IOException | TimeoutException failure) {
                LOG.info("The worker ends without a connection", failure);
                return;
            }
        }
    }

    private void gradeAll(Channel channel) throws IOException {
        channel.queueDeclare("essays", true, false, false, null);
        while (running) {
            GetResponse delivery = channel.basicGet("essays", false);
            if (delivery == null) {
                pause(Duration.ofMillis(200));
            } else {
                String essay = new String(delivery.getBody(), UTF_8);
                database.update("insert into grades values (?, ?) on conflict do nothing", essay, essay.length());
                channel.basicAck(delivery.getEnvelope().getDeliveryTag(), false);
            }
        }
    }

    private Connection connect() throws IOException, TimeoutException {
        return broker.getRabbitConnectionFactory().newConnection("grader");
    }

    private void pause(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            running = false;
        }
    }
}
