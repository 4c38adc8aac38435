package io.embeddedcluster.jms;

import org.junit.jupiter.api.Tag;

@Tag("comparison")
class ClassicPairContractTest extends JmsContract {

    @Override
    protected boolean copiesData() {
        return false;
    }

    @Override
    protected JmsCluster start() {
        return JmsCluster.builder()
                .broker(JmsBroker.CLASSIC)
                .nodes(2)
                .queue("list")
                .start();
    }
}
