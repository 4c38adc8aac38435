package io.embeddedcluster.internal.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fixture.AllCommands;
import io.embeddedcluster.internal.command.Answer;
import io.embeddedcluster.internal.command.CommandLoop;
import io.embeddedcluster.internal.fault.ClusterParts;
import java.io.File;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Common mistakes in each command. The answer names the mistake and says what is expected, and the command has no effect. */
class RefusedCommandsTest {

    /** The command, and after the arrow the answer. */
    private static final String WRONG = """
            dance                               => unknown command: dance (expected: one of status, kill
            KILL broker-1                       => unknown command: KILL (expected: one of
            status now                          => status now (expected: status)
            kill                                => kill (expected: kill <node>)
            kill broker-1 broker-2              => kill broker-1 broker-2 (expected: kill <node>)
            kill broker-9                       => no node broker-9 (expected: one of [broker-1, broker-2, quorum-1])
            kill client                         => no node client (expected: one of [
            power-loss 1                        => no node 1 (expected: one of [
            vanish 1                            => no node 1 (expected: one of [
            shutdown Broker-1                   => no node Broker-1 (expected: one of [
            start broker-1                      => broker-1 is running
            pause broker-0                      => no node broker-0 (expected: one of [
            resume broker-1                     => broker-1 is not paused
            wipe broker-1                       => broker-1 is running
            leader orders                       => leader orders (expected: leader <topic> <partition>)
            leader 0 orders                     => partition: orders (expected: 0 to 2147483647)
            leader orders x                     => partition: x (expected: 0 to 2147483647)
            leader orders -1                    => partition: -1 (expected: 0 to 2147483647)
            leader orders 99999999999           => partition: 99999999999 (expected: 0 to 2147483647)
            leader orders 7                     => topic orders: partition 7 (expected: 0 to 0)
            leader nothing 0                    => there is no topic nothing (expected: one of [orders])
            controller 1                        => controller 1 (expected: controller)
            quorum-leader 1                     => quorum-leader 1 (expected: quorum-leader)
            coordinator                         => coordinator (expected: coordinator <group>)
            topic                               => topic (expected: topic <name>)
            topic nothing                       => there is no topic nothing
            group nobody                        => there is no group nobody
            share-group nobody                  => there is no share group nobody
            records                             => records (expected: records <topic>)
            records nothing                     => there is no topic nothing
            journal 10                          => journal 10 (expected: journal)
            all-records nothing                 => there is no topic nothing
            check-strictly                      => the nodes record no history (expected: start --history)
            check orders                        => check orders (expected: check)
            report                              => report (expected: report <file>)
            report .                            => report: . (expected: a file, not a directory)
            report /nowhere/to/be               => report: /nowhere/to/be (expected: a file in a writable directory)
            await                               => await (expected: await in-sync <topic> | leaders <topic>
            await orders                        => unknown condition: orders (expected: one of in-sync, leaders
            await in-sync                       => in-sync (expected: in-sync <topic>)
            await members billing 0             => count: 0 (expected: 1 to 2147483647)
            await members 1 billing             => count: billing (expected: 1 to 2147483647)
            produce orders                      => produce orders (expected: produce <topic> <value>)
            produce nothing a coat              => there is no topic nothing
            acls shop                           => the cluster has no users
            grant shop                          => grant shop (expected: grant <user> <acl>)
            revoke shop read topic orders       => the cluster has no users
            token shop                          => the cluster has no users
            token shop 1h 2h                    => token shop 1h 2h (expected: token <user> [<time>])
            expired-token                       => expired-token (expected: expired-token <user>)
            sessions all                        => sessions all (expected: sessions)
            expire                              => expire (expected: expire <session>)
            expire 17                           => session: 17 (expected: its id, as in 0x1001a2b3c4d0000)
            expire 0x17                         => session 0x17 is not open
            expire 0x11112222333344445          => session: 0x11112222333344445 (expected: its id
            disconnect broker-1                 => session: broker-1 (expected: its id
            hold 0x                             => session: 0x (expected: its id
            move 0x17                           => move 0x17 (expected: move <session> <quorum-node>)
            move 0x17 broker-1                  => no quorum node broker-1 (expected: one of [quorum-1])
            move quorum-1 0x17                  => no quorum node 0x17 (expected: one of [quorum-1])
            split                               => split (expected: split <node>... | <node>...)
            split broker-1 broker-2 quorum-1    => split needs two sides (expected: split broker-1 | broker-2
            split | broker-2 broker-1           => split needs two sides
            split broker-1 broker-2 |           => split needs two sides
            split broker-1 | broker-2 | quorum-1 => split needs two sides
            split broker-1 | broker-1           => broker-1 is on both sides
            split broker-1 | broker-3           => no node broker-3 (expected: one of [
            isolate client                      => no node client (expected: one of [
            refuse-clients client               => no node client (expected: one of [
            ignore-clients                      => ignore-clients (expected: ignore-clients <node>)
            lag broker-1                        => lag broker-1 (expected: lag <node> <time>)
            lag broker-1 25                     => time: 25 (expected: 1ms to 365d, with its unit, which is ms, s, m, h or d)
            lag broker-1 -5ms                   => time: -5ms (expected: 1ms to 365d
            lag broker-1 0ms                    => time: 0ms (expected: 1ms to 365d
            lag 25ms broker-1                   => no node 25ms (expected: one of [
            lag broker-1 366d                   => time: 366d (expected: 1ms to 365d
            cut broker-1                        => link: broker-1 (expected: as in client->broker-1, or client<->broker-1
            cut broker-1->broker-1              => broker-1 has no link to itself
            black-hole client->broker-9         => no node broker-9 (expected: one of [
            silence broker-1                    => link: broker-1 (expected: as in client->broker-1
            reset-sender client<->broker-1      => both ends send over [client->broker-1, broker-1->client] (expected: one direction
            latency client->broker-1            => latency client->broker-1 (expected: latency <link> <time>)
            latency client->broker-1 fast       => time: fast (expected: 1ms to 365d
            bandwidth client->broker-1 0        => bytes-per-second: 0 (expected: 1 to 9223372036854775807)
            loss client->broker-1 half          => probability: half (expected: a number, as in 0.5)
            loss client->broker-1 0             => probability: 0.0 (expected: above 0, at most 1)
            loss client->broker-1 1             => probability: 1.0 (expected: below 1, or a cut)
            loss client->broker-1 NaN           => probability: NaN (expected: above 0, at most 1)
            reset broker-1                      => link: broker-1 (expected: as in client->broker-1
            drop-request produce broker-1       => no node produce (expected: one of [
            hold-request broker-1               => hold-request broker-1 (expected: hold-request <node> <request> [<choice>...])
            deliver-twice quorum-1 produce      => request: produce (expected: one of connect, create
            drop-response broker-1 produce twice => choice: twice (expected: once, or one of client-id=, group=, partition=, probability=
            drop-response broker-1 produce topic= => choice: topic= (expected: once, or one of
            drop-response broker-1 produce once times=2 => choice: times=2 (expected: times to be chosen once only)
            lose-request broker-1 create        => request: create (expected: one of produce, fetch
            lose-answer broker-1 produce times=0 => times: 0 (expected: 1 to 2147483647)
            close-after broker-1 produce times=0 => times: 0 (expected: 1 to 2147483647)
            crash broker-1 produce probability=2 => probability: 2.0 (expected: above 0, at most 1)
            serve-and-crash quorum-1 create session=1 => session: 1 (expected: its id
            serve-and-crash quorum-1 create path=orders => path: orders (expected: as in /orders)
            delay-request broker-1 produce      => delay-request broker-1 produce (expected: delay-request <node> <request> <time>
            delay-response broker-1 produce once 80ms => choice: 80ms (expected: once, or one of
            answer broker-1 produce no-node     => error: no-node (expected: one of unknown-server-error
            answer quorum-1 create 7            => error: 7 (expected: one of system-error
            faults broker-1                     => faults broker-1 (expected: faults)
            heal broker-1                       => heal broker-1 (expected: heal)
            effect shipped                      => effect shipped (expected: effect <list> <name>)
            effects                             => effects (expected: effects <list>)
            check-effects shipped twice orders  => shipped twice orders (expected: check-effects <list> once|
            check-effects a in-order effects=b  => a in-order effects=b (expected: check-effects <list> once|
            findings all                        => findings all (expected: findings)
            link db                             => link db (expected: link <name> <host:port>)
            link DB 127.0.0.1:1                 => link: "DB" (expected: a word in lower case
            storm                               => storm (expected: storm <seed> <time>)
            storm seven 1s                      => seed: seven (expected: -9223372036854775808 to 9223372036854775807)
            storm 7 0s                          => time: 0s (expected: 1ms to 365d
            storm 7 100ms                       => during: 0.1 s (expected: longer than every, 0.5 s
            plant a-tree                        => bug: a-tree (expected: one of acknowledges-before-replication
            help kill                           => help kill (expected: help)
            quit now                            => quit now (expected: quit)
            """;

    private static Cluster cluster;
    private static CommandLoop commands;

    @BeforeAll
    static void start() {
        cluster = Cluster.builder().brokers(2).quorum(1).topic("orders", 1).start();
        commands = new CommandLoop(AllCommands.of(cluster));
    }

    @AfterAll
    static void close() {
        // A refused command has not reached the last call of its fault.
        assertThat(ClusterParts.of(cluster).active().unfired().takeUnlessTestRuns())
                .allMatch(line -> line.contains("has injected no fault"));
        cluster.close();
    }

    private static Stream<String> wrong() {
        return WRONG.lines();
    }

    @ParameterizedTest
    @MethodSource("wrong")
    void isNamedAndChangesNothing(String wrong) {
        String[] parts = wrong.split("\\s+=> ", 2);

        Answer answer = commands.obey(parts[0]);

        assertThat(answer.line().replace(File.separatorChar, '/'))
                .startsWith("error " + parts[1])
                .doesNotContain("\n");
        assertThat(answer.isLast()).isFalse();
        assertThat(commands.obey("status").line()).isEqualTo("ok broker-1=up broker-2=up quorum-1=up faults=0");
    }

    @Test
    void noCommandIsForgotten() {
        String usages = commands.obey("help").line().substring("ok ".length());
        assertThat(firstWords(wrong())).containsAll(firstWords(Stream.of(usages.split("; ", -1))));
    }

    private static Set<String> firstWords(Stream<String> lines) {
        Set<String> words = new TreeSet<>();
        lines.forEach(line -> words.add(line.split(" ", 2)[0]));
        return words;
    }
}
