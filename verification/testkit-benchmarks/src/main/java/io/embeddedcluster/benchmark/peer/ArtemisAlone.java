package io.embeddedcluster.benchmark.peer;

import java.nio.file.Files;
import java.util.List;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.remoting.impl.netty.NettyAcceptor;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.server.impl.ActiveMQServerImpl;

/** Artemis as a library in this JVM, with the journal and the two queues of the testkit's broker. */
record ArtemisAlone(ActiveMQServer server) implements Servers {

    private static final String ACCEPTOR = "artemis";
    private static final int JOURNAL_FILE_BYTES = 1 << 20;

    static Servers start() throws Exception {
        ConfigurationImpl configuration = new ConfigurationImpl();
        configuration.setBrokerInstance(Files.createTempDirectory("artemis").toFile());
        configuration
                .setSecurityEnabled(false)
                .setJMXManagementEnabled(false)
                .setCriticalAnalyzer(false)
                .setMaxDiskUsage(-1)
                .setJournalType(JournalType.NIO)
                .setJournalDatasync(false)
                .setJournalBufferTimeout_NIO(0)
                .setJournalFileSize(JOURNAL_FILE_BYTES)
                .setJournalPoolFiles(2)
                .addAcceptorConfiguration(
                        ACCEPTOR,
                        "tcp://127.0.0.1:0?protocols=CORE,AMQP,STOMP,OPENWIRE;useEpoll=false;remotingThreads=3;quietPeriod=0");
        for (String queue : List.of("DLQ", "ExpiryQueue")) {
            configuration.addQueueConfiguration(QueueConfiguration.of(queue).setRoutingType(RoutingType.ANYCAST));
        }
        ActiveMQServer server = new ActiveMQServerImpl(configuration);
        server.start();
        if (!server.isActive()) {
            throw new IllegalStateException("Artemis has not started");
        }
        return new ArtemisAlone(server);
    }

    @Override
    public String addresses() {
        return "127.0.0.1:" + ((NettyAcceptor) server.getRemotingService().getAcceptor(ACCEPTOR)).getActualPort();
    }

    @Override
    public void close() throws Exception {
        server.stop();
    }
}
