package io.embeddedcluster.dropin.recipes;

import io.embeddedcluster.support.Recipe;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Breaks the test of each recipe as its page says. The test must then fail with the output of the page. */
@Tag("slow")
class RecipesCanFailTest {

    @ParameterizedTest
    @ValueSource(strings = {"testcontainers.md", "service-connection.md"})
    void brokenTestFailsAsItsPageShows(String page, @TempDir Path folder) throws Exception {
        new Recipe(Recipe.FOLDER.resolve(page)).assertBrokenTestFailsAsShown(folder);
    }
}
