package io.embeddedcluster.internal.explore.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.history.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;

class TracesTest {

    private static Finding finding(String name, String queue, String story, long micros) {
        return new Finding(name, Finding.Status.ALLOWED, story, queue, "shop", micros, micros, List.of());
    }

    @Test
    void storyOfALossSaysIfItsQueueHasLostMore() {
        List<Finding> all = List.of(
                finding("lost-message", "orders", "the hat is lost", 2),
                finding("lost-message", "orders", "the coat is lost", 1),
                finding("lost-message", "parcels", "the box is lost", 3),
                finding("redelivery", "orders", "the shoe came twice", 4),
                finding("redelivery", "orders", "the sock came twice", 5));

        assertThat(Traces.firstOfEachKind(all).values())
                .containsExactly("the coat is lost (one of several losses)", "the box is lost", "the shoe came twice");
    }
}
