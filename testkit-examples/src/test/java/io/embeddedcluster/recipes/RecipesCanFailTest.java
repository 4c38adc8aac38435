package io.embeddedcluster.recipes;

import io.embeddedcluster.support.Recipe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Breaks the test of each recipe as its page says. The test must then fail with the output of the page. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT) // many broken tests wait for 30 s
class RecipesCanFailTest {

    /**
     * The first page has no test. The drop-in would change the other tests of this module, so it breaks its two tests itself. So does the module
     * {@code testkit-connect}.
     */
    private static final Set<String> OTHER_PAGES =
            Set.of("README.md", "service-connection.md", "testcontainers.md", "kafka-connect.md", "mirror-maker.md");

    static List<Recipe> recipes() throws IOException {
        try (Stream<Path> pages = Files.list(Recipe.FOLDER)) {
            return pages.sorted()
                    .filter(page -> !OTHER_PAGES.contains(page.getFileName().toString()))
                    .map(Recipe::new)
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("recipes")
    void brokenTestFailsAsItsPageShows(Recipe recipe, @TempDir Path folder) throws Exception {
        recipe.assertBrokenTestFailsAsShown(folder);
    }
}
