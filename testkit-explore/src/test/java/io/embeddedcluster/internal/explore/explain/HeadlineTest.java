package io.embeddedcluster.internal.explore.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.explore.judge.Difference;
import io.embeddedcluster.internal.explore.judge.FindKind;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HeadlineTest {

    private static final Difference CHANGELOG =
            new Difference.Copies(Place.topic("views-counts-changelog"), "home, 2", 2, 1);
    private static final Difference MAIL = new Difference.Copies(Place.queue("mails"), "ann", 2, 1);
    private static final Difference COUNT =
            new Difference.OtherValue(new Place(Place.Kind.KEY, "views"), "home, 3", "home, 2");

    @Test
    void valueThatTheTestNamesComesFirst() {
        List<Difference> all = List.of(CHANGELOG, MAIL, COUNT);

        assertThat(Headline.of(FindKind.DOUBLED, all, "expected {home=2} but was {home=3}", List.of())
                        .difference())
                .contains(COUNT);
        assertThat(Headline.of(FindKind.DOUBLED, all, "timed out", List.of()).difference())
                .contains(MAIL);
    }

    @Test
    void failureOfTheTestIsNeverTheHarm() {
        assertThat(Headline.of(FindKind.LOST, List.of(COUNT), "timed out", List.of(Steps.name("INCR")))
                        .difference())
                .contains(COUNT);
        assertThat(Headline.of(FindKind.LOST, List.of(MAIL), "timed out", List.of(Place.topic("payments")))
                        .words())
                .contains("topic payments came less often");
        assertThat(Headline.of(FindKind.WRONG, List.of(), "timed out", List.of())
                        .words())
                .contains("data that the testkit cannot see");
    }

    @Test
    void nameKeepsItsCase() {
        assertThat(Stream.of("list orders lacks it", "orders has no consumer", "shipper-1 has ended")
                        .map(new Sentences(Set.of("orders"))::begin))
                .containsExactly("List orders lacks it", "orders has no consumer", "shipper-1 has ended");
    }
}
