package io.embeddedcluster.internal.history;

import io.embeddedcluster.internal.config.JvmSettings;
import java.util.Map;

/** The setting that switches the history on for all clusters of a run, of every system. */
public final class HistorySetting {

    /** The name of the setting. */
    public static final String NAME = "embeddedcluster.history";

    private HistorySetting() {}

    /**
     * Returns whether all clusters record their history.
     *
     * @param settings if they lack the setting, {@link JvmSettings} decides
     * @throws IllegalArgumentException if the setting is neither true nor false
     */
    public static boolean isOn(Map<String, String> settings) {
        String value = JvmSettings.value(NAME, settings).orElse("false");
        if (!value.equals("true") && !value.equals("false")) {
            throw new IllegalArgumentException(NAME + ": \"" + value + "\" (expected: true or false)");
        }
        return value.equals("true");
    }

    /**
     * Refuses a question that needs a history. An empty answer would look like a good result.
     *
     * @throws IllegalStateException if the nodes do not record
     */
    public static void requireOn(boolean isRecording) {
        if (!isRecording) {
            throw new IllegalStateException("the nodes record no history (expected: history = true)");
        }
    }
}
