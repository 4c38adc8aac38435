package io.embeddedcluster.jms;

import org.junit.jupiter.api.Tag;

@Tag("comparison")
class ArtemisPairContractTest extends JmsContract {

    @Override
    protected JmsCluster start() {
        return JmsCluster.builder()
                .broker(JmsBroker.ARTEMIS)
                .nodes(2)
                .queue("list")
                .start();
    }
}
