package io.embeddedcluster.internal.kafka.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SharedMapTest {

    @Test
    void eachVersionAgreesWithATreeMapAndKnowsItsChanges() {
        Random random = new Random(1);
        List<SharedMap<String, Integer>> versions = new ArrayList<>(List.of(SharedMap.empty()));
        List<TreeMap<String, Integer>> models = new ArrayList<>(List.of(new TreeMap<>()));
        for (int step = 0; step < 1_000; step++) {
            String key = (random.nextBoolean() ? "Aa" : "BB") + random.nextInt(20); // pairs with equal hash codes
            TreeMap<String, Integer> model = new TreeMap<>(models.getLast());
            Integer value = model.compute(key, (_, _) -> random.nextBoolean() ? null : random.nextInt(2));
            SharedMap<String, Integer> map = value == null
                    ? versions.getLast().without(key)
                    : versions.getLast().with(key, value);
            int earlier = random.nextBoolean() ? step : random.nextInt(step + 1);
            TreeMap<String, Integer> old = models.get(earlier);

            assertThat(List.copyOf(map.entrySet())).isEqualTo(List.copyOf(model.entrySet()));
            assertThat(map.size()).isEqualTo(model.size());
            assertThat(map.get(key)).isEqualTo(value);
            assertThat(map.equals(versions.get(earlier))).isEqualTo(model.equals(old));
            assertThat(List.copyOf(map.changedSince(versions.get(earlier))))
                    .isEqualTo(Stream.concat(model.keySet().stream(), old.keySet().stream())
                            .filter(each -> !Objects.equals(model.get(each), old.get(each)))
                            .distinct()
                            .sorted()
                            .toList());
            versions.add(map);
            models.add(model);
        }
    }

    @Test
    void risingKeysDoNotOverflowTheStack() {
        SharedMap<Integer, Integer> map = SharedMap.empty();
        for (int key = 0; key < 30_000; key++) {
            map = map.with(key, key);
        }

        assertThat(map.changedSince(map.without(17))).containsExactly(17);
    }
}
