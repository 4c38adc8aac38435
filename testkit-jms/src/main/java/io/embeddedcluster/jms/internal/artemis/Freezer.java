package io.embeddedcluster.jms.internal.artemis;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.activemq.artemis.core.server.ServerConsumer;
import org.apache.activemq.artemis.core.server.ServerSession;
import org.apache.activemq.artemis.core.server.plugin.ActiveMQServerConnectionPlugin;
import org.apache.activemq.artemis.core.server.plugin.ActiveMQServerConsumerPlugin;
import org.apache.activemq.artemis.core.server.plugin.ActiveMQServerSessionPlugin;
import org.apache.activemq.artemis.spi.core.protocol.RemotingConnection;

/**
 * Keeps a killed broker from closing the sessions of its lost clients until its folder is copied. A closing session would store higher
 * delivery counts. After a real kill, the broker delivers these messages again without {@code JMSRedelivered}.
 *
 * <p>Threading: any thread.
 */
final class Freezer
        implements ActiveMQServerConnectionPlugin, ActiveMQServerSessionPlugin, ActiveMQServerConsumerPlugin {

    private static final long LONGEST_COPY_SECONDS = 60;

    private final CountDownLatch thawed = new CountDownLatch(1);
    private volatile boolean isKilled;

    void freeze() {
        isKilled = true;
    }

    boolean isKilled() {
        return isKilled;
    }

    void thaw() {
        thawed.countDown();
    }

    @Override
    public void afterDestroyConnection(RemotingConnection connection) {
        awaitThaw();
    }

    @Override
    public void beforeCloseSession(ServerSession session, boolean failed) {
        awaitThaw();
    }

    @Override
    public void beforeCloseConsumer(ServerConsumer consumer, boolean failed) {
        awaitThaw();
    }

    private void awaitThaw() {
        try {
            if (isKilled && !thawed.await(LONGEST_COPY_SECONDS, TimeUnit.SECONDS)) {
                thaw();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
