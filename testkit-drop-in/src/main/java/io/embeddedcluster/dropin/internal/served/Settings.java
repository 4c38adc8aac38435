package io.embeddedcluster.dropin.internal.served;

import io.embeddedcluster.internal.junit.ConfigurationParameters;
import io.embeddedcluster.internal.junit.UndeclaredRun;
import io.embeddedcluster.internal.junit.platform.PlatformFile;
import java.util.Optional;

/** The settings that concern this module. */
public final class Settings {
    /** How a user gets the real servers back. */
    public static final String SWITCH_OFF = "-D" + ConfigurationParameters.DROP_IN + "=false";

    private static final String BROKERS = "embeddedcluster.brokers";
    private static final int EXPLORED_BROKERS = 3;

    private Settings() {}

    /**
     * Returns whether this module serves anything.
     *
     * @throws IllegalArgumentException if the setting is wrong
     */
    public static boolean isOn() {
        return PlatformFile.isOn(ConfigurationParameters.DROP_IN);
    }

    /** {@return whether the database of a container gets a link} */
    public static boolean linksDatabases() {
        return PlatformFile.isOn(ConfigurationParameters.SQL_LINKS);
    }

    /** {@return the seed for a new cluster; 0 for any seed} */
    public static long seed() {
        return UndeclaredRun.current()
                .map(UndeclaredRun::seed)
                .filter(seed -> seed != 0)
                .orElseGet(() -> number("embeddedcluster.seed").orElse(0L));
    }

    /** {@return how many Kafka brokers stand for one broker} An exploration needs three, so that leaders can fail. */
    public static int brokersForOne() {
        return number(BROKERS).map(Math::toIntExact).orElseGet(() -> {
            Optional<UndeclaredRun> explored = UndeclaredRun.current().filter(run -> !run.keepsClusters());
            explored.ifPresent(run -> run.needSetting(BROKERS + "=" + EXPLORED_BROKERS));
            return explored.isPresent() ? EXPLORED_BROKERS : 1;
        });
    }

    private static Optional<Long> number(String name) {
        return PlatformFile.setting(name).map(value -> {
            if (!value.matches("-?\\d{1,19}")) {
                throw new IllegalArgumentException(name + ": \"" + value + "\" (expected: a number)");
            }
            return Long.valueOf(value);
        });
    }

    /** {@return whether the project has a class} */
    public static boolean has(String className) {
        return Settings.class.getClassLoader().getResource(className.replace('.', '/') + ".class") != null;
    }

    /** {@return the failure if a release of a library has other classes or fields than this module knows} */
    public static IllegalStateException misfit(String library, Throwable cause) {
        return new IllegalStateException(
                "testkit-drop-in does not fit this release of " + library + ": " + cause
                        + " (expected: a newer testkit, or " + SWITCH_OFF + ")",
                cause);
    }
}
