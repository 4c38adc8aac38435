package io.embeddedcluster.parity.fuzz;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/**
 * The present state of both servers during a story, so that requests can find something.
 *
 * <p>The story creates topics and places their replicas, so that both servers have the same leaders. It writes and reads records there. For
 * topics that random requests create, each server places the replicas itself. For these topics, only the facts that do not depend on the
 * placement are compared.
 */
final class World {

    /** The topic with followers whose replicas the story places. */
    static final String REPLICATED = "both";

    /** The topics whose replicas the story places. For each partition, the leader comes first. */
    static final Map<String, List<List<Integer>>> PLACED = placed();

    private static final Uuid NO_SUCH_ID = new Uuid(4711, 4711);

    private final String prefix;
    private final Map<String, Alias> topics = new TreeMap<>();
    private final List<Alias> deletedIds = new ArrayList<>();
    private final Map<Integer, Map<Alias, Integer>> sessions = new HashMap<>();
    private final Map<String, Long> startOffsets = new HashMap<>();
    private final Callers members = new Callers("");
    private final Callers producers = new Callers(-1L);

    private final Map<List<Object>, ShareDeliveryApis.Session> shareSessions = new HashMap<>();

    World(long seed) {
        this.prefix = "s" + seed + "-";
    }

    private static Map<String, List<List<Integer>>> placed() {
        Map<String, List<List<Integer>>> placed = new LinkedHashMap<>();
        placed.put("home", List.of(List.of(1), List.of(2)));
        placed.put(REPLICATED, List.of(List.of(1, 2), List.of(2, 1)));
        placed.put("strict", List.of(List.of(1)));
        placed.put("doomed", List.of(List.of(1)));
        return placed;
    }

    /** {@return the full name of a topic of this story} */
    String name(String suffix) {
        return prefix + suffix;
    }

    /** {@return whether a topic belongs to this story; topics of a failed story may still exist} */
    boolean isOfThisStory(Object name) {
        return name instanceof String text && text.startsWith(prefix);
    }

    /** {@return whether each server has placed the replicas of this topic itself} */
    boolean isPlacedByServer(Object name) {
        return name instanceof String text && PLACED.keySet().stream().noneMatch(each -> text.equals(name(each)));
    }

    /** {@return the name of a topic, which usually exists} */
    static Object drawTopic(Scene scene) {
        Dice dice = scene.dice();
        World world = scene.world();
        if (dice.isOneIn(12)) {
            return dice.oneOf(List.of(world.name("none"), "", "a b"));
        }
        return world.name(dice.oneOf(List.copyOf(PLACED.keySet())));
    }

    /** {@return the id of a topic, which usually exists} */
    static Object drawTopicId(Scene scene) {
        Dice dice = scene.dice();
        World world = scene.world();
        if (dice.isOneIn(12)) {
            return NO_SUCH_ID;
        }
        if (!world.deletedIds.isEmpty() && dice.isOneIn(12)) {
            return dice.oneOf(world.deletedIds);
        }
        Object id = world.topics.get(world.name(dice.oneOf(List.copyOf(PLACED.keySet()))));
        return id == null ? NO_SUCH_ID : id;
    }

    /** {@return the replicas on a broker that this story has placed: partition numbers, by topic} */
    Map<String, List<Integer>> replicasOn(int broker) {
        Map<String, List<Integer>> replicas = new TreeMap<>();
        PLACED.forEach((suffix, partitions) -> {
            if (topics.containsKey(name(suffix))) {
                replicas.put(
                        name(suffix),
                        IntStream.range(0, partitions.size())
                                .filter(each -> partitions.get(each).contains(broker))
                                .boxed()
                                .toList());
            }
        });
        return replicas;
    }

    /** {@return the existing topics with their ids} */
    Map<String, Alias> topics() {
        return topics;
    }

    void created(String name, Alias id) {
        topics.put(name, id);
    }

    void deleted(String name) {
        Alias id = topics.remove(name);
        if (id != null) {
            deletedIds.add(id);
        }
    }

    /** Stores that records before this offset were deleted. */
    void deletedBefore(long offset, Object topic, int partition) {
        startOffsets.put(topic + "-" + partition, offset);
    }

    /** {@return the log start offset of a partition} */
    long startOffset(Object topic, int partition) {
        return startOffsets.getOrDefault(topic + "-" + partition, 0L);
    }

    /** {@return the open fetch sessions with this broker, each with its next epoch} */
    Map<Alias, Integer> sessions(int broker) {
        return sessions.computeIfAbsent(broker, _ -> new LinkedHashMap<>());
    }

    /** {@return the share session of a member with a broker} */
    ShareDeliveryApis.Session shareSession(int broker, Object group, Object member) {
        return shareSessions.computeIfAbsent(
                Arrays.asList(broker, group, member), _ -> new ShareDeliveryApis.Session());
    }

    /** {@return the member of each group} */
    Callers members() {
        return members;
    }

    /** {@return the producer of each transactional id} */
    Callers producers() {
        return producers;
    }

    @Override
    public String toString() {
        return "story " + prefix;
    }
}
