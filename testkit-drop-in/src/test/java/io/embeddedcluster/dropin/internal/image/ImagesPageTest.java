package io.embeddedcluster.dropin.internal.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Compares the table of images in {@code docs/reference/drop-in.md} with the code. */
class ImagesPageTest {

    /** Matches each image in the first column. */
    private static final Pattern IMAGE = Pattern.compile("(?m)(?:^\\||\\G,) `([^`]+)`");

    @Test
    void eachImageOfTheTableIsServed() throws IOException {
        String page = Files.readString(Path.of("..", "docs", "reference", "drop-in.md"));
        String table = page.split("\n## Images\n", -1)[1].split("\n#", -1)[0];
        List<String> images =
                IMAGE.matcher(table).results().map(image -> image.group(1)).toList();

        assertThat(images)
                .contains("apache/kafka", "bitnami/redis", "postgres")
                .allMatch(image -> Images.find(ImageName.parse(image)).isPresent());
    }
}
