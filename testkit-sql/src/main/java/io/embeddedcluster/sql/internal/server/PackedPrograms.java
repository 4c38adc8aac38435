package io.embeddedcluster.sql.internal.server;

import io.embeddedcluster.internal.engine.process.Janitor;
import io.embeddedcluster.internal.library.CacheFolder;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.ArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.tukaani.xz.XZInputStream;

/** The programs of PostgreSQL in a jar of zonky. Unpacking takes seconds, so all JVMs of one user share the files in the cache folder. */
final class PackedPrograms {
    private PackedPrograms() {}

    /** {@return the archive for this machine, if the class path has it} A Mac with ARM can also run the programs for Intel. */
    static Optional<URL> find() {
        String os = System.getProperty("os.name");
        String system = os.startsWith("Windows") ? "windows" : os.startsWith("Mac") ? "darwin" : "linux";
        String processor =
                System.getProperty("os.arch").replace("amd64", "x86_64").replace("aarch64", "arm_64");
        String variant = Files.exists(Path.of("/etc/alpine-release")) ? "-alpine_linux" : "";
        return (system.equals("linux") ? Stream.of(processor) : Stream.of(processor, "x86_64"))
                .flatMap(each -> Stream.ofNullable(
                        PackedPrograms.class.getResource("/postgres-" + system + "-" + each + variant + ".txz")))
                .findFirst();
    }

    /** {@return the folder with {@code bin}} */
    static Path unpack(URL archive) throws IOException {
        Optional<Path> cache = CacheFolder.find();
        try {
            return CacheFolder.unpacked(
                    cache.isPresent() ? cache.get() : Janitor.newFolder("programs-"),
                    "postgres",
                    archive,
                    Archive::unpack);
        } catch (LinkageError lacksLibrary) {
            throw new IOException(
                    "its programs cannot be unpacked (expected: the dependencies of " + PostgresPrograms.DEPENDENCY
                            + "): " + lacksLibrary,
                    lacksLibrary);
        }
    }

    /** Only this class needs the libraries. */
    private static final class Archive {
        static void unpack(URL archive, Path folder) throws IOException {
            try (TarArchiveInputStream in = new TarArchiveInputStream(new XZInputStream(archive.openStream()))) {
                // The method of the superclass exists in all releases of the library.
                ArchiveInputStream<?> entries = in;
                while (entries.getNextEntry() instanceof TarArchiveEntry entry) {
                    Path file = folder.resolve(entry.getName()).normalize();
                    if (!file.startsWith(folder)) {
                        throw new IOException(archive + " has the entry " + entry.getName());
                    }
                    Files.createDirectories(Objects.requireNonNull(file.getParent()));
                    if (entry.isSymbolicLink()) {
                        Files.createSymbolicLink(file, Path.of(entry.getLinkName()));
                    } else if (!entry.isDirectory()) {
                        Files.copy(in, file);
                        boolean unusedHasModes = file.toFile().setExecutable(true, false);
                    }
                }
            }
        }
    }
}
