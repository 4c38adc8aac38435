package io.embeddedcluster.dropin.internal.spring;

import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.config.WrongInputException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.kafka.test.context.EmbeddedKafka;

/** Serves Spring Kafka's one broker for a whole suite, which JUnit's parameters describe. */
public final class GlobalBroker {
    private static final String PREFIX = "spring.kafka.embedded.";
    private static final String ADDRESSES = "spring.embedded.kafka.brokers";

    private GlobalBroker() {}

    /**
     * Starts the broker. The returned function ends it, and gives its system properties their former values.
     *
     * @param parameters returns a configuration parameter
     */
    public static Runnable start(Function<String, Optional<String>> parameters) {
        EmbeddedKafka annotation = annotation(parameters);
        Map<String, Optional<String>> former = new HashMap<>();
        Stream.of(ADDRESSES, annotation.bootstrapServersProperty())
                .filter(name -> !name.isBlank())
                .forEach(name -> former.put(name, Optional.ofNullable(System.getProperty(name))));
        ServedBroker broker = ServedBroker.start(
                new BrokerSpec(annotation, UnaryOperator.identity()), Object.class, "Spring's global broker");
        // Each run of an exploration starts its own global broker, so the renewal has nothing to do.
        Runnable endOfRenewals = Bridge.lasting().allowRenewal(broker.cluster(), () -> () -> {});
        return () -> {
            endOfRenewals.run();
            broker.destroy();
            former.forEach((name, value) ->
                    value.ifPresentOrElse(known -> System.setProperty(name, known), () -> System.clearProperty(name)));
        };
    }

    /** Each parameter has an attribute in the annotation, with the same default. */
    private static EmbeddedKafka annotation(Function<String, Optional<String>> parameters) {
        Map<String, Object> attributes = new HashMap<>();
        for (String name : new String[] {"count", "partitions"}) {
            parameters
                    .apply(PREFIX + name)
                    .ifPresent(value -> attributes.put(name, WrongInputException.number(PREFIX + name, value)));
        }
        parameters
                .apply(PREFIX + "topics")
                .ifPresent(topics -> attributes.put("topics", split(topics).toArray(String[]::new)));
        parameters
                .apply(PREFIX + "ports")
                .ifPresent(ports -> attributes.put(
                        "ports",
                        split(ports)
                                .mapToInt(port -> WrongInputException.number(PREFIX + "ports", port))
                                .toArray()));
        parameters
                .apply(PREFIX + "broker.properties.location")
                .ifPresent(file -> attributes.put("brokerPropertiesLocation", file));
        parameters.apply(ADDRESSES + ".property").ifPresent(name -> attributes.put("bootstrapServersProperty", name));
        return AnnotationUtils.synthesizeAnnotation(attributes, EmbeddedKafka.class, null);
    }

    private static Stream<String> split(String list) {
        return Stream.of(list.split(",")).map(String::strip).filter(each -> !each.isEmpty());
    }
}
