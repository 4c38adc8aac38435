package io.embeddedcluster.internal.library;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

/** The user's one folder for all that the testkit keeps between builds. Threading: any thread but an event loop, in any number of JVMs. */
public final class CacheFolder {

    private static final String NAME = "embedded-cluster-testkit";

    private CacheFolder() {}

    /** Writes the files of a resource. */
    @FunctionalInterface
    public interface Unpacker {

        /** Fills an empty folder. */
        void unpack(URL resource, Path folder) throws IOException;
    }

    // Reference operating-systems#files: The cache folder has the binaries of PostgreSQL, the native library of Lua,
    // and the class archives that speed up [the stand-alone programs](../ci.md#tests-in-other-languages). If your
    // project has no build folder, the [reports](settings.md#the-folder-of-the-reports) go there too.
    // Reference operating-systems#files: If the testkit cannot write into the cache folder, the tests still run. But
    // each JVM unpacks PostgreSQL again, and the library LuaJava leaves a file in the temporary folder.
    /** {@return the folder, which exists then; empty if the user has no home that this JVM can write} */
    public static Optional<Path> find() {
        File folder = usualPlace(System.getProperty("os.name"), System.getProperty("user.home"), System.getenv());
        return folder.isAbsolute() && (folder.mkdirs() || folder.isDirectory()) && Files.isWritable(folder.toPath())
                ? Optional.of(folder.toPath())
                : Optional.empty();
    }

    // Reference operating-systems#files: any system with the variable `XDG_CACHE_HOME` | the folder that this variable
    // names
    // Reference operating-systems#files: Linux | `~/.cache`
    // Reference operating-systems#files: macOS | `~/Library/Caches`
    // Reference operating-systems#files: Windows | `%LOCALAPPDATA%`
    /** The start script of the stand-alone programs has the same rule. */
    static File usualPlace(String system, String home, Map<String, String> variables) {
        String usual = system.startsWith("Windows")
                ? variables.getOrDefault("LOCALAPPDATA", home + "/AppData/Local")
                : home + (system.startsWith("Mac") ? "/Library/Caches" : "/.cache");
        String chosen = variables.getOrDefault("XDG_CACHE_HOME", "");
        return new File(chosen.isEmpty() ? usual : chosen, NAME);
    }

    // Reference operating-systems#files: Several builds can use the cache folder at once, and you can delete it between
    // builds.
    /**
     * Returns the folder with the files of a resource, and unpacks them at the first call. The folder gets its name only when it is complete,
     * so no JVM sees half of it.
     *
     * @param cache the result of {@link #find()}, or another folder
     * @param name the begin of the folder's name; the checksum of the resource follows
     */
    public static Path unpacked(Path cache, String name, URL resource, Unpacker unpacker) throws IOException {
        Path whole = cache.resolve(name + "-" + checksum(resource));
        if (!Files.isDirectory(whole)) {
            Path partial = Files.createTempDirectory(cache, "partial-");
            try {
                unpacker.unpack(resource, partial);
                if (!partial.toFile().renameTo(whole.toFile()) && !Files.isDirectory(whole)) {
                    throw new IOException(partial + " cannot get the name " + whole);
                }
            } finally {
                deleteIfExists(partial);
            }
        }
        return whole;
    }

    private static String checksum(URL resource) throws IOException {
        CRC32 sum = new CRC32();
        try (InputStream in = new CheckedInputStream(resource.openStream(), sum)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return Long.toHexString(sum.getValue());
    }

    private static void deleteIfExists(Path folder) throws IOException {
        try (Stream<Path> files = Files.exists(folder) ? Files.walk(folder) : Stream.empty()) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
