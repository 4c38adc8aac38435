package io.embeddedcluster.rabbitmq.oracle;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs one {@link Script} on one server, round by round. */
final class Conversation implements AutoCloseable {
    private static final Pattern CHOSEN_NAME =
            Pattern.compile("amq\\.(?:(gen|ctag)-[\\w-]{22}|rabbitmq\\.(reply)-to\\.[\\w.+/=-]+)");
    private static final int MOST_PART_BYTES = 131_064;

    /** A dead letter can be on its way while no number shows it, so one quiet look is not enough. */
    private static final int QUIET_LOOKS = 2;

    /** The answers of one round, by connection, and the numbers of the queues after it. */
    record Outcome(Map<String, List<String>> answers, List<String> counts) {
        List<String> lines() {
            return Stream.concat(answers.values().stream().flatMap(List::stream), counts.stream())
                    .toList();
        }
    }

    private final Server server;
    private final String namePrefix;
    private final Map<String, RawConnection> connections = new TreeMap<>();
    private final Map<String, String> chosenNames = new TreeMap<>();
    private final List<String> otherAnswers = new ArrayList<>();
    private Observer observer;

    Conversation(Server server, String namePrefix) {
        this.server = server;
        this.namePrefix = namePrefix;
        this.observer = new Observer(server.address(), "/");
    }

    /**
     * Runs one round. Our node serves all requests for a queue in their order, so a look at its queues is a barrier. RabbitMQ has no
     * such barrier. So its round ends when RabbitMQ has done as much as our node; if it does more, a later round differs.
     *
     * @param ours the outcome of this round on our node; null to wait only for barriers
     */
    Outcome run(String round, @Nullable Outcome ours) {
        for (String step : round.replace("$", namePrefix).split(" & ", -1)) {
            run(Script.Step.of(step));
        }
        connections.values().forEach(RawConnection::flush);
        if (ours != null) {
            connections.forEach((name, connection) -> connection.readUntil(() -> connection.has("close")
                    || !connection.isUsable()
                    || connection.events.size()
                            >= ours.answers().getOrDefault(name, List.of()).size()));
        }
        Outcome[] last = {look()};
        if (ours != null && !ours.equals(last[0])) {
            Observer.poll(() -> {
                last[0] = look();
                return ours.equals(last[0]) || !ours.lines().containsAll(answerLines(last[0]));
            });
        }
        for (int quietCount = 0; ours == null && quietCount < QUIET_LOOKS; ) {
            Outcome next = look();
            quietCount = next.equals(last[0]) ? quietCount + 1 : 0;
            last[0] = next;
        }
        connections.values().forEach(connection -> connection.events.clear());
        otherAnswers.clear();
        return last[0];
    }

    private static List<String> answerLines(Outcome outcome) {
        return new Outcome(outcome.answers(), List.of()).lines();
    }

    private Outcome look() {
        Map<String, List<String>> answers = new TreeMap<>(Map.of("other", List.copyOf(otherAnswers)));
        connections.forEach((name, connection) -> {
            connection.barrier();
            answers.put(
                    name,
                    connection.events.stream()
                            .sorted(Comparator.comparingInt(RawConnection.Event::channel)
                                    .thenComparingLong(Conversation::rank))
                            .map(event -> name + event.channel() + " " + general(String.join(" ", event.words())))
                            .toList());
            connection.events.stream()
                    .filter(event -> event.name().equals("queue-ok")
                            && !event.words().get(1).contains("reply-to"))
                    .forEach(event -> observer.watch(event.words().get(1)));
        });
        return new Outcome(
                answers,
                observer.counts().stream().map(Conversation::withoutChosenNames).toList());
    }

    /** The answers of a channel keep their order, and so do the events of its consumers. Confirms have no order. */
    private static long rank(RawConnection.Event event) {
        return switch (event.name()) {
            case "consume-ok", "deliver", "cancel", "cancel-ok" -> 1;
            case "ack", "nack" -> 1 + Long.parseLong(event.words().get(1));
            default -> 0;
        };
    }

    private String general(String line) {
        CHOSEN_NAME
                .matcher(line)
                .results()
                .forEach(hit -> chosenNames.put(withoutChosenNames(hit.group()), hit.group()));
        // Two handlers of RabbitMQ race to close the connections of a deleted virtual host.
        return withoutChosenNames(line).replaceFirst("(FORCED - vhost '.*' is) deleted", "$1 down");
    }

    private static String withoutChosenNames(String line) {
        return CHOSEN_NAME.matcher(line).replaceAll(hit -> "@" + (hit.group(1) == null ? hit.group(2) : hit.group(1)));
    }

    private void run(Script.Step step) {
        List<String> words = step.arguments().stream()
                .map(word -> chosenNames.getOrDefault(word, word))
                .toList();
        switch (step.verb()) {
            case "socket" -> connect(step).write(Bytes.text(words.isEmpty() ? "AMQP%00%00%09%01" : words.get(0)));
            case "connect" -> connect(step).logIn(words.get(0), words.get(1), words.get(2));
            case "drop" -> connections.remove(step.connection()).close();
            case "await" -> await(connections.get(step.connection()), words.get(0));
            case "await-count" -> flushed(() -> observer.awaitCount(words.get(0), words.get(1)));
            case "await-gone" -> flushed(() -> observer.awaitEnd(words.get(0)));
            case "purge-all" -> observer.purge().forEach(line -> otherAnswers.add(withoutChosenNames(line)));
            case "observe" -> {
                observer.close();
                observer = new Observer(server.address(), words.get(0));
            }
            case "PUT", "DELETE" ->
                otherAnswers.add("http " + server.http(step.verb(), words.get(0), Requests.table(words)));
            default -> send(step, words);
        }
    }

    private static void await(RawConnection connection, String event) {
        connection.readUntil(() -> connection.has(event));
    }

    private void flushed(Runnable wait) {
        connections.values().forEach(RawConnection::barrier);
        wait.run();
    }

    private RawConnection connect(Script.Step step) {
        RawConnection connection = new RawConnection(server.address());
        RawConnection old = connections.put(step.connection(), connection);
        if (old != null) {
            old.close();
        }
        return connection;
    }

    private void send(Script.Step step, List<String> given) {
        RawConnection connection = connections.get(step.connection());
        if (connection == null || !connection.isUsable()) {
            connection = connect(step);
            connection.logIn("/", "guest", "guest");
        }
        RawConnection.Channel channel =
                step.opensChannel() ? connection.channel(step.channel()) : new RawConnection.Channel();
        List<String> words = new ArrayList<>(given);
        if (!words.isEmpty() && words.get(0).matches("@\\d+")) {
            if (channel.unacked.isEmpty()) {
                return;
            }
            long tag = List.copyOf(channel.unacked)
                    .get(Integer.parseInt(words.get(0).substring(1)) % channel.unacked.size());
            channel.unacked
                    .subSet(words.contains("multiple") ? 0 : tag, true, tag, true)
                    .clear();
            words.set(0, Long.toString(tag));
        }
        new Sender(connection, step.channel(), channel).send(step.verb(), words);
    }

    @Override
    public void close() {
        connections.values().forEach(RawConnection::close);
        observer.close();
    }

    private record Sender(RawConnection connection, int number, RawConnection.Channel channel) {
        void send(String verb, List<String> words) {
            String table = Requests.table(words);
            List<String> plain = new ArrayList<>(words);
            plain.remove(table);
            switch (verb) {
                case "classic", "quorum" -> {
                    plain.add("durable");
                    plain.add("{x-queue-type=" + verb + (table.equals("{}") ? "}" : "," + table.substring(1)));
                    method("queue", plain);
                }
                case "publish" -> publish(plain, table);
                // Messages for one queue. They have confirms, because RabbitMQ lets a later request overtake a message.
                case "send" -> {
                    if (!channel.hasConfirms) {
                        method("confirm", List.of());
                    }
                    plain.stream().skip(1).forEach(body -> publish(List.of("''", plain.get(0), body), table));
                }
                case "header" ->
                    connection.frame(
                            RawConnection.HEADER, number, Requests.header(Integer.parseInt(plain.get(0)), table));
                case "frame" -> connection.frame(Integer.parseInt(words.get(0)), number, Bytes.text(words.get(1)));
                case "bytes" -> connection.write(Bytes.text(words.get(0)));
                default -> method(verb, words);
            }
        }

        private void method(String verb, List<String> words) {
            connection.frame(RawConnection.METHOD, number, Requests.method(verb, words));
            channel.hasConfirms |= verb.equals("confirm");
            channel.isClosing |= verb.equals("close");
            if (verb.startsWith("recover")) {
                channel.unacked.clear();
            }
        }

        /** @param words the exchange, the key, the body, and the flags */
        private void publish(List<String> words, String properties) {
            List<String> fields = new ArrayList<>(words);
            String body = Bytes.text(fields.remove(2));
            method("publish-method", fields);
            connection.frame(RawConnection.HEADER, number, Requests.header(body.length(), properties));
            for (int from = 0; from < body.length(); from += MOST_PART_BYTES) {
                connection.frame(
                        RawConnection.BODY,
                        number,
                        body.substring(from, Math.min(body.length(), from + MOST_PART_BYTES)));
            }
            if (channel.hasConfirms) {
                channel.unconfirmed.add(++channel.publishedCount);
            }
        }
    }
}
