package io.embeddedcluster.redis.internal.data;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.HeapCost;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Fields and their values. A small hash keeps the order in which its fields were added. A hash that was large once loses this order forever.
 */
public final class HashValue implements Value {

    private static final int FIELD_OVERHEAD_BYTES = 48;
    private static final int EMPTY_HEAP_BYTES = 112;
    private static final int FIELD_HEAP_BYTES = 80;
    private static final int EXPIRY_HEAP_BYTES = 176;

    private final ScannableMap<Field> fields = new ScannableMap<>();
    private final HashOrder order;
    private boolean isSmall = true;
    private long lastNumber;
    private Packing limits = Packing.USUAL;
    private long contentBytes;
    private long valueHeapBytes;
    private int longestBytes;

    /** When some fields expire, in milliseconds since 1970. */
    private final Map<Bytes, Long> expiries = new TreeMap<>();

    /** No field expires before this time. */
    private long firstExpiryMillis = Long.MAX_VALUE;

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
        return !isSmall ? "hashtable" : hasExpiries() ? "listpackex" : "listpack";
    }

    @Override
    public void pack(Packing ofServer) {
        limits = ofServer;
        isSmall &= limits.hash().allows(size(), longestBytes);
    }

    @Override
    public long memoryBytes() {
        return contentBytes + (long) size() * (isSmall ? 4 : FIELD_OVERHEAD_BYTES);
    }

    @Override
    public long heapBytes() {
        return EMPTY_HEAP_BYTES
                + fields.heapBytes()
                + valueHeapBytes
                + (long) size() * FIELD_HEAP_BYTES
                + (long) expiries.size() * EXPIRY_HEAP_BYTES;
    }

    @Override
    public HashValue copy() {
        HashValue copy = new HashValue(order);
        fields().forEach(field -> copy.put(field, value(field)));
        copy.isSmall = isSmall;
        expiries.forEach(copy::expireAt);
        return copy;
    }

    @Override
    public List<List<Bytes>> toCommands(Bytes key) {
        List<Bytes> command = new ArrayList<>(List.of(Bytes.of("HSET"), key));
        for (Bytes field : fields()) {
            command.add(field);
            command.add(value(field));
        }
        List<List<Bytes>> commands = new ArrayList<>(List.of(command));
        expiries.forEach((field, millis) -> commands.add(expiryCommand(key, field, millis)));
        return commands;
    }

    /** {@return the command that lets a field expire at a time} */
    public static List<Bytes> expiryCommand(Bytes key, Bytes field, long millis) {
        return List.of(Bytes.of("HPEXPIREAT"), key, Bytes.of(millis), Bytes.of("FIELDS"), Bytes.of(1), field);
    }

    /** {@return when a field expires, in milliseconds since 1970} */
    public OptionalLong expiry(Bytes field) {
        Long millis = expiries.get(field);
        return millis == null ? OptionalLong.empty() : OptionalLong.of(millis);
    }

    /** Lets an existing field expire at this time, in milliseconds since 1970. */
    public void expireAt(Bytes field, long millis) {
        expiries.put(field, millis);
        firstExpiryMillis = Math.min(firstExpiryMillis, millis);
    }

    /** Lets a field live forever, and returns whether it had an expiry. */
    public boolean persist(Bytes field) {
        return expiries.remove(field) != null;
    }

    boolean hasExpiries() {
        return !expiries.isEmpty();
    }

    List<Bytes> expiredFields(long nowMillis) {
        if (nowMillis < firstExpiryMillis) {
            return List.of();
        }
        firstExpiryMillis = expiries.values().stream().min(Long::compare).orElse(Long.MAX_VALUE);
        return expiries.entrySet().stream()
                .filter(field -> field.getValue() <= nowMillis)
                .map(Map.Entry::getKey)
                .toList();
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

    /** Gives a field this value, and returns whether the field is new. The field then never expires. */
    public boolean put(Bytes field, Bytes value) {
        @Nullable Field present = fields.get(field);
        fields.put(field, new Field(present == null ? ++lastNumber : present.number, value));
        persist(field);
        contentBytes += value.length() + (present == null ? field.length() : -present.value.length());
        valueHeapBytes +=
                HeapCost.ofElement(value.length()) - (present == null ? 0 : HeapCost.ofElement(present.value.length()));
        longestBytes = Math.max(longestBytes, Math.max(field.length(), value.length()));
        pack(limits);
        return present == null;
    }

    /** Removes a field, and returns whether it was there. */
    public boolean remove(Bytes field) {
        persist(field);
        Field removed = fields.remove(field);
        if (removed != null) {
            contentBytes -= field.length() + removed.value.length();
            valueHeapBytes -= HeapCost.ofElement(removed.value.length());
        }
        return removed != null;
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
