package io.embeddedcluster.registry.internal.engine;

import io.embeddedcluster.registry.internal.bridge.ParsedSchema;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import io.embeddedcluster.registry.internal.store.Change;
import io.embeddedcluster.registry.internal.store.Content;
import io.embeddedcluster.registry.internal.store.Reference;
import io.embeddedcluster.registry.internal.store.Resolver;
import io.embeddedcluster.registry.internal.store.Version;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decodes the records that begin with a zero and the id of a schema. It keeps its own copy of the schemas, because a test also reads records after a kill of the
 * registry, or after a permanent delete.
 *
 * <p>Threading: any thread; only {@link #learn} on an event loop.
 */
final class RecordDecoder {

    private static final int PREFIX_BYTES = 5;

    /** An id is empty if it has stood for two schemas, as after a loss of the registry's data. Its records could have either schema. */
    private final Map<Integer, Optional<Content>> contents = new ConcurrentHashMap<>();

    private final Map<Map.Entry<String, Integer>, Version> versions = new ConcurrentHashMap<>();
    private final Map<Content, ParsedSchema> parsed = new ConcurrentHashMap<>();

    void learn(Change change) {
        if (change instanceof Change.Put put) {
            Version version = put.version();
            versions.put(Map.entry(version.subject(), version.number()), version);
            contents.merge(
                    version.id(),
                    Optional.of(version.content()),
                    (known, next) -> known.filter(version.content()::equals));
        }
    }

    Optional<String> decode(ByteBuffer record) {
        if (record.remaining() < PREFIX_BYTES || record.get(record.position()) != 0) {
            return Optional.empty();
        }
        return contents.getOrDefault(record.getInt(record.position() + 1), Optional.empty())
                .flatMap(content -> decode(record, content));
    }

    private Optional<String> decode(ByteBuffer record, Content content) {
        byte[] payload = new byte[record.remaining() - PREFIX_BYTES];
        record.get(record.position() + PREFIX_BYTES, payload);
        try {
            return parsed.computeIfAbsent(content, first -> new Resolver(this::find).parse(content))
                    .decode(payload);
        } catch (RegistryException unusable) {
            return Optional.empty();
        }
    }

    private Optional<Version> find(Reference reference) {
        return Optional.ofNullable(versions.get(Map.entry(reference.subject(), reference.version())));
    }
}
