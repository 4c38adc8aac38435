package io.embeddedcluster.rabbitmq.internal.real;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.rabbitmq.internal.channel.Request.Twist;
import io.embeddedcluster.rabbitmq.internal.wire.ServerMethod;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The confirms of one {@link RelayedChannel}. The client and the real node each count the messages. A refused or doubled message makes their numbers
 * differ, so the relay translates all later confirms.
 *
 * @spec https://www.rabbitmq.com/docs/confirms#publisher-confirms Publisher confirms
 */
final class RelayedConfirms {

    private record Open(long clientNumber, @Nullable EdgeRequest seen, Runnable whenConfirmed) {}

    private final RelayedConnection connection;
    private final int channel;

    /** By the numbers of the real node. The copy of a doubled message is missing, so the client gets no confirm for it. */
    private final NavigableMap<Long, Open> open = new TreeMap<>();

    private long clientCount;
    private long serverCount;
    private boolean translates;

    RelayedConfirms(RelayedConnection connection, int channel) {
        this.connection = connection;
        this.channel = channel;
    }

    /** @param seen null if the edge had no rules */
    void published(@Nullable EdgeRequest seen, Twist twist, Runnable whenConfirmed) {
        clientCount++;
        translates |= twist != Twist.NONE;
        if (twist == Twist.REFUSED) {
            connection.answer(seen, frame(new ServerMethod.Confirm(false, clientCount, false)));
        } else {
            serverCount += twist == Twist.DOUBLED ? 2 : 1;
            open.put(serverCount, new Open(clientCount, seen, whenConfirmed));
        }
    }

    /** A fault on the answer to any message of a group holds back the confirm of the whole group. */
    void answered(ServerMethod.Confirm confirm, List<RawFrame> original) {
        NavigableMap<Long, Open> group =
                open.subMap(confirm.isMultiple() ? 0 : confirm.number(), true, confirm.number(), true);
        List<Open> ended = List.copyOf(group.values());
        group.clear();
        if (confirm.isPositive()) {
            ended.forEach(each -> each.whenConfirmed().run());
        }
        ended.forEach(each -> connection.answer(each.seen(), List.of()));
        if (!translates) {
            connection.toClient(original);
        } else if (!ended.isEmpty()) {
            long last = ended.get(ended.size() - 1).clientNumber();
            connection.toClient(frame(new ServerMethod.Confirm(confirm.isPositive(), last, confirm.isMultiple())));
        }
    }

    private List<RawFrame> frame(ServerMethod.Confirm confirm) {
        return List.of(RawFrame.of(channel, confirm::write));
    }
}
