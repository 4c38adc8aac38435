package io.embeddedcluster.rabbitmq.internal.real;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.rabbitmq.internal.channel.Request.Twist;
import io.embeddedcluster.rabbitmq.internal.channel.Subjects;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.Frame;
import io.embeddedcluster.rabbitmq.internal.wire.MessageProperties;
import io.embeddedcluster.rabbitmq.internal.wire.MethodId;
import io.embeddedcluster.rabbitmq.internal.wire.ServerMethod;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * One channel of a {@link RelayedConnection}. It finds the request of each response.
 *
 * <p>A rule can also decide about the end of a request without a response, such as an acknowledgement. So the relay sends {@code channel.flow} behind
 * such a request. This method changes nothing, and its response shows that the real channel has served the request.
 */
final class RelayedChannel {

    private static final int FLOW_OK = (20 << 16) | 21;
    private static final int DECLARE_OK = (50 << 16) | 11;
    private static final int CONSUME_OK = (60 << 16) | 21;
    private static final int CANCEL_OK = (60 << 16) | 31;
    private static final int RETURN = (60 << 16) | 50;
    private static final int DELIVER = (60 << 16) | 60;
    private static final int GET_OK = (60 << 16) | 71;
    private static final int GET_EMPTY = (60 << 16) | 72;

    /** @param isProbe whether the real node answers the relay's {@code channel.flow} instead of the method */
    private record Question(ClientMethod method, @Nullable EdgeRequest seen, boolean isProbe) {}

    private record Publication(
            ClientMethod.Publish method,
            MessageFrames message,
            @Nullable EdgeRequest seen,
            Twist twist) {}

    private final RelayedConnection connection;
    private final int number;
    private final Deque<Question> questions = new ArrayDeque<>();
    private final DeliveryQueues deliveries;
    private @Nullable RelayedConfirms confirms;

    /** The incomplete message of the client. */
    private @Nullable Publication publication;

    /** The incomplete message of the real node. */
    private @Nullable MessageFrames incoming;

    RelayedChannel(RelayedConnection connection, int number) {
        this.connection = connection;
        this.number = number;
        this.deliveries = new DeliveryQueues(connection::account);
    }

    SortedSet<RequestSubject> subjects(ClientMethod method) {
        return Subjects.of(method, deliveries::queueOfTag);
    }

    /**
     * Passes a method of the client on.
     *
     * @param seen null if the edge has no rules
     */
    void serve(RawFrame frame, ClientMethod method, @Nullable EdgeRequest seen, Twist twist) {
        publication = null;
        if (method instanceof ClientMethod.Publish publish) {
            publish(frame, publish, seen, twist);
            return;
        }
        connection.toServer(frame);
        deliveries.requested(method);
        if (method.id() == MethodId.CONFIRM_SELECT && confirms == null) {
            confirms = new RelayedConfirms(connection, number);
        }
        if (method.isNoWait() || method instanceof ClientMethod.Settle) {
            probe(method, seen);
        } else if (method.id() != MethodId.CHANNEL_CLOSE_OK) {
            questions.add(new Question(method, seen, false));
        }
    }

    private void probe(ClientMethod method, @Nullable EdgeRequest seen) {
        if (seen != null) {
            connection.toServer(RawFrame.of(
                    number, out -> out.int32(MethodId.CHANNEL_FLOW.code()).flag(true)));
            questions.add(new Question(method, seen, true));
        }
    }

    /** The copy of a doubled message goes first, and is not mandatory. */
    private void publish(RawFrame frame, ClientMethod.Publish method, @Nullable EdgeRequest seen, Twist twist) {
        if (twist == Twist.NONE) {
            connection.toServer(frame);
        } else if (twist == Twist.DOUBLED) {
            connection.toServer(RawFrame.of(
                    number,
                    out -> out.int32(method.code())
                            .int16(0)
                            .shortText(method.exchange())
                            .shortText(method.key())
                            .octet(method.isImmediate() ? 2 : 0)));
        }
        publication = new Publication(method, new MessageFrames(frame), seen, twist);
    }

    /** Passes a header or a part of a body of the client on. */
    void content(RawFrame frame) {
        Publication present = publication;
        if (present == null || present.twist() != Twist.REFUSED) {
            connection.toServer(frame);
        }
        if (present != null && present.message().add(frame)) {
            publication = null;
            published(present);
        }
    }

    // Reference rabbitmq#real-nodes: the fault `nack()` | The testkit's proxy sends the nack in place of the node. AMQP
    // has no nacks in a transaction. So on a transactional channel, the proxy closes the connection instead, and notes
    // this in the [log of events](README.md#words)
    private void published(Publication complete) {
        if (complete.twist() == Twist.DOUBLED) {
            complete.message().frames().forEach(connection::toServer);
        }
        if (confirms != null) {
            confirms.published(complete.seen(), complete.twist(), accounting(complete));
        } else if (complete.twist() == Twist.REFUSED && deliveries.isTransactional()) {
            connection.refuse("a nack in a transaction");
        } else {
            probe(complete.method(), complete.seen());
        }
    }

    /** {@return the step that counts the confirm of a message} */
    private Runnable accounting(Publication complete) {
        Optional<QueueAccount> account = complete.method().exchange().isEmpty()
                ? connection.account(complete.method().key())
                : Optional.empty();
        Optional<MessageProperties> properties =
                account.flatMap(known -> complete.message().properties());
        return () -> properties.ifPresent(known -> account.orElseThrow().confirmed(known));
    }

    /** Passes a frame of the real node on, and the frames of a message together. */
    void fromServer(RawFrame frame) {
        MessageFrames message = incoming;
        if (message != null && frame.isContent()) {
            if (message.add(frame)) {
                incoming = null;
                fromServer(message.frames());
            }
        } else if (frame.type() != Frame.METHOD) {
            connection.toClient(List.of(frame));
        } else if (hasMessage(frame.payload().getInt())) {
            incoming = new MessageFrames(frame);
        } else {
            fromServer(List.of(frame));
        }
    }

    private static boolean hasMessage(int code) {
        return code == DELIVER || code == GET_OK || code == RETURN;
    }

    private void fromServer(List<RawFrame> frames) {
        FieldReader fields = new FieldReader(frames.get(0).payload());
        int code = fields.int32();
        if (code == DELIVER) {
            connection.deliver(deliveries.delivered(fields.shortText(), fields.int64()), frames);
        } else if (confirms != null && (code == MethodId.ACK.code() || code == MethodId.NACK.code())) {
            confirms.answered(
                    new ServerMethod.Confirm(code == MethodId.ACK.code(), fields.int64(), fields.flag()), frames);
        } else if (code == MethodId.CHANNEL_CLOSE.code()) {
            questions.clear();
            connection.toClient(frames);
        } else if (code == RETURN || code == MethodId.CANCEL.code() || questions.isEmpty()) {
            connection.toClient(frames);
        } else {
            answered(questions.remove(), code, fields, frames);
        }
    }

    private void answered(Question question, int code, FieldReader fields, List<RawFrame> frames) {
        if (code == DECLARE_OK) {
            deliveries.declared(fields.shortText());
        } else if (code == CONSUME_OK && question.method() instanceof ClientMethod.Consume consume) {
            deliveries.consumes(fields.shortText(), consume);
        } else if (code == CANCEL_OK) {
            deliveries.cancelled(fields.shortText());
        } else if (code == GET_OK && question.method() instanceof ClientMethod.Get get) {
            deliveries.got(fields.int64(), get);
        } else if (code == GET_EMPTY && question.method() instanceof ClientMethod.Get get) {
            deliveries.gotNothing(get);
        }
        EdgeRequest seen = question.seen();
        connection.answer(
                seen != null && code == GET_EMPTY ? seen.inVain() : seen,
                question.isProbe() && code == FLOW_OK ? List.of() : frames);
    }
}
