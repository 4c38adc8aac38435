package io.embeddedcluster.internal.explore.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.explore.judge.Difference;
import io.embeddedcluster.internal.explore.judge.Difference.Harm;
import io.embeddedcluster.internal.explore.judge.FindKind;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeadlineTest {

    private static final Difference CHANGELOG =
            new Difference(Harm.DOUBLED, "topic views-counts-changelog has \"home, 2\" twice");
    private static final Difference MAIL = new Difference(Harm.DOUBLED, "queue mails has \"ann\" twice");
    private static final Difference COUNT =
            new Difference(Harm.WRONG, "key views has \"home, 3\", and \"home, 2\" without faults");

    @Test
    void valueThatTheTestNamesComesFirst() {
        List<Difference> all = List.of(CHANGELOG, MAIL, COUNT);

        assertThat(Headline.of(FindKind.DOUBLED, all, "expected {home=2} but was {home=3}", List.of()))
                .isEqualTo(COUNT.words());
        assertThat(Headline.of(FindKind.DOUBLED, all, "timed out", List.of())).isEqualTo(MAIL.words());
    }

    @Test
    void failureOfTheTestIsNeverTheHarm() {
        assertThat(Headline.of(FindKind.LOST, List.of(COUNT), "timed out", List.of("INCR")))
                .isEqualTo(COUNT.words());
        assertThat(Headline.of(FindKind.LOST, List.of(MAIL), "timed out", List.of("POST /payments")))
                .contains("POST /payments came less often");
        assertThat(Headline.of(FindKind.WRONG, List.of(), "timed out", List.of()))
                .contains("data that the testkit cannot see");
    }

    @Test
    void nameKeepsItsCase() {
        assertThat(FindText.sentence("table orders lacks it")).startsWith("Table");
        assertThat(FindText.sentence("orders has no consumer")).startsWith("orders");
    }
}
