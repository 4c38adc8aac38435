package io.embeddedcluster.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.journal.RecordedEntry;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a person reads of a journal that is full of retries. */
class JournalStoryTest {

    private final List<JournalEntry> entries = new ArrayList<>();

    private void happened(String node, String kind, String detail) {
        add(node, kind, detail, false);
    }

    private void done(String node, String kind) {
        add(node, kind, "", true);
    }

    private void add(String node, String kind, String detail, boolean isByTest) {
        int sequence = entries.size();
        entries.add(new RecordedEntry(sequence, sequence * 10L, node, kind, detail, isByTest));
    }

    private List<String> story(int lines) {
        return JournalStory.of(entries, lines)
                .lines()
                .map(line -> line.strip().replaceAll(" +", " "))
                .toList();
    }

    @Test
    void repeatsAreToldOnceWhereTheyBegan() {
        happened("broker-1", "lost", "server=1");
        happened("broker-1", "lost", "server=2");
        happened("broker-1", "lost", "server=1");
        happened("broker-2", "lost", "server=1");
        happened("broker-1", "lost", "server=1");

        assertThat(story(50))
                .containsExactly(
                        "0 ms broker-1 lost server=1 (… 2 more until 40 ms)",
                        "10 ms broker-1 lost server=2",
                        "30 ms broker-2 lost server=1");
    }

    @Test
    void clientThatComesAgainFromAnotherPortIsARepeat() {
        happened("quorum-1", "closed", "peer=client 127.0.0.1:40112 reason=not serving");
        happened("quorum-1", "closed", "peer=client 127.0.0.1:40114 reason=not serving");

        assertThat(story(50))
                .containsExactly(
                        "0 ms quorum-1 closed peer=client 127.0.0.1:40112 reason=not serving (… 1 more until 10 ms)");
    }

    @Test
    void partitionsOfAnInternalTopicAreToldTogether() {
        happened("broker-1", "leader-began", "topicPartition=__consumer_offsets-3 leaderEpoch=1");
        happened("broker-1", "leader-began", "topicPartition=__consumer_offsets-17 leaderEpoch=2");
        happened("broker-1", "leader-began", "topicPartition=orders-3 leaderEpoch=1");
        happened("broker-1", "leader-began", "topicPartition=orders-4 leaderEpoch=1");

        assertThat(story(50))
                .containsExactly(
                        "0 ms broker-1 leader-began topicPartition=__consumer_offsets-3 leaderEpoch=1 (… 1 more until 10 ms)",
                        "20 ms broker-1 leader-began topicPartition=orders-3 leaderEpoch=1",
                        "30 ms broker-1 leader-began topicPartition=orders-4 leaderEpoch=1");
    }

    @Test
    void sameAgainAfterTheTestActedIsNews() {
        done("broker-2", "kill");
        happened("broker-1", "lost", "server=1");
        done("broker-2", "start");
        happened("broker-1", "lost", "server=1");

        assertThat(story(50))
                .containsExactly(
                        "0 ms broker-2 kill",
                        "10 ms broker-1 lost server=1",
                        "20 ms broker-2 start",
                        "30 ms broker-1 lost server=1");
    }

    @Test
    void whatTheTestDidIsThereHoweverMuchFollowed() {
        happened("broker-1", "lost", "server=1");
        done("broker-2", "kill");
        happened("broker-1", "retried", "");
        for (int epoch = 0; epoch < 100; epoch++) {
            happened("broker-1", "elected", "epoch=" + epoch);
        }
        happened("broker-1", "retried", "");

        assertThat(story(2))
                .containsExactly(
                        "10 ms broker-2 kill",
                        "20 ms broker-1 retried (… 1 more until 1030 ms)",
                        "1020 ms broker-1 elected epoch=99");
    }
}
