package com.example.gateway;

import jakarta.jms.ConnectionFactory;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.jms.activemq.ActiveMQConnectionFactoryCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jms.JmsException;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.retry.support.RetryTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Passes claims through a queue, and parks them in a table while the broker is away. Its bug: it sends without a
 * transaction or a receipt, so a claim that never reaches the broker is not parked.
 *
 * @see <a href="https://github.com/wso2/product-ei/issues/515">The report</a>
 */
@SpringBootApplication
@EnableScheduling
class ClaimGateway {

    private static final Logger LOG = LoggerFactory.getLogger(ClaimGateway.class);
    private static final RetryTemplate RETRY = RetryTemplate.builder()
            .withTimeout(Duration.ofMinutes(1))
            .fixedBackoff(500)
            .build();

    private final JmsTemplate jms;
    private final JdbcTemplate database;

    ClaimGateway(ConnectionFactory broker, JdbcTemplate database, @Value("${corrected:false}") boolean corrected) {
        this.jms = new JmsTemplate(broker);
        this.jms.setSessionTransacted(corrected);
        this.database = database;
    }

    @Bean
    static ActiveMQConnectionFactoryCustomizer fastSends() {
        return factory -> factory.setUseAsyncSend(true);
    }

    void accept(String claim) {
        try {
            jms.convertAndSend("claims", claim);
        } catch (JmsException failure) {
            LOG.warn("Parking {}", claim, failure);
            RETRY.execute(_ -> database.update("insert into parked values (?) on conflict do nothing", claim));
        }
    }

    @Scheduled(fixedDelay = 500)
    void forwardParkedClaims() {
        for (String claim : database.queryForList("select claim from parked", String.class)) {
            jms.convertAndSend("claims", claim);
            database.update("delete from parked where claim = ?", claim);
        }
    }

    @JmsListener(destination = "claims")
    void file(String claim) {
        RETRY.execute(_ -> database.update("insert into claims values (?) on conflict do nothing", claim));
    }
}
