package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.StoredValues;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.text.Secrets;
import io.embeddedcluster.redis.internal.data.HashValue;
import io.embeddedcluster.redis.internal.data.HyperLogLog;
import io.embeddedcluster.redis.internal.data.Keyspace;
import io.embeddedcluster.redis.internal.data.ListValue;
import io.embeddedcluster.redis.internal.data.SetValue;
import io.embeddedcluster.redis.internal.data.SortedSetValue;
import io.embeddedcluster.redis.internal.data.StringValue;
import io.embeddedcluster.redis.internal.data.Value;
import io.embeddedcluster.redis.internal.data.stream.StreamId;
import io.embeddedcluster.redis.internal.data.stream.StreamValue;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Turns the keys of one database into texts. It leaves out the keys and fields that have a lifetime. Threading: the event loop of the node. */
final class KeyValues {

    private KeyValues() {}

    static void collect(Keyspace keys, int database, StoredValues values) {
        String scope = database == 0 ? "" : Integer.toString(database);
        keys.setObeying(true); // otherwise a look-up deletes expired keys
        keys.keys().stream()
                .takeWhile(any -> !values.hasTooManyPlaces())
                .filter(key -> keys.expiry(key).isEmpty())
                .forEach(key -> keys.find(key)
                        .filter(KeyValues::lasts)
                        .ifPresent(value -> values.add(
                                new Place(Place.Kind.KEY, scope, RecordText.of(key.toBuffer())),
                                texts(value).map(each -> Secrets.labelled(text(key), each)))));
        keys.setObeying(false);
    }

    /** A hash ends with its last field. */
    private static boolean lasts(Value value) {
        return !(value instanceof HashValue hash)
                || lastingFields(hash).findAny().isPresent();
    }

    private static Stream<Bytes> lastingFields(HashValue hash) {
        return hash.fields().stream().filter(field -> hash.expiry(field).isEmpty());
    }

    /** The package of the values knows nothing of explorations, so they have no method for this. */
    private static Stream<String> texts(Value value) {
        return switch (value) {
            case StringValue string -> Stream.of(text(HyperLogLog.withoutEstimate(string.bytes())));
            case ListValue list -> list.stream().map(KeyValues::text);
            case SetValue set -> set.members().stream().map(KeyValues::text);
            case SortedSetValue sorted -> sorted.members().stream().map(scored -> text(scored.member()));
            case HashValue hash ->
                lastingFields(hash).map(field -> Secrets.field(text(field), text(hash.value(field))));
            case StreamValue stream ->
                stream.range(StreamId.MIN, StreamId.MAX).stream().map(entry -> pairs(entry.fields()));
            default -> Stream.of(value.typeName());
        };
    }

    /** Sorts the fields, because clients take them from maps whose order differs between JVMs. */
    private static String pairs(List<Bytes> fields) {
        return IntStream.range(0, fields.size() / 2)
                .mapToObj(index -> Secrets.field(text(fields.get(2 * index)), text(fields.get(2 * index + 1))))
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private static String text(Bytes bytes) {
        return RecordText.whole(bytes.toBuffer());
    }
}
