package io.embeddedcluster.rocketmq.internal.controller;

import io.embeddedcluster.internal.host.NodeName;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The controller's record of one group.
 *
 * @param master null if no broker can be elected
 * @param masterRun the run of the master that was elected; after a restart, the broker needs a new election
 * @param epoch rises with each election, from 1 on
 * @param version rises with each change
 * @param isUnclean whether the last election has ignored the sync set
 * @param syncSet the brokers that the controller may elect
 */
public record GroupState(
        @Nullable NodeName master, long masterRun, int epoch, long version, boolean isUnclean, List<NodeName> syncSet) {

    /** A group before its first election. */
    public static final GroupState NEW = new GroupState(null, 0, 0, 0, false, List.of());

    public GroupState {
        syncSet = List.copyOf(syncSet);
    }

    /** {@return the state of a text from {@link #encode}} */
    public static GroupState decode(String text) {
        List<String> words = List.of(text.split(" ", -1));
        return new GroupState(
                words.get(0).isEmpty() ? null : new NodeName(words.get(0)),
                Long.parseLong(words.get(1)),
                Integer.parseInt(words.get(2)),
                Long.parseLong(words.get(3)),
                Boolean.parseBoolean(words.get(4)),
                names(words.get(5)));
    }

    /** {@return this state as one line} */
    public String encode() {
        return Objects.toString(master, "") + " " + masterRun + " " + epoch + " " + version + " " + isUnclean + " "
                + word(syncSet);
    }

    static List<NodeName> names(String word) {
        return word.isEmpty()
                ? List.of()
                : Arrays.stream(word.split(",")).map(NodeName::new).toList();
    }

    static String word(List<NodeName> names) {
        return names.stream().map(NodeName::value).collect(Collectors.joining(","));
    }

    GroupState withSyncSet(List<NodeName> brokers) {
        return new GroupState(master, masterRun, epoch, version + 1, isUnclean, brokers);
    }

    GroupState withoutMaster() {
        return new GroupState(null, 0, epoch, version + 1, isUnclean, syncSet);
    }
}
