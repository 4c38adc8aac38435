package io.embeddedcluster.redis.internal.command.key;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.HashValue;
import io.embeddedcluster.redis.internal.data.ListValue;
import io.embeddedcluster.redis.internal.data.ScoredMember;
import io.embeddedcluster.redis.internal.data.SetValue;
import io.embeddedcluster.redis.internal.data.SortedSetValue;
import io.embeddedcluster.redis.internal.data.StringValue;
import io.embeddedcluster.redis.internal.data.Value;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.HeapMeter;
import io.embeddedcluster.redis.internal.wire.Numbers;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The commands that sort the elements of a list, a set or a sorted set. */
public final class SortCommands {

    private static final Bytes ELEMENT = Bytes.of("#");

    private final boolean isCluster;

    /** @param isCluster whether the server is a node of a cluster */
    public SortCommands(boolean isCluster) {
        this.isCluster = isCluster;
    }

    /** Adds the commands. */
    public void addTo(CommandTable table) {
        table.add(
                CommandSpec.write("sort", -2).withFlags("write", "denyoom", "movablekeys"),
                SortCommands::keys,
                this::sort);
        table.add(CommandSpec.read("sort_ro", -2).withFlags("readonly", "movablekeys"), this::sort);
    }

    private static List<Bytes> keys(List<Bytes> request) {
        List<Bytes> keys = new ArrayList<>(request.subList(1, Math.min(2, request.size())));
        for (int i = request.size() - 2; i >= 2; i--) {
            if (request.get(i).isWord("store")) {
                keys.add(request.get(i + 1));
                break; // only the last STORE counts
            }
        }
        return keys;
    }

    private Reply sort(Call call) {
        SortOptions options = SortOptions.of(call, isCluster);
        Optional<Value> value = call.keys().find(call.argument(1));
        boolean isInScript = call.client().connection().isEmpty();
        if ((options.target().isPresent() || isInScript)
                && !options.isSorting()
                && value.filter(SetValue.class::isInstance).isPresent()) {
            // A set has no order of its own that is worth storing, or that a script may rely on.
            options = options.sortedByText();
        }
        List<Bytes> elements = new ArrayList<>(value.map(SortCommands::elements).orElse(List.of()));
        if (options.isSorting()) {
            sort(call, options, elements);
        } else if (options.isDescending()
                && value.filter(SortedSetValue.class::isInstance).isPresent()) {
            Collections.reverse(elements);
        }
        HeapMeter.requireElements(
                (long) options.page(elements).size() * options.results().size());
        List<Optional<Bytes>> results = new ArrayList<>();
        for (Bytes element : options.page(elements)) {
            if (options.results().isEmpty()) {
                results.add(Optional.of(element));
            }
            for (Bytes pattern : options.results()) {
                results.add(lookUp(call, pattern, element));
            }
        }
        if (options.target().isEmpty()) {
            return Reply.of(results.stream()
                    .map(result -> result.map(Reply::of).orElse(Reply.NULL))
                    .toList());
        }
        ListValue stored = new ListValue();
        results.forEach(result -> stored.add(result.orElse(Bytes.EMPTY)));
        call.keys().requireRoom(2 * stored.heapBytes());
        store(call, options.target().get(), stored);
        return Reply.of(stored.size());
    }

    private static void store(Call call, Bytes target, ListValue stored) {
        if (stored.isEmpty()) {
            call.keys().remove(target);
            return;
        }
        call.keys().put(target, stored);
        // The members of a set can have another order on a replica.
        List<List<Bytes>> effects = new ArrayList<>(List.of(Call.command("DEL", target)));
        effects.addAll(stored.toCommands(target));
        call.replaceEffects(effects);
    }

    private static List<Bytes> elements(Value value) {
        return switch (value) {
            case ListValue list -> list;
            case SetValue set -> set.members();
            case SortedSetValue sorted ->
                sorted.members().stream().map(ScoredMember::member).toList();
            default -> throw CommandException.wrongType();
        };
    }

    private static void sort(Call call, SortOptions options, List<Bytes> elements) {
        List<Weighted> weighted = new ArrayList<>();
        for (Bytes element : elements) {
            Optional<Bytes> weight =
                    options.weight().isPresent() ? lookUp(call, options.weight().get(), element) : Optional.of(element);
            weighted.add(new Weighted(element, weight, options.isAlphabetic() ? 0 : number(weight)));
        }
        Comparator<Weighted> order = options.isAlphabetic()
                ? Comparator.comparing(one -> one.weight.orElse(Bytes.EMPTY))
                : Comparator.comparingDouble(Weighted::number).thenComparing(Weighted::element);
        weighted.sort(options.isDescending() ? order.reversed() : order);
        elements.clear();
        weighted.forEach(one -> elements.add(one.element));
    }

    private static double number(Optional<Bytes> weight) {
        return weight.isEmpty() || weight.get().length() == 0
                ? 0
                : Numbers.real(weight.get())
                        .orElseThrow(
                                () -> new CommandException("ERR One or more scores can't be converted into double"));
    }

    /** {@return the value of the key, or of the field after {@code ->}, that a pattern names for an element} */
    private static Optional<Bytes> lookUp(Call call, Bytes pattern, Bytes element) {
        if (pattern.equals(ELEMENT)) {
            return Optional.of(element);
        }
        int star = indexOf(pattern, '*');
        if (star < 0) {
            return Optional.empty();
        }
        int arrow = arrow(pattern, star);
        int end = arrow < 0 ? pattern.length() : arrow;
        Bytes key = pattern.slice(0, star).followedBy(element).followedBy(pattern.slice(star + 1, end));
        Optional<Value> value = call.keys().find(key);
        return arrow < 0
                ? value.filter(StringValue.class::isInstance).map(string -> ((StringValue) string).bytes())
                : value.filter(HashValue.class::isInstance)
                        .flatMap(hash -> ((HashValue) hash).get(pattern.slice(arrow + 2, pattern.length())));
    }

    /** {@return the index of the first arrow with a field after it; negative if there is none} */
    private static int arrow(Bytes pattern, int from) {
        for (int i = from; i + 2 < pattern.length(); i++) {
            if (pattern.at(i) == '-' && pattern.at(i + 1) == '>') {
                return i;
            }
        }
        return -1;
    }

    private static int indexOf(Bytes bytes, char wanted) {
        for (int i = 0; i < bytes.length(); i++) {
            if (bytes.at(i) == wanted) {
                return i;
            }
        }
        return -1;
    }

    private record Weighted(Bytes element, Optional<Bytes> weight, double number) {}
}
