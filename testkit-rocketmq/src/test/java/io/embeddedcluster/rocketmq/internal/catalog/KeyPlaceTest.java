package io.embeddedcluster.rocketmq.internal.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class KeyPlaceTest {

    @Test
    void onlyAKeyInTwoQueuesOfOneTopicIsScattered() {
        List<KeyPlace> places = List.of(
                new KeyPlace("parcels", "anna", "queue 0 of broker-a"),
                new KeyPlace("parcels", "ben", "queue 1 of broker-a"),
                new KeyPlace("orders", "anna", "queue 1 of broker-a"),
                new KeyPlace("orders", "anna", "queue 1 of broker-b"));

        assertThat(KeyPlace.scattered(places))
                .containsOnlyKeys("orders")
                .extractingByKey("orders")
                .asString()
                .contains("for the key \"anna\", queue 1 of broker-a and queue 1 of broker-b");
    }
}
