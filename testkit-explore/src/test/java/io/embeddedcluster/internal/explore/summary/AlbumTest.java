package io.embeddedcluster.internal.explore.summary;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.report.Picture;
import java.util.List;
import org.junit.jupiter.api.Test;

class AlbumTest {

    @Test
    void albumHasALimitForAllRunsButThoseOfFinds() {
        Picture small = new Picture("x");
        Album album = new Album(small);
        album.add("large pass", new Picture("x".repeat(Album.MOST_BYTES_OF_PASSED)), true, false);
        album.add("late pass", small, true, false);
        album.add("large failure", new Picture("x".repeat(Album.MOST_BYTES_OF_OTHERS)), false, false);
        album.add("late failure", small, false, false);
        album.add("find", small, false, true);

        assertThat(album.wantsPassed()).isFalse();
        assertThat(List.of("large pass", "late pass", "large failure", "late failure", "find"))
                .filteredOn(name -> !album.of(name).equals(Picture.NONE))
                .containsExactly("large pass", "large failure", "find");
        assertThat(new Album(Picture.NONE).wantsPassed()).isFalse();
    }
}
