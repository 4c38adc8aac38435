package io.embeddedcluster.dropin.internal.command;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The program {@code kafka-configs}, as far as it changes the listeners that a broker advertises. */
public final class ListenerChange {

    private static final Pattern CONFIG = Pattern.compile("advertised\\.listeners=\\[([^]]+)]");

    private ListenerChange() {}

    // Reference drop-in#commands: `kafka-configs` | only the change of `advertised.listeners`, because Testcontainers
    // 1.16 and 1.17 make this call when they start a broker
    /** {@return the program for one broker, which gives the new listeners to a function} */
    public static Program of(int brokerId, Consumer<String> advertise) {
        return call -> {
            Options options = new Options(
                    call.arguments(), "--alter", "--bootstrap-server|--entity-type|--entity-name|--add-config");
            Matcher config = CONFIG.matcher(options.value("--add-config").orElse(""));
            if (!options.has("--alter")
                    || !options.value("--entity-type").equals(Optional.of("brokers"))
                    || !options.value("--entity-name").equals(Optional.of(String.valueOf(brokerId)))
                    || !config.matches()) {
                throw new IllegalArgumentException(
                        "this action (expected: a change of advertised.listeners of broker " + brokerId + ")");
            }
            String named = options.value("--bootstrap-server").orElse("");
            if (call.broker(named).isEmpty()) {
                throw new IllegalArgumentException(
                        "--bootstrap-server " + named + " (expected: a listener of the container)");
            }
            advertise.accept(config.group(1));
            return Output.of("Completed updating config for broker " + brokerId + ".\n");
        };
    }
}
