package io.embeddedcluster.all;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Compares what a release says about itself with what it contains. */
class ReleaseTest {

    private static final Path ROOT = Path.of("..");
    private static final String SHADED = "io/embeddedcluster/internal/shaded/";

    /** The beginning of the name of a library's jar, by the package of its classes. */
    private static final Map<String, String> JARS_BY_PACKAGE = Map.ofEntries(
            Map.entry(SHADED + "io/netty/", "netty-"),
            Map.entry(SHADED + "com/google/gson/", "gson-"),
            Map.entry(SHADED + "com/google/re2j/", "re2j-"),
            Map.entry(SHADED + "org/objectweb/asm/", "asm-"),
            Map.entry("com/badlogic/gdx/jnigen/", "jnigen-"),
            Map.entry("com/github/luben/zstd/", "zstd-jni-"),
            Map.entry("net/jpountz/", "lz4-java-"),
            Map.entry("org/apache/kafka/", "kafka-clients-"),
            Map.entry("org/slf4j/", "slf4j-"),
            Map.entry("org/xerial/snappy/", "snappy-java-"),
            Map.entry("party/iroiro/luajava/", "luajava-"),
            Map.entry("picocli/", "picocli-"));

    @Test
    void bomHasExactlyThePublishedModules() throws IOException {
        String bom = Files.readString(ROOT.resolve("testkit-bom/pom.xml"));

        assertThat(groups("<dependency>\\s*<groupId>.*?<artifactId>(.*?)<", bom))
                .containsExactlyInAnyOrderElementsOf(publishedModules().stream()
                        .map(module -> module.getFileName().toString())
                        .filter(name -> !name.equals("testkit-bom"))
                        .toList());
    }

    /** Looks at the modules that this build has packed before this module. So {@code mvn test} compares nothing. */
    @TestFactory
    Stream<DynamicTest> jarHasTheNoticeAndTheLicenseOfExactlyItsLibraries() throws IOException {
        List<Path> jars = new ArrayList<>();
        for (String element : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            Path jar = Path.of(element);
            if (element.endsWith(".jar") && Files.isDirectory(jar.resolveSibling("classes"))) {
                jars.add(jar);
                jars.addAll(filesIn(jar.getParent(), "*-standalone.jar"));
            }
        }
        return jars.stream().map(jar -> dynamicTest(jar.getFileName().toString(), () -> compare(jar)));
    }

    private static void compare(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            List<String> names = zip.stream()
                    .filter(entry -> !entry.isDirectory())
                    .map(ZipEntry::getName)
                    .toList();
            String notice = new String(
                    zip.getInputStream(zip.getEntry("META-INF/NOTICE")).readAllBytes(), StandardCharsets.UTF_8);
            List<Pattern> listed = groups("\nJars: ([^\n]*)", notice).stream()
                    .map(line -> Pattern.compile("^(" + line.replace(", ", "|") + ")-"))
                    .toList();
            Set<String> contained = librariesIn(names);

            assertThat(contained)
                    .as("libraries in %s", jar)
                    .allMatch(
                            name -> listed.stream()
                                    .anyMatch(each -> each.matcher(name).find()),
                            "in its NOTICE");
            assertThat(listed)
                    .as("libraries in the NOTICE of %s", jar)
                    .allMatch(each -> contained.stream().anyMatch(each.asPredicate()), "in the jar");
            assertThat(groups("(META-INF/licenses/[^/]+)/[^\n]*LICENSE", String.join("\n", names)))
                    .as("folders with a license in %s", jar)
                    .hasSameElementsAs(groups("\nFolder: (\\S+)", notice));
            assertThat(names).contains("META-INF/LICENSE");
        }
    }

    /** {@return the names of the jars from which these files come; for an unknown class, its package} */
    private static Set<String> librariesIn(List<String> names) {
        Set<String> jars = new TreeSet<>();
        for (String name : names) {
            int fileIndex = name.lastIndexOf('/') + 1;
            if (name.endsWith(".jar")) {
                jars.add(name.endsWith("/testkit-agent.jar") ? "asm-" : name.substring(fileIndex));
            } else if (name.endsWith(".class")
                    && (name.startsWith(SHADED) || !name.startsWith("io/embeddedcluster/"))) {
                jars.add(JARS_BY_PACKAGE.keySet().stream()
                        .filter(name::contains)
                        .findFirst()
                        .map(JARS_BY_PACKAGE::get)
                        .orElse(name.substring(0, fileIndex)));
            }
        }
        return jars;
    }

    private static List<Path> publishedModules() throws IOException {
        List<Path> modules = new ArrayList<>();
        for (Path module : filesIn(ROOT, "testkit-*")) {
            if (Files.readString(module.resolve("pom.xml")).contains("<maven.deploy.skip>false")) {
                modules.add(module);
            }
        }
        return modules;
    }

    private static List<Path> filesIn(Path folder, String glob) throws IOException {
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(folder, glob)) {
            all.forEach(files::add);
        }
        return files;
    }

    private static List<String> groups(String expression, String text) {
        return Pattern.compile(expression, Pattern.DOTALL)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
