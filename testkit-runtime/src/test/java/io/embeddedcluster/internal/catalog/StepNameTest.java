package io.embeddedcluster.internal.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.edge.Phrase;
import io.embeddedcluster.internal.edge.RequestSubject;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each phrase has the same words, so only its meaning can decide. */
class StepNameTest {

    private static final StepName INSERT = statement("INSERT", Phrase.about("orders"));
    private static final StepName FAILED_INSERT =
            statement("INSERT", Phrase.about("orders").with(Phrase.End.ERROR));
    private static final Phrase OF_COMMIT = Phrase.ofCommit(List.of(new Phrase.Write("INSERT", "orders")));
    private static final StepName COMMIT = statement("COMMIT", OF_COMMIT);

    private static StepName statement(String verb, Phrase meaning) {
        return new StepName(verb, RequestSubject.phrase("some words", meaning));
    }

    @Test
    void commitStandsForItsWritesAndForNoWriteWithASimilarName() {
        assertThat(COMMIT.isOrCommits(INSERT)).isTrue();
        assertThat(COMMIT.isOrCommits(statement("INSERT", Phrase.about("order"))))
                .isFalse();
        assertThat(COMMIT.isOrCommits(statement("UPDATE", Phrase.about("orders"))))
                .isFalse();
        assertThat(INSERT.isOrCommits(COMMIT)).isFalse();
    }

    @Test
    void errorAndEmptyAnswerAreRefusalsButARollbackIsNone() {
        assertThat(List.of(INSERT.inVain(), FAILED_INSERT)).allMatch(step -> step.isRefusalOf(INSERT));
        assertThat(INSERT.isRefusalOf(INSERT)).isFalse();
        assertThat(FAILED_INSERT.isRefusalOf(statement("INSERT", Phrase.about("parcels"))))
                .isFalse();
        assertThat(statement("COMMIT", OF_COMMIT.with(Phrase.End.ROLLBACK)).isRefusalOf(COMMIT))
                .isFalse();
    }

    @Test
    void failedWriteReachesNoPlace() {
        Place orders = new Place(Place.Kind.TABLE, "shop", "orders");

        assertThat(List.of(INSERT, COMMIT)).allMatch(step -> step.reaches(orders));
        assertThat(FAILED_INSERT.reaches(orders)).isFalse();
    }
}
