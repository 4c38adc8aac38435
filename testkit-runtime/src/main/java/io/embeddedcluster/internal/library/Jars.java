package io.embeddedcluster.internal.library;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import java.util.zip.ZipEntry;
import org.jspecify.annotations.Nullable;

/**
 * The files of some jars, in memory. So a jar inside a jar needs no temporary file, and nothing must be closed or deleted.
 *
 * <p>The JDK's zip file system can also read a jar inside a jar. For the classes that a start of Artemis loads, it took twice the processor time of
 * this class (300 ms against 150 ms in a new JVM). A start behind a node may take only half as long again as the library alone.
 *
 * <p>Threading: one thread adds the jars, and then any thread reads.
 *
 * @spec https://pkware.cachefly.net/webdocs/casestudies/APPNOTE.TXT sections 4.3.7, 4.3.12 and 4.3.16
 */
public final class Jars {

    private static final int END_SIGNATURE = 0x06054b50;
    private static final int END_BYTES = 22;
    private static final int DIRECTORY_SIGNATURE = 0x02014b50;
    private static final int DIRECTORY_HEADER_BYTES = 46;
    private static final int LOCAL_HEADER_BYTES = 30;
    private static final int EXPECTED_FILE_COUNT = 16_384;

    private final Map<String, Entry> entries = new HashMap<>(EXPECTED_FILE_COUNT);

    /**
     * Reads the jars that an artifact carries, as its file {@code jars.txt} lists them.
     *
     * @return empty if the class path lacks the artifact
     */
    public static Optional<Jars> ofBundle(ClassLoader classPath, String artifact) throws IOException {
        Optional<byte[]> list = resource(classPath, "META-INF/" + artifact + "/jars.txt");
        if (list.isEmpty()) {
            return Optional.empty();
        }
        Jars jars = new Jars();
        for (String name :
                new String(list.get(), StandardCharsets.UTF_8).strip().split(",", -1)) {
            if (!resource(classPath, name).map(jars::add).orElse(false)) {
                throw new IllegalStateException(name + " is damaged (expected: a new copy of " + artifact + ")");
            }
        }
        return Optional.of(jars);
    }

    static Optional<byte[]> resource(ClassLoader classPath, String name) throws IOException {
        try (InputStream contents = classPath.getResourceAsStream(name)) {
            return contents == null ? Optional.empty() : Optional.of(contents.readAllBytes());
        }
    }

    /** Adds the files of a jar, and returns false if the bytes are no jar. */
    public boolean add(byte[] jar) {
        try {
            int end = jar.length - END_BYTES;
            while (int32(jar, end) != END_SIGNATURE) {
                end--;
            }
            for (int at = int32(jar, end + 16); int32(jar, at) == DIRECTORY_SIGNATURE; ) {
                int nameBytes = int16(jar, at + 28);
                String name = new String(jar, at + DIRECTORY_HEADER_BYTES, nameBytes, StandardCharsets.UTF_8);
                entries.put(name, new Entry(jar, at, entries.get(name)));
                at += DIRECTORY_HEADER_BYTES + nameBytes + int16(jar, at + 30) + int16(jar, at + 32);
            }
            return true;
        } catch (IndexOutOfBoundsException noJar) {
            return false;
        }
    }

    /** {@return the contents of all files with this name, in the order of the jars} */
    public List<byte[]> read(String name) {
        List<byte[]> contents = new ArrayList<>(1);
        for (Entry entry = entries.get(name); entry != null; entry = entry.earlier) {
            contents.add(0, entry.contents(name));
        }
        return contents;
    }

    private static int int16(byte[] jar, int at) {
        return (jar[at] & 0xff) | (jar[at + 1] & 0xff) << 8;
    }

    private static int int32(byte[] jar, int at) {
        return int16(jar, at) | int16(jar, at + 2) << 16;
    }

    /** A file, by the place of its header in the directory of its jar. */
    private static final class Entry {

        private final byte[] jar;
        private final int header;
        private final @Nullable Entry earlier;

        Entry(byte[] jar, int header, @Nullable Entry earlier) {
            this.jar = jar;
            this.header = header;
            this.earlier = earlier;
        }

        byte[] contents(String name) {
            int local = int32(jar, header + 42);
            int start = local + LOCAL_HEADER_BYTES + int16(jar, local + 26) + int16(jar, local + 28);
            int storedBytes = int32(jar, header + 20);
            if (int16(jar, header + 10) == ZipEntry.STORED) {
                return Arrays.copyOfRange(jar, start, start + storedBytes);
            }
            Inflater inflater = new Inflater(true);
            try {
                byte[] contents = new byte[int32(jar, header + 24)];
                inflater.setInput(jar, start, storedBytes);
                inflater.inflate(contents);
                return contents;
            } catch (DataFormatException e) {
                throw new IllegalStateException("the file " + name + " of a library is damaged", e);
            } finally {
                inflater.end();
            }
        }
    }
}
