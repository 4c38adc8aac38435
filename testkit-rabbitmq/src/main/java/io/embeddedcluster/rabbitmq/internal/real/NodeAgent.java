package io.embeddedcluster.rabbitmq.internal.real;

import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.engine.process.ProcessNodes;
import io.embeddedcluster.rabbitmq.internal.cluster.RabbitConfig;
import io.embeddedcluster.rabbitmq.internal.engine.QueueFacts;
import io.embeddedcluster.rabbitmq.internal.topology.Resource;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;
import io.embeddedcluster.rabbitmq.internal.wire.Text;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Asks the script {@code agent.erl} in one real node, past all faults. A node that is down, paused or booting does not answer.
 *
 * <p>Threading: any thread but an event loop.
 */
record NodeAgent(NodeSlot<RealNode> slot, int port) {

    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(10);

    /** Each queue of a large file needs an election. */
    private static final Duration CHANGE_LIMIT = Duration.ofMinutes(2);

    private static final String OK = "ok";
    private static final String REFUSED = "refused ";

    /** The flags of a declaration in which only {@code durable} is set. */
    private static final int DURABLE = 2;

    /**
     * The answer of one node about a queue.
     *
     * @param facts empty unless this node leads the queue
     */
    record Sighting(boolean isKnown, Optional<QueueFacts> facts) {}

    /** {@return what this node knows about a queue} */
    Optional<Sighting> queue(Resource name) {
        return ask(
                        "queue",
                        ANSWER_LIMIT,
                        out -> out.shortText(name.virtualHost()).shortText(name.name()))
                .map(answer -> new Sighting(
                        !answer.equals("unknown"),
                        Optional.of(answer).filter(text -> text.startsWith(OK)).map(NodeAgent::facts)));
    }

    /** The answer has four counts, the leader and the members. The only digits in the name of a node are its number. */
    private static QueueFacts facts(String answer) {
        List<Integer> numbers = Pattern.compile("\\d+")
                .matcher(answer)
                .results()
                .map(number -> Integer.parseInt(number.group()))
                .toList();
        return new QueueFacts(
                numbers.get(0),
                numbers.get(1),
                numbers.get(2),
                numbers.get(3),
                numbers.get(4),
                numbers.subList(5, numbers.size()));
    }

    /** {@return the durable queues without arguments and policies, and for each whether it is a quorum queue} */
    Map<Resource, Boolean> plainQueues() {
        return ask("plain", CHANGE_LIMIT, out -> {})
                .filter(answer -> answer.startsWith(OK))
                .orElseThrow(() -> new EngineException(slot.name() + " does not list its queues"))
                .lines()
                .skip(1)
                .map(line -> line.split(" ", -1))
                .collect(Collectors.toMap(
                        words -> Resource.queue(decoded(words[0]), decoded(words[1])),
                        words -> Boolean.valueOf(words[2])));
    }

    private static String decoded(String base64) {
        return Text.of(Base64.getDecoder().decode(base64));
    }

    /** {@return whether this node leads a queue} */
    boolean leads() {
        return ask("leads", ANSWER_LIMIT, out -> {}).equals(Optional.of("true"));
    }

    /** {@return how many queues this node knows; empty unless it sees this many nodes, and all its queues have a leader} */
    Optional<String> recoveredQueueCount(int nodeCount) {
        String prefix = nodeCount + " ";
        return ask("recovered", ANSWER_LIMIT, out -> {})
                .filter(answer -> answer.startsWith(prefix))
                .map(answer -> answer.substring(prefix.length()));
    }

    /** Lets the node look at the files of its alarms at once. A node that does not answer looks at them when it runs again. */
    void adjustAlarms() {
        ask("alarms", ANSWER_LIMIT, out -> {});
    }

    /**
     * Declares a durable queue.
     *
     * @throws IllegalArgumentException if the node refuses the queue
     */
    void declare(RabbitConfig config, ClientMethod.DeclareQueue queue) {
        change(
                "declare",
                "queue " + queue.queue(),
                out -> out.shortText(config.virtualHost())
                        .shortText(config.user())
                        .int16(0)
                        .shortText(queue.queue())
                        .octet(DURABLE)
                        .table(queue.arguments()));
    }

    /**
     * Imports a file that RabbitMQ has exported.
     *
     * @throws IllegalArgumentException if the node refuses the file
     */
    void importDefinitions(String json) {
        change("import", "definitions", out -> out.raw(StandardCharsets.UTF_8.encode(json)));
    }

    private void change(String verb, String subject, Consumer<FieldWriter> fields) {
        String answer = ask(verb, CHANGE_LIMIT, fields).orElse("no answer");
        if (answer.startsWith(REFUSED)) {
            throw new IllegalArgumentException(subject + ": " + answer.substring(REFUSED.length()));
        }
        if (!answer.equals(OK)) {
            throw new EngineException(slot.name() + " cannot " + verb + " the " + subject + ": " + answer);
        }
    }

    private Optional<String> ask(String verb, Duration limit, Consumer<FieldWriter> fields) {
        if (!ProcessNodes.isReady(slot)) {
            return Optional.empty();
        }
        ByteBuffer question = FieldWriter.bytesOf(
                out -> out.sized(packet -> fields.accept(packet.raw(StandardCharsets.UTF_8.encode(verb)))));
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(slot.address().getAddress(), port), (int) limit.toMillis());
            socket.setSoTimeout((int) limit.toMillis());
            socket.getOutputStream().write(question.array(), question.arrayOffset(), question.remaining());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            byte[] answer = new byte[in.readInt()];
            in.readFully(answer);
            return Optional.of(Text.of(answer).strip());
        } catch (IOException hasEnded) {
            return Optional.empty();
        }
    }
}
