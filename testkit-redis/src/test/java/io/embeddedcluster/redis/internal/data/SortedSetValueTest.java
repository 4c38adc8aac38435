package io.embeddedcluster.redis.internal.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.internal.data.SortedSetValue.Page;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Numbers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SortedSetValueTest {

    private static final HashOrder ORDER = new HashOrder(new Random(1));

    private final SortedSetValue set = new SortedSetValue();

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void ranksAreThoseOfASortedList(long seed) {
        Random random = new Random(seed);
        Map<Bytes, Double> model = new HashMap<>();
        for (int i = 0; i < 5_000; i++) {
            Bytes member = Bytes.of(random.nextInt(300));
            if (random.nextInt(3) == 0) {
                assertThat(set.remove(member)).isEqualTo(model.remove(member) != null);
            } else {
                double score = random.nextInt(20);
                set.put(member, score);
                model.put(member, score);
            }
        }
        List<ScoredMember> sorted = model.entrySet().stream()
                .map(entry -> new ScoredMember(entry.getKey(), entry.getValue()))
                .sorted()
                .toList();

        assertThat(set.members()).isEqualTo(sorted);
        for (int rank = 0; rank < sorted.size(); rank++) {
            assertThat(set.rank(sorted.get(rank).member())).hasValue(rank);
        }
        assertThat(set.members(new Ranks(10, 15), false)).isEqualTo(sorted.subList(10, 15));
        assertThat(set.members(new Ranks(0, 2), true))
                .containsExactly(sorted.get(sorted.size() - 1), sorted.get(sorted.size() - 2));
    }

    @Test
    void treeOfSortedMembersStaysFlat() {
        int count = 1 << 16;
        for (int i = 0; i < count; i++) {
            set.put(Bytes.of(i), i);
        }
        List<ScoredMember> visited = new ArrayList<>();
        set.ranks(visited::add, member -> true);

        // Each node has at most three quarters of the members of its parent.
        assertThat(visited).hasSizeLessThan((int) (Math.log(count) / Math.log(4.0 / 3)) + 2);
        assertThat(set.rank(Bytes.of(count - 1))).hasValue(count - 1);
    }

    @Test
    void copyDoesNotChangeWithTheOriginal() {
        set.put(Bytes.of("a"), 1);
        SortedSetValue copy = (SortedSetValue) set.copy();
        set.put(Bytes.of("a"), 2);
        set.put(Bytes.of("b"), 3);

        assertThat(copy.members()).containsExactly(new ScoredMember(Bytes.of("a"), 1));
        assertThat(copy.score(Bytes.of("a"))).hasValue(1);
    }

    @Test
    void commandsMakeTheSameValue() {
        for (int i = 0; i < 150; i++) {
            set.put(Bytes.of(i), i / 7.0);
        }
        set.put(Bytes.of("last"), Double.POSITIVE_INFINITY);
        SortedSetValue made = new SortedSetValue();
        for (List<Bytes> command : set.toCommands(Bytes.of("key"))) {
            assertThat(command.subList(0, 2)).containsExactly(Bytes.of("ZADD"), Bytes.of("key"));
            for (int i = 2; i < command.size(); i += 2) {
                made.put(command.get(i + 1), Numbers.real(command.get(i)).orElseThrow());
            }
        }

        assertThat(made.members()).isEqualTo(set.members());
    }

    @Test
    void scanOfALargeSetShowsEachMemberThatLasts() {
        Set<Bytes> lasting = new HashSet<>();
        for (int i = 0; i < 1_000; i++) {
            set.put(Bytes.of(i), i);
            lasting.add(Bytes.of(i));
        }
        Set<Bytes> shown = new HashSet<>();
        long cursor = 0;
        int pages = 0;
        do {
            Page page = set.scan(cursor, 10, ORDER);
            page.members().forEach(member -> shown.add(member.member()));
            cursor = page.cursor();
            pages++;
            // Another score gives a member another rank, but not another place in the scan.
            set.put(Bytes.of(pages), 1_000 - pages);
        } while (cursor != 0);

        assertThat(shown).isEqualTo(lasting);
        assertThat(pages).isBetween(50, 101);
    }
}
