package io.embeddedcluster.internal.kafka.wire;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A field of a message that lists groups, transactions, topics or partitions.
 *
 * @param entries the value of the field; null often stands for all topics
 * @param setter changes the field
 * @param naming adds the names of an entry to the part around the list
 * @param <T> a structure, a name, or the index of a partition
 */
public record PartList<T>(@Nullable List<T> entries, Consumer<List<T>> setter, BiFunction<Part, T, Part> naming) {

    /** {@return the field for a list of structures, which know their own names} */
    public static <T extends WireMessage> PartList<T> ofStructures(
            @Nullable List<T> entries, Consumer<List<T>> setter) {
        return new PartList<>(entries, setter, (enclosing, entry) -> entry.part(enclosing));
    }

    /** {@return the innermost parts of a message; the message itself if its lists are empty} */
    public static List<Part> innermost(WireMessage message) {
        List<Part> parts = new ArrayList<>();
        addInnermost(message, message.part(Part.UNNAMED), parts);
        return parts;
    }

    private static void addInnermost(Object entry, Part part, List<Part> parts) {
        int before = parts.size();
        listsOf(entry).forEach(list -> list.addInnermost(part, parts));
        if (parts.size() == before) {
            parts.add(part);
        }
    }

    private void addInnermost(Part enclosing, List<Part> parts) {
        present().forEach(entry -> addInnermost(entry, naming.apply(enclosing, entry), parts));
    }

    /**
     * Removes the innermost parts that are unwanted, and each entry that has had only such parts.
     *
     * @return whether a wanted part is left
     */
    public static boolean retain(WireMessage message, Predicate<Part> isWanted) {
        return retain(message, message.part(Part.UNNAMED), isWanted);
    }

    private static boolean retain(Object entry, Part part, Predicate<Part> isWanted) {
        List<PartList<?>> lists = listsOf(entry).stream()
                .filter(list -> !list.present().isEmpty())
                .toList();
        boolean isLeft = lists.isEmpty() && isWanted.test(part);
        for (PartList<?> list : lists) {
            isLeft |= list.retain(part, isWanted);
        }
        return isLeft;
    }

    private boolean retain(Part enclosing, Predicate<Part> isWanted) {
        List<T> kept = new ArrayList<>(present());
        kept.removeIf(entry -> !retain(entry, naming.apply(enclosing, entry), isWanted));
        setter.accept(kept);
        return !kept.isEmpty();
    }

    /**
     * Adds the innermost parts of another message of the same type to a message. They replace the parts with the same names.
     *
     * @param names gives equal results for the parts that have the same names
     */
    public static <M extends WireMessage> void merge(M message, M other, Function<Part, ?> names) {
        merge(message, other, Part.UNNAMED, names);
    }

    /** {@return false if the other entry has no parts inside} */
    private static boolean merge(Object entry, Object other, Part part, Function<Part, ?> names) {
        List<PartList<?>> lists = listsOf(entry);
        List<PartList<?>> others = listsOf(other);
        for (int i = 0; i < lists.size(); i++) {
            lists.get(i).merge(others.get(i), part, names);
        }
        return others.stream().anyMatch(list -> !list.present().isEmpty());
    }

    @SuppressWarnings("unchecked") // both lists are the same field of the same class
    private void merge(PartList<?> other, Part enclosing, Function<Part, ?> names) {
        if (other.present().isEmpty()) {
            return;
        }
        List<T> merged = new ArrayList<>(present());
        Map<Object, Integer> indexes = new LinkedHashMap<>();
        for (int i = 0; i < merged.size(); i++) {
            indexes.put(names.apply(naming.apply(enclosing, merged.get(i))), i);
        }
        for (T added : (List<T>) other.present()) {
            Part part = naming.apply(enclosing, added);
            Integer index = indexes.get(names.apply(part));
            if (index == null) {
                merged.add(added);
            } else if (!merge(merged.get(index), added, part, names)) {
                merged.set(index, added);
            }
        }
        setter.accept(merged);
    }

    private List<T> present() {
        return entries == null ? List.of() : entries;
    }

    private static List<PartList<?>> listsOf(Object entry) {
        return entry instanceof WireMessage structure ? structure.partLists() : List.of();
    }
}
