package com.example.queries;

import jakarta.annotation.PreDestroy;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.data.redis.connection.stream.MapRecord;
import org.springframework.data.redis.connection.stream.ReadOffset;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.connection.stream.StreamReadOptions;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.retry.support.RetryTemplate;

/**
 * Answers each query of a Redis stream. Its bug: the first error ends its reading loop, although the client
 * reconnects.
 *
 * @see <a href="https://github.com/ParabolInc/parabol/pull/11025">The report</a>
 */
@SpringBootApplication(exclude = DataSourceAutoConfiguration.class)
class QueryExecutor {

    private static final Logger LOG = LoggerFactory.getLogger(QueryExecutor.class);
    private static final StreamReadOptions WAIT = StreamReadOptions.empty().block(Duration.ofSeconds(1));

    private final StringRedisTemplate redis;
    private final boolean corrected;
    private volatile boolean running = true;
    private ReadOffset position = ReadOffset.from("0");

    QueryExecutor(StringRedisTemplate redis, @Value("${corrected:false}") boolean corrected) {
        this.redis = redis;
        this.corrected = corrected;
    }

    @EventListener(ApplicationReadyEvent.class)
    void start() {
        Thread.ofPlatform().name("query-executor").daemon().start(this::run);
    }

    @PreDestroy
    void stop() {
        running = false;
    }

    private void run() {
        try {
            if (corrected) {
                RetryTemplate.builder()
                        .infiniteRetry()
                        .fixedBackoff(500)
                        .build()
                        .execute(_ -> {
                            consume();
                            return null;
                        });
            } else {
                consume();
            }
        } catch (RuntimeException failure) {
            LOG.error("Could not read the queries", failure);
        }
    }

    @SuppressWarnings("unchecked") // The method read takes generic varargs.
    private void consume() {
        while (running) {
            for (MapRecord<String, Object, Object> query :
                    redis.opsForStream().read(WAIT, StreamOffset.create("queries", position))) {
                Object text = query.getValue().get("text");
                redis.opsForHash().put("answers", text, "result of " + text);
                position = ReadOffset.from(query.getId());
            }
        }
    }
}
