package io.embeddedcluster.rocketmq.internal.store;

import java.util.LinkedHashMap;
import java.util.Map;

/** The names of the properties that a broker uses, and the text in which properties travel. */
public final class MessageProperties {

    /** The id that the application sees. It stays the same in retries and duplicates. */
    public static final String UNIQUE_KEY = "UNIQ_KEY";

    /** The one tag of a message. */
    public static final String TAG = "TAGS";

    /** The topic that a delayed message or a half message goes to. */
    public static final String REAL_TOPIC = "REAL_TOPIC";

    /** The queue that a delayed message or a half message goes to. */
    public static final String REAL_QUEUE_ID = "REAL_QID";

    /** The topic from which a retry or a dead letter came. */
    public static final String RETRY_TOPIC = "RETRY_TOPIC";

    /** If this is {@code false}, the broker waits neither for its disk nor for its slaves. */
    public static final String WAIT = "WAIT";

    /** The level of a delay, from 1. */
    public static final String DELAY_LEVEL = "DELAY";

    private static final char AFTER_NAME = 1;
    private static final char AFTER_VALUE = 2;

    private MessageProperties() {}

    /** {@return the properties in the text} As in RocketMQ, a property without a name or without a value does not count. */
    public static Map<String, String> parse(String text) {
        Map<String, String> properties = new LinkedHashMap<>();
        int start = 0;
        while (start < text.length()) {
            int found = text.indexOf(AFTER_VALUE, start);
            int end = found < 0 ? text.length() : found;
            String pair = text.substring(start, end);
            int middle = pair.indexOf(AFTER_NAME);
            if (middle > 0 && middle < pair.length() - 1) {
                properties.put(pair.substring(0, middle), pair.substring(middle + 1));
            }
            start = end + 1;
        }
        return properties;
    }

    /** {@return the text for the properties} */
    public static String format(Map<String, String> properties) {
        StringBuilder text = new StringBuilder(256);
        properties.forEach((name, value) ->
                text.append(name).append(AFTER_NAME).append(value).append(AFTER_VALUE));
        return text.toString();
    }
}
