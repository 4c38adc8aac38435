package io.embeddedcluster.redis.internal.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeWritesTest {

    private static final NodeName NODE = new NodeName("redis-1");

    private final NodeWrites writes = new WriteLedger().of(NODE);
    private final List<Branch> branches = List.of(branch("a"), branch("b"));

    private static Branch branch(String id) {
        return new Branch(new Branch.Beginning(Branch.Reason.START, NODE, id, 0, 0), null, 0);
    }

    private static List<Bytes> keys(Random random) {
        return Stream.generate(() -> Bytes.of("k".repeat(100 * random.nextInt(3))))
                .limit(random.nextInt(4))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void packedWritesComeBackUnchanged(long seed) {
        Random random = new Random(seed);
        List<AcknowledgedWrite> added = new ArrayList<>();
        while (added.size() < 500) {
            added.add(new AcknowledgedWrite(
                    new Position(branches.get(random.nextInt(2)), random.nextLong()),
                    "command" + random.nextInt(200),
                    new WrittenKeys(Bytes.of("k".repeat(100)), keys(random), keys(random)),
                    random.nextInt(1_024),
                    random.nextLong(),
                    random.nextInt(),
                    random.nextBoolean()));
            writes.add(added.getLast());
        }

        assertThat(writes.newest()).isEqualTo(added);
        assertThat(writes.after(321)).isEqualTo(added.subList(321, 500));
    }

    @Test
    void nodeRemembersExactlyItsNewestWrites() {
        WrittenKeys keys = new WrittenKeys(Bytes.EMPTY, List.of(), List.of());
        for (int change = 0; change < NodeWrites.CAPACITY + 5_000; change++) {
            writes.add(new AcknowledgedWrite(new Position(branches.getFirst(), change), "set", keys, 0, 0, 0, false));
        }

        assertThat(writes.forgottenCount()).isEqualTo(5_000);
        assertThat(writes.newest().size()).isEqualTo(NodeWrites.CAPACITY);
        assertThat(writes.after(7).getFirst().position().change()).isEqualTo(5_000);
    }
}
