package io.embeddedcluster.internal.explore.summary;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.report.Picture;
import java.util.List;
import org.junit.jupiter.api.Test;

class CasePicturesTest {

    @Test
    void albumHasALimitForAllRunsButThoseOfFinds() {
        Picture small = new Picture("x");
        CasePictures pictures = new CasePictures(small);
        pictures.add("large pass", new Picture("x".repeat(CasePictures.MOST_BYTES_OF_PASSED)), true, false);
        pictures.add("late pass", small, true, false);
        pictures.add("large failure", new Picture("x".repeat(CasePictures.MOST_BYTES_OF_OTHERS)), false, false);
        pictures.add("late failure", small, false, false);
        pictures.add("find", small, false, true);

        assertThat(pictures.wantsPassed()).isFalse();
        assertThat(List.of("large pass", "late pass", "large failure", "late failure", "find"))
                .filteredOn(name -> !pictures.of(name).equals(Picture.NONE))
                .containsExactly("large pass", "large failure", "find");
        assertThat(new CasePictures(Picture.NONE).wantsPassed()).isFalse();
    }
}
