package io.embeddedcluster.internal.explore.cause;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.effect.MessageStory;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UsualWaysTest {

    private static final List<String> PARCELS = List.of("parcels");
    private static final UsualWays PACKING =
            UsualWays.of(List.of(stored("a shoe", "orders", 1), stored("a shoe", "parcels", 2)));

    private static MessageStory story(String contents, String place, boolean isStored, long millis) {
        return new MessageStory(
                "",
                List.of(contents),
                place,
                isStored,
                List.of(new MessageStory.Step("sent to " + place, "client shop", millis * 1_000)));
    }

    private static MessageStory stored(String contents, String place, long millis) {
        return story(contents, place, true, millis);
    }

    @Test
    void doubledMessageIsNamedAlthoughEachRunHasOtherContents() {
        List<MessageStory> run =
                List.of(stored("a hat", "parcels", 1), stored("a coat", "parcels", 2), stored("a coat", "parcels", 7));

        assertThat(PACKING.oddMessage(run, PARCELS, List.of(), List.of()))
                .hasValue("\"a coat\" came into parcels twice instead of once, as separate messages:"
                        + " sent to parcels at 2 ms (client shop), then sent to parcels at 7 ms (client shop)");
        assertThat(PACKING.and(UsualWays.of(run)).oddMessage(run, PARCELS, List.of(), List.of()))
                .isEmpty();
    }

    @Test
    void onlyAFindingAboutTheSameMessageAndPlaceReplacesItsWay() {
        List<MessageStory> run = List.of(stored("a coat", "parcels", 2), stored("a coat", "parcels", 7));
        List<String> others = List.of("\"a hat\" is not in parcels-0", "\"a coat\" came from orders-0 twice");

        assertThat(PACKING.oddMessage(run, PARCELS, List.of(), others)).isPresent();
        assertThat(PACKING.oddMessage(run, PARCELS, List.of(), List.of("parcels-0 has \"a coat\" twice")))
                .isEmpty();
    }

    @Test
    void missingMessageIsFollowedThroughAllTopics() {
        List<MessageStory> run = List.of(
                stored("a hat", "orders", 1),
                stored("a hat", "parcels", 3),
                story("a coat", "parcels", false, 4),
                stored("a coat", "orders", 2));

        assertThat(PACKING.oddMessage(run, List.of(), PARCELS, List.of()))
                .hasValue("\"a coat\" is missing in parcels (steps on its way: sent to orders, then sent to parcels)");
    }

    @Test
    void messageThatMayGoElsewhereIsNotMissing() {
        UsualWays filtering = PACKING.and(UsualWays.of(List.of(stored("a sock", "orders", 1))));

        assertThat(filtering.oddMessage(List.of(stored("a coat", "orders", 1)), List.of(), PARCELS, List.of()))
                .isEmpty();
    }

    @Test
    void cutStoriesSayNothing() {
        List<MessageStory> run = Stream.concat(
                        Stream.of(stored("a coat", "orders", 1)),
                        Collections.nCopies(MessageStory.MOST, stored("a hat", "other", 2)).stream())
                .toList();

        assertThat(PACKING.oddMessage(run, List.of(), PARCELS, List.of())).isEmpty();
    }
}
