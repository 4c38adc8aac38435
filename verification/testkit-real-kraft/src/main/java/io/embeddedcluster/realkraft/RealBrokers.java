package io.embeddedcluster.realkraft;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.storage.Formatter;

/**
 * Runs brokers of Apache Kafka in KRaft mode until the standard input ends. Their node ids start at 1, and the first broker is also the
 * controller.
 *
 * <p>Arguments: an empty directory, the number of brokers, and configs of all brokers as {@code name=value}. When all brokers serve
 * clients, the program prints a line {@code ready host:port,host:port,…} in the order of their node ids.
 *
 * <p>The first listener has the name PLAINTEXT. If {@code listener.security.protocol.map} names further listeners, their addresses follow
 * in the same line, each after a space.
 */
public final class RealBrokers {

    /** Operating systems assign higher ports to connections. So no connection gets a port before its broker opens it. */
    private static final int FIRST_PORT = 10_000;

    private static final int LAST_PORT = 30_000;

    private static final String PROTOCOLS = "listener.security.protocol.map";

    private RealBrokers() {}

    /** Runs the brokers. */
    public static void main(String[] arguments) {
        int exitCode = 0;
        try {
            run(arguments);
        } catch (Throwable problem) {
            problem.printStackTrace();
            exitCode = 1;
        }
        // The threads of a broker that has started in part would keep the process alive.
        Runtime.getRuntime().halt(exitCode);
    }

    private static void run(String... arguments) throws Exception {
        Path directory = Path.of(arguments[0]);
        int count = Integer.parseInt(arguments[1]);
        Properties settings = new Properties();
        settings.setProperty(PROTOCOLS, "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT");
        for (String setting : List.of(arguments).subList(2, arguments.length)) {
            String[] parts = setting.split("=", 2);
            settings.setProperty(parts[0], parts[1]);
        }
        List<String> names = listenerNames(settings);
        List<String> free = freePorts(names.size() * count + 1).stream()
                .map(port -> "127.0.0.1:" + port)
                .toList();
        Map<String, List<String>> listeners = new LinkedHashMap<>();
        for (String name : names) {
            int first = 1 + listeners.size() * count;
            listeners.put(name, free.subList(first, first + count));
        }
        String clusterId = Uuid.randomUuid().toString();
        for (int id = 1; id <= count; id++) {
            Properties config = configuration(id, free.get(0), listeners, directory.resolve("broker-" + id));
            config.putAll(settings);
            format(id, clusterId, config.getProperty("log.dirs"));
            new KafkaRaftServer(KafkaConfig.fromProps(config), Time.SYSTEM).startup();
        }
        System.out.println(listeners.values().stream()
                .map(addresses -> String.join(",", addresses))
                .collect(Collectors.joining(" ", "ready ", "")));
        while (System.in.read() >= 0) {
            // The process that has started this one still runs.
        }
    }

    private static List<String> listenerNames(Properties settings) {
        return Stream.concat(
                        Stream.of("PLAINTEXT"),
                        Stream.of(settings.getProperty(PROTOCOLS).split(",", -1)))
                .map(entry -> entry.split(":", 2)[0])
                .filter(name -> !name.equals("CONTROLLER"))
                .distinct()
                .toList();
    }

    private static Properties configuration(
            int id, String controller, Map<String, List<String>> listeners, Path directory) {
        Properties config = new Properties();
        String broker = listeners.entrySet().stream()
                .map(listener -> listener.getKey() + "://" + listener.getValue().get(id - 1))
                .collect(Collectors.joining(","));
        config.setProperty("node.id", Integer.toString(id));
        config.setProperty("process.roles", id == 1 ? "broker,controller" : "broker");
        config.setProperty("listeners", id == 1 ? broker + ",CONTROLLER://" + controller : broker);
        config.setProperty("advertised.listeners", broker);
        config.setProperty("controller.listener.names", "CONTROLLER");
        config.setProperty("controller.quorum.voters", "1@" + controller);
        config.setProperty("log.dirs", directory.toString());
        config.setProperty("num.network.threads", "1");
        config.setProperty("num.io.threads", "2");
        config.setProperty("log.cleaner.dedupe.buffer.size", "4000000");
        return config;
    }

    private static void format(int id, String clusterId, String directory) throws Exception {
        new Formatter()
                .setNodeId(id)
                .setClusterId(clusterId)
                .addDirectory(directory)
                .setMetadataLogDirectory(directory)
                .setControllerListenerName("CONTROLLER")
                .run();
    }

    private static List<Integer> freePorts(int count) throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        int port = ThreadLocalRandom.current().nextInt(FIRST_PORT, LAST_PORT);
        while (sockets.size() < count) {
            try {
                sockets.add(new ServerSocket(port, 1, InetAddress.getLoopbackAddress()));
            } catch (BindException taken) {
                // The port is in use, so the loop tries the next one.
            }
            port++;
        }
        for (ServerSocket socket : sockets) {
            socket.close();
        }
        return sockets.stream().map(ServerSocket::getLocalPort).toList();
    }
}
