package io.embeddedcluster.internal.explore.run.worker;

import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Moves the default {@code state.dir} of Kafka Streams. Streams reads {@code java.io.tmpdir} only once, so a run with a new cluster would meet the
 * stores of the last cluster. A {@code state.dir} that the application sets stays as it is. This class does not link to Kafka.
 *
 * <p>Threading: one thread at a time, while no other test runs.
 */
public final class StreamsDefault {
    /** The class that has the defaults. */
    public static final String TYPE = "org.apache.kafka.streams.StreamsConfig";

    /** Its private field with the defaults. */
    public static final String FIELD = "CONFIG";

    private static final String STATE_DIR = "state.dir";

    private StreamsDefault() {}

    // Reference kafka#local-stores-of-kafka-streams: Each run gets a new folder as its default `state.dir`. The testkit
    // deletes only these folders.
    // Reference kafka#local-stores-of-kafka-streams: An exploration normally saves time by [moving the clock
    // forward](exploration.md#slower-modes) while your application waits. It cannot do so while RocksDB opens or writes
    // a store, and reports this slowdown at its end.
    /** Executes a run in the JVM of the test. Its stores lie in a new folder, which ends with the run. */
    public static <T> T inNewFolder(Supplier<T> run) {
        Path folder = Path.of(System.getProperty("java.io.tmpdir"), "embedded-cluster-streams-" + UUID.randomUUID());
        Runnable back = moveTo(folder);
        try {
            return run.get();
        } finally {
            back.run();
            TemporaryFolders.delete(folder.toFile());
        }
    }

    // Reference kafka#local-stores-of-kafka-streams: The application sets `state.dir` | The testkit does not touch this
    // folder. If the store of an earlier run makes the test fail without faults, the testkit does not explore the test
    // | In the test, set `spring.kafka.streams.state-dir=target/streams/${random.uuid}`, or call `cleanUp()` before the
    // start
    // Reference kafka#local-stores-of-kafka-streams: JUnit runs the test once normally before the exploration, as it
    // does with `embeddedcluster.explore=true` or `@EmbeddedKafka` | This first run leaves its store in Kafka's default
    // `state.dir`, which is `kafka-streams` in the temporary folder. So the test can fail in the next build, as it
    // would without the testkit | `spring.kafka.streams.cleanup.on-startup=true`, or `cleanUp()`
    // Reference kafka#local-stores-of-kafka-streams: JUnit runs tests in parallel, and the exploration [cannot use
    // extra JVMs](exploration.md#slower-modes) | All runs share Kafka's default `state.dir` |
    // `spring.kafka.streams.cleanup.on-startup=true`, or `cleanUp()`
    /** {@return a function that brings the former default back} */
    static Runnable moveTo(Path folder) {
        try {
            // The public method configDef returns only a copy.
            Field field = Class.forName(TYPE, true, Thread.currentThread().getContextClassLoader())
                    .getDeclaredField(FIELD);
            field.setAccessible(true);
            Map<String, Object> keys = keysOf(field.get(null));
            Object former = Objects.requireNonNull(keys.get(STATE_DIR));
            keys.put(STATE_DIR, withDefault(former, folder.toString(), field.getType()));
            return () -> keys.put(STATE_DIR, former);
        } catch (ReflectiveOperationException | LinkageError hasNoStreams) {
            return () -> {};
        }
    }

    private static Object withDefault(Object key, String value, Class<?> configDef)
            throws ReflectiveOperationException {
        Field type = key.getClass().getField("type");
        Field importance = key.getClass().getField("importance");
        Object defined = configDef
                .getMethod("define", String.class, type.getType(), Object.class, importance.getType(), String.class)
                .invoke(
                        configDef.getConstructor().newInstance(),
                        STATE_DIR,
                        type.get(key),
                        value,
                        importance.get(key),
                        "");
        return Objects.requireNonNull(keysOf(defined).get(STATE_DIR));
    }

    @SuppressWarnings("unchecked") // The method returns a map from names to objects of ConfigKey.
    private static Map<String, Object> keysOf(Object configDef) throws ReflectiveOperationException {
        return (Map<String, Object>)
                configDef.getClass().getMethod("configKeys").invoke(configDef);
    }
}
