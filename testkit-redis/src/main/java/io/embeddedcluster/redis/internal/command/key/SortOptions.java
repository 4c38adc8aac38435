package io.embeddedcluster.redis.internal.command.key;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The options of {@code SORT}.
 *
 * @param isAlphabetic compares texts and not numbers
 * @param first the index of the first element that the client gets
 * @param count how many elements the client gets; if negative, all
 * @param weight names the keys whose values are compared, with a star for the element
 * @param results name the keys whose values the client gets
 * @param target the key that gets the result
 */
record SortOptions(
        boolean isAlphabetic,
        boolean isDescending,
        long first,
        long count,
        Optional<Bytes> weight,
        List<Bytes> results,
        Optional<Bytes> target) {

    /**
     * Reads the options.
     *
     * @param isCluster whether the server has only some of the keys, so that it refuses patterns
     */
    static SortOptions of(Call call, boolean isCluster) {
        boolean isAlphabetic = false;
        boolean isDescending = false;
        long first = 0;
        long count = -1;
        Optional<Bytes> weight = Optional.empty();
        List<Bytes> results = new ArrayList<>();
        Optional<Bytes> target = Optional.empty();
        for (int i = 2; i < call.count(); i++) {
            int left = call.count() - i - 1;
            if (call.isWord(i, "asc") || call.isWord(i, "desc")) {
                isDescending = call.isWord(i, "desc");
            } else if (call.isWord(i, "alpha")) {
                isAlphabetic = true;
            } else if (call.isWord(i, "limit") && left >= 2) {
                first = call.whole(++i);
                count = call.whole(++i);
            } else if (call.isWord(i, "store") && left >= 1 && call.name().equals("sort")) {
                target = Optional.of(call.argument(++i));
            } else if (call.isWord(i, "by") && left >= 1) {
                weight = Optional.of(call.argument(++i));
                if (isCluster && isPattern(weight.get())) {
                    throw new CommandException("ERR BY option of SORT denied in Cluster mode.");
                }
            } else if (call.isWord(i, "get") && left >= 1) {
                if (isCluster) {
                    throw new CommandException("ERR GET option of SORT denied in Cluster mode.");
                }
                results.add(call.argument(++i));
            } else {
                throw CommandException.syntax();
            }
        }
        return new SortOptions(isAlphabetic, isDescending, first, count, weight, results, target);
    }

    /** {@return whether the order changes; a pattern without a star keeps it} */
    boolean isSorting() {
        return weight.isEmpty() || isPattern(weight.get());
    }

    private static boolean isPattern(Bytes name) {
        return name.text().indexOf('*') >= 0;
    }

    /** {@return these options, but the elements are sorted as texts} */
    SortOptions sortedByText() {
        return new SortOptions(true, isDescending, first, count, Optional.empty(), results, target);
    }

    /** {@return the elements that the client gets} */
    List<Bytes> page(List<Bytes> elements) {
        int from = (int) Math.min(elements.size(), Math.max(0, first));
        int to = count < 0 ? elements.size() : (int) Math.min(elements.size(), from + Math.min(count, elements.size()));
        return elements.subList(from, to);
    }
}
