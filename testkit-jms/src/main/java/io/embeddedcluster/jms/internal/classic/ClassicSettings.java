package io.embeddedcluster.jms.internal.classic;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.broker.region.policy.PolicyEntry;
import org.jspecify.annotations.Nullable;

/**
 * Applies the user's settings. A name is a bean property of the broker, or else of the policy entry of all destinations. Dots lead into
 * parts, as in {@code deadLetterStrategy.processNonPersistent}.
 */
final class ClassicSettings {

    /** These would take the data out of the image, or would reach beyond the broker into the JVM of the test. */
    private static final Set<String> FIXED = Set.of(
            "brokerName",
            "dataDirectory",
            "persistent",
            "startAsync",
            "useJmx",
            "useShutdownHook",
            "systemExitOnShutdown",
            "queue",
            "topic");

    private static final Map<Class<?>, Function<String, Object>> PARSERS = Map.of(
            String.class,
            text -> text,
            int.class,
            Integer::valueOf,
            long.class,
            Long::valueOf,
            boolean.class,
            ClassicSettings::parseBoolean);

    private ClassicSettings() {}

    /** Throws {@link IllegalArgumentException} if a name or a value is wrong. */
    static void apply(Map<String, String> settings, BrokerService broker, PolicyEntry policy)
            throws ReflectiveOperationException {
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            String name = setting.getKey();
            if (FIXED.contains(name)) {
                throw new IllegalArgumentException(name + " cannot be set, because the testkit sets it");
            }
            try {
                if (set(broker, name, setting.getValue()) || set(policy, name, setting.getValue())) {
                    continue;
                }
            } catch (IllegalArgumentException | InvocationTargetException e) {
                throw new IllegalArgumentException(
                        name + ": " + setting.getValue() + " ("
                                + Objects.requireNonNullElse(e.getCause(), e).getMessage() + ")",
                        e);
            }
            throw new IllegalArgumentException(
                    name + " is not a setting of ActiveMQ Classic (expected: an attribute of <broker> or of"
                            + " <policyEntry>, such as schedulerSupport or queuePrefetch)");
        }
    }

    private static boolean set(@Nullable Object bean, String path, String value) throws ReflectiveOperationException {
        String[] parts = path.split("\\.", 2);
        for (Method method : bean == null ? new Method[0] : bean.getClass().getMethods()) {
            if (parts.length > 1 && isNamed(method, "get", parts[0], 0)) {
                return set(method.invoke(bean), parts[1], value);
            }
            Function<String, Object> parser =
                    isNamed(method, "set", path, 1) ? PARSERS.get(method.getParameterTypes()[0]) : null;
            if (parser != null) {
                method.invoke(bean, parse(parser, value));
                return true;
            }
        }
        return false;
    }

    private static boolean isNamed(Method method, String verb, String property, int parameterCount) {
        return method.getParameterCount() == parameterCount
                && !property.isEmpty()
                && method.getName().equals(verb + Character.toUpperCase(property.charAt(0)) + property.substring(1));
    }

    private static Object parse(Function<String, Object> parser, String value) {
        try {
            return parser.apply(value);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("expected: a whole number");
        }
    }

    private static Object parseBoolean(String text) {
        if (!text.equals("true") && !text.equals("false")) {
            throw new IllegalArgumentException("expected: true or false");
        }
        return Boolean.valueOf(text);
    }
}
