package io.embeddedcluster.redis.internal.data;

import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Fields and their values. A small hash keeps the order in which its fields were added. A hash that was large once loses this order forever.
 */
public final class HashValue implements Value {

    private static final int MOST_ORDERED_FIELDS = 512;
    private static final int LONGEST_ORDERED_BYTES = 64;

    private final ScannableMap<Field> fields = new ScannableMap<>();
    private final HashOrder order;
    private boolean isSmall = true;
    private long lastNumber;

    /** @param order of the fields when the hash is not small */
    public HashValue(HashOrder order) {
        this.order = order;
    }

    @Override
    public String typeName() {
        return "hash";
    }

    @Override
    public boolean isEmpty() {
        return fields.size() == 0;
    }

    @Override
    public String encoding() {
        return isSmall ? "listpack" : "hashtable";
    }

    @Override
    public Value copy() {
        HashValue copy = new HashValue(order);
        fields().forEach(field -> copy.put(field, value(field)));
        copy.isSmall = isSmall;
        return copy;
    }

    @Override
    public List<List<Bytes>> toCommands(Bytes key) {
        List<Bytes> command = new ArrayList<>(List.of(Bytes.of("HSET"), key));
        for (Bytes field : fields()) {
            command.add(field);
            command.add(value(field));
        }
        return List.of(command);
    }

    public int size() {
        return fields.size();
    }

    /** {@return the value of a field} */
    public Optional<Bytes> get(Bytes field) {
        return Optional.ofNullable(fields.get(field)).map(Field::value);
    }

    /** {@return the value of a field that exists} */
    public Bytes value(Bytes field) {
        return get(field).orElseThrow();
    }

    /** Gives a field this value, and returns whether the field is new. */
    public boolean put(Bytes field, Bytes value) {
        @Nullable Field present = fields.get(field);
        fields.put(field, new Field(present == null ? ++lastNumber : present.number, value));
        isSmall &= fields.size() <= MOST_ORDERED_FIELDS
                && field.length() <= LONGEST_ORDERED_BYTES
                && value.length() <= LONGEST_ORDERED_BYTES;
        return present == null;
    }

    /** Removes a field, and returns whether it was there. */
    public boolean remove(Bytes field) {
        return fields.remove(field);
    }

    /** {@return all fields, in an order that stays the same until the hash changes} */
    public List<Bytes> fields() {
        return inOrder(fields.keys());
    }

    private List<Bytes> inOrder(List<Bytes> some) {
        return isSmall
                ? some.stream().sorted(Comparator.comparingLong(this::number)).toList()
                : order.of(some);
    }

    private long number(Bytes field) {
        @Nullable Field present = fields.get(field);
        return present == null ? 0 : present.number;
    }

    /** {@return a field of a hash that is not empty} */
    public Bytes randomField(RandomGenerator random) {
        return fields.randomKey(random).orElseThrow();
    }

    /** {@return different fields: so many, or all if there are fewer} */
    public List<Bytes> randomFields(RandomGenerator random, long count) {
        return count >= size() ? fields() : fields.randomKeys(random, (int) count);
    }

    /** {@return the next fields of a scan, as in {@link ScannableMap#scan}. A small hash has a single page} */
    public ScannableMap.Page scan(long cursor, long count) {
        return isSmall ? new ScannableMap.Page(0, fields()) : fields.scan(cursor, count, order);
    }

    /** @param number rises with each field that is added */
    private record Field(long number, Bytes value) {}
}
