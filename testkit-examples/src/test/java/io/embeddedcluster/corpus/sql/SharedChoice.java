package io.embeddedcluster.corpus.sql;

import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;

/** The switch with which a test selects the mistake. It is a bean of the test, so each further context of the application shares it. */
@TestConfiguration
class SharedChoice {

    @Bean
    AtomicBoolean hasMistake() {
        return new AtomicBoolean();
    }
}
