package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.engine.admin.PartitionLeaders.Leadership;
import io.embeddedcluster.internal.engine.admin.Replicas;
import io.embeddedcluster.internal.engine.kafka.ReplicaPosition;
import io.embeddedcluster.internal.engine.kafka.StoredBatch;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.kafka.common.TopicPartition;

/** The replicas of brokers whose files are on this machine. Threading: any thread but an event loop. */
record FileReplicas(ServerProcesses servers) implements Replicas {

    @Override
    public boolean canAnswer(int broker) {
        return servers.isResponsive(broker);
    }

    @Override
    public Optional<ReplicaPosition> position(
            int broker, TopicPartition partition, int leader, Optional<Leadership> leadership, boolean isInSync) {
        ReplicaFiles files = servers.files(broker, partition.toString());
        if (!files.exist()) {
            return Optional.empty();
        }
        Optional<Leadership> leads = leadership.filter(known -> leader == broker);
        long highWatermark = leads.map(Leadership::highWatermark).orElseGet(files::highWatermark);
        return Optional.of(new ReplicaPosition(
                files.startOffset(),
                Math.max(files.endOffset(), highWatermark),
                highWatermark,
                highWatermark,
                leads.map(known -> OptionalInt.of(known.epoch())).orElse(OptionalInt.empty())));
    }

    @Override
    public List<StoredBatch> records(int leader, TopicPartition partition, long end) {
        List<RecordBatch> batches = servers.files(leader, partition.toString()).segments().stream()
                .flatMap(segment -> RecordBatch.split(segment).stream())
                .toList();
        return StoredBatch.before(end, batches);
    }
}
