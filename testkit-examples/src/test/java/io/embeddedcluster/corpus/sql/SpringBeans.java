package io.embeddedcluster.corpus.sql;

import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

/** The beans that the Spring applications share. */
final class SpringBeans {

    /** {@return a handler that never skips a record} */
    @Bean
    DefaultErrorHandler errorHandler() {
        return new DefaultErrorHandler(new FixedBackOff(200, FixedBackOff.UNLIMITED_ATTEMPTS));
    }

    /** {@return the switch with which a test selects the mistake} */
    @Bean
    AtomicBoolean hasMistake() {
        return new AtomicBoolean();
    }
}
