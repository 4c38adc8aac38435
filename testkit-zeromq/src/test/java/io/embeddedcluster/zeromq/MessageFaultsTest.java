package io.embeddedcluster.zeromq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.zeromq.SocketType;
import org.zeromq.ZMQ;

/** What the faults do to messages, and what the check and the history then say. */
class MessageFaultsTest extends LinkTestBase {
    private static final Duration FOR_EVER = Duration.ofHours(1);

    private final ZMQ.Socket receiver = bind(SocketType.PULL);
    private final ZMQ.Socket sender = socket(SocketType.PUSH);

    /** The messages wait for the handshake, so that small messages reach the link in one piece. */
    private void connectWith(String... messages) {
        Fault cut = link.faults().fromBinder().cut();
        sender.connect(link.endpoint());
        send(sender, messages);
        link.await().until("the cut holds the handshake", () -> cut.timesFired() > 0);
        cut.close();
    }

    @Test
    void laterMessageOvertakesADelayedMessage() {
        Fault delay = link.faults().message().topic("a").delay(Duration.ofMillis(20));
        connectWith("a", "b");

        expect(receiver, "b", "a");
        assertThat(delay.timesFired()).isOne();
        assertThat(summary()).contains("2 passed, 0 lost, 0 doubled, 1 reordered (\"a\")");
    }

    @Test
    void delayOfAllMessagesKeepsTheirOrder() {
        String[] messages = IntStream.range(0, 200).mapToObj(Integer::toString).toArray(String[]::new);
        Fault delay = link.faults().message().delay(Duration.ofMillis(10));

        connectWith(messages);

        expect(receiver, messages);
        assertThat(delay.timesFired()).isEqualTo(200);
        assertThat(summary()).contains("200 passed, 0 lost, 0 doubled, 0 reordered");
    }

    @Test
    void delayedMessageOutlivesItsSender() {
        Fault delay = link.faults().message().delay(Duration.ofMillis(100));
        connectWith("a");
        link.await().until("the link has the message", () -> delay.timesFired() == 1);

        sender.close();

        expect(receiver, "a");
    }

    @Test
    void resetLosesADelayedMessage() {
        link.faults().message().topic("a").delay(FOR_EVER);
        sender.connect(link.endpoint());
        send(sender, "a", "b");
        expect(receiver, "b");
        assertThat(summary()).contains("1 passed, 0 lost, 0 doubled, 0 reordered, 1 waiting");

        assertThat(link.faults().connections().reset()).isOne();

        awaitSummary("1 passed, 1 lost (\"a\"), 0 doubled, 0 reordered" + MORE_MAY_BE_LOST);
    }

    @Test
    void cutMessageNeverArrivesAndTakesItsConnectionAlong() {
        Fault cut = link.faults().message().topic("b").cut();
        connectWith("b|the first half ends in this frame", "c");
        awaitEntries("connection-ready", 2);

        send(sender, "d");

        expect(receiver, "d");
        assertThat(cut.timesFired()).isOne();
        assertThat(summary())
                .contains("1 passed, 2 lost (\"b|the first half ends in this frame\", \"c\")", MORE_MAY_BE_LOST);
    }

    @Test
    void checkDoesNotVouchForBytesThatAFaultHasSwallowed() {
        sender.connect(link.endpoint());
        send(sender, "a");
        expect(receiver, "a");
        assertThat(summary()).doesNotContain(MORE_MAY_BE_LOST);
        Fault hole = link.faults().toBinder().blackHole();

        send(sender, "b");

        link.await().until("the bytes are swallowed", () -> hole.timesFired() > 0);
        assertThat(summary()).contains("1 passed, 0 lost", MORE_MAY_BE_LOST);
    }

    @Test
    void largeMessageAndManyFramesAreDoubledWhole() {
        String large = "head|" + "0123456789".repeat(300_000) + "|tail";
        String many = "x|".repeat(2_000) + "y".repeat(256);
        Fault twice = link.faults().message().duplicate();

        connectWith(large, many);

        expect(receiver, large, large, many, many);
        assertThat(twice.timesFired()).isEqualTo(2);
        assertThat(summary()).hasSizeLessThan(500);
    }

    @Test
    @Tag("comparison")
    void messageAboveTheLimitPassesAndRefusesTheFault() {
        Fault drop = link.faults().message().drop();
        byte[] huge = new byte[(64 << 20) + 1];
        huge[huge.length - 1] = 1;

        connectWith();
        sender.send(huge);
        send(sender, "a");

        assertThat(Arrays.equals(receiver.recv(), huge)).isTrue();
        expect(receiver, "a");
        assertThatThrownBy(drop::close).hasMessageContaining(TOO_LARGE);
    }

    @Test
    void historyNamesEachMessageWithItsFault() {
        link.history().start();
        link.faults().message().topic("a").drop();
        link.faults().message().topic("b").duplicate();

        connectWith("a", "b");
        expect(receiver, "b", "b");

        assertThat(link.history().operations()).map(Operation::outcome).containsExactly(Outcome.FAIL, Outcome.OK);
        List<Finding> findings = link.history().findings();
        assertThat(findings)
                .map(Finding::story)
                .containsExactly(
                        "message \"a\" from PUSH to PULL at feed is lost: a fault dropped it",
                        "message \"b\" from PUSH to PULL at feed has passed twice: a fault doubled it");
        assertThat(findings.get(0).causes().toString()).contains("drop of messages at [feed] topic=a");
    }

    @Test
    void effectsAreComparedWithAllMessagesThatReachTheLink() {
        try (World world = World.of(link)) {
            Effects<String> shipped = world.effects("shipped");
            assertThatThrownBy(() -> shipped.check().atLeastOnce("feed")).hasMessageContaining("compared nothing");
            link.faults().message().topic("coat").once().drop();
            link.faults().message().topic("hat").duplicate();
            connectWith("coat", "hat");
            shipped.add(receive(receiver));
            assertThatThrownBy(() -> shipped.check().atLeastOnce("feed"))
                    .isInstanceOf(CheckFailedError.class)
                    .hasMessageContaining(
                            "\"coat\" was never shipped: feed/to-binder no longer has it, because a fault dropped it");

            send(sender, "coat");
            shipped.add(receive(receiver));
            shipped.add(receive(receiver));

            assertThatThrownBy(() -> shipped.check().atLeastOnce("feed")).hasMessageContaining("2 equal causes");
            shipped.check()
                    .namedBy(message -> message.fields().values().stream().findFirst())
                    .atLeastOnce("feed/to-binder");
            assertThatThrownBy(() -> shipped.check().happenedOnceFor("feed"))
                    .isInstanceOf(CheckFailedError.class)
                    .hasMessageContaining(
                            "\"hat\" was shipped twice: it came into feed/to-binder once, and was delivered twice");
        }
    }

    @Test
    void equalMessagesOfOneConnectionNeedOneEffectEach() {
        try (World world = World.of(link)) {
            Effects<String> switched = world.effects("switched");
            // Without a cut, because equal messages during a fault can be repetitions.
            sender.connect(link.endpoint());
            send(sender, "ON", "OFF", "ON");
            switched.add(receive(receiver));
            switched.add(receive(receiver));
            String last = receive(receiver);
            assertThatThrownBy(() -> switched.check().atLeastOnce("feed")).hasMessageStartingWith("missing-effect");

            switched.add(last);
            switched.check().happenedOnceFor("feed");
        }
    }

    @Test
    void effectsMustHaveTheOrderOfTheSender() {
        try (World world = World.of(link)) {
            Effects<String> shipped = world.effects("shipped");
            link.faults().message().topic("a").delay(Duration.ofMillis(20));
            connectWith("a", "b");
            shipped.add(receive(receiver));
            assertThatThrownBy(() -> shipped.check().inOrderPerKey("feed")).hasMessageContaining("compared nothing");

            shipped.add(receive(receiver));

            assertThatThrownBy(() -> shipped.check().inOrderPerKey("feed"))
                    .isInstanceOf(CheckFailedError.class)
                    .hasMessageContaining("\"a\" was shipped after \"b\"");
        }
    }
}
