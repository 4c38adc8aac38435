package io.embeddedcluster.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks the documents of the repository. Each block of Java follows a comment {@code <!-- region: file#tag -->}, and equals the region
 * with this tag in a file that is compiled and tested. {@code -Dregions.rewrite} copies the regions and their imports into the documents.
 */
class RepositoryTidyTest {

    private static final Path README = Repository.ROOT.resolve("README.md");
    private static final Path GUIDE = Repository.ROOT.resolve("docs/README.md");

    private static final Pattern JAVA_BLOCK = Pattern.compile(
            "(?:<!-- region: (\\S+)#(\\S+) -->\\n)?```java\\n.*?```\\n(?:\\n<details><summary>Imports.*?</details>\\n)?",
            Pattern.DOTALL);

    private static final Pattern LINK = Pattern.compile("\\]\\((?!https?://)([^)#]*)(?:#([^)]*))?\\)");

    private static final Pattern CODE_BLOCK = Pattern.compile(Markdown.CODE_BLOCK, Pattern.MULTILINE);

    private static final Pattern HEADING = Pattern.compile("^#+ (.*)$", Pattern.MULTILINE);

    /** A list item that begins with a link to a page. The navigation of the site has these pages. */
    private static final Pattern LISTED_PAGE = Pattern.compile("^ *- \\[[^]]*]\\(([^)#]*\\.md)\\)", Pattern.MULTILINE);

    private static List<MatchResult> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().toList();
    }

    @Test
    void javaInDocumentsIsARegionOfWhatIsCompiledWithItsImports() throws IOException {
        int blockCount = 0;
        for (Path document : documents()) {
            String text = Files.readString(document);
            StringBuilder expected = new StringBuilder();
            Matcher block = JAVA_BLOCK.matcher(text);
            for (; block.find(); blockCount++) {
                assertThat(block.group(1))
                        .as("region of the block\n%s", block.group())
                        .isNotNull();
                String markdown = new CodeRegion(Repository.ROOT, block.group(1), block.group(2)).asMarkdown();
                block.appendReplacement(expected, Matcher.quoteReplacement(markdown));
            }
            block.appendTail(expected);
            if (Boolean.getBoolean("regions.rewrite")) {
                Files.writeString(document, expected);
            }
            assertThat(document).content(StandardCharsets.UTF_8).isEqualTo(expected.toString());
        }
        assertThat(blockCount).isPositive();
    }

    @Test
    void eachPageIsListedOnceForTheNavigation() throws IOException {
        List<Path> listed = new ArrayList<>(List.of(README, GUIDE));
        for (Path index : documents()) {
            if (index.startsWith(GUIDE.getParent()) && index.endsWith("README.md")) {
                matches(LISTED_PAGE, prose(index))
                        .forEach(item ->
                                listed.add(index.resolveSibling(item.group(1)).normalize()));
            }
        }

        assertThat(listed)
                .as("the list items of the guide, and of the indexes of the recipes and of the reference")
                .containsExactlyInAnyOrderElementsOf(documents());
    }

    /** The guide may list the architecture as a whole, among the pages about the project. */
    @Test
    void noPageForUsersLinksIntoTheArchitecture() throws IOException {
        for (Path document : documents()) {
            if (document.equals(README) || document.startsWith(GUIDE.getParent())) {
                assertThat(prose(document))
                        .as("%s (expected: the fact on a page of the manual)", document)
                        .doesNotContain(document.equals(GUIDE) ? "ARCHITECTURE.md#" : "ARCHITECTURE.md");
            }
        }
    }

    @Test
    void documentsLinkOnlyToWhatIsThere() throws IOException {
        for (Path document : documents()) {
            for (MatchResult link : matches(LINK, prose(document))) {
                Path target = link.group(1).isEmpty() ? document : document.resolveSibling(link.group(1));
                assertThat(target).as("link in %s", document).exists();
                if (link.group(2) != null) {
                    assertThat(anchors(target)).as("link in %s", document).contains(link.group(2));
                }
            }
        }
    }

    /** {@return the names that GitHub gives the headings of a document in links} */
    private static List<String> anchors(Path document) throws IOException {
        return matches(HEADING, prose(document)).stream()
                .map(heading -> Markdown.anchor(heading.group(1)))
                .toList();
    }

    private static String prose(Path document) throws IOException {
        return CODE_BLOCK.matcher(Files.readString(document)).replaceAll("");
    }

    private static List<Path> documents() throws IOException {
        try (Stream<Path> files = Files.find(
                Repository.ROOT, 3, (file, attributes) -> file.toString().endsWith(".md"))) {
            return files.filter(
                            file -> !file.startsWith(Repository.ROOT.resolve("target"))) // has the copies for the site
                    .toList();
        }
    }
}
