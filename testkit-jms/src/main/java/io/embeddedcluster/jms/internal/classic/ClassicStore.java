package io.embeddedcluster.jms.internal.classic;

import io.embeddedcluster.jms.internal.bridge.StoredMessage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.activemq.broker.region.Queue;
import org.apache.activemq.broker.region.Topic;
import org.apache.activemq.command.Message;
import org.apache.activemq.command.MessageId;
import org.apache.activemq.store.MessageRecoveryListener;
import org.apache.activemq.store.TopicMessageStore;
import org.apache.activemq.store.kahadb.KahaDBPersistenceAdapter;
import org.apache.activemq.util.SubscriptionKey;

/** Opens and reads KahaDB, the default store. */
final class ClassicStore {

    /** The default of 32 MiB would make each image slow. */
    private static final int JOURNAL_FILE_BYTES = 1024 * 1024;

    private ClassicStore() {}

    /** {@return a store without a file lock, because the testkit passes the folder on from one broker to the next} */
    static KahaDBPersistenceAdapter in(Path folder) {
        KahaDBPersistenceAdapter store = new KahaDBPersistenceAdapter();
        store.setDirectory(folder.toFile());
        store.setJournalMaxFileLength(JOURNAL_FILE_BYTES);
        store.setUseLock(false);
        return store;
    }

    /** {@return the persistent messages of a queue, oldest first} */
    static List<StoredMessage> read(Queue queue) throws Exception {
        Reader reader = new Reader();
        queue.getMessageStore().recover(reader);
        return reader.messages;
    }

    /** {@return the persistent messages of a subscription, oldest first} */
    static List<StoredMessage> read(Topic topic, SubscriptionKey key) throws Exception {
        Reader reader = new Reader();
        ((TopicMessageStore) topic.getMessageStore())
                .recoverSubscription(key.getClientId(), key.getSubscriptionName(), reader);
        return reader.messages;
    }

    private static final class Reader implements MessageRecoveryListener {

        private final List<StoredMessage> messages = new ArrayList<>();

        @Override
        public boolean recoverMessage(Message message) {
            return messages.add(ClassicMessages.describe(message));
        }

        @Override
        public boolean recoverMessageReference(MessageId id) {
            return true;
        }

        @Override
        public boolean hasSpace() {
            return true;
        }

        @Override
        public boolean isDuplicate(MessageId id) {
            return false;
        }
    }
}
