package io.embeddedcluster.internal.queue;

import io.embeddedcluster.internal.history.TextRecording;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** The events of all queues of a cluster. Threading: any thread. */
public final class QueueLog extends TextRecording<QueueEvent> {

    private static final int FIRST_FIELD = 6;

    private static final int MOST_UNRECORDED_QUEUES = 10_000;

    /** When each queue got its last message while the log was off; the queue with the oldest time is the first. */
    private final Map<String, Long> unrecordedMicros = new LinkedHashMap<>();

    /** Makes a log that is off. */
    public QueueLog(LongSupplier clockMicros) {
        super(clockMicros);
    }

    /** Notes that a queue has got a message while the log is off. Otherwise a check would take the queue for empty. */
    public synchronized void skipSend(String queue) {
        unrecordedMicros.remove(queue);
        unrecordedMicros.put(queue, tick());
        if (unrecordedMicros.size() > MOST_UNRECORDED_QUEUES) {
            unrecordedMicros.remove(unrecordedMicros.keySet().iterator().next());
        }
    }

    synchronized boolean hasSkippedSend(String queue, long sinceMicros) {
        return unrecordedMicros.getOrDefault(queue, Long.MIN_VALUE) >= sinceMicros;
    }

    @Override
    protected List<String> texts(QueueEvent event) {
        List<String> texts = new ArrayList<>(List.of(
                event.kind().name(),
                event.queue(),
                event.id(),
                event.group(),
                event.client(),
                event.answer().name()));
        event.fields().forEach((name, value) -> texts.addAll(List.of(name, value)));
        return texts;
    }

    @Override
    protected QueueEvent operation(long micros, List<String> texts) {
        Map<String, String> fields = new LinkedHashMap<>();
        for (int i = FIRST_FIELD; i < texts.size(); i += 2) {
            fields.put(texts.get(i), texts.get(i + 1));
        }
        return new QueueEvent(
                QueueEvent.Kind.valueOf(texts.get(0)),
                texts.get(1),
                texts.get(2),
                fields,
                texts.get(3),
                texts.get(4),
                QueueEvent.Answer.valueOf(texts.get(5)),
                micros);
    }

    @Override
    protected long beginMicros(QueueEvent event) {
        return event.micros();
    }
}
