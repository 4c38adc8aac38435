package io.embeddedcluster.codegen;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Adds the {@link Licenses} to a stand-alone jar. It finds the libraries by the files that the jar really contains. */
public final class ProgramLicenses {

    private ProgramLicenses() {}

    /**
     * Runs the build step.
     *
     * @param arguments the root of the repository; the jar, which is changed; and the class path from which the jar was made
     */
    public static void main(String[] arguments) throws IOException {
        Licenses licenses = new Licenses(Path.of(arguments[0]));
        try (FileSystem program = FileSystems.newFileSystem(Path.of(arguments[1]))) {
            for (String element : arguments[2].split(File.pathSeparator, -1)) {
                Path jar = Path.of(element);
                if (!Files.isRegularFile(jar)) {
                    continue;
                }
                if (jar.getFileName().toString().startsWith("testkit-")) {
                    licenses.addLibrariesOf(jar);
                } else if (isPartOf(program, jar)) {
                    licenses.addLibrary(jar);
                }
            }
            write(licenses.files(), program);
        }
    }

    private static boolean isPartOf(FileSystem program, Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream()
                    .map(ZipEntry::getName)
                    .anyMatch(name -> !name.startsWith("META-INF/") && Files.isRegularFile(program.getPath(name)));
        }
    }

    /** The new entries get the time of the manifest, so that the same classes give the same jar. */
    private static void write(Map<String, byte[]> files, FileSystem program) throws IOException {
        FileTime time = Files.getLastModifiedTime(program.getPath("META-INF/MANIFEST.MF"));
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            Path path = program.getPath(file.getKey());
            Files.createDirectories(path.getParent());
            Files.write(path, file.getValue());
            for (int nameCount = 2; nameCount <= path.getNameCount(); nameCount++) {
                Files.getFileAttributeView(path.subpath(0, nameCount), BasicFileAttributeView.class)
                        .setTimes(time, time, time);
            }
        }
    }
}
