package io.embeddedcluster.corpus.kafka;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;

/** A Kafka Streams application that turns each order into a parcel. */
@EmbeddedCluster(topics = {@Topic(name = "orders"), @Topic(name = "parcels")})
abstract class Streaming extends Entry {

    abstract String guarantee();

    void prepare(KafkaStreams streams) {}

    abstract void verify(List<String> parcels);

    @ExploreTest
    void eachOrderBecomesAParcel(World world, Cluster cluster, KafkaProducer<String, String> shop) {
        world.application("packer", 1, instance -> {
            Properties settings = instance.properties();
            settings.putAll(Map.of(
                    "application.id",
                    "packer",
                    "processing.guarantee",
                    guarantee(),
                    "commit.interval.ms",
                    "100",
                    "state.dir",
                    "target/streams/" + UUID.randomUUID()));
            StreamsBuilder topology = new StreamsBuilder();
            topology.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
                    .to("parcels", Produced.with(Serdes.String(), Serdes.String()));
            KafkaStreams streams = new KafkaStreams(topology.build(), settings);
            prepare(streams);
            streams.start();
            return streams;
        });

        ORDERS.forEach(order -> shop.send(new ProducerRecord<>("orders", order)));

        // The marker of a transaction counts as lag.
        world.await()
                .until(
                        "all orders are packed",
                        () -> parcels(cluster).containsAll(ORDERS)
                                && cluster.groups().stream()
                                        .anyMatch(group -> !group.partitions().isEmpty() && group.lag() <= 1));
        verify(parcels(cluster));
    }

    private static List<String> parcels(Cluster cluster) {
        return cluster.records("parcels").stream()
                .flatMap(parcel -> parcel.valueText().stream())
                .toList();
    }

    /** Lets a new thread go on after an error. */
    static void replaceThreads(KafkaStreams streams) {
        streams.setUncaughtExceptionHandler(error -> StreamThreadExceptionResponse.REPLACE_THREAD);
    }
}
