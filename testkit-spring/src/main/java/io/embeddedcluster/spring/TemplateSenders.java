package io.embeddedcluster.spring;

import io.embeddedcluster.internal.catalog.ClientCalls.Kind;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.context.ApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

/**
 * Lets the template beans of an application show their sends, in a JVM without the agent.
 * This class links to none of the templates, and changes no message.
 *
 * <p>Threading: the hooks run on any thread.
 */
final class TemplateSenders {

    private static final String JMS_TEMPLATE = "org.springframework.jms.core.JmsTemplate";

    private static final StackWalker STACK = StackWalker.getInstance();

    private interface Observer {
        void hasReturned(String method, Object[] arguments, @Nullable Object result);
    }

    private final ApplicationContext context;
    private final BiFunction<Kind, List<String>, Runnable> watch;

    TemplateSenders(ApplicationContext context, BiFunction<Kind, List<String>, Runnable> watch) {
        this.context = context;
        this.watch = watch;
    }

    void install() {
        watchKafka();
        watchRabbit();
        watchJms();
    }

    /** A template has only one interceptor and one listener, and no getters for them. */
    private void watchKafka() {
        // The compiler of JDK 17 has failed to infer these types in one build of many.
        Map<Object, Runnable> acknowledgements = Collections.synchronizedMap(new IdentityHashMap<Object, Runnable>());
        Observer sending = (method, arguments, record) -> {
            if (method.equals("onSend") && record != null) {
                String topic = Objects.requireNonNull(ReflectionTestUtils.invokeMethod(record, "topic"));
                acknowledgements.merge(
                        record, watch.apply(Kind.BATCHED, List.of("PRODUCE", topic)), TemplateSenders::both);
            }
        };
        Observer ending = (method, arguments, result) ->
                Optional.ofNullable(acknowledgements.remove(arguments[0])).ifPresent(Runnable::run);
        ClusterBeans.ofType(context, "org.springframework.kafka.core.KafkaTemplate")
                .forEach(template -> {
                    wrap(
                            template,
                            "producerInterceptor",
                            "org.apache.kafka.clients.producer.ProducerInterceptor",
                            sending);
                    wrap(template, "producerListener", "org.springframework.kafka.support.ProducerListener", ending);
                });
    }

    /** An application can send the same object twice. */
    private static Runnable both(Runnable first, Runnable second) {
        return () -> {
            first.run();
            second.run();
        };
    }

    private void watchRabbit() {
        ClusterBeans.ofType(context, "org.springframework.amqp.rabbit.core.RabbitTemplate")
                .forEach(template -> {
                    Object hook = hook(
                            "org.springframework.amqp.core.MessagePostProcessor",
                            null,
                            (method, arguments, result) -> notePublish(arguments));
                    Object hooks = Array.newInstance(hook.getClass().getInterfaces()[0], 1);
                    Array.set(hooks, 0, hook);
                    ReflectionTestUtils.invokeMethod(template, "addBeforePublishPostProcessors", new Object[] {hooks});
                });
    }

    /** @param arguments the message, its correlation, the exchange and the routing key */
    private void notePublish(Object[] arguments) {
        if (arguments.length == 4) {
            Runnable unusedHasNoResult = watch.apply(
                    Kind.SINGLE,
                    List.of("PUBLISH", Objects.toString(arguments[2], ""), Objects.toString(arguments[3], "")));
        }
    }

    /** A {@code JmsTemplate} has no interceptor, but it asks its resolver for the name of each destination. */
    private void watchJms() {
        String resolver = "org.springframework.jms.support.destination.DestinationResolver";
        ClusterBeans.ofType(context, JMS_TEMPLATE)
                .forEach(template -> wrap(
                        template,
                        "destinationResolver",
                        resolver,
                        (method, arguments, result) -> noteDestination(arguments)));
    }

    /** @param arguments the session, the name of the destination, and its kind */
    private void noteDestination(Object[] arguments) {
        boolean isSending =
                STACK.walk(frames -> frames.filter(frame -> frame.getClassName().equals(JMS_TEMPLATE))
                        .findFirst()
                        .filter(frame -> frame.getMethodName().contains("send"))
                        .isPresent());
        if (isSending) {
            Runnable unusedHasNoResult = watch.apply(Kind.SINGLE, List.of("SEND", String.valueOf(arguments[1])));
        }
    }

    /** Puts a hook in front of the value of a field. A version of Spring that lacks the field leaves the sender to a guess. */
    private static void wrap(Object template, String field, String type, Observer observer) {
        DirectFieldAccessor fields = new DirectFieldAccessor(template);
        if (fields.isWritableProperty(field)) {
            fields.setPropertyValue(field, hook(type, fields.getPropertyValue(field), observer));
        }
    }

    /**
     * Returns an implementation of an interface that shows each call to an observer.
     *
     * @param original gets each call first; without it, a call returns its first argument
     */
    private static Object hook(String type, @Nullable Object original, Observer observer) {
        Class<?> known = ClusterBeans.firstType(type).orElseThrow();
        Object identity = new Object();
        return Proxy.newProxyInstance(known.getClassLoader(), new Class<?>[] {known}, (proxy, method, given) -> {
            Object[] arguments = given == null ? new Object[0] : given;
            if (method.getDeclaringClass() == Object.class) {
                return method.getName().equals("equals") ? proxy == arguments[0] : method.invoke(identity);
            }
            Object first = arguments.length == 0 ? null : arguments[0];
            Object result = original == null ? first : call(original, method, arguments);
            observer.hasReturned(method.getName(), arguments, result);
            return result;
        });
    }

    private static @Nullable Object call(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
        }
    }
}
