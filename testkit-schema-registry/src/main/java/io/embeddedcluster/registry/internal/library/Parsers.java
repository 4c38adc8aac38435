package io.embeddedcluster.registry.internal.library;

import io.embeddedcluster.internal.library.JarLoader;
import io.embeddedcluster.internal.library.Jars;
import io.embeddedcluster.registry.internal.bridge.Format;
import io.embeddedcluster.registry.internal.bridge.ParsedSchema;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The languages of schemas. Their libraries lie in the jar of this module, and the first schema of a JVM loads them.
 *
 * <p>Avro and the validator of JSON Schema search the class loader of their thread, so each call runs with the loader of the libraries.
 */
public final class Parsers {

    /** The values of {@code schemaType}. */
    public static final List<String> TYPES = List.of("AVRO", "JSON", "PROTOBUF");

    private static final String INTERNAL = "io.embeddedcluster.registry.internal.";
    private static final Map<String, String> CLASSES = Map.of(
            "AVRO", "format.avro.AvroFormat",
            "JSON", "format.json.JsonFormat",
            "PROTOBUF", "format.protobuf.ProtobufFormat");
    private static final Map<String, Format> FORMATS = new ConcurrentHashMap<>();

    private Parsers() {}

    /**
     * Parses a schema.
     *
     * @param type one of {@link #TYPES}
     * @param references results of this method for the same type, by their names
     * @throws RegistryException if the schema is invalid
     */
    public static ParsedSchema parse(String type, String text, Map<String, ParsedSchema> references) {
        Map<String, ParsedSchema> inner = new LinkedHashMap<>();
        references.forEach((name, schema) -> inner.put(name, ((Isolated) schema).inner()));
        return isolated(() -> {
            Format format = FORMATS.computeIfAbsent(type, Parsers::load);
            try {
                return new Isolated(format.parse(text, inner));
            } catch (RegistryException known) {
                throw known;
            } catch (RuntimeException ofLibrary) {
                throw RegistryException.invalidSchema(String.valueOf(ofLibrary.getMessage()));
            }
        });
    }

    private static Format load(String type) {
        try {
            return Libraries.LOADER
                    .loadClass(INTERNAL + CLASSES.get(type))
                    .asSubclass(Format.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot load the parser for " + type, e);
        }
    }

    private static <T> T isolated(Supplier<T> work) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(Libraries.LOADER);
        try {
            return work.get();
        } catch (StackOverflowError tooDeep) {
            throw RegistryException.invalidSchema("it is nested too deeply");
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** The JVM initializes this class at its first use. */
    private static final class Libraries {

        static final ClassLoader LOADER = read(Parsers.class.getClassLoader());

        private static ClassLoader read(ClassLoader testkit) {
            try {
                Jars jars = Jars.ofBundle(testkit, "testkit-schema-registry")
                        .orElseThrow(() -> new IllegalStateException(
                                "testkit-schema-registry lacks its parsers (expected: a build with Maven)"));
                return new JarLoader("embedded-schema-registry", jars, testkit, INTERNAL);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private record Isolated(ParsedSchema inner) implements ParsedSchema {

        @Override
        public String text() {
            return isolated(inner::text);
        }

        @Override
        public String normalizedText() {
            return isolated(inner::normalizedText);
        }

        @Override
        public String identity() {
            return isolated(inner::identity);
        }

        @Override
        public Optional<String> textAs(String form) {
            return isolated(() -> inner.textAs(form));
        }

        @Override
        public List<String> obstaclesToReading(ParsedSchema writer) {
            return isolated(() -> inner.obstaclesToReading(((Isolated) writer).inner()));
        }

        @Override
        public Optional<String> decode(byte[] payload) {
            return isolated(() -> inner.decode(payload));
        }
    }
}
