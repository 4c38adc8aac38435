package com.example.admissions;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.time.Duration;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.jms.activemq.ActiveMQConnectionDetails;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jms.support.JmsUtils;
import org.springframework.retry.support.RetryTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Registers each patient of a queue. Its bug: it connects only once, so it reads nothing after a restart of the
 * broker.
 *
 * @see <a href="https://github.com/nextgenhealthcare/connect/issues/2141">The report</a>
 */
@SpringBootApplication
@EnableScheduling
class AdmissionReader {

    private static final Logger LOG = LoggerFactory.getLogger(AdmissionReader.class);
    private static final RetryTemplate RETRY = RetryTemplate.builder()
            .withTimeout(Duration.ofMinutes(1))
            .fixedBackoff(500)
            .build();

    private final ActiveMQConnectionFactory broker;
    private final JdbcTemplate database;
    private final boolean corrected;
    private volatile Connection connection;
    private volatile boolean broken;

    AdmissionReader(
            ActiveMQConnectionDetails details, JdbcTemplate database, @Value("${corrected:false}") boolean corrected) {
        this.broker = new ActiveMQConnectionFactory(details.getBrokerUrl());
        this.database = database;
        this.corrected = corrected;
    }

    @PostConstruct
    void deploy() throws JMSException {
        connection = broker.createConnection();
        connection.setExceptionListener(this::onFailure);
        Session session = connection.createSession(Session.CLIENT_ACKNOWLEDGE);
        session.createConsumer(session.createQueue("admissions")).setMessageListener(this::register);
        connection.start();
    }

    @PreDestroy
    void undeploy() {
        JmsUtils.closeConnection(connection);
    }

    @Scheduled(fixedDelay = 500)
    void redeployIfBroken() {
        if (corrected && broken) {
            undeploy();
            broken = false;
            try {
                deploy();
            } catch (JMSException failure) {
                onFailure(failure);
            }
        }
    }

    private void register(Message admission) {
        try {
            String patient = ((TextMessage) admission).getText();
            RETRY.execute(_ -> database.update("insert into patients values (?) on conflict do nothing", patient));
            admission.acknowledge();
        } catch (JMSException failure) {
            onFailure(failure);
        }
    }

    private void onFailure(JMSException failure) {
        LOG.error("The connection to the broker failed", failure);
        broken = true;
    }
}
