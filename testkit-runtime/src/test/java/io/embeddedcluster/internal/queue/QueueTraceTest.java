package io.embeddedcluster.internal.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.queue.QueueEvent.Answer;
import io.embeddedcluster.internal.queue.QueueEvent.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class QueueTraceTest {

    private static final QueueEvent ORDER = sent("orders", "", 1);
    private static final List<QueueEvent> OF_ORDERS = List.of(ORDER, removed("orders", "it was rejected", 2));

    private static QueueEvent sent(String queue, String group, long micros) {
        return new QueueEvent(Kind.SENT, queue, "1", Map.of("body", "a coat"), group, "shop", Answer.SENT, micros);
    }

    private static QueueEvent removed(String queue, String reason, long micros) {
        return new QueueEvent(Kind.REMOVED, queue, "1", Map.of(QueueEvent.REASON, reason), "", "", Answer.SENT, micros);
    }

    private static String forward(QueueEvent... later) {
        return new QueueTrace("orders", OF_ORDERS, Optional.empty(), 0)
                .forward(
                        ORDER,
                        Stream.concat(OF_ORDERS.stream(), Stream.of(later)).toList());
    }

    @Test
    void deadLetterIsFollowedToItsEnd() {
        QueueEvent deadLetter = sent("waiting", QueueEvent.MOVED, 3);
        QueueEvent expiry = removed("waiting", "it has expired", 4);

        assertThat(forward(deadLetter)).isEqualTo("; an equal message also came into waiting");
        assertThat(forward(deadLetter, expiry))
                .endsWith("; waiting no longer has it, because it has expired, and no queue has got it since");
        assertThat(forward(deadLetter, expiry, sent("orders", QueueEvent.MOVED, 5)))
                .endsWith("because it has expired");
    }
}
