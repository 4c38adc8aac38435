package io.embeddedcluster.reference;

import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import io.embeddedcluster.internal.config.Limit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.VariableElement;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/** Lists the constants with a {@link Limit} in all modules. The JDK's compiler reads their sources, so no other module must be built. */
final class LimitsPage {

    private static final String MARK = "@Limit(\"";

    private final Map<String, Table> tables = new TreeMap<>();
    private final DocTrees docs;

    private LimitsPage(DocTrees docs) {
        this.docs = docs;
    }

    static String text() throws IOException {
        List<Path> folders;
        try (Stream<Path> modules = Files.list(Path.of(".."))) {
            folders = modules.map(module -> module.resolve("src/main/java"))
                    .filter(Files::isDirectory)
                    .sorted()
                    .toList();
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            files.setLocationFromPaths(StandardLocation.SOURCE_PATH, folders);
            List<Path> marked = new ArrayList<>();
            List<String> types = new ArrayList<>();
            for (Path folder : folders) {
                for (Path file : markedIn(folder)) {
                    marked.add(file);
                    types.add(folder.relativize(file)
                            .toString()
                            .replaceAll("[/\\\\]", ".")
                            .replace(".java", ""));
                }
            }
            // The libraries of other modules are missing, but no constant needs them.
            JavacTask task = (JavacTask) compiler.getTask(
                    null, files, missing -> {}, List.of("-proc:none"), null, files.getJavaFileObjectsFromPaths(marked));
            LimitsPage page = new LimitsPage(DocTrees.instance(task));
            types.forEach(type -> page.add(task.getElements().getTypeElement(type)));
            return page.markdown();
        }
    }

    private static List<Path> markedIn(Path folder) throws IOException {
        List<Path> marked = new ArrayList<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file).contains(MARK)) {
                    marked.add(file);
                }
            }
        }
        marked.sort(Comparator.comparing(file -> file.getFileName().toString()));
        return marked;
    }

    private void add(Element element) {
        Limit limit = element.getAnnotation(Limit.class);
        if (limit != null && element instanceof VariableElement constant) {
            tables.computeIfAbsent(
                            limit.value(),
                            heading -> new Table("Limit", "What is limited, and what happens beyond the limit"))
                    .row(
                            amount(constant),
                            SourceDocumentation.markdown(
                                    docs.getDocCommentTree(constant).getFullBody()));
        }
        element.getEnclosedElements().forEach(this::add);
    }

    private static String amount(VariableElement constant) {
        String name = constant.getSimpleName().toString();
        long value =
                ((Number) Objects.requireNonNull(constant.getConstantValue(), name + " is no constant")).longValue();
        if (!name.endsWith("_BYTES")) {
            return String.format(Locale.ROOT, name.endsWith("_PERCENT") ? "%d %%" : "%,d", value);
        }
        int power = Math.min(3, Long.numberOfTrailingZeros(value) / 10);
        return String.format(
                Locale.ROOT,
                "%,d %s",
                value >> (10 * power),
                List.of("bytes", "KiB", "MiB", "GiB").get(power));
    }

    private String markdown() {
        StringBuilder text = new StringBuilder("""
                # Limits of size, nesting and count

                The testkit's servers run in the JVM of your test, and share its heap. These limits keep a large input from filling this heap or stalling the test.
                A server that refuses an input keeps running. "The heap" is the maximum heap of the JVM, which `-Xmx` sets.
                The limits of the real servers apply too, such as Kafka's `message.max.bytes`.
                """);
        tables.forEach((heading, table) ->
                text.append("\n## ").append(heading).append("\n\n").append(table));
        return text.toString();
    }
}
