package io.embeddedcluster.corpus.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.streams.KafkaStreams;

/**
 * The application has no handler for the exceptions of its stream thread.
 *
 * @see <a href="https://github.com/confluentinc/kafka-streams-examples/issues/122">confluentinc/kafka-streams-examples#122</a>
 */
class StreamThreadDiesOfOneError extends Streaming {

    @Override
    String guarantee() {
        return "at_least_once";
    }

    @Override
    void prepare(KafkaStreams streams) {
        if (!isWrong) {
            replaceThreads(streams);
        }
    }

    @Override
    void verify(List<String> parcels) {
        assertThat(parcels).containsAll(ORDERS);
    }
}
