package io.embeddedcluster.internal.explore.run.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.host.live.PortReservation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ForeignStoreTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            jdbc:postgresql://db.invalid/shop?user=me&password=se@cret       | jdbc:postgresql://db.invalid/shop
            postgres://me:se@cret@db.invalid:5432/shop                       | postgres://db.invalid:5432/shop
            jdbc:sqlserver://db.invalid;password=secret                      | jdbc:sqlserver://db.invalid
            jdbc:db2://db.invalid:50000/shop:password=secret;                | jdbc:db2://db.invalid:50000/shop
            jdbc:oracle:thin:me/secret@db.invalid:1521/shop                  | jdbc:oracle:thin:db.invalid:1521/shop
            jdbc:h2:file:./data/shop;PASSWORD=secret                         | jdbc:h2:file:./data/shop
            """)
    void nameOfADatabaseHasNoLogin(String url, String place) {
        assertThat(ForeignStore.database(url).orElseThrow()).hasToString("the database " + place);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "jdbc:h2:mem:shop", "jdbc:sqlite::memory:", "jdbc:derby:memory:x", "jdbc:tc:mysql:///x"})
    void databaseThatEndsWithItsJvmIsNoStore(String url) {
        assertThat(ForeignStore.database(url)).isEmpty();
    }

    @Test
    void portOfTheTestkitIsNoStore() {
        try (PortReservation port = PortReservation.forProcess("a server", 0)) {
            String url = "jdbc:postgresql://localhost:" + port.address().getPort() + "/shop";
            assertThat(ForeignStore.database(url)).isEmpty();
            assertThat(ForeignStore.database(url.replace("localhost", "db.invalid")))
                    .isPresent();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SERVER | 127.0.0.1:5432       | jdbc:postgresql://localhost/shop      | true
            SERVER | localhost:3306       | jdbc:mariadb://localhost:3306         | true
            SERVER | 127.0.0.1:543        | jdbc:postgresql://localhost:5432/shop | false
            SERVER | cache.invalid:5432   | jdbc:postgresql://localhost:5432/shop | false
            FILE   | /work/shop.mv.db     | jdbc:h2:file:./shop                   | true
            FILE   | /work/notes.mv.db    | jdbc:h2:file:./shop                   | false
            FILE   | /work/shop.mv.db     | jdbc:postgresql://localhost/shop      | false
            """)
    void serverOrFileOfADatabaseIsNoSecondStore(ForeignStore.Kind kind, String place, String url, boolean holds) {
        assertThat(new ForeignStore(kind, place).holds(new ForeignStore(ForeignStore.Kind.DATABASE, url)))
                .isEqualTo(holds);
    }
}
