package io.embeddedcluster.internal.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fixture.AllCommands;
import io.embeddedcluster.internal.command.CommandLoop;
import io.embeddedcluster.internal.fault.ClusterParts;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands for faults. Each injects the same fault as the method that a test in Java would call. */
class FaultCommandsTest {

    private static Cluster cluster;
    private static CommandLoop commands;

    @BeforeAll
    static void start() {
        cluster = Cluster.builder()
                .brokers(2)
                .quorum(1)
                .zones(2)
                .topic("orders", 1)
                .start();
        commands = new CommandLoop(AllCommands.of(cluster));
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    @AfterEach
    void heal() {
        cluster.faults().heal();
    }

    private static String answer(String line) {
        return commands.obey(line).line();
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
            split client | broker-1                      => split [client] from [broker-1]
            isolate broker-1                             => split [broker-1] from [broker-2, quorum-1]
            isolate zone-a                               => split [broker-1, quorum-1] from [broker-2]
            split client | zone-a                        => split [client] from [broker-1, quorum-1]
            lag zone-b 5ms                               => zone-b lags by 5 ms
            latency zone-b->zone-a 5ms                   => latency of 5 ms on [broker-2->broker-1, broker-2->quorum-1]
            refuse-clients broker-1                      => broker-1 refuses connections
            ignore-clients broker-1                      => broker-1 ignores connections
            lag broker-1 5ms                             => broker-1 lags by 5 ms
            cut client->broker-1                         => cut on [client->broker-1]
            black-hole broker-1->client                  => black hole on [broker-1->client]
            latency client->broker-1 80ms                => latency of 80 ms on [client->broker-1]
            latency client<->broker-1 1s                 => latency of 1000 ms on [client->broker-1, broker-1->client]
            bandwidth client->broker-1 1000              => bandwidth of 1000 bytes/s on [client->broker-1]
            loss client->broker-1 0.1                    => loss with probability 0.1 on [client->broker-1]
            drop-request broker-1 produce                => drop request of PRODUCE at [broker-1]
            hold-request every-broker fetch topic=orders => hold request of FETCH at [broker-1, broker-2] topic=orders
            lose-request broker-2 METADATA               => lose request of METADATA at [broker-2]
            lose-answer broker-2 METADATA                => lose answer of METADATA at [broker-2]
            close-after broker-2 METADATA                => close after of METADATA at [broker-2]
            deliver-twice broker-1 produce probability=0.5 => deliver twice of PRODUCE at [broker-1] probability=0.5
            drop-response broker-1 produce once          => drop response of PRODUCE at [broker-1] times=1
            lose-answer broker-1 offset-commit group=billing times=2 => lose answer of OFFSET_COMMIT at [broker-1] group=billing times=2
            crash broker-1 fetch partition=a-b-1         => crash of FETCH at [broker-1] partition=a-b-1
            crash broker-1 end-txn transactional-id=t    => crash of END_TXN at [broker-1] transactional id=t
            serve-and-crash quorum-1 create path=/jobs   => serve and crash of CREATE at [quorum-1] znode=/jobs
            delay-request every-quorum-node create 1m session=0x17 => delay request by 60000 ms of CREATE at [quorum-1] session=23
            delay-response broker-1 produce 80ms client-id=x => delay response by 80 ms of PRODUCE at [broker-1] client id=x
            answer broker-1 produce not-enough-replicas once => answer NOT_ENOUGH_REPLICAS of PRODUCE at [broker-1] times=1
            answer quorum-1 create no-auth               => answer NO_AUTH of CREATE at [quorum-1]
            """)
    void wordsAreAFault(String line, String description) {
        assertThat(answer(line)).isEqualTo("ok " + description);
        assertThat(answer("faults")).startsWith("ok [{\"description\":\"" + description + "\",\"timesFired\":");
        assertThat(answer("heal")).isEqualTo("ok 1 healed");
        assertThat(answer("faults")).isEqualTo("ok []");
    }

    @Test
    void aProducerMissesOneResponse() throws Exception {
        answer("drop-response every-broker produce once");
        answer("answer every-broker produce not-enough-replicas once");
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(properties(), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "a coat")).get();
        }
        assertThat(answer("faults")).contains("\"timesFired\":1}").doesNotContain("\"timesFired\":0");
        assertThat(cluster.records("orders")).hasSize(1);
    }

    private static Properties properties() {
        Properties properties = cluster.clientProperties();
        properties.setProperty("request.timeout.ms", "200");
        return properties;
    }

    @Test
    void aZoneDiesAndPausesByItsName() {
        answer("kill zone-b");
        assertThat(answer("status")).contains("broker-1=up broker-2=down quorum-1=up");
        answer("start zone-b");
        answer("pause zone-b");
        assertThat(answer("status")).contains("broker-1=up broker-2=paused quorum-1=up");
        assertThat(answer("resume zone-b")).isEqualTo("ok");
        cluster.await().isRecovered();

        assertThat(answer("kill zone-c")).isEqualTo("error no zone zone-c (expected: one of [zone-a, zone-b])");
    }

    @Test
    void connectionsOfClientsAreReset() {
        assertThat(answer("reset client->broker-1")).isEqualTo("ok 0 connections reset");
    }

    @Test
    void aBugIsPlantedByItsName() {
        assertThat(answer("plant commits-aborted-transactions"))
                .isEqualTo("ok planted bug COMMITS_ABORTED_TRANSACTIONS");
        assertThat(ClusterParts.of(cluster).active().unfired().takeOfThisThread())
                .singleElement()
                .asString()
                .startsWith("A fault never fired: planted bug COMMITS_ABORTED_TRANSACTIONS");
    }

    @Test
    void aStormPassesAndLeavesNothing() {
        assertThat(answer("storm 7 1s")).startsWith("ok faults.schedule(7L).");
        assertThat(answer("status")).endsWith("faults=0");
    }
}
