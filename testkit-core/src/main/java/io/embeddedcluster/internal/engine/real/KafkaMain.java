package io.embeddedcluster.internal.engine.real;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The main class of the child processes. It prepares the empty disk of a KRaft server, and then starts Kafka, so that a server needs one JVM
 * and not two.
 *
 * <p>It calls Kafka by reflection, because the testkit has no Kafka server on its
 * own class path. It must have no lambda, because the build makes a class of each lambda.
 */
public final class KafkaMain extends Thread {

    private KafkaMain() {
        setDaemon(true);
    }

    /**
     * Starts a server, and returns when the server has ended.
     *
     * @param arguments the file for the process id, the file with the configs of the server, and in a KRaft cluster its id and then its
     *     features
     */
    public static void main(String[] arguments) throws ReflectiveOperationException, IOException {
        Files.writeString(
                Path.of(arguments[0]),
                Long.toString(ProcessHandle.current().pid()).concat("\n"));
        new KafkaMain().start();
        String configs = arguments[1];
        if (arguments.length > 2) {
            format(configs, arguments[2], List.of(arguments).subList(3, arguments.length));
        } else {
            requireZooKeeperMode();
        }
        Class.forName("kafka.Kafka").getMethod("main", String[].class).invoke(null, (Object) new String[] {configs});
    }

    /**
     * Waits for an order on the standard input, because Windows has no SIGTERM. Any byte stops the server in order, with Kafka's own
     * shutdown hook. The end of the input means that the JVM of the test has died.
     */
    @Override
    public void run() {
        try {
            if (System.in.read() >= 0) {
                System.exit(0);
            }
        } catch (IOException inputIsBroken) {
            // The JVM of the test is gone.
        }
        Runtime.getRuntime().halt(1);
    }

    private static void requireZooKeeperMode() {
        try {
            Class.forName("kafka.server.KafkaServer");
        } catch (ClassNotFoundException e) {
            System.out.println(
                    "This version of Kafka cannot use a ZooKeeper ensemble (expected: Kafka 3.9 if the test sets"
                            + " quorumConnectString).");
            System.exit(1);
        }
    }

    private static void format(String configs, String clusterId, List<String> features)
            throws ReflectiveOperationException {
        List<String> format = new ArrayList<>(
                List.of("format", "--ignore-formatted", "--cluster-id", clusterId, "--config", configs));
        for (String feature : features) {
            format.addAll(List.of("--feature", feature));
        }
        Object exitCode = Class.forName("kafka.tools.StorageTool")
                .getMethod("execute", String[].class, PrintStream.class)
                .invoke(null, format.toArray(new String[0]), System.out);
        if (!exitCode.equals(0)) {
            System.exit((Integer) exitCode);
        }
    }
}
