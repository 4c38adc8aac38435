package io.embeddedcluster.parity.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;

/** The exchanges that were compared so far, and the checks of the result. */
final class Comparison {

    private final AcceptedDifferences accepted;
    private final List<ComparedExchange> compared = new ArrayList<>();

    Comparison(AcceptedDifferences accepted) {
        this.accepted = accepted;
    }

    /** Throws an error that describes all differences that are not accepted, if there are any. */
    void isTheSame(List<ComparedExchange> exchanges) {
        assertThat(exchanges).as("exchanges of a scenario").isNotEmpty();
        compared.addAll(exchanges);
        List<ComparedExchange> differing =
                exchanges.stream().filter(each -> !each.isEqual()).toList();
        assertThat(accepted.without(differing)).as("exchanges that differ").isEmpty();
    }

    /** Throws an error if there were fewer exchanges or errors, or if an accepted difference no longer exists. */
    void isEnough(int leastExchanges, int leastErrors) {
        assertThat(compared).as("exchanges compared").hasSizeGreaterThanOrEqualTo(leastExchanges);
        assertThat(compared.stream().filter(each -> each.real().isError()))
                .as("exchanges that are errors")
                .hasSizeGreaterThanOrEqualTo(leastErrors);
        assertThat(accepted.gone())
                .as("accepted differences that are none any more")
                .isEmpty();
    }

    /** {@return all exchanges so far} */
    List<ComparedExchange> compared() {
        return List.copyOf(compared);
    }
}
