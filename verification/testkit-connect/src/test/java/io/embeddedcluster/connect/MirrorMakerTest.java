package io.embeddedcluster.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.junit5.ClientConfig;
import io.embeddedcluster.junit5.ClusterName;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.ClusterLink;
import io.embeddedcluster.world.World;
import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.mirror.MirrorMaker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

// tag::recipe[]
@EmbeddedCluster(name = "east", brokers = 3, topics = @Topic(name = "orders"))
@EmbeddedCluster(name = "west", brokers = 3)
class MirrorMakerTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private MirrorMaker mirror;

    @BeforeEach
    void billingHasDoneCoatAndHat(
            @ClusterName("east") KafkaProducer<String, String> shop, @ClusterName("east") Admin admin)
            throws Exception {
        List.of("coat", "hat", "scarf").forEach(order -> shop.send(new ProducerRecord<>("orders", order)));
        shop.flush();
        admin.alterConsumerGroupOffsets("billing", Map.of(ORDERS, new OffsetAndMetadata(2)))
                .all()
                .get();
        // As after retention. So the copies get other offsets than the originals.
        admin.deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(1)))
                .all()
                .get();
    }

    @Test
    void billingGoesOnInTheWest(
            World world,
            @ClusterName("east") Cluster east,
            @ClusterName("west") Cluster west,
            @ClusterName("west") @ClientConfig("group.id=billing") KafkaConsumer<String, String> billing)
            throws Exception {
        startMirrorMaker(world.link("wan", west, east), west);
        west.await().group("billing").matches("has its translated offset", group -> group.lag() == 1);

        east.nodes().forEach(ClusterNode::kill);

        billing.subscribe(List.of("east.orders"));
        var records = billing.poll(Duration.ofSeconds(30));
        assertThat(records).map(ConsumerRecord::value).containsExactly("scarf");
    }

    private void startMirrorMaker(ClusterLink toEast, Cluster west) throws IOException {
        Properties config = new Properties();
        config.load(new StringReader("""
                clusters=east,west
                east->west.enabled=true
                sync.group.offsets.enabled=true
                offset.lag.max=0
                offset-syncs.topic.location=target
                emit.checkpoints.interval.seconds=1
                sync.group.offsets.interval.seconds=1
                west->east.emit.heartbeats.enabled=false
                plugin.discovery=service_load
                west.plugin.discovery=service_load
                """));
        config.put("east.bootstrap.servers", toEast.properties().get("bootstrap.servers"));
        config.put("west.bootstrap.servers", west.bootstrapServers());
        mirror = new MirrorMaker(Utils.propsToStringMap(config), null);
        mirror.start();
    }

    @AfterEach
    void stopMirrorMaker() {
        mirror.stop();
    }
}
// end::recipe[]
