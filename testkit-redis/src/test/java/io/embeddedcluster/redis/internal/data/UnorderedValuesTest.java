package io.embeddedcluster.redis.internal.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Sets and hashes have the order of a real server as long as it has a rule. Then a test can rely on no order. */
class UnorderedValuesTest {

    private final Random random = new Random(1);
    private final HashOrder order = new HashOrder(random);

    private static List<Bytes> numbers(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(Bytes::of).toList();
    }

    private static List<Bytes> letters() {
        return "abcdefgh"
                .chars()
                .mapToObj(letter -> Bytes.of(String.valueOf((char) letter)))
                .toList();
    }

    @Test
    void upTo512IntegersAreSorted() {
        SetValue set = new SetValue(order);
        numbers(512).forEach(set::add);
        assertThat(set.members()).isEqualTo(numbers(512));
        set.add(Bytes.of(513));
        assertThat(set.members()).isNotEqualTo(numbers(513)).containsExactlyInAnyOrderElementsOf(numbers(513));
        set.remove(Bytes.of(513));
        assertThat(set.members()).isNotEqualTo(numbers(512)).isEqualTo(((SetValue) set.copy()).members());
    }

    @Test
    void upTo512FieldsKeepTheOrderOfInsertion() {
        HashValue hash = new HashValue(order);
        numbers(512).forEach(field -> hash.put(field, field));
        assertThat(hash.fields()).isEqualTo(numbers(512));
        hash.put(Bytes.of(513), Bytes.EMPTY);
        hash.remove(Bytes.of(513));
        assertThat(hash.fields())
                .isNotEqualTo(numbers(512))
                .isEqualTo(hash.copy().fields());
    }

    @Test
    void eachServerHasAnotherOrderOfTexts() {
        List<List<Bytes>> orders = new ArrayList<>();
        for (int server = 0; server < 50; server++) {
            SetValue set = new SetValue(new HashOrder(random));
            letters().forEach(set::add);
            orders.add(set.members());
        }
        assertThat(orders.stream().distinct().count()).isGreaterThan(25);
        assertThat(orders).filteredOn(letters()::equals).hasSizeLessThan(5);
    }

    @Test
    void eachMemberIsChosenAboutEquallyOften() {
        SetValue set = new SetValue(order);
        letters().forEach(set::add);
        List<Bytes> chosen = new ArrayList<>();
        for (int i = 0; i < 8000; i++) {
            List<Bytes> three = set.randomMembers(random, 3);
            assertThat(three).hasSize(3).doesNotHaveDuplicates();
            chosen.addAll(three);
        }
        for (Bytes letter : letters()) {
            assertThat(chosen).filteredOn(letter::equals).hasSizeBetween(2800, 3200);
        }
    }

    @Test
    void scanShowsAllFieldsThatStay() {
        HashValue hash = new HashValue(order);
        numbers(2000).forEach(field -> hash.put(field, field));
        List<Bytes> seen = new ArrayList<>();
        long cursor = 0;
        do {
            ScannableMap.Page page = hash.scan(cursor, 10);
            seen.addAll(page.keys());
            cursor = page.cursor();
            hash.remove(Bytes.of(1000 + random.nextInt(1000)));
            hash.put(Bytes.of(3000 + random.nextInt(1000)), Bytes.EMPTY);
        } while (cursor != 0);
        assertThat(seen).containsAll(numbers(999));
    }
}
