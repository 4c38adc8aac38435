import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the sources of mdBook: the navigation, the pages, and the other files to which the pages link. It runs in the root of the
 * repository, and its argument is the folder to fill.
 *
 * <p>The navigation is the guide, {@code docs/README.md}. A heading of the guide begins a part, and a list item that begins with a link is a
 * page. The items in the index of a folder, such as the recipes, follow this index.
 *
 * <p>Pages and pictures keep their paths, so their links stay as they are. A link to the source of a public type leads to its Javadoc. Each
 * other linked file or folder becomes a text below {@code source}, because the site knows no address of the repository.
 */
final class Book {

    private static final Path README = Path.of("README.md");
    private static final Path GUIDE = Path.of("docs", "README.md");
    private static final Path DOCS = GUIDE.getParent();
    private static final Path JAVADOC = Path.of("javadoc", "index.md");

    private static final Pattern HEADING = Pattern.compile("##+ (.*)");
    private static final Pattern ITEM = Pattern.compile("(?m)^( *)- \\[([^]]*)]\\(([^)#]*\\.md)\\).*");

    /** A block of code matches too, so that no link is found inside it. Group 1 is the path of a link. */
    private static final Pattern LINK = Pattern.compile(
            "^```.*?^```|(?<=]\\()(?!https?://)([^)#\\s]+)(?=[)#])", Pattern.DOTALL | Pattern.MULTILINE);

    private static final Pattern JAVA_BLOCK = Pattern.compile("^```java\n.*?^```$", Pattern.DOTALL | Pattern.MULTILINE);
    private static final Pattern CALLED_METHOD = Pattern.compile("(?<=\\.)\\w+(?=\\()");

    /** Group 1 is the path of a type or of a package's description. The script "build" gives the same files to Javadoc. */
    private static final Pattern PUBLIC_SOURCE =
            Pattern.compile("testkit-(?!examples/)[^/]+/src/main/java/(?!.*/internal/)(.*)\\.java");

    private final Path folder;

    /** The lines of {@code SUMMARY.md} that belong to each page. */
    private final Map<Path, String> navigation = new LinkedHashMap<>();

    private Book(Path folder) {
        this.folder = folder;
    }

    public static void main(String[] arguments) throws IOException {
        new Book(Path.of(arguments[0])).write();
    }

    private void write() throws IOException {
        navigation.put(README, "[Overview](README.md)\n");
        navigation.put(GUIDE, "[Guide](docs/README.md)\n");
        // mdBook lists only its own pages. The script "build" replaces this page with the first page of the Javadoc.
        navigation.put(JAVADOC, "[Javadoc](javadoc/index.md)\n");
        readGuide();

        write(Path.of("SUMMARY.md"), String.join("", navigation.values()));
        for (Path page : navigation.keySet()) {
            write(page, page.equals(JAVADOC) ? "# Javadoc\n" : withSearchableCalls(withLinksOfSite(page)));
        }
    }

    private void readGuide() throws IOException {
        String part = "";
        for (String line : Files.readAllLines(GUIDE)) {
            Matcher heading = HEADING.matcher(line);
            Matcher item = ITEM.matcher(line);
            if (heading.matches()) {
                part = "\n# " + heading.group(1) + "\n\n";
            } else if (item.matches()) {
                list(GUIDE, item, part);
                part = "";
            }
        }
    }

    /** @param part the heading that comes before this page, or an empty text */
    private void list(Path index, MatchResult item, String part) throws IOException {
        Path page = target(index, item.group(3));
        if (navigation.put(page, part + item.group(1) + "- [" + item.group(2) + "](" + slashed(page) + ")\n") != null) {
            throw new IllegalArgumentException(index + " lists " + page + " again (expected: one item for each page)");
        }
        if (page.startsWith(DOCS) && page.endsWith(README)) {
            for (MatchResult listed : ITEM.matcher(Files.readString(page)).results().toList()) {
                list(page, listed, "");
            }
        }
    }

    /** mdBook's search takes a chain of calls for one word. So a hidden paragraph repeats the names of the methods. */
    private static String withSearchableCalls(String text) {
        return JAVA_BLOCK.matcher(text).replaceAll(block -> CALLED_METHOD
                .matcher(block.group())
                .results()
                .map(MatchResult::group)
                .distinct()
                .collect(Collectors.joining(" ", "$0\n\n<p hidden>", "</p>\n")));
    }

    private String withLinksOfSite(Path page) throws IOException {
        String text = Files.readString(page);
        StringBuilder result = new StringBuilder();
        int end = 0;
        for (MatchResult link : links(text)) {
            Path file = publish(page, target(page, link.group(1)));
            result.append(text, end, link.start())
                    .append(slashed(folder.resolve(page).getParent().relativize(folder.resolve(file))));
            end = link.end();
        }
        return result.append(text.substring(end)).toString();
    }

    /** Adds the target of a link to the book, and returns its path there. */
    private Path publish(Path page, Path target) throws IOException {
        if (!Files.exists(target) || (isPage(target) && !navigation.containsKey(target))) {
            throw new IllegalArgumentException(page + " links to " + target
                    + " (expected: a file of the repository; a page also needs an item in " + GUIDE + ")");
        }
        if (isPage(target)) {
            return target;
        }
        if (target.toString().endsWith(".png")) {
            Files.write(created(target), Files.readAllBytes(target));
            return target;
        }
        Matcher source = PUBLIC_SOURCE.matcher(slashed(target));
        if (source.matches()) {
            return JAVADOC.resolveSibling(source.group(1).replace("package-info", "package-summary") + ".html");
        }
        // GitHub Pages leaves out folders whose names begin with a dot.
        Path text = Path.of("source", slashed(target).replaceAll("(^|/)\\.", "$1") + ".txt");
        write(text, contents(target));
        return text;
    }

    /** {@return the text of a file, or of each file in a folder, below its path} */
    private static String contents(Path target) throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.walk(target, 1)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                text.append("==> " + slashed(file) + " <==\n\n" + Files.readString(file) + "\n");
            }
        }
        return text.toString();
    }

    private static List<MatchResult> links(String text) {
        return LINK.matcher(text).results().filter(link -> link.group(1) != null).toList();
    }

    private static Path target(Path page, String link) {
        return page.resolveSibling(link).normalize();
    }

    private static boolean isPage(Path file) {
        return file.toString().endsWith(".md");
    }

    private static String slashed(Path path) {
        return path.toString().replace('\\', '/');
    }

    private void write(Path file, String text) throws IOException {
        Files.writeString(created(file), text);
    }

    /** {@return the place of a file in the book, whose folder exists then} */
    private Path created(Path file) throws IOException {
        Path place = folder.resolve(file);
        Files.createDirectories(place.getParent());
        return place;
    }
}
