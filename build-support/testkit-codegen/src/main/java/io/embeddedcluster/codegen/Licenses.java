package io.embeddedcluster.codegen;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Collects the licenses and notices of the libraries that one published jar contains, and writes the NOTICE of this jar. */
final class Licenses {

    static final String FOLDER = "META-INF/licenses/";

    private static final String LIST = "build-support/licenses/libraries.txt";
    private static final String OWN_LICENSE = "Apache-2.0";
    private static final Pattern LEGAL_TEXT =
            Pattern.compile("(?i)(META-INF/)?(licen[cs]es?/.*[^/]|[^/]*(licen[cs]e|notice|copying)[^/]*)(?<!\\.class)");
    private static final Pattern LICENSE_TEXT = Pattern.compile("(?i)licen[cs]e|copying");

    private final Path root;
    private final List<Library> listed;
    private final Map<Library, Map<String, byte[]>> texts =
            new TreeMap<>((one, other) -> one.folder().compareTo(other.folder()));

    /** @param root of the repository */
    Licenses(Path root) throws IOException {
        this.root = root;
        this.listed = Library.listedIn(root.resolve(LIST));
    }

    /** Adds the library to which this jar of another project belongs. */
    void addLibrary(Path jar) throws IOException {
        String name = jar.getFileName().toString();
        Map<String, byte[]> files = textsOf(listed.stream()
                .filter(library -> library.hasJar(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("a published jar contains " + name
                        + " (expected: a paragraph for its library in " + LIST + ")")));
        String folder = name.substring(0, name.lastIndexOf('.')) + "/";
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (LEGAL_TEXT.matcher(entry.getName()).matches()) {
                    files.put(
                            folder + entry.getName().replace("META-INF/", ""),
                            zip.getInputStream(entry).readAllBytes());
                }
            }
        }
    }

    /** Adds the libraries that this jar of the testkit contains. */
    void addLibrariesOf(Path ownJar) throws IOException {
        try (ZipFile zip = new ZipFile(ownJar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                for (Library library : listed) {
                    String folder = FOLDER + library.folder() + "/";
                    if (!entry.isDirectory() && entry.getName().startsWith(folder)) {
                        textsOf(library)
                                .put(
                                        entry.getName().substring(folder.length()),
                                        zip.getInputStream(entry).readAllBytes());
                    }
                }
            }
        }
    }

    /** {@return the files for the published jar, by their names in it} */
    Map<String, byte[]> files() throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        StringBuilder notice = new StringBuilder(Files.readString(root.resolve("NOTICE")));
        for (Library library : texts.keySet()) {
            completeTextsOf(library).forEach((name, text) -> files.put(FOLDER + library.folder() + "/" + name, text));
            notice.append('\n').append(library.notice()).append('\n');
        }
        files.put("META-INF/NOTICE", notice.toString().getBytes(StandardCharsets.UTF_8));
        files.put("META-INF/LICENSE", Files.readAllBytes(root.resolve("LICENSE")));
        return files;
    }

    private Map<String, byte[]> textsOf(Library library) {
        return texts.computeIfAbsent(library, absent -> new TreeMap<>());
    }

    private Map<String, byte[]> completeTextsOf(Library library) throws IOException {
        Map<String, byte[]> files = new TreeMap<>(textsOf(library));
        boolean jarsHaveLicense = hasLicense(files);
        Path committed = root.resolve(LIST).resolveSibling(library.folder());
        if (Files.isDirectory(committed)) {
            for (Path file : OutputFolder.filesIn(committed)) {
                files.put(committed.relativize(file).toString().replace('\\', '/'), Files.readAllBytes(file));
            }
        }
        if (!hasLicense(files) && !library.license().equals(OWN_LICENSE)) {
            throw new IllegalArgumentException("the jars of " + library.folder() + " lack the text of the license "
                    + library.license() + " (expected: a file LICENSE.txt in " + committed + ")");
        }
        if (!jarsHaveLicense && library.license().contains(OWN_LICENSE)) {
            files.put("LICENSE.txt", Files.readAllBytes(root.resolve("LICENSE")));
        }
        return files;
    }

    private static boolean hasLicense(Map<String, byte[]> files) {
        return files.keySet().stream().anyMatch(LICENSE_TEXT.asPredicate());
    }
}
