package io.embeddedcluster.jms;

import org.junit.jupiter.api.Tag;

@Tag("slow")
class ClassicContractTest extends JmsContract {

    @Override
    protected JmsCluster start() {
        return JmsCluster.builder()
                .broker(JmsBroker.CLASSIC)
                .nodes(1)
                .queue("list")
                .start();
    }
}
