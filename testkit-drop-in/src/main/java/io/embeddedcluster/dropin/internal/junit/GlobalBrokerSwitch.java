package io.embeddedcluster.dropin.internal.junit;

import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.internal.junit.platform.PlatformFile;
import java.util.Optional;
import java.util.function.Function;

/**
 * The parameter with which a user asks for Spring Kafka's global broker. Spring's listener reads it when a test plan begins, and can come before our
 * listener. So between the plans, a system property hides the user's value from Spring.
 */
final class GlobalBrokerSwitch {
    static final String NAME = "spring.kafka.global.embedded.enabled";

    /** Spring takes each value but {@code true} for a no. */
    private static final String HIDDEN = "served by testkit-drop-in";

    private GlobalBrokerSwitch() {}

    // Reference drop-in#embeddedkafka: Spring's global broker, which all test classes share | The testkit replaces it
    // if you have set `spring.kafka.global.embedded.enabled=true` as a system property or in
    // `junit-platform.properties`. The settings `spring.kafka.embedded.…` apply. To [inject
    // faults](../drop-in.md#add-faults), call `DropIn.world().faults()`
    /** {@return whether the user wants the broker, and this module can serve it} */
    static boolean isOn(Function<String, Optional<String>> parameters) {
        return (isHidden(parameters) || isVisible(parameters))
                && Settings.has("org.springframework.kafka.test.context.EmbeddedKafka")
                && Settings.isOn();
    }

    // Reference drop-in#embeddedkafka: you enable Spring's global broker in Surefire's `configurationParameters`, or
    // pass the setting to JUnit directly in another way | The testkit does not replace this broker. Spring starts its
    // own broker, and the testkit prints a line that says so
    /** {@return whether Spring starts its own broker} */
    static boolean isVisible(Function<String, Optional<String>> parameters) {
        return parameters.apply(NAME).filter(Boolean::parseBoolean).isPresent();
    }

    private static boolean isHidden(Function<String, Optional<String>> parameters) {
        return parameters.apply(NAME).filter(HIDDEN::equals).isPresent();
    }

    static void hide() {
        if (isOn(PlatformFile::setting)) {
            System.setProperty(NAME, HIDDEN);
        }
    }

    /** Lets the tests see the user's value. */
    static void show() {
        System.getProperties().replace(NAME, HIDDEN, "true");
    }
}
