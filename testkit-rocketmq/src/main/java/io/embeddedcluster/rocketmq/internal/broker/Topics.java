package io.embeddedcluster.rocketmq.internal.broker;

import io.embeddedcluster.rocketmq.internal.config.NodeSetup;
import io.embeddedcluster.rocketmq.internal.store.MessageProperties;
import io.embeddedcluster.rocketmq.internal.store.SystemTopics;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The topics of one broker. They are in a file, and not in the log. A broker with an empty disk begins with the declared topics. */
public final class Topics implements Copied {

    private final MetadataFile file;
    private final SortedMap<String, TopicConfig> byName = new TreeMap<>();
    private final List<Runnable> listeners = new ArrayList<>();

    Topics(MetadataFile file) {
        this.file = file;
    }

    // Reference rocketmq#brokers-and-routes: the topics of a new broker | include about ten system topics | are
    // `TBW102` (for automatic topic creation), the topic for replies, and the topics that your test declares
    void recover(NodeSetup setup) {
        file.read().ifPresentOrElse(this::load, () -> {
            byName.put(SystemTopics.REPLIES, TopicConfig.of(SystemTopics.REPLIES, 1));
            setup.topics().forEach((name, queueCount) -> byName.put(name, TopicConfig.of(name, queueCount)));
            if (setup.config().booleanValue("autoCreateTopicEnable")) {
                int count = setup.config().intValue("defaultTopicQueueNums");
                int perm = TopicConfig.READ | TopicConfig.WRITE | TopicConfig.INHERIT;
                byName.put(SystemTopics.AUTO_CREATE, new TopicConfig(SystemTopics.AUTO_CREATE, count, count, perm));
            }
        });
    }

    /** {@return the topic of this name, or null} */
    public @Nullable TopicConfig find(String name) {
        return byName.get(name);
    }

    /** {@return all topics, sorted by name} */
    public List<TopicConfig> all() {
        return List.copyOf(byName.values());
    }

    /** Creates or changes a topic. Its name must be valid. */
    public void put(TopicConfig topic) {
        if (!topic.equals(byName.put(topic.name(), topic))) {
            changed();
        }
    }

    /** {@return the topic of this name} If it does not exist, it is created with one queue, as the topics of a consumer group are. */
    public TopicConfig findOrCreate(String name) {
        TopicConfig topic = byName.getOrDefault(name, TopicConfig.of(name, 1));
        put(topic);
        return topic;
    }

    /** Removes a topic, if it exists. */
    public void remove(String name) {
        if (byName.remove(name) != null) {
            changed();
        }
    }

    /** Runs the listener after each change. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    private void changed() {
        file.write(snapshot());
        listeners.forEach(Runnable::run);
    }

    @Override
    public ByteBuffer snapshot() {
        return StandardCharsets.UTF_8.encode(byName.values().stream()
                .map(topic -> topic.name() + " " + topic.readQueueCount() + " " + topic.writeQueueCount() + " "
                        + topic.perm() + " " + MessageProperties.format(topic.attributes()))
                .collect(Collectors.joining("\n")));
    }

    @Override
    public void restore(ByteBuffer snapshot) {
        if (!snapshot.equals(snapshot())) {
            load(snapshot);
            changed();
        }
    }

    private void load(ByteBuffer snapshot) {
        byName.clear();
        StandardCharsets.UTF_8
                .decode(snapshot.duplicate())
                .toString()
                .lines()
                .map(line -> line.split(" ", -1))
                .forEach(words -> byName.put(
                        words[0],
                        new TopicConfig(
                                words[0],
                                Integer.parseInt(words[1]),
                                Integer.parseInt(words[2]),
                                Integer.parseInt(words[3]),
                                MessageProperties.parse(words[4]))));
    }
}
