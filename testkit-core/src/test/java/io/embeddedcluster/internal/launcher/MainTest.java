package io.embeddedcluster.internal.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.command.LaunchedSystem;
import io.embeddedcluster.world.RunningCluster;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Wrong arguments. The program exits with 2 for wrong usage and with 1 for a failure, and starts no cluster. */
@Timeout(60)
class MainTest {

    private final StringWriter err = new StringWriter();

    private int run(String... arguments) {
        CommandLine commandLine = Main.commandLine().setErr(new PrintWriter(err, true));
        return commandLine.execute(arguments);
    }

    /** The arguments, and after the arrow the exit status and the message. */
    private static final String WRONG = """
            dance                                => 2 Unmatched argument at index 0: 'dance'
            demo --explore --kills 2             => 2 --explore with --chaos, --kills or --report (expected:
            merge nowhere                        => 1 error nowhere (expected: a file that ends in .exploration.json
            start now                            => 2 Unmatched argument at index 1: 'now'
            start --no-such-option               => 2 Unknown option: '--no-such-option'
            start --brokers                      => 2 Missing required parameter for option '--brokers' (<n>)
            start --brokers three                => 2 Invalid value for option '--brokers': 'three' is not an int
            start --brokers 3 --brokers 3        => 2 option '--brokers' (<n>) should be specified only once
            start --brokers -1                   => 1 error brokers: -1 (expected: 0 to
            start --brokers 99                   => 1 error brokers: 99 (expected: 0 to
            start --brokers 0 --topic orders:1:1 => 1 error brokers: 0, but topics are asked for (expected: at least 1 broker)
            start --quorum 0                     => 1 error quorum: 0 (expected: 1 to
            start --quorum -3                    => 1 error quorum: -3 (expected: 1 to
            start --quorum 1.5                   => 2 Invalid value for option '--quorum': '1.5' is not an int
            start --brokers 2 --zones 3          => 1 error zones: 3 (expected: at most 2, the number of brokers
            start --observers -1                 => 1 error observers: -1 (expected: 0 to
            start --observers 99                 => 1 error observers: 99 (expected: 0 to
            start --quorum 3 --quorum-connect-string localhost:2181    => 1 error quorum: 3, quorumConfig: {}, quorumPortBase: 0 (expected: none of them
            start --observers 1 --quorum-connect-string localhost:2181 => 1 error observers: 1, but quorum: 0 (expected: at least 2 voting quorum nodes
            start --brokers 0 --quorum-connect-string localhost:2181   => 1 error brokers: 0, and the quorum is outside (expected: at least 1 broker
            start --quorum-connect-string nonsense => 1 error quorumConnectString: "nonsense": "nonsense" is not a host and a port (expected: host:port
            start --quorum-connect-string=       => 1 error quorumConnectString: "" (expected: host:port
            start --topic orders:3               => 2 Invalid value for option '--topic' (<name[:partitions:rf[:key=value...]]>): "orders:3" (expected: a name, or name:
            start --topic orders:0:1             => 2 Invalid value for option '--topic'
            start --topic orders:1:0             => 2 Invalid value for option '--topic'
            start --topic orders:many:1          => 2 Invalid value for option '--topic'
            start --topic orders:1:2             => 1 error topic orders: replicationFactor: 2 (expected: 1 to 1
            start --topic or/ders:1:1            => 1 error topic name "or/ders":
            start --topic orders:1:1 --topic orders:2:1    => 1 error topic orders is named twice
            start --topic orders:1:1:retention=1 => 1 error topic orders: Unknown topic config name: retention (expected: one such as retention.ms,
            start --broker-config auto.create.topic.enable=true => 1 error Unknown broker config name: auto.create.topic.enable (value true; expected: one such as auto.create.topics.enable,
            start --quorum-config ticktime=1000  => 1 error Unknown quorum config name: ticktime (value 1000; expected: one such as tickTime,
            start --broker-config offsets.topic.replication.factor=3 => 1 error offsets.topic.replication.factor: 3 (expected: 1 to 1, the number of brokers)
            start --topic orders:1:1:retention.ms=1:retention.ms=2 => 2 Invalid value for option '--topic'
            start --broker-config speed          => 2 Invalid value for option '--broker-config'
            start --broker-config =1             => 2 Invalid value for option '--broker-config'
            start --broker-config speed=high     => 1 error Unknown broker config name: speed (value high; expected: one such as
            start --broker-config broker-2.broker.rack=b => 1 error brokerConfig: broker-2.broker.rack=b (expected: broker-1 to broker-1
            start --broker-config num.partitions=0 => 1 error Invalid value 0 for configuration num.partitions
            start --broker-config broker.rack=a --broker-config broker.rack=b => 1 error --broker-config: broker.rack is given twice (expected: once)
            start --quorum-config tickTime=fast  => 1 error Invalid value fast for configuration tickTime
            start --quorum-config speed=high     => 1 error Unknown quorum config name: speed (value high; expected: one such as
            start --quorum-config tickTime=1000 --quorum-config tickTime=1000 => 1 error --quorum-config: tickTime is given twice (expected: once)
            start --seed lucky                   => 2 Invalid value for option '--seed': 'lucky' is not a long
            start --ready-file /                 => 1 error --ready-file: / (expected: a file in a writable directory
            start --ready-file /nowhere/to/be    => 1 error --ready-file: /nowhere/to/be (expected: a file in a writable directory
            start --ready-file .                 => 1 error --ready-file: . (expected: a file, not a directory
            start --broker-port-base 80          => 1 error brokerPortBase: 80 (expected: 0 for random ports
            start --broker-port-base -1          => 1 error brokerPortBase: -1 (expected: 0 for random ports
            start --quorum-port-base 65536       => 1 error quorumPortBase: 65536 (expected: 0 for random ports
            start --broker-port-base 19091 --quorum-port-base 19091 => 1 error brokerPortBase: 19091 and quorumPortBase: 19091 give
            start --engine limitd                => 1 error engine: limitd (expected: one of [limited,
            start --detach-input=maybe           => 2 Invalid value for option '--detach-input'
            start --security tls                 => 2 Invalid value for option '--security'
            start --security ssl --security ssl  => 1 error security: SSL, extraListeners: [SSL] (expected: each protocol once)
            start --kafka-version 2.7.1          => 1 error kafkaVersion: 2.7.1 (expected: one of [2.8, 3.0, 3.1,
            start --user orders:secret           => 1 error users: [orders], but security: PLAINTEXT
            start --security sasl_ssl --acl orders => 1 error --acl: orders (expected: user:acl
            start --security sasl_ssl --acl orders:read => 1 error ACLs for orders, but there is no such user
            start --security sasl_ssl --user shop=secret => 1 error --user: a value without a colon (expected: name:password)
            start --security sasl_ssl --user orders: => 1 error user orders without a password
            start --user a:b --user a:c          => 1 error user a is named twice (expected: each user once)
            start --broker-config ssl.key.password:secret => 2 Invalid value for option '--broker-config' (<key=value>): a config has no key
            demo --kills 0                       => 2 --kills: 0 (expected: 1 to 1000)
            demo --kills many                    => 2 Invalid value for option '--kills'
            demo --report /nowhere/to/be         => 1 error --report: /nowhere/to/be (expected: a file in a writable directory
            demo --seconds 0                     => 2 --seconds: 0 (expected: at least 1)
            demo --seed lucky                    => 2 Invalid value for option '--seed'
            """;

    private static Stream<String> wrong() {
        return WRONG.lines();
    }

    @ParameterizedTest
    @MethodSource("wrong")
    void wrongArgumentsAreNamed(String line) {
        String[] parts = line.split("\\s*=> ", 2);
        int status = Integer.parseInt(parts[1].substring(0, 1));

        assertThat(run(parts[0].split(" "))).isEqualTo(status);
        assertThat(err.toString().replace(File.separatorChar, '/')).startsWith(parts[1].substring(2));
    }

    @Test
    void linesAboutTheClusterLeaveOutWhatTheEngineDoesNotHave() {
        try (Cluster cluster = Cluster.builder().engine("limited").start()) {
            assertThat(KafkaOptions.addresses(cluster)).containsExactly("bootstrap.servers=127.0.0.1:9091");
        }
    }

    @Test
    void linesAboutTheClusterNameTheNodesOfEachZone() {
        KafkaOptions options = new KafkaOptions();
        new CommandLine(options).setCaseInsensitiveEnumValuesAllowed(true).parseArgs("--brokers", "3", "--zones", "2");
        LaunchedSystem.Launched launched = options.start(0, false);
        try (RunningCluster _ = launched.cluster()) {
            assertThat(launched.lines()).contains("zone.a=broker-1,broker-3,quorum-1", "zone.b=broker-2");
        }
    }

    @Test
    void portThatIsTakenIsNamed() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int base = taken.getLocalPort() - 1;
            assertThat(run("start", "--quorum-port-base", Integer.toString(base)))
                    .isEqualTo(1);
            assertThat(err.toString()).startsWith("error quorum-1 cannot take 127.0.0.1:" + (base + 1) + ": ");
        }
    }

    @Test
    void everyCommandHasHelp() {
        for (String command : new String[] {"start", "demo"}) {
            StringWriter out = new StringWriter();
            assertThat(Main.commandLine().setOut(new PrintWriter(out, true)).execute(command, "--help"))
                    .isZero();
            assertThat(out.toString()).contains("Usage: testkit " + command);
        }
    }
}
