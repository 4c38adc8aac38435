package io.embeddedcluster.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Compares the table of settings in {@code docs/reference/settings.md} with the code. */
class SettingsPageTest {

    /** Matches each setting in the first column. */
    private static final Pattern SETTING = Pattern.compile("(?m)(?:^\\||\\G,) `(embedded[\\w.-]+)`");

    @Test
    void theTableHasEachSettingOnce() throws IOException {
        List<String> documented = SETTING.matcher(Files.readString(Path.of("..", "docs", "reference", "settings.md")))
                .results()
                .map(setting -> setting.group(1))
                .toList();

        assertThat(documented).containsExactlyInAnyOrderElementsOf(SettingNames.ALL);
    }
}
