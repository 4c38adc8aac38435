package io.embeddedcluster.corpus.share;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.BeforeEach;

/**
 * An application in the share group {@code workers}, which reads the topic {@code orders} from its beginning.
 * These entries compile with kafka-clients 3.9, but run only with 4.1 or newer, as in the profile {@code spring-boot-4}.
 */
@EmbeddedCluster(topics = @Topic(name = "orders", partitions = 2))
abstract class ShareEntry extends Entry {

    private static final String GROUP = "workers";

    @BeforeEach
    void startAtTheBeginning(Admin admin) throws Exception {
        ConfigResource group = new ConfigResource(ConfigResource.Type.valueOf("GROUP"), GROUP);
        ConfigEntry earliest = new ConfigEntry("share.auto.offset.reset", "earliest");
        admin.incrementalAlterConfigs(Map.of(group, List.of(new AlterConfigOp(earliest, AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }

    /** {@return a member that has subscribed, and acknowledges in the mode {@code implicit} or {@code explicit}} */
    static KafkaShareConsumer<String, String> member(Properties addresses, String mode) {
        Properties all = new Properties();
        all.putAll(addresses);
        all.putAll(Map.of("group.id", GROUP, "share.acknowledgement.mode", mode));
        KafkaShareConsumer<String, String> consumer =
                new KafkaShareConsumer<>(all, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of("orders"));
        return consumer;
    }
}
