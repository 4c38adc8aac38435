package io.embeddedcluster.jms.internal.engine;

import java.util.List;
import java.util.stream.Collectors;

/** The URLs with which JMS clients find the active broker among some addresses. They change only how soon a client tries again. */
public final class JmsUrls {

    private static final int RETRY_MILLIS = 100;

    private JmsUrls() {}

    /** {@return the URL for the client of Artemis} */
    public static String core(List<String> addresses) {
        return list("tcp", addresses) + "?" + (addresses.size() > 1 ? "ha=true&failoverAttempts=-1&" : "")
                + "initialConnectAttempts=-1&reconnectAttempts=-1&retryInterval=" + RETRY_MILLIS;
    }

    /** {@return the URL for activemq-client} */
    public static String openWire(List<String> addresses) {
        return "failover:" + list("tcp", addresses) + "?maxReconnectDelay=" + RETRY_MILLIS;
    }

    /** {@return the URL for Qpid JMS} */
    public static String amqp(List<String> addresses) {
        return "failover:" + list("amqp", addresses) + "?failover.maxReconnectDelay=" + RETRY_MILLIS;
    }

    private static String list(String scheme, List<String> addresses) {
        return addresses.stream().map(address -> scheme + "://" + address).collect(Collectors.joining(",", "(", ")"));
    }
}
