package io.embeddedcluster.codegen;

import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.jar.JarFile;

/** The jars of Kafka on this program's class path that contain schemas. */
final class SchemaJar {

    private static final String FOLDER = "common/message/";
    private static final String EXTENSION = ".json";

    private SchemaJar() {}

    /** Returns the schemas of Kafka's protocol; the key is the name, for example {@code ProduceRequest}. */
    static SortedMap<String, String> ofClients() throws IOException {
        return read("kafka-clients", "RequestHeader");
    }

    /** Returns the schemas of the records that group coordinators write; the key is the name, for example {@code OffsetCommitKey}. */
    static SortedMap<String, String> ofGroupCoordinator() throws IOException {
        return read("kafka-group-coordinator", "GroupMetadataKey");
    }

    /**
     * Returns the schemas of the records that transaction coordinators write; the key is the name, for example {@code TransactionLogKey}.
     */
    static SortedMap<String, String> ofTransactionCoordinator() throws IOException {
        return read("kafka-transaction-coordinator", "TransactionLogKey");
    }

    /** Returns the schemas of the records that share coordinators write; the key is the name, for example {@code ShareUpdateKey}. */
    static SortedMap<String, String> ofShareCoordinator() throws IOException {
        return read("kafka-share-coordinator", "ShareUpdateKey");
    }

    private static SortedMap<String, String> read(String artifact, String anySchema) throws IOException {
        URL schema = SchemaJar.class.getClassLoader().getResource(FOLDER + anySchema + EXTENSION);
        if (schema == null || !(schema.openConnection() instanceof JarURLConnection connection)) {
            throw new IllegalStateException(
                    "no jar with " + FOLDER + anySchema + " on the class path (expected: " + artifact + ")");
        }
        connection.setUseCaches(false);
        SortedMap<String, String> schemas = new TreeMap<>();
        try (JarFile jar = connection.getJarFile()) {
            List<String> paths = jar.stream()
                    .map(entry -> entry.getName())
                    .filter(path -> path.startsWith(FOLDER) && path.endsWith(EXTENSION))
                    .toList();
            for (String path : paths) {
                String name = path.substring(FOLDER.length(), path.length() - EXTENSION.length());
                try (InputStream content = jar.getInputStream(jar.getJarEntry(path))) {
                    schemas.put(name, new String(content.readAllBytes(), StandardCharsets.UTF_8));
                }
            }
        }
        return schemas;
    }
}
