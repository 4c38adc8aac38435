package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Servers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Share groups that read {@link KafkaClients#TOPIC} from its beginning. */
final class ShareGroups {

    private ShareGroups() {}

    /** Only a config of the group can say where the group begins. */
    static void startAtTheBeginning(Servers servers, List<String> groups) throws Exception {
        AlterConfigOp earliest =
                new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        try (Admin admin = KafkaClients.admin(servers)) {
            for (String group : groups) {
                admin.incrementalAlterConfigs(
                                Map.of(new ConfigResource(ConfigResource.Type.GROUP, group), List.of(earliest)))
                        .all()
                        .get();
            }
        }
    }

    /** {@return a member that has subscribed} */
    static KafkaShareConsumer<byte[], byte[]> member(Servers servers, String group) {
        Map<String, Object> all = new HashMap<>(servers.clientSettings());
        all.put("group.id", group);
        KafkaShareConsumer<byte[], byte[]> consumer =
                new KafkaShareConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.subscribe(List.of(KafkaClients.TOPIC));
        return consumer;
    }

    /** {@return the number of records of the first poll that has some} */
    static int awaitRecords(KafkaShareConsumer<byte[], byte[]> consumer) {
        int count = 0;
        while (count == 0) {
            count = consumer.poll(Duration.ofSeconds(1)).count();
        }
        return count;
    }
}
