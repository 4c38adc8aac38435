package io.embeddedcluster.jms.internal.classic;

import io.embeddedcluster.jms.internal.bridge.QueueName;
import io.embeddedcluster.jms.internal.bridge.StoredMessage;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import org.apache.activemq.command.ActiveMQDestination;
import org.apache.activemq.command.ActiveMQQueue;
import org.apache.activemq.command.ActiveMQTopic;
import org.apache.activemq.command.Message;
import org.apache.activemq.command.MessageId;
import org.apache.activemq.command.SubscriptionInfo;
import org.apache.activemq.store.MessageRecoveryListener;
import org.apache.activemq.store.MessageStore;
import org.apache.activemq.store.PersistenceAdapter;
import org.apache.activemq.store.TopicMessageStore;
import org.apache.activemq.store.kahadb.KahaDBPersistenceAdapter;
import org.apache.activemq.util.SubscriptionKey;

/** Opens and reads KahaDB, the default store. */
final class ClassicStore {

    // Reference jms#differences-from-production: the size of one journal file of Classic | 32 MiB | 1 MiB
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

    /** Reads all messages, before the broker starts. A later reading would move the cursor of a queue, and take the messages of a rollback from it. */
    static void read(PersistenceAdapter store, BiConsumer<QueueName, StoredMessage> found) throws Exception {
        for (ActiveMQDestination name : store.getDestinations()) {
            if (name instanceof ActiveMQQueue queue) {
                MessageStore messages = store.createQueueMessageStore(queue);
                messages.recover(new Reader(QueueName.ofQueue(queue.getPhysicalName()), found));
                messages.resetBatching();
            } else if (name instanceof ActiveMQTopic topic) {
                TopicMessageStore messages = store.createTopicMessageStore(topic);
                for (SubscriptionInfo each : messages.getAllSubscriptions()) {
                    QueueName subscription = ClassicMessages.subscription(topic, new SubscriptionKey(each));
                    messages.recoverSubscription(
                            each.getClientId(), each.getSubscriptionName(), new Reader(subscription, found));
                }
            }
        }
    }

    private record Reader(QueueName queue, BiConsumer<QueueName, StoredMessage> found)
            implements MessageRecoveryListener {

        @Override
        public boolean recoverMessage(Message message) {
            found.accept(queue, ClassicMessages.describe(message));
            return true;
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
