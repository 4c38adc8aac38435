package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Compares a first use with its floor: the same client in a new JVM, whose servers are warm and run in another process. No testkit can be faster. */
final class Floor implements Measurement {

    private static final int WARM_UP_COUNT = 5;
    private static final int JVM_COUNT = 3;

    private static List<FirstUse> firstUses(Peer peer) {
        if (peer.size().hasBrokers()) {
            return List.of(new FirstRecord(FirstRecord.TITLE, Transport.PLAINTEXT));
        }
        if (peer.size().hasKeys()) {
            return List.of(new FirstSet(), new FirstPlainSet());
        }
        return List.of(peer.size().hasZnodes() ? new FirstZnode() : new FirstMessage());
    }

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        for (int index = 0; index < firstUses(peer).size(); index++) {
            compare(peer, index, figures);
        }
    }

    private static void compare(Peer peer, int useIndex, Figures figures) throws Exception {
        FirstUse firstUse = firstUses(peer).get(useIndex);
        Servers warm = firstUse.start(peer);
        for (int count = 0; count < WARM_UP_COUNT; count++) {
            firstUse.use(peer, warm, new Figures(_ -> {}));
        }
        for (int count = 0; count < JVM_COUNT; count++) {
            Figure floor = inNewJvm(peer.name(), Integer.toString(useIndex), warm.addresses());
            Figure whole = inNewJvm(peer.name(), Integer.toString(useIndex));
            figures.add(whole.title(), Unit.MILLIS, whole.value());
            figures.add(whole.title() + ", floor", Unit.MILLIS, floor.value());
            figures.add(whole.title() + ", in floors", Unit.COUNT, whole.value() / floor.value());
        }
        warm.close();
    }

    /** The benchmark ends the new JVM at the deadline of this JVM. */
    private static Figure inNewJvm(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(Java.PROGRAM));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-classpath", System.getProperty("java.class.path"), Floor.class.getName()));
        command.addAll(List.of(arguments));
        try (BufferedReader output =
                new ProcessBuilder(command).redirectErrorStream(true).start().inputReader(StandardCharsets.UTF_8)) {
            List<String> lines = output.lines().toList();
            return lines.stream()
                    .flatMap(line -> Figure.parse(line).stream())
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException(String.join("\n", lines)));
        }
    }

    /** Measures one first use. Arguments: the peer, the index of its first use, and the addresses of its servers if they run already. */
    public static void main(String[] arguments) throws Exception {
        Peer peer = Peer.valueOf(arguments[0]);
        FirstUse firstUse = firstUses(peer).get(Integer.parseInt(arguments[1]));
        Servers servers = arguments.length > 2 ? new Running(arguments[2]) : firstUse.start(peer);
        firstUse.use(peer, servers, new Figures(figure -> System.out.println(figure.toLine())));
        Runtime.getRuntime().halt(0);
    }

    private record Running(String addresses) implements Servers {

        @Override
        public void close() {}
    }
}
