package io.embeddedcluster.internal.queue;

import io.embeddedcluster.internal.effect.MessageStory;
import io.embeddedcluster.internal.effect.MessageStory.Stage;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.queue.QueueEvent.Answer;
import io.embeddedcluster.internal.queue.QueueEvent.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts the events of each message of a queue into words. */
final class QueueStories {

    private QueueStories() {}

    static List<MessageStory> of(List<QueueEvent> events) {
        return events.stream()
                .filter(event -> !event.id().isEmpty())
                .collect(Collectors.groupingBy(
                        event -> List.of(event.queue(), event.id()), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .limit(MessageStory.MOST)
                .map(QueueStories::ofMessage)
                .toList();
    }

    private static MessageStory ofMessage(List<QueueEvent> events) {
        return new MessageStory(
                events.get(0).id(),
                events.stream()
                        .filter(event -> event.kind() == Kind.SENT)
                        .flatMap(send -> send.fields().values().stream())
                        .map(RecordText::of)
                        .distinct()
                        .toList(),
                events.get(0).queue(),
                events.get(0).queue(),
                events.stream().anyMatch(event -> event.kind() == Kind.SENT),
                events.stream()
                        .limit(MessageStory.MOST_STEPS)
                        .map(event -> new MessageStory.Step(
                                stage(event), action(event) + event.queue(), detail(event), event.micros()))
                        .toList());
    }

    private static Stage stage(QueueEvent event) {
        return switch (event.kind()) {
            case SENT -> Stage.STORED;
            case DELIVERED -> Stage.DELIVERED;
            case TAKEN -> Stage.TAKEN;
            case ACKNOWLEDGED -> Stage.CONFIRMED;
            case REMOVED, DISCARDED, VANISHED -> Stage.DROPPED;
            case SKIPPED, UNSEEN -> Stage.OTHER;
        };
    }

    private static String action(QueueEvent event) {
        return switch (event.kind()) {
            case SENT -> event.group().equals(QueueEvent.MOVED) ? "moved into " : "stored in ";
            case DELIVERED -> "delivered from ";
            case TAKEN -> "taken for good from ";
            case ACKNOWLEDGED -> "acknowledged or removed in ";
            case SKIPPED -> "left unfinished in ";
            case REMOVED, DISCARDED, VANISHED -> "dropped from ";
            case UNSEEN -> "unseen in ";
        };
    }

    private static String detail(QueueEvent event) {
        boolean isSend = event.kind() == Kind.SENT;
        return Stream.of(
                        event.client().isEmpty()
                                ? ""
                                : isSend ? "client " + event.client() : QueueTrace.consumer(event),
                        isSend ? "" : event.fields().getOrDefault(QueueEvent.REASON, ""),
                        event.answer() == Answer.LOST || event.answer() == Answer.WAITING
                                ? "the answer has not left the server"
                                : "")
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("; "));
    }
}
