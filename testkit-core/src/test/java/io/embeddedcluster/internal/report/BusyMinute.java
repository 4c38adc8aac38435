package io.embeddedcluster.internal.report;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.journal.FaultStep;
import java.util.List;
import java.util.Random;
import java.util.UUID;

/** One minute with 100,000 operations, in which a broker dies and a record is lost. Times, sizes and values are random. */
final class BusyMinute extends StagedCluster {

    static final int OPERATIONS = 100_000;

    /** What a client may call itself. */
    static final String MARKUP = "</script><img src=x onerror=alert(1)>\"\\\n$1";

    private static final int PARTITIONS = 6;
    private static final long KILL_MICROS = 40_000_000;
    private static final long ELECTION_MICROS = 40_300_000;

    private final Random random = new Random(1);
    private final long[] offsets = new long[PARTITIONS];

    BusyMinute() {
        writeJournal();
        operations.add(assign("packer-0", "orders-0,orders-2,orders-4"));
        operations.add(assign("packer-1", "orders-1,orders-3,orders-5"));
        operations.add(new Operation(MARKUP, "broker-1", "produce", "orders-0", MARKUP, Outcome.FAIL, 500, 900));
        for (long micros = 1_000; operations.size() < OPERATIONS; micros += 600) {
            operations.add(next(micros + random.nextInt(600)));
        }
        findings.add(new Finding(
                "lost-write",
                Finding.Status.BROKEN,
                "shop-0 got an acknowledgement for orders-0@4711, but the new leader broker-2 lacks the record",
                "orders-0",
                "shop-0",
                KILL_MICROS - 2_000,
                ELECTION_MICROS,
                entriesOfKind("kill", "leader-elected")));
        findings.add(new Finding("redelivery", Finding.Status.ALLOWED, MARKUP, "", MARKUP, 500, 900, List.of()));
    }

    private void writeJournal() {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            if (partition < 3) {
                at(0, broker(partition, 0), "start", "");
            }
            at(0, broker(partition, 0), "leader-began", "topicPartition=orders-" + partition + " leaderEpoch=0");
        }
        at(0, "broker-3", "controller-elected", "node=3 controllerEpoch=1");
        at(10_000, new FaultStep.Begin("broker-2 lags by 20 ms", FaultStep.Effect.STEADY));
        at(20_000, new FaultStep.End("broker-2 lags by 20 ms", 4000));
        at(KILL_MICROS / 1_000, "broker-1", "kill", "");
        at(ELECTION_MICROS / 1_000, "broker-3", "leader-elected", "topicPartition=orders-0 leader=2 unclean=true");
        at(ELECTION_MICROS / 1_000, "broker-2", "leader-began", "topicPartition=orders-0 leaderEpoch=1");
        at(ELECTION_MICROS / 1_000, "broker-2", "leader-began", "topicPartition=orders-3 leaderEpoch=1");
        at(50_000, "broker-1", "start", "");
        endAt(60_000);
    }

    private static String broker(int partition, long micros) {
        return partition % 3 == 0 && micros > ELECTION_MICROS ? "broker-2" : "broker-" + (partition % 3 + 1);
    }

    private static Operation assign(String client, String partitions) {
        String detail = "generation=1 partitions=" + partitions;
        return new Operation(client, "broker-3", "assign", "packers", detail, Outcome.OK, 100, 400);
    }

    private Operation next(long micros) {
        int partition = random.nextInt(PARTITIONS);
        String subject = "orders-" + partition;
        String node = broker(partition, micros);
        String packer = "packer-" + partition % 2;
        boolean lags = node.equals("broker-2") && micros > 10_000_000 && micros < 20_000_000;
        long end = micros + (lags ? 20_000 : 0) + (long) (300 * Math.exp(random.nextGaussian()));
        long offset = offsets[partition];
        return switch (random.nextInt(4)) {
            case 0 -> {
                int records = 1 + random.nextInt(50);
                offsets[partition] += records;
                boolean isLost = node.equals("broker-1") && micros > KILL_MICROS;
                String detail = "records=" + records + " offset=" + offset + " acks=all";
                Outcome outcome = isLost ? Outcome.INFO : Outcome.OK;
                yield new Operation("shop-" + partition % 3, node, "produce", subject, detail, outcome, micros, end);
            }
            case 1 -> {
                String detail = "offset=" + offset + " end=" + (offset + 9) + " isolation=read_committed";
                yield new Operation(packer, node, "fetch", subject, detail, Outcome.OK, micros, end);
            }
            case 2 ->
                new Operation(
                        packer,
                        "broker-3",
                        "commit",
                        subject,
                        "group=packers offset=" + offset,
                        Outcome.OK,
                        micros,
                        end);
            default -> {
                String detail = "value=" + new UUID(random.nextLong(), random.nextLong());
                yield new Operation("main", "", "effect", "shipped", detail, Outcome.OK, micros, micros);
            }
        };
    }
}
