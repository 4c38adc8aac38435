package io.embeddedcluster.jms.internal.check;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.history.PlainRecording;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.queue.LedgerRoom;
import io.embeddedcluster.internal.queue.Mishap;
import io.embeddedcluster.internal.queue.QueueEvent;
import io.embeddedcluster.internal.queue.QueueEvent.Answer;
import io.embeddedcluster.internal.queue.QueueLog;
import io.embeddedcluster.internal.queue.Recent;
import io.embeddedcluster.jms.internal.bridge.MessageStep;
import io.embeddedcluster.jms.internal.bridge.QueueName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows the messages of all queues. It always runs, and also writes the events for the history if the history is on. Threading: any thread.
 *
 * @spec https://github.com/jakartaee/messaging/blob/3.1.0-RELEASE/spec/src/main/asciidoc/messaging-spec.adoc Jakarta Messaging 3.1: Message delivery mode, Reliability
 */
public final class MessageLedger {

    /** A client gives each attempt to send a message another value of these properties. */
    private static final Set<String> TRACE_PROPERTIES = Set.of("traceparent", "tracestate", "b3");

    /** A broker reports some steps a moment before or after its queue shows them. */
    private static final Duration STEP_LIMIT = Duration.ofSeconds(2);

    /** A count of the waiting messages visits all queues. */
    private static final int SENDS_BETWEEN_COUNTS = 1_000;

    /** The ids of the messages that the broker of one term has. */
    public record Stock(Term term, Map<QueueName, Set<String>> ids) {

        boolean has(QueueBook book, Copy copy) {
            return ids.getOrDefault(book.queue, Set.of()).contains(copy.id);
        }
    }

    private record Owed(QueueBook book, Copy copy) {

        boolean isOpen() {
            return book.present.get(copy.id) == copy;
        }
    }

    private final QueueLog log;
    private final Map<QueueName, QueueBook> books = new LinkedHashMap<>();
    private final Set<String> destinations = new HashSet<>();
    private final Mishaps mishaps = new Mishaps();

    /** A message of a topic is one event and one confirmation for all subscriptions. */
    private final Recent<List<String>, Term> announced = new Recent<>();

    private final Recent<String, Copy> byJmsId = new Recent<>();
    private final Recent<String, List<MessageStep>> preparedByXid = new Recent<>();
    private final AtomicLong confirmedCount = new AtomicLong();
    private final LedgerRoom room = new LedgerRoom(1);
    private long sendCount;
    private boolean hasMessages;
    private long forgottenMicros;

    /** Begins without messages. */
    public MessageLedger(QueueLog log) {
        this.log = log;
    }

    /** {@return the name of a queue, or {@code topic/subscription}} */
    public static String label(QueueName queue) {
        return queue.destination() + (queue.subscription().isEmpty() ? "" : "/" + queue.subscription());
    }

    /** {@return a new term of the broker behind this node} */
    public Term beginTerm(String node, PlainRecording operations) {
        return new Term(node, operations, this::confirmed);
    }

    /** A broker confirms a repeated id without a step if it has the message already. */
    private synchronized void confirmed(String jmsId) {
        byJmsId.get(jmsId)
                .filter(copy -> !jmsId.isEmpty() && copy.answer() == Answer.LOST)
                .ifPresent(copy -> {
                    copy.receipt = new Receipt(Answer.SENT);
                    confirmedCount.incrementAndGet();
                });
    }

    /** Takes a step that the broker of a term reports. */
    public synchronized void step(Term term, MessageStep step) {
        Optional<ClientAccount> client = term.client(step.clientPort());
        Copy.Step own =
                new Copy.Step(step.kind(), term, client.map(ClientAccount::name).orElse(""), step.lane(), log.tick());
        QueueBook book = books.computeIfAbsent(step.queue(), queue -> new QueueBook(queue, mishaps));
        String id = step.message().id();
        switch (step.kind()) {
            case SENT ->
                sent(
                        book,
                        step,
                        new Copy(
                                step,
                                own,
                                client.map(account ->
                                                account.answerFor(step.message().jmsId()))
                                        .orElseGet(() -> new Receipt(Answer.UNASKED))));
            case DELIVERED -> book.delivered(id, own, step.isRedelivered());
            case ACKNOWLEDGED, REMOVED -> book.left(id, own);
        }
        if (step.kind() != MessageStep.Kind.SENT) {
            write(book, id, own, step.reason());
        }
    }

    private void sent(QueueBook book, MessageStep step, Copy copy) {
        Map<String, String> fields = new LinkedHashMap<>(step.message().fields());
        fields.keySet().removeAll(TRACE_PROPERTIES);
        hasMessages = true;
        if (hasRoom()) {
            book.sent(copy, RecordText.of(fields.toString()));
        } else {
            book.storedCount++;
        }
        byJmsId.put(copy.isMoved ? "" : copy.jmsId, copy);
        String destination = book.queue.destination();
        if (!book.queue.subscription().isEmpty()
                && announced
                        .put(List.of(destination, copy.id), copy.sent.term())
                        .equals(Optional.of(copy.sent.term()))) {
            return;
        }
        copy.receipt.whenSettled(answer -> confirmedCount.addAndGet(answer == Answer.SENT ? 1 : 0));
        if (log.isOn()) {
            destinations.add(destination);
            QueueEvent event = new QueueEvent(
                    QueueEvent.Kind.SENT,
                    destination,
                    copy.id,
                    fields,
                    copy.isMoved ? QueueEvent.MOVED : "",
                    copy.sent.client(),
                    Answer.WAITING,
                    copy.sent.micros());
            log.begin(copy, List.of(event));
            copy.receipt.whenSettled(answer -> log.end(copy, List.of(event.with(event.client(), answer))));
        } else {
            log.skipSend(destination);
        }
    }

    private boolean hasRoom() {
        if (++sendCount % SENDS_BETWEEN_COUNTS == 0
                && !room.holds(books.values().stream()
                        .mapToLong(book -> book.present.size())
                        .sum())) {
            books.values().forEach(book -> book.present.clear());
        }
        return !room.hasOverflowed();
    }

    /** Throws {@link IllegalStateException} if this ledger has given up, because the queues had too many messages. */
    public synchronized void requireComplete() {
        room.requireComplete();
    }

    /** Keeps the steps of an XA transaction, which can outlive its broker. */
    public synchronized void prepared(String xid, List<MessageStep> steps) {
        preparedByXid.put(xid, steps);
        steps.stream()
                .filter(step -> step.kind() != MessageStep.Kind.SENT)
                .forEach(step -> Optional.ofNullable(books.get(step.queue()))
                        .map(book -> book.present.get(step.message().id()))
                        .ifPresent(copy -> copy.isPrepared = true));
    }

    /** {@return the steps of a prepared transaction for a later broker, which knows neither their client nor their order} */
    public synchronized List<MessageStep> recovered(String xid) {
        return preparedByXid.get(xid).orElse(List.of()).stream()
                .map(step -> new MessageStep(step.kind(), step.queue(), step.message(), -1, "", false, step.reason()))
                .toList();
    }

    /** Forgets a queue or a subscription that a client has deleted, or that has ended with its consumer. */
    public synchronized void deleted(Term term, QueueName queue) {
        QueueBook book = books.remove(queue);
        if (book != null) {
            book.judgeRepeats(log.tick());
            book.present
                    .keySet()
                    .forEach(id -> write(
                            book,
                            id,
                            new Copy.Step(MessageStep.Kind.REMOVED, term, "", "", log.tick()),
                            book.label + " was deleted"));
            book.present.clear();
        }
    }

    private void write(QueueBook book, String id, Copy.Step step, String reason) {
        if (log.isOn()) {
            log.add(new QueueEvent(
                    QueueEvent.Kind.valueOf(step.kind().name()),
                    book.queue.destination(),
                    id,
                    reason.isEmpty() ? Map.of() : Map.of(QueueEvent.REASON, reason),
                    book.queue.subscription(),
                    step.client(),
                    Answer.SENT,
                    step.micros()));
        }
    }

    /**
     * Compares the ledger with the active broker. It reads the ledger before the broker, and once more afterwards. So a message that comes or goes in between
     * does not look lost.
     */
    public void compare(Supplier<Stock> broker) {
        long readMicros = log.tick();
        List<Owed> missing = owed();
        if (hasOverflowed()) {
            return;
        }
        Stock stock =
                Polling.ask("the broker has reported all steps", STEP_LIMIT, broker, present -> sift(missing, present));
        judge(missing, stock, readMicros);
    }

    private synchronized boolean hasOverflowed() {
        return room.hasOverflowed();
    }

    private synchronized List<Owed> owed() {
        return books.values().stream()
                .flatMap(book -> book.present.values().stream().map(copy -> new Owed(book, copy)))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Keeps the messages that the broker lacks, and returns false if a late step could change a verdict. A consumer can hide a message in its transaction. */
    private synchronized boolean sift(List<Owed> missing, Stock stock) {
        missing.removeIf(owed -> !owed.isOpen()
                || stock.has(owed.book(), owed.copy())
                || owed.copy().isPrepared
                || owed.copy().answer() == Answer.WAITING
                || (owed.copy().delivered != null && owed.copy().lastTerm() == stock.term()));
        return missing.stream().map(Owed::copy).noneMatch(copy -> copy.isPromised() || copy.lastTerm() == stock.term());
    }

    private synchronized void judge(List<Owed> missing, Stock stock, long readMicros) {
        missing.stream().filter(Owed::isOpen).forEach(owed -> lose(owed.book(), owed.copy(), stock));
        books.values().forEach(book -> book.judgeRepeats(readMicros));
    }

    /** A producer whose confirmation is lost has got an error, and a message whose move is lost is back in its first queue. Neither is a loss. */
    private void lose(QueueBook book, Copy copy, Stock stock) {
        book.miss(copy);
        List<Owed> origins = copy.isMoved ? origins(copy) : List.of();
        boolean isBack =
                origins.stream().anyMatch(origin -> origin.copy().isBack || stock.has(origin.book(), origin.copy()));
        boolean isBroken = !isBack
                && (copy.isPromised()
                        || (copy.isPersistent
                                && !origins.isEmpty()
                                && origins.stream()
                                        .allMatch(origin -> origin.copy().isPromised())));
        String reason = copy.lastTerm().ending()
                + (isBroken
                        ? ", although the message was persistent and confirmed"
                        : !copy.isPersistent
                                ? ", and the message or its subscription was not persistent"
                                : ", and the node had seen no confirmation of the message");
        Copy.Step loss = new Copy.Step(MessageStep.Kind.REMOVED, stock.term(), copy.sent.client(), "", log.tick());
        write(book, copy.id, loss, reason);
        if (isBroken
                || (copy.answer() != Answer.LOST && !isBack && !copy.lastTerm().hasEndedBefore(forgottenMicros))) {
            mishaps.add(Mishap.LOST, isBroken, book.queue, copy, loss, "is lost from " + book.label + ": " + reason);
        }
    }

    /** {@return the messages from which the broker can have made a message that it has moved} */
    private List<Owed> origins(Copy moved) {
        return books.values().stream()
                .flatMap(book -> Stream.concat(book.gone.values(), book.present.values().stream())
                        .filter(copy -> copy != moved && !copy.isMoved && copy.body.equals(moved.body))
                        .map(copy -> new Owed(book, copy)))
                .toList();
    }

    /** {@return the findings as of the last {@link #compare}, without causes} */
    public synchronized List<Finding> findings() {
        return Stream.concat(mishaps.findings().stream(), room.findings(log.tick()).stream())
                .toList();
    }

    /** {@return one line with the numbers of messages, and a story of each kind} */
    public synchronized String summary() {
        return confirmedCount + " confirmed messages, " + mishaps.summary();
    }

    /** {@return whether a message has reached a queue or a subscription} */
    public synchronized boolean hasMessages() {
        return hasMessages;
    }

    /** {@return how many messages a queue or a subscription has got} */
    public synchronized long storedCount(QueueName queue) {
        QueueBook book = books.get(queue);
        return book == null ? 0 : book.storedCount;
    }

    /** {@return the queues and topics that have had a message in the history} */
    public synchronized Set<String> destinations() {
        return Set.copyOf(destinations);
    }

    /** Forgets the findings so far, and the allowed losses that no check has seen yet. */
    public synchronized void forget() {
        forgottenMicros = log.tick();
        books.values().forEach(book -> book.judgeRepeats(forgottenMicros));
        mishaps.clear();
        room.reset();
        confirmedCount.set(0);
    }
}
