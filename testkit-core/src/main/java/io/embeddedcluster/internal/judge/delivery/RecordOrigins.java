package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.internal.effect.EqualMessages.Origin;
import io.embeddedcluster.internal.judge.operation.PartitionId;
import io.embeddedcluster.internal.judge.operation.Produced;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the send of a record. The send shows whether an equal record is a copy. */
final class RecordOrigins {

    private final Evidence evidence;
    private final Map<PartitionId, Map<Long, Send>> byBaseOffset = new HashMap<>();

    RecordOrigins(Evidence evidence) {
        this.evidence = evidence;
    }

    /** If the history lacks the send, only the records of one batch are known to be separate. */
    Origin of(InputRecord record) {
        LeaderLog log = record.log();
        long baseOffset = log.batch(record.batchIndex()).baseOffset();
        Send send = byBaseOffset
                .computeIfAbsent(log.partition(), partition -> sends(log))
                .get(baseOffset);
        if (send == null) {
            return new Origin(record, List.of(log.partition(), baseOffset), 0, true, false);
        }
        return new Origin(
                List.of(send, record.offset() - baseOffset),
                sender(send.first()),
                send.first().call().beginMicros(),
                send.acknowledged().isPresent(),
                false);
    }

    static Origin of(DeletedRecords.Deleted record) {
        Produced write = record.write();
        return new Origin(new Object(), sender(write), write.call().beginMicros(), true, false);
    }

    private Map<Long, Send> sends(LeaderLog log) {
        Map<Long, Send> sends = new HashMap<>();
        evidence.sends(log).forEach(send -> send.stored().forEach(copy -> sends.put(copy.offset(), send)));
        return sends;
    }

    /** A transactional producer keeps its id when its application starts again, so the connection counts too. */
    private static Object sender(Produced write) {
        return List.of(
                write.partition().topic(),
                write.batch().producer().id(),
                write.call().sender());
    }
}
