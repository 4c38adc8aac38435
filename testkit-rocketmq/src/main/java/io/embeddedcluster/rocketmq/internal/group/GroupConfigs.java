package io.embeddedcluster.rocketmq.internal.group;

import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.broker.Copied;
import io.embeddedcluster.rocketmq.internal.broker.MetadataFile;
import io.embeddedcluster.rocketmq.internal.wire.Json;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The consumer groups that exist on a broker, with or without members. They are in a file, and not in the log. */
public final class GroupConfigs implements Copied {

    private static final Pattern NAME = Pattern.compile("[%|a-zA-Z0-9_-]+");
    private static final int LONGEST_NAME = 120;

    private final MetadataFile file;
    private final boolean createsGroups;
    private final SortedMap<String, GroupConfig> byName = new TreeMap<>();

    GroupConfigs(Broker broker) {
        this.file = broker.file("subscriptionGroup");
        this.createsGroups = broker.config().booleanValue("autoCreateSubscriptionGroup");
    }

    void recover() {
        file.read().ifPresent(this::load);
    }

    /** {@return the group, or null} A group with a valid name is created, if the settings allow this. */
    public @Nullable GroupConfig findOrCreate(String name) {
        if (createsGroups && !exists(name) && complaintAbout(name).isEmpty()) {
            put(GroupConfig.of(name));
        }
        return byName.get(name);
    }

    /** {@return whether the group exists} */
    public boolean exists(String name) {
        return byName.containsKey(name);
    }

    static Optional<String> complaintAbout(String name) {
        if (name.isBlank()) {
            return Optional.of("The specified group is blank.");
        }
        String start = "The specified group: " + name;
        if (!NAME.matcher(name).matches()) {
            return Optional.of(start + ", contains illegal characters, allowing only ^" + NAME + "$");
        }
        return name.length() <= LONGEST_NAME
                ? Optional.empty()
                : Optional.of(start + ", is longer than group max length: " + LONGEST_NAME);
    }

    void put(GroupConfig group) {
        byName.put(group.groupName(), group);
        file.write(snapshot());
    }

    void remove(String name) {
        byName.remove(name);
        file.write(snapshot());
    }

    @Override
    public ByteBuffer snapshot() {
        return Json.write(Map.of("groups", List.copyOf(byName.values())));
    }

    @Override
    public void restore(ByteBuffer snapshot) {
        if (!snapshot.equals(snapshot())) {
            load(snapshot);
            file.write(snapshot);
        }
    }

    private void load(ByteBuffer snapshot) {
        byName.clear();
        Json.read(snapshot).objects("groups").stream()
                .map(GroupConfig::of)
                .forEach(group -> byName.put(group.groupName(), group));
    }
}
