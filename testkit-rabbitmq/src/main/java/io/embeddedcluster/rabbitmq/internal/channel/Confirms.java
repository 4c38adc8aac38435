package io.embeddedcluster.rabbitmq.internal.channel;

import io.embeddedcluster.rabbitmq.internal.wire.ServerMethod;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The confirms of one channel. Each queue answers in its own time, so the confirms are out of order. One confirm stands for all messages that have
 * ended in one turn of the event loop, as far as no older message is open.
 *
 * @spec https://www.rabbitmq.com/docs/confirms#publisher-confirms Publisher confirms
 */
final class Confirms {

    private final Channel channel;
    private final Consumer<Publication> whenLeft;
    private final NavigableSet<Long> open = new TreeSet<>();
    private List<Publication> ended = new ArrayList<>();
    private long lastNumber;

    /** @param whenLeft gets each message whose confirm or nack has left the node */
    Confirms(Channel channel, Consumer<Publication> whenLeft) {
        this.channel = channel;
        this.whenLeft = whenLeft;
    }

    void begin(Publication publication) {
        publication.number = ++lastNumber;
        open.add(lastNumber);
    }

    void end(Publication publication) {
        ended.add(publication);
        if (ended.size() == 1) {
            channel.broker.node().host().execute(this::flush);
        }
    }

    private void flush() {
        List<Publication> all = ended;
        ended = new ArrayList<>();
        all.sort(Comparator.comparingLong(each -> each.number));
        if (channel.isOpen()) {
            send(all.stream().filter(each -> !each.isRefused).toList(), true);
            send(all.stream().filter(each -> each.isRefused).toList(), false);
        }
    }

    private void send(List<Publication> sorted, boolean isPositive) {
        sorted.forEach(each -> open.remove(each.number));
        long firstOpen = open.isEmpty() ? Long.MAX_VALUE : open.first();
        int groupedCount = sorted.size() == 1
                ? 0
                : (int) sorted.stream().filter(each -> each.number < firstOpen).count();
        if (groupedCount > 0) {
            send(
                    sorted.subList(0, groupedCount),
                    new ServerMethod.Confirm(isPositive, sorted.get(groupedCount - 1).number, true));
        }
        for (Publication single : sorted.subList(groupedCount, sorted.size())) {
            send(List.of(single), new ServerMethod.Confirm(isPositive, single.number, false));
        }
    }

    /** A fault on the answer to any message of a group holds back the confirm of the whole group. */
    private void send(List<Publication> group, ServerMethod confirm) {
        group.forEach(each -> channel.owner.answer(each.request, () -> {}));
        channel.owner.inOrder(() -> {
            channel.write(confirm);
            group.forEach(whenLeft);
        });
    }
}
