package io.embeddedcluster.redis.internal.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.internal.data.ScannableMap.Page;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScannableMapTest {

    private static final int LASTING = 50;

    private final ScannableMap<Integer> map = new ScannableMap<>();

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void scanShowsEachKeyThatLasts(long seed) {
        Random random = new Random(seed);
        HashOrder order = new HashOrder(random);
        Set<Bytes> lasting = new HashSet<>();
        for (int i = 0; i < 2 * LASTING; i++) {
            map.put(Bytes.of(i), i);
            if (i % 2 == 0) {
                lasting.add(Bytes.of(i));
            }
        }
        Set<Bytes> shown = new HashSet<>();
        long cursor = 0;
        do {
            Page page = map.scan(cursor, 1 + random.nextInt(5), order);
            shown.addAll(page.keys());
            cursor = page.cursor();
            for (int i = 0; i < 10; i++) {
                Bytes changed = Bytes.of(1 + 2 * random.nextInt(LASTING));
                if (random.nextBoolean()) {
                    map.put(changed, 0);
                } else {
                    map.remove(changed);
                }
            }
        } while (cursor != 0);

        assertThat(shown).containsAll(lasting);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void mapBehavesAsAnyMapWhileItGrowsAndShrinks(long seed) {
        Random random = new Random(seed);
        Map<Bytes, Integer> expected = new HashMap<>();
        for (int step = 0; step < 6_000; step++) {
            Bytes key = Bytes.of(random.nextInt(300));
            if (step / 1_500 % 2 == 0 && random.nextInt(4) > 0) {
                assertThat(map.put(key, step)).isEqualTo(expected.put(key, step));
            } else {
                assertThat(map.remove(key)).isEqualTo(expected.remove(key));
            }
            if (step % 500 == 0) {
                assertThat(Set.copyOf(map.randomKeys(random, map.size()))).isEqualTo(expected.keySet());
            }
        }
        expected.forEach((key, value) -> assertThat(map.get(key)).isEqualTo(value));
    }
}
