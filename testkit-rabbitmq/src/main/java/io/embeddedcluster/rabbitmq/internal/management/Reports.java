package io.embeddedcluster.rabbitmq.internal.management;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.embeddedcluster.rabbitmq.internal.definitions.Json;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import io.embeddedcluster.rabbitmq.internal.topology.Resource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The {@link NodeReport} of each node that has answered. A node that is down, cut off or not ready counts as not running. */
final class Reports {

    /** The numbers that the leader of a queue has reported; {@code activeId} is 0 if the queue has no single active consumer. */
    record Leader(int node, int readyCount, int heldCount, int deadLetterCount, int consumerCount, long activeId) {}

    private final SortedMap<Integer, JsonObject> byNode = new TreeMap<>();

    /** Reads the answers of a survey, in which a node that is not ready has said nothing. */
    Reports(Map<Integer, String> answers) {
        answers.forEach((node, answer) -> {
            if (!answer.isEmpty()) {
                byNode.put(node, JsonParser.parseString(answer).getAsJsonObject());
            }
        });
    }

    List<Integer> runningNodes() {
        return List.copyOf(byNode.keySet());
    }

    private JsonObject of(int node) {
        return Objects.requireNonNull(byNode.get(node));
    }

    int port(int runningNode) {
        return of(runningNode).get("port").getAsInt();
    }

    List<String> alarms(int runningNode) {
        return of(runningNode).getAsJsonArray("alarms").asList().stream()
                .map(JsonElement::getAsString)
                .toList();
    }

    List<Integer> runningMembers(QueueDefinition queue) {
        return runningNodes().stream().filter(queue.members()::contains).toList();
    }

    /** {@return the leader; empty unless a majority of the members has answered, and no member knows a later term} */
    Optional<Leader> leader(QueueDefinition queue) {
        Map<Integer, JsonObject> members = new LinkedHashMap<>();
        byNode.forEach((node, report) -> Optional.ofNullable(
                        report.getAsJsonObject("queues").getAsJsonObject(Long.toString(queue.id())))
                .ifPresent(member -> members.put(node, member)));
        long term = members.values().stream()
                .mapToLong(member -> member.get("term").getAsLong())
                .max()
                .orElse(0);
        return members.entrySet().stream()
                .filter(each -> each.getValue().get("leads").getAsBoolean()
                        && each.getValue().get("term").getAsLong() == term
                        && 2 * members.size() > queue.members().size())
                .map(each -> leader(each.getKey(), each.getValue()))
                .findFirst();
    }

    private static Leader leader(int node, JsonObject member) {
        return new Leader(
                node,
                member.get("ready").getAsInt(),
                member.get("held").getAsInt(),
                member.get("dead").getAsInt(),
                member.get("consumers").getAsInt(),
                member.get("active").getAsLong());
    }

    /** Adds the numbers of the messages in some queues to an entry. A queue without a leader does not count. */
    JsonObject addTotals(JsonObject entry, List<QueueDefinition> queues) {
        List<Leader> leaders =
                queues.stream().flatMap(queue -> leader(queue).stream()).toList();
        long ready = leaders.stream().mapToLong(Leader::readyCount).sum();
        long held = leaders.stream().mapToLong(Leader::heldCount).sum();
        long dead = leaders.stream().mapToLong(Leader::deadLetterCount).sum();
        return leaders.isEmpty()
                ? entry
                : Json.add(
                        entry,
                        "messages",
                        ready + held + dead,
                        "messages_ready",
                        ready,
                        "messages_unacknowledged",
                        held);
    }

    private Stream<JsonObject> all(String kind) {
        return byNode.values().stream()
                .flatMap(report -> report.getAsJsonArray(kind).asList().stream())
                .map(JsonElement::getAsJsonObject);
    }

    private static JsonObject shown(JsonObject entry) {
        JsonObject copy = entry.deepCopy();
        copy.remove(NodeReport.ID);
        return copy;
    }

    Stream<JsonObject> connections() {
        return all("connections").map(Reports::shown);
    }

    /** {@return the name and the address of the connection that has an exclusive queue} */
    Optional<JsonObject> owner(QueueDefinition queue) {
        return all("connections")
                .filter(connection -> connection.get(NodeReport.ID).getAsLong() == queue.ownerId())
                .findFirst()
                .map(owner -> Json.object(
                        "name",
                        owner.get("name"),
                        "peer_host",
                        owner.get("peer_host"),
                        "peer_port",
                        owner.get("peer_port")));
    }

    Stream<JsonObject> channels() {
        return all("channels");
    }

    /** {@return the consumers of a queue} */
    List<JsonObject> consumers(QueueDefinition queue) {
        Resource name = queue.name();
        JsonObject wanted = Json.object("name", name.name(), "vhost", name.virtualHost());
        boolean hasSingleActive = queue.arguments().isTrue("x-single-active-consumer");
        return all("consumers")
                .filter(consumer -> consumer.get("queue").equals(wanted))
                .map(consumer -> {
                    boolean isActive = !hasSingleActive
                            || leader(queue)
                                    .filter(leader -> leader.activeId()
                                            == consumer.get(NodeReport.ID).getAsLong())
                                    .isPresent();
                    return Json.add(
                            shown(consumer),
                            "active",
                            isActive,
                            "activity_status",
                            !hasSingleActive ? "up" : isActive ? "single_active" : "waiting");
                })
                .toList();
    }
}
