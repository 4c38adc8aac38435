package io.embeddedcluster.dropin.internal.docker;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.dropin.internal.image.ImageName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NeighboursTest {
    private final Neighbours neighbours = new Neighbours();

    private void create(String image, String network) {
        neighbours.add(image, ImageName.parse(image), network);
    }

    private void createKafka() {
        neighbours.hasMoved(ImageName.parse("apache/kafka:4.0.0"));
        create("apache/kafka:4.0.0", "shop");
    }

    @ParameterizedTest
    @CsvSource({"postgres:17, shop", "redis:7, shop", "confluentinc/cp-schema-registry, other"})
    void workersServeABrokerThatNoContainerNeeds(String image, String network) {
        createKafka();
        create(image, network);

        assertThat(neighbours.settingOfWorkers())
                .containsEntry("embeddedcluster.dropIn.ignore", "network:apache/kafka");
    }

    @ParameterizedTest
    @CsvSource({"confluentinc/cp-schema-registry", "shopify/toxiproxy", "zookeeper", "apache/kafka"})
    void brokerStaysInDockerAlsoAfterItsNeighbourHasGone(String image) {
        create(image, "shop");
        createKafka();
        neighbours.remove(image);

        assertThat(neighbours.settingOfWorkers()).isEmpty();
    }

    @Test
    void containerOfAnEarlierTestIsNoNeighbour() {
        create("apache/kafka", "shop");
        neighbours.remove("apache/kafka");
        createKafka();

        assertThat(neighbours.settingOfWorkers()).isNotEmpty();
    }

    @Test
    void brokerStaysInDockerIfTheTestChangesANetwork() {
        createKafka();
        neighbours.networkChanges();

        assertThat(neighbours.settingOfWorkers()).isEmpty();
    }
}
