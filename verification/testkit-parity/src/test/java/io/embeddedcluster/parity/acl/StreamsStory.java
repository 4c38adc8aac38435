package io.embeddedcluster.parity.acl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;

/**
 * A story of {@code streams-groups.txt}, which explains its steps. Our broker must answer each step as a real broker does, in all fields
 * and with the same messages.
 *
 * @param name the id of the group, and the prefix of its topics
 */
record StreamsStory(String name, List<String> steps) {
    private static final String JOIN =
            "memberEpoch:0,rebalanceTimeoutMs:900000,activeTasks:[],standbyTasks:[],warmupTasks:[]";

    /** The configs of each group, because the defaults of our brokers are shorter. */
    private static final String CONFIGS =
            "streams.heartbeat.interval.ms=5000 streams.initial.rebalance.delay.ms=0 streams.assignment.interval.ms=0";

    static List<StreamsStory> all() throws IOException {
        try (InputStream file = StreamsStory.class.getResourceAsStream("streams-groups.txt")) {
            String text = new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("\n    ", "")
                    .replaceAll("(?m)^#.*\n", "");
            return Stream.of(text.strip().split("\n\n"))
                    .map(story -> story.lines().toList())
                    .map(lines -> new StreamsStory(lines.get(0), lines.subList(1, lines.size())))
                    .toList();
        }
    }

    void compare(GuardedServer ours, GuardedServer real) throws Exception {
        List<String> ourAnswers = tell(ours);
        List<String> realAnswers = tell(real);
        for (int i = 0; i < steps.size(); i++) {
            assertThat(ourAnswers.get(i)).as("step %d: %s", i + 1, steps.get(i)).isEqualTo(realAnswers.get(i));
        }
    }

    private List<String> tell(GuardedServer server) throws Exception {
        server.admin().listConsumerGroupOffsets(name).all().get(); // waits for the coordinator
        List<String> answers = new ArrayList<>();
        try (Socket socket = server.logIn(GuardedServer.ADMIN)) {
            Telling telling = new Telling(name, server, socket);
            telling.prepare("config", CONFIGS);
            for (String step : steps) {
                String[] words = (step.replace("$", name) + "  ").split(" ", 3);
                answers.add(telling.take(words[0], words[1], words[2].strip()));
            }
        }
        return answers;
    }

    @Override
    public String toString() {
        return name;
    }

    /** One story on one server. It remembers what each member was told. */
    private static final class Telling {
        private final String groupId;
        private final GuardedServer server;
        private final Socket socket;
        private final Map<String, Object> epochs = new TreeMap<>();
        private final Map<String, String> tasks = new TreeMap<>();
        private String topology = "";

        Telling(String groupId, GuardedServer server, Socket socket) {
            this.groupId = groupId;
            this.server = server;
            this.socket = socket;
        }

        String take(String first, String second, String fields) throws Exception {
            return switch (first) {
                case "topology" -> {
                    topology = "topology:{" + second + "}";
                    yield "done";
                }
                case "config", "topic", "grow", "delete", "await" -> prepare(first, (second + " " + fields).strip());
                case "describe" -> text(ask(ApiKeys.STREAMS_GROUP_DESCRIBE, 1, "groupIds:[" + groupId + "]" + second));
                case "a", "b", "c" -> heartbeat(first, second, fields.isEmpty() ? "" : "," + fields);
                default -> text(ask(ApiKeys.valueOf(first), Integer.parseInt(second), fields));
            };
        }

        private String heartbeat(String member, String verb, String more) throws IOException {
            String fields = switch (verb) {
                case "joins" -> JOIN + ",processId:" + member + "," + topology;
                case "reports" ->
                    "memberEpoch:" + epochs.getOrDefault(member, 1) + ","
                            + tasks.getOrDefault(member, "activeTasks:null");
                default -> "memberEpoch:" + epochs.getOrDefault(member, 1);
            };
            Struct answer = ask(
                    ApiKeys.STREAMS_GROUP_HEARTBEAT,
                    1,
                    "groupId:" + groupId + ",memberId:" + member + "," + fields + more);
            if (answer.getShort("error_code") == 0) {
                epochs.put(member, answer.get("member_epoch"));
            }
            if (answer.get("active_tasks") != null) {
                tasks.put(
                        member,
                        ("warmupTasks:[],activeTasks:" + text(answer.get("active_tasks")) + ",standbyTasks:"
                                        + text(answer.get("standby_tasks")))
                                .replace("subtopology_id", "subtopologyId"));
            }
            // A real broker learns only later why it could not create a topic.
            return text(answer).replaceAll("; Creation failed: [^}]*", "");
        }

        private Struct ask(ApiKeys api, int version, String fields) throws IOException {
            return GuardedServer.exchange(socket, "client", api, version, RequestText.parse(api, fields));
        }

        String prepare(String what, String arguments) throws Exception {
            String[] words = arguments.split(" ", -1);
            switch (what) {
                case "topic" ->
                    server.admin()
                            .createTopics(List.of(new NewTopic(words[0], Integer.parseInt(words[1]), (short) 1)))
                            .all()
                            .get();
                case "grow" ->
                    server.admin()
                            .createPartitions(Map.of(words[0], NewPartitions.increaseTo(Integer.parseInt(words[1]))))
                            .all()
                            .get();
                case "delete" ->
                    server.admin().deleteTopics(List.of(words)).all().get();
                case "await" ->
                    GuardedServer.await(
                            "the topics " + arguments,
                            () -> server.admin().listTopics().names().get().containsAll(List.of(words)));
                default ->
                    server.admin()
                            .incrementalAlterConfigs(Map.of(
                                    new ConfigResource(ConfigResource.Type.GROUP, groupId),
                                    Stream.of(words)
                                            .map(word -> word.split("=", 2))
                                            .map(pair -> new AlterConfigOp(
                                                    new ConfigEntry(pair[0], pair[1]), AlterConfigOp.OpType.SET))
                                            .toList()))
                            .all()
                            .get();
            }
            server.catchUp();
            return "done";
        }

        /** Writes a value with all its fields. Lists are sorted, except the statuses. */
        private static String text(Object value) {
            if (value instanceof Object[] list) {
                Stream<String> elements = Stream.of(list).map(Telling::text);
                return (list.length > 0 && list[0] instanceof Struct first && first.hasField("status_code")
                                ? elements
                                : elements.sorted())
                        .toList()
                        .toString();
            }
            if (!(value instanceof Struct struct)) {
                return String.valueOf(value);
            }
            StringJoiner text = new StringJoiner(", ", "{", "}");
            for (BoundField field : struct.schema().fields()) {
                if (!(field.def.type instanceof TaggedFields)) {
                    text.add(field.def.name + ":" + text(struct.get(field)));
                }
            }
            return text.toString();
        }
    }
}
