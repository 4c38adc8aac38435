package io.embeddedcluster.redis.internal.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyspaceTest {

    private static final int SLOT_COUNT = 7;

    private final Keyspace keys = new Keyspace(new KeyspaceListener() {
        @Override
        public void changed(Bytes key) {}

        @Override
        public void expired(Bytes key) {}
    });

    private static int slot(Bytes key) {
        return Math.floorMod(key.hashCode(), SLOT_COUNT);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void sumsAndIndexesFollowEachChange(long seed) {
        Random random = new Random(seed);
        long emptyBytes = keys.heapBytes();
        for (int step = 0; step < 500; step++) {
            keys.setTime(step);
            change(Bytes.of(random.nextInt(40)), random);

            List<Bytes> all = keys.keys();
            long[] expiries =
                    all.stream().flatMapToLong(key -> keys.expiry(key).stream()).toArray();
            assertThat(keys.expiringCount()).isEqualTo(expiries.length);
            assertThat(keys.averageLifeMillis())
                    .isEqualTo(Math.round(Arrays.stream(expiries).average().orElse(step)) - step);
            assertThat(keys.memoryBytes())
                    .isEqualTo(all.stream()
                            .mapToLong(key ->
                                    Keyspace.memoryBytes(key, keys.find(key).orElseThrow()))
                            .sum());
            int wanted = step % SLOT_COUNT;
            assertThat(keys.keysOf(wanted, Long.MAX_VALUE, KeyspaceTest::slot))
                    .containsExactlyInAnyOrderElementsOf(
                            all.stream().filter(key -> slot(key) == wanted).toList());
        }
        keys.keys().forEach(keys::remove);
        assertThat(keys.heapBytes()).isEqualTo(emptyBytes);
    }

    private void change(Bytes key, Random random) {
        Bytes text = Bytes.of("v".repeat(random.nextInt(100)));
        switch (random.nextInt(7)) {
            case 0 -> keys.put(key, new StringValue(text));
            case 1 -> keys.replace(key, new StringValue(text));
            case 2 -> keys.expireAt(key, keys.nowMillis() + 1 + random.nextInt(100));
            case 3 -> keys.persist(key);
            case 4 -> keys.move(key, keys, Bytes.of(random.nextInt(40)));
            case 5 -> keys.remove(key);
            default -> {
                keys.findOrAdd(key, StringValue.class, () -> new StringValue(Bytes.EMPTY))
                        .put(50, text);
                keys.changed(key);
            }
        }
    }
}
