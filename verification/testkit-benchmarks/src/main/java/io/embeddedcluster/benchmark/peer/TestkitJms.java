package io.embeddedcluster.benchmark.peer;

import io.embeddedcluster.jms.JmsBroker;
import io.embeddedcluster.jms.JmsCluster;

/** One JMS broker behind the links of the testkit. */
record TestkitJms(JmsCluster jms) implements Servers {

    static Servers start(boolean isArtemis) {
        return new TestkitJms(JmsCluster.builder()
                .broker(isArtemis ? JmsBroker.ARTEMIS : JmsBroker.CLASSIC)
                .start());
    }

    @Override
    public String addresses() {
        return jms.addresses();
    }

    @Override
    public void close() {
        jms.close();
    }
}
