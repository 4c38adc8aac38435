package io.embeddedcluster.sql.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseUrlTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            jdbc:mariadb://db/shop                     | jdbc:mariadb://link:1/shop?allowPublicKeyRetrieval=true&sslMode=disable
            jdbc:mariadb://db/shop?sslMode=verify-full | jdbc:mariadb://link:1/shop?sslMode=verify-full&allowPublicKeyRetrieval=true
            jdbc:mariadb://db/shop?useSSL=true         | jdbc:mariadb://link:1/shop?useSSL=true&allowPublicKeyRetrieval=true
            jdbc:mysql://db/shop                       | jdbc:mysql://link:1/shop?allowPublicKeyRetrieval=true
            jdbc:postgresql://db/shop                  | jdbc:postgresql://link:1/shop
            """)
    void urlOfALinkLetsTheDriverLogInWithoutTlsUnlessTheTestAsksForIt(String given, String ofLink) {
        assertThat(new DatabaseUrl(given).at("link:1")).isEqualTo(ofLink);
    }
}
