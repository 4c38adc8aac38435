package io.embeddedcluster.rocketmq.internal.broker;

import io.embeddedcluster.rocketmq.internal.store.SystemTopics;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A topic within one group of brokers.
 *
 * @param perm the sum of {@link #READ}, {@link #WRITE} and {@link #INHERIT}, as far as they apply
 */
public record TopicConfig(
        String name, int readQueueCount, int writeQueueCount, int perm, Map<String, String> attributes) {

    /** Consumers may read the topic. */
    public static final int READ = 4;

    /** Routes offer the topic to producers. */
    public static final int WRITE = 2;

    /** A send may create a topic like this one. */
    public static final int INHERIT = 1;

    private static final Pattern NAME = Pattern.compile("[%|a-zA-Z0-9_-]+");

    public TopicConfig {
        attributes = Collections.unmodifiableMap(new TreeMap<>(attributes));
    }

    /** Makes a topic without attributes. */
    public TopicConfig(String name, int readQueueCount, int writeQueueCount, int perm) {
        this(name, readQueueCount, writeQueueCount, perm, Map.of());
    }

    /** {@return a topic that clients may read and write} */
    public static TopicConfig of(String name, int queueCount) {
        return new TopicConfig(name, queueCount, queueCount, READ | WRITE);
    }

    /** {@return RocketMQ's complaint about the name of a topic, if it has one} */
    public static Optional<String> complaintAbout(String name) {
        if (name.isBlank()) {
            return Optional.of("The specified topic is blank.");
        }
        if (!NAME.matcher(name).matches()) {
            return Optional.of(
                    "The specified topic: " + name + ", contains illegal characters, allowing only ^" + NAME + "$");
        }
        if (SystemTopics.isOfGroup(name)) {
            return name.length() <= 255
                    ? Optional.empty()
                    : Optional.of("The specified topic is DLQ or Retry topic: " + name
                            + ", and it's longer than topic max length: 255");
        }
        return name.length() <= 127
                ? Optional.empty()
                : Optional.of("The specified topic: " + name + ", is longer than topic max length: 127");
    }

    /** {@return whether the topic has this permission} */
    public boolean permits(int permission) {
        return (perm & permission) != 0;
    }

    /** {@return this topic as RocketMQ prints it in a refusal} */
    public String describe() {
        String letters = (permits(READ) ? "R" : "-") + (permits(WRITE) ? "W" : "-") + (permits(INHERIT) ? "X" : "-");
        return "TopicConfig [topicName=" + name + ", readQueueNums=" + readQueueCount + ", writeQueueNums="
                + writeQueueCount + ", perm=" + letters
                + ", topicFilterType=SINGLE_TAG, topicSysFlag=0, order=false, attributes=" + attributes + "]";
    }
}
