package io.embeddedcluster.jms.internal.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.history.PlainRecording;
import io.embeddedcluster.internal.queue.QueueEvent.Answer;
import io.embeddedcluster.internal.queue.QueueLog;
import io.embeddedcluster.jms.internal.bridge.MessageStep;
import io.embeddedcluster.jms.internal.bridge.MessageStep.Kind;
import io.embeddedcluster.jms.internal.bridge.QueueName;
import io.embeddedcluster.jms.internal.bridge.StoredMessage;
import io.embeddedcluster.jms.internal.wire.Send;
import io.embeddedcluster.jms.internal.wire.Sends;
import io.embeddedcluster.jms.internal.wire.Traffic;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The real brokers keep their promises, so these tests play a broker that breaks them. Each has a twin that must pass. */
class MessageLedgerTest {

    private static final QueueName ORDERS = QueueName.ofQueue("orders");
    private static final QueueName DEAD = QueueName.ofQueue("DLQ");
    private static final int PORT = 7;

    private final MessageLedger ledger = new MessageLedger(new QueueLog(() -> 0));
    private Term term;
    private Traffic client;

    MessageLedgerTest() {
        activate("jms-1");
    }

    private void activate(String node) {
        term = ledger.beginTerm(node, new PlainRecording(() -> 0));
        client = term.admit("client shop");
        client.opened("127.0.0.1:" + PORT);
    }

    private void failOver() {
        term.end("was killed");
        activate("jms-2");
    }

    private Send send(String messageId) {
        Send send = Sends.waiting(messageId);
        client.sent(send);
        return send;
    }

    private void store(QueueName queue, String id, String jmsId, String body, int port) {
        StoredMessage message = new StoredMessage(id, jmsId, Map.of(StoredMessage.BODY, body), true);
        ledger.step(term, new MessageStep(Kind.SENT, queue, message, port, port == 0 ? "" : "producer", false, ""));
    }

    private void store(String id, String body, Answer answer) {
        Send send = send("ID:" + id);
        store(ORDERS, id, "ID:" + id, body, PORT);
        Sends.settle(send, answer);
    }

    private void step(Kind kind, String id, String consumer) {
        ledger.step(term, new MessageStep(kind, ORDERS, StoredMessage.ofId(id), PORT, consumer, false, ""));
    }

    private List<String> findingsIfOrdersHas(String... ids) {
        ledger.compare(() -> new MessageLedger.Stock(term, Map.of(ORDERS, Set.of(ids))));
        return ledger.findings().stream()
                .map(finding -> finding.status() + " " + finding)
                .toList();
    }

    @Test
    @Tag("comparison") // waits for a late step
    void onlyAConfirmedMessageIsPromised() {
        store("1", "a coat", Answer.SENT);
        store("2", "a hat", Answer.LOST);
        store("3", "a shoe", Answer.UNASKED);
        store("4", "a sock", Answer.SENT);
        failOver();

        assertThat(findingsIfOrdersHas("4"))
                .containsExactly(
                        "BROKEN lost-message: message \"a coat\" is lost from orders: jms-1 was killed, although the message was persistent and confirmed",
                        "ALLOWED lost-message: message \"a shoe\" is lost from orders: jms-1 was killed, and the node had seen no confirmation of the message");
        assertThat(ledger.summary()).startsWith("2 confirmed messages, 2 lost, 0 stored twice");
    }

    @Test
    void messageThatLeavesDuringTheCheckIsNotLost() {
        store("1", "a coat", Answer.SENT);
        AtomicInteger looks = new AtomicInteger();

        ledger.compare(() -> {
            if (looks.incrementAndGet() == 2) {
                step(Kind.REMOVED, "1", "");
            }
            return new MessageLedger.Stock(term, Map.of());
        });

        assertThat(ledger.findings()).isEmpty();
    }

    @Test
    void messageWithoutAnIdIsConfirmedOnlyWithAllSendsThatWait() {
        Send first = send("");
        Send second = send("");
        store(ORDERS, "1", "", "a coat", PORT);
        Sends.settle(first, Answer.SENT);
        Sends.settle(second, Answer.LOST);
        Send third = send("");
        store(ORDERS, "3", "", "a hat", PORT);
        Sends.settle(third, Answer.SENT);
        failOver();

        assertThat(findingsIfOrdersHas("3")).isEmpty();
        assertThat(ledger.summary()).startsWith("1 confirmed messages");
    }

    @Test
    void repeatedMessageIsADuplicateOnlyIfTheFirstWasStoredAndNotConfirmed() {
        store("1", "a coat", Answer.LOST);
        store("2", "a hat", Answer.LOST);
        store("3", "a sock", Answer.SENT);
        failOver();
        store("4", "a coat", Answer.SENT);
        store("5", "a hat", Answer.SENT);
        store("6", "a sock", Answer.SENT);

        assertThat(findingsIfOrdersHas("1", "3", "4", "5", "6"))
                .containsExactly(
                        "ALLOWED duplicate-message: message \"a coat\" came into orders twice: jms-1 had stored it, but its confirmation never left");
    }

    @Test
    void onlyConsumerMustGetTheMessagesInOrder() {
        store("1", "a coat", Answer.SENT);
        store("2", "a hat", Answer.SENT);
        step(Kind.DELIVERED, "2", "only");
        step(Kind.DELIVERED, "1", "only");

        assertThat(findingsIfOrdersHas("1", "2"))
                .singleElement()
                .asString()
                .startsWith("BROKEN reordered-message: message \"a coat\"");
    }

    @Test
    void messageThatAConsumerGivesBackMayComeLate() {
        store("1", "a coat", Answer.SENT);
        store("2", "a hat", Answer.SENT);
        step(Kind.DELIVERED, "1", "first");
        step(Kind.DELIVERED, "2", "second");
        step(Kind.DELIVERED, "1", "second");

        assertThat(findingsIfOrdersHas("1", "2"))
                .singleElement()
                .asString()
                .startsWith("ALLOWED reordered-message: message \"a coat\"");
    }

    @Test
    void deadLetterInheritsThePromiseUnlessItsMessageIsBack() {
        for (String id : List.of("coat", "hat")) {
            store(id, id, Answer.SENT);
            store(DEAD, "dead " + id, "", id, 0);
            step(Kind.REMOVED, id, "");
        }
        failOver();

        assertThat(findingsIfOrdersHas("hat"))
                .singleElement()
                .asString()
                .startsWith("BROKEN lost-message: message \"coat\" is lost from DLQ");
    }
}
