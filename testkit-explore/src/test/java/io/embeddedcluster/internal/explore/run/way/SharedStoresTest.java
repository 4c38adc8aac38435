package io.embeddedcluster.internal.explore.run.way;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.explore.run.store.ForeignStore;
import io.embeddedcluster.internal.explore.run.store.ForeignStore.Kind;
import io.embeddedcluster.internal.explore.run.store.SeenStores;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SharedStoresTest {

    private static SeenStores run(Kind kind, String place) {
        return new SeenStores(Set.of(new ForeignStore(kind, place)), true);
    }

    private static SharedStores twoRuns(Kind kind, String first, String second) {
        return SharedStores.UNKNOWN.plus(run(kind, first)).plus(run(kind, second));
    }

    @Test
    void noSettingLetsRunsOverlapOnAForeignDatabase() {
        assertThat(SharedStores.UNKNOWN.plus(run(Kind.DATABASE, "jdbc:h2:shop")).againstOverlap(true))
                .isPresent();
    }

    @Test
    void serverAndFileKeepRunsApartUnlessTheUserAsksForOverlap() {
        for (Kind kind : Set.of(Kind.SERVER, Kind.FILE)) {
            SharedStores stores = twoRuns(kind, "same", "same");

            assertThat(stores.againstOverlap(false)).isPresent();
            assertThat(stores.againstOverlap(true)).isEmpty();
            assertThat(stores.warning().orElseThrow()).contains("many times").endsWith(" same.");
        }
    }

    @Test
    void fileOfOneRunIsNoSharedStore() {
        SharedStores stores = twoRuns(Kind.FILE, "first", "second");

        assertThat(stores.againstOverlap(false)).isEmpty();
        assertThat(stores.warning()).isEmpty();
    }

    @Test
    void runsThatTheTestkitCannotWatchDoNotOverlap() {
        assertThat(SharedStores.UNKNOWN.plus(SeenStores.UNKNOWN).againstOverlap(false))
                .isPresent();
        assertThat(SharedStores.UNKNOWN.plus(new SeenStores(Set.of(), true)).againstOverlap(false))
                .isEmpty();
    }
}
