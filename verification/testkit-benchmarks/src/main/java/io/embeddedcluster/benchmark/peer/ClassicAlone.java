package io.embeddedcluster.benchmark.peer;

import java.io.File;
import java.nio.file.Files;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.store.kahadb.KahaDBPersistenceAdapter;

/** ActiveMQ Classic as a library in this JVM, with the settings that make the start of the testkit's broker fast. */
record ClassicAlone(BrokerService service, String addresses) implements Servers {

    private static final int JOURNAL_FILE_BYTES = 1 << 20;

    static Servers start() throws Exception {
        File folder = Files.createTempDirectory("activemq").toFile();
        KahaDBPersistenceAdapter store = new KahaDBPersistenceAdapter();
        store.setDirectory(new File(folder, "kahadb"));
        store.setJournalMaxFileLength(JOURNAL_FILE_BYTES);
        store.setUseLock(false);
        BrokerService service = new BrokerService();
        service.setUseJmx(false);
        service.setUseShutdownHook(false);
        service.setDataDirectoryFile(folder);
        service.setPersistenceAdapter(store);
        int port = service.addConnector("auto://127.0.0.1:0")
                .getServer()
                .getSocketAddress()
                .getPort();
        service.start();
        return new ClassicAlone(service, "127.0.0.1:" + port);
    }

    @Override
    public void close() throws Exception {
        service.stop();
    }
}
