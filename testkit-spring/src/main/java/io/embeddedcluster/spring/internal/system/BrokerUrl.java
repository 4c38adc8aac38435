package io.embeddedcluster.spring.internal.system;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The URL of a JMS application without its addresses and its TLS. The options decide whether a client connects again and waits for its sends, so a test
 * with other options would judge another application.
 *
 * @param failsOver whether the URL asks for the failover transport of OpenWire
 * @param inner the options of the first address
 * @param outer the options behind a list of addresses
 */
record BrokerUrl(boolean failsOver, List<String> inner, List<String> outer) {

    private static final Pattern LIST = Pattern.compile("[^(?]*\\([^?,]*(?:\\?([^,]*))?.*\\)\\??(.*)");
    private static final Pattern SINGLE = Pattern.compile("[^?]*\\?(.*?)(,\\w+://.*)?");

    /** The last option configures a broker in the JVM of the application. */
    private static final Pattern DROPPED = Pattern.compile(
            "(sslEnabled|([a-z]+\\.)*(verifyHostName|enabledProtocols|enabledCipherSuites)|create|broker\\.[^=]+)=.*|");

    // Reference spring#activemq: `spring.artemis.broker-url`, `spring.activemq.broker-url` | In the test, set the same
    // URL as in production, because options such as `failover:` or `ha=true` decide what happens after a fault. The
    // testkit keeps these options, drops TLS, and replaces each address in the URL, even the address of an embedded
    // broker
    static BrokerUrl parse(String url) {
        boolean failsOver = url.startsWith("failover:");
        Matcher list = LIST.matcher(url);
        if (list.matches()) {
            return new BrokerUrl(
                    failsOver, options(Objects.requireNonNullElse(list.group(1), "")), options(list.group(2)));
        }
        Matcher single = SINGLE.matcher(url);
        return new BrokerUrl(failsOver, single.matches() ? options(single.group(1)) : List.of(), List.of());
    }

    private static List<String> options(String query) {
        return Stream.of(query.split("[&;]"))
                .filter(DROPPED.asMatchPredicate().negate())
                .toList();
    }

    /** {@return the URL for the client of Artemis, which reads the options behind a list as options of each address} */
    String ofCore(List<String> addresses) {
        return list(addresses, List.of())
                + query(Stream.concat(inner.stream(), outer.stream()).toList());
    }

    /** {@return the URL for the client of ActiveMQ Classic} Only its failover transport takes a list, so this transport may have to stay without retries. */
    String ofOpenWire(List<String> addresses) {
        if (!failsOver && addresses.size() == 1) {
            return "tcp://" + addresses.get(0) + query(inner);
        }
        List<String> ofFactory =
                inner.stream().filter(option -> option.startsWith("jms.")).toList();
        List<String> ofTransport = failsOver ? outer : List.of("maxReconnectAttempts=0");
        return "failover:"
                + list(
                        addresses,
                        inner.stream()
                                .filter(option -> !ofFactory.contains(option))
                                .toList())
                + query(Stream.concat(ofTransport.stream(), ofFactory.stream()).toList());
    }

    private static String list(List<String> addresses, List<String> options) {
        return addresses.stream()
                .map(address -> "tcp://" + address + query(options))
                .collect(Collectors.joining(",", "(", ")"));
    }

    private static String query(List<String> options) {
        return options.isEmpty() ? "" : "?" + String.join("&", options);
    }
}
