package io.embeddedcluster.spring.internal.application;

import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ReflectionUtils;

/** Finds the listener containers of an application context, and looks into them. This class links to none of them. */
record ListenerContainers(ApplicationContext context, TestSources ofTests) {
    private static final List<String> REGISTRIES = List.of(
            "org.springframework.kafka.config.KafkaListenerEndpointRegistry",
            "org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry",
            "org.springframework.jms.config.JmsListenerEndpointRegistry");
    private static final List<String> CONTAINERS = List.of(
            "org.springframework.kafka.listener.MessageListenerContainer",
            "org.springframework.amqp.rabbit.listener.MessageListenerContainer",
            "org.springframework.jms.listener.MessageListenerContainer");

    /** Only objects of these classes lead to further parts. A registry or a factory would lead to other containers. */
    private static final Pattern OPENED =
            Pattern.compile("org\\.springframework\\.(kafka|amqp|amqp\\.rabbit|jms)\\.listener\\..*");

    private static final String HANDLER_METHOD = "org.springframework.messaging.handler.HandlerMethod";

    List<Lifecycle> all() {
        Stream<?> ofRegistries = REGISTRIES.stream()
                .flatMap(type -> ClusterBeans.ofType(context, type))
                .flatMap(registry -> ofRegistry(registry).orElseThrow().stream());
        return Stream.concat(ofRegistries, CONTAINERS.stream().flatMap(type -> ClusterBeans.ofType(context, type)))
                .map(Lifecycle.class::cast)
                .distinct()
                .toList();
    }

    /** {@return the containers without the listeners with which the tests collect the output of the application} */
    List<Lifecycle> ofApplication() {
        return all().stream().filter(container -> !isOfTest(container)).toList();
    }

    boolean isOfTest(Lifecycle container) {
        return listenerTypes(container).anyMatch(ofTests::have);
    }

    /** {@return the containers of a registry; empty for any other bean} */
    static Optional<List<Lifecycle>> ofRegistry(Object bean) {
        return REGISTRIES.stream()
                .flatMap(type -> instancesOf(type, List.of(bean)))
                .findFirst()
                .map(registry ->
                        ReflectionTestUtils.<Collection<Lifecycle>>invokeMethod(registry, "getListenerContainers"))
                .map(List::copyOf);
    }

    /** {@return the consumer group of a container for Kafka} */
    static Stream<String> groupOf(Lifecycle container) {
        return propertiesOf(container, "groupId");
    }

    /** {@return the topics or queues of a container, as far as it has their names} */
    static Stream<String> sourcesOf(Lifecycle container) {
        return propertiesOf(container, "containerProperties.topics", "queueNames", "destinationName");
    }

    private static Stream<String> propertiesOf(Lifecycle container, String... paths) {
        BeanWrapper properties = PropertyAccessorFactory.forBeanPropertyAccess(container);
        return Stream.of(paths)
                .filter(properties::isReadableProperty)
                .map(properties::getPropertyValue)
                .flatMap(names -> names instanceof String[] several
                        ? Stream.of(several)
                        : Stream.ofNullable(names).map(Object::toString));
    }

    private Stream<Class<?>> listenerTypes(Lifecycle container) {
        return instancesOf(HANDLER_METHOD, partsOf(container))
                .map(method -> ReflectionTestUtils.<Class<?>>invokeMethod(method, "getBeanType"));
    }

    /** {@return the objects that have a type; empty if the application lacks the type} */
    static Stream<Object> instancesOf(String type, List<Object> objects) {
        return ClusterBeans.firstType(type).stream()
                .flatMap(known -> objects.stream().filter(known::isInstance));
    }

    /** {@return the objects in the fields of a container and of its helpers, such as its threads and its consumers} No public method returns them. */
    List<Object> partsOf(Lifecycle container) {
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        seen.add(container);
        List<Object> parts = new ArrayList<>(List.of(container));
        for (int index = 0; index < parts.size(); index++) {
            contentOf(parts.get(index)).stream().filter(seen::add).forEach(parts::add);
        }
        return parts;
    }

    private static List<Object> contentOf(Object part) {
        List<Object> content = new ArrayList<>();
        if (part instanceof Collection<?> collection) {
            Stream.of(collection.toArray()).filter(Objects::nonNull).forEach(content::add);
        } else if (OPENED.matcher(part.getClass().getName()).matches()) {
            ReflectionUtils.doWithFields(
                    part.getClass(),
                    field -> {
                        if (field.trySetAccessible()) {
                            Optional.ofNullable(field.get(part)).ifPresent(content::add);
                        }
                    },
                    field -> !Modifier.isStatic(field.getModifiers()));
        }
        return content;
    }
}
