package io.embeddedcluster.internal.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StoredPlaceTest {

    @Test
    void placeWithoutRoomKeepsItsCount() {
        List<String> many = Collections.nCopies(StoredPlace.MOST_VALUES_OF_A_RUN, "row");

        assertThat(StoredPlace.of(Map.of("table a", many, "table b", List.of("coat"))))
                .containsExactly(
                        new StoredPlace("table b", 1, List.of("coat")),
                        new StoredPlace("table a", many.size(), List.of()));
    }
}
