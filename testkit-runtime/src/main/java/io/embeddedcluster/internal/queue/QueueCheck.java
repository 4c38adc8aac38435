package io.embeddedcluster.internal.queue;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.effect.Cause;
import io.embeddedcluster.internal.effect.CauseCheck;
import io.embeddedcluster.internal.effect.EffectQuery;
import io.embeddedcluster.internal.effect.EffectResult;
import io.embeddedcluster.internal.effect.EqualMessages;
import io.embeddedcluster.internal.effect.MessageSources;
import io.embeddedcluster.internal.effect.MessageStory;
import io.embeddedcluster.internal.effect.ReportedEffect;
import io.embeddedcluster.internal.effect.ReportedEffects;
import io.embeddedcluster.internal.history.IncompleteHistoryException;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.queue.QueueEvent.Answer;
import io.embeddedcluster.internal.queue.QueueEvent.Kind;
import io.embeddedcluster.world.Message;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows each message of a queue: sent, confirmed, delivered, acknowledged. It names the messages that were lost, stored twice or delivered again, and
 * compares the messages with the effects of the application.
 *
 * <p>Threading: any thread but an event loop.
 */
public final class QueueCheck implements MessageSources {

    private static final int MAX_OF_A_QUEUE = 100;

    /** The queues as a system has them now. */
    public interface Queues {

        /** {@return the names of all queues that have had an event} */
        Set<String> names();

        /** {@return the ids of the messages in a queue; empty if no running node can tell} */
        Optional<Set<String>> storedIds(String queue);

        /** {@return whether two sends with one id are copies of one message; false if the id is only the contents} */
        default boolean hasIds() {
            return false;
        }

        /** {@return a name for the messages among which a sent message keeps its order} */
        default String laneOf(QueueEvent send) {
            return send.queue();
        }
    }

    private final QueueLog log;
    private final Queues queues;

    /** Makes the check of a cluster. */
    public QueueCheck(QueueLog log, Queues queues) {
        this.log = log;
        this.queues = queues;
    }

    /** The events of all queues, and the traces of some queues. */
    private record Reading(List<QueueEvent> events, List<QueueTrace> traces) {}

    /** Reads the queues before the events. Otherwise a message that a consumer takes in between would look lost. */
    private Reading read(Collection<String> names) {
        long readMicros = log.tick();
        Map<String, Optional<Set<String>>> stored = new TreeMap<>();
        names.forEach(name -> stored.put(name, queues.storedIds(name)));
        List<QueueEvent> all = log.operations();
        Map<String, List<QueueEvent>> events = all.stream().collect(Collectors.groupingBy(QueueEvent::queue));
        return new Reading(
                all,
                stored.entrySet().stream()
                        .map(queue -> new QueueTrace(
                                queue.getKey(),
                                events.getOrDefault(queue.getKey(), List.of()),
                                queue.getValue(),
                                readMicros))
                        .toList());
    }

    /** {@return what the application must cope with in all queues, as allowed findings} */
    public List<Finding> findings() {
        try {
            return read(queues.names()).traces().stream()
                    .flatMap(trace -> Stream.of(
                                    lost(trace), lostDeliveries(trace), duplicates(trace), redeliveries(trace))
                            .flatMap(kind -> kind.limit(MAX_OF_A_QUEUE)))
                    .toList();
        } catch (IncompleteHistoryException reason) {
            return List.of(IncompleteHistoryException.finding(String.valueOf(reason.getMessage()), log.tick()));
        }
    }

    private static Stream<Finding> lost(QueueTrace trace) {
        return trace.sends().stream()
                .filter(trace::isLost)
                .map(send -> finding(Mishap.LOST.finding(), send, send, "is lost: " + trace.fate(send)));
    }

    private static Stream<Finding> lostDeliveries(QueueTrace trace) {
        return trace.messages().stream()
                .flatMap(List::stream)
                .filter(event -> event.kind() == Kind.TAKEN && event.answer() == Answer.LOST)
                .map(take -> finding(
                        "lost-delivery",
                        take,
                        take,
                        "was taken from " + take.queue() + " for " + QueueTrace.consumer(take)
                                + ", but the answer never left the server"));
    }

    private static Stream<Finding> duplicates(QueueTrace trace) {
        Map<Map<String, String>, QueueEvent> unconfirmed = new HashMap<>();
        List<Finding> findings = new ArrayList<>();
        for (QueueEvent send : trace.sends()) {
            QueueEvent first = unconfirmed.remove(send.fields());
            if (first != null) {
                findings.add(finding(
                        Mishap.DOUBLED.finding(),
                        first,
                        send,
                        "came into " + send.queue() + " again, after the confirmation of an equal message was lost"));
            }
            if (!send.isSettled()) {
                unconfirmed.put(send.fields(), send);
            }
        }
        return findings.stream();
    }

    private static Stream<Finding> redeliveries(QueueTrace trace) {
        return trace.hasUnseen()
                ? Stream.empty()
                : trace.messages().stream().flatMap(events -> redelivery(events).stream());
    }

    /** {@return a delivery too many among the events of one message, which are sorted by time} Each group can finish each copy once. */
    public static Optional<Finding> redelivery(List<QueueEvent> events) {
        Map<String, Integer> finishedCounts = new HashMap<>();
        int sentCount = 0;
        for (QueueEvent event : events) {
            if (event.kind() == Kind.SENT) {
                sentCount++;
            } else if (event.isDelivery()
                    && sentCount > 0
                    && finishedCounts.getOrDefault(event.group(), 0) >= sentCount) {
                return Optional.of(finding(
                        Mishap.REDELIVERED.finding(),
                        events.get(0),
                        event,
                        "went from " + event.queue() + " to " + QueueTrace.consumer(event)
                                + ", although it had been taken or acknowledged before"));
            } else if (event.kind() != Kind.DELIVERED) {
                finishedCounts.merge(event.group(), 1, Integer::sum);
            }
        }
        return Optional.empty();
    }

    private static Finding finding(String name, QueueEvent first, QueueEvent last, String story) {
        return new Finding(
                name,
                Finding.Status.ALLOWED,
                "message " + RecordText.quoted(last.id()) + " " + story,
                last.queue(),
                last.client(),
                first.micros(),
                last.micros(),
                List.of());
    }

    @Override
    public List<MessageStory> stories() {
        return QueueStories.of(log.operations());
    }

    @Override
    public boolean has(String source) {
        return queues.names().contains(source);
    }

    @Override
    public EffectResult check(
            EffectQuery query,
            List<String> sources,
            Optional<Function<Message, Optional<String>>> naming,
            ReportedEffects reported) {
        List<ReportedEffect> effects = reported.select(effect -> effect.list().equals(query.list()));
        Reading reading = read(sources);
        List<QueueTrace> traces = reading.traces();
        Function<Message, Optional<String>> nameOf = naming.orElseGet(() -> byBestField(traces, query.list(), effects));
        List<Cause> causes = new ArrayList<>();
        traces.forEach(trace -> trace.sends()
                .forEach(send -> nameOf.apply(new Message(send.queue(), send.fields()))
                        .ifPresent(name -> causes.add(new Cause(
                                RecordText.of(name),
                                queues.laneOf(send),
                                naming.isPresent() ? name : send.fields(),
                                origin(send),
                                () -> trace.fate(send) + trace.forward(send, reading.events()),
                                () -> trace.copies(send, queues.hasIds()))))));
        causes.sort(Comparator.comparingLong(cause -> cause.origin().micros()));
        boolean mayLackCauses = sources.stream().anyMatch(queue -> hasUnseenSend(queue, reading, query));
        return CauseCheck.ofMessages(query, naming.isPresent(), causes, mayLackCauses, effects);
    }

    /** Each step of a message shows that the queue has had one. */
    private boolean hasUnseenSend(String queue, Reading reading, EffectQuery query) {
        List<Kind> kinds = reading.events().stream()
                .filter(event -> event.queue().equals(queue) && event.kind() != Kind.DISCARDED)
                .map(QueueEvent::kind)
                .toList();
        return log.hasSkippedSend(queue, query.sinceMicros()) || (!kinds.isEmpty() && !kinds.contains(Kind.SENT));
    }

    private EqualMessages.Origin origin(QueueEvent send) {
        return new EqualMessages.Origin(
                queues.hasIds() ? List.of(send.queue(), send.id()) : new Object(),
                List.of(send.queue(), send.client()),
                send.micros(),
                send.isSettled(),
                send.group().equals(QueueEvent.MOVED));
    }

    /** A message that lacks the best field is named by its first field, so that the check leaves out no message. */
    private static Function<Message, Optional<String>> byBestField(
            List<QueueTrace> traces, String list, List<ReportedEffect> effects) {
        Set<String> names = effects.stream()
                .filter(effect -> effect.list().equals(list))
                .map(ReportedEffect::value)
                .collect(Collectors.toSet());
        Map<String, Integer> matchCounts = new LinkedHashMap<>();
        traces.forEach(trace -> trace.sends()
                .forEach(send -> send.fields()
                        .forEach((field, text) ->
                                matchCounts.merge(field, names.contains(RecordText.of(text)) ? 1 : 0, Integer::sum))));
        Optional<String> best = matchCounts.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
        return message -> best.flatMap(message::field)
                .or(() -> message.fields().values().stream().findFirst());
    }
}
