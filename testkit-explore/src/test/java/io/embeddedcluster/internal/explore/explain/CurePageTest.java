package io.embeddedcluster.internal.explore.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CurePageTest {

    @Test
    void eachCureLinksToItsOwnSectionOfAPageInTheUsersProject(@TempDir Path reports) throws IOException {
        List<URI> links = Stream.of(Cure.values())
                .map(cure -> URI.create(cure.text(CurePage.copyInto(reports)).replaceFirst(".*: ", "")))
                .toList();

        Path page = reports.resolve("mistakes.html");
        assertThat(links).allMatch(link -> link.toString().startsWith(page.toUri() + "#"));
        assertThat(Pattern.compile("<h2 id=\"(.*?)\"")
                        .matcher(Files.readString(page))
                        .results()
                        .map(id -> id.group(1)))
                .containsExactlyInAnyOrderElementsOf(
                        links.stream().map(URI::getFragment).toList());
        assertThat(Files.readString(page))
                .as("links to files that the user lacks")
                .doesNotContainPattern("href=\"[^#h]");
    }
}
