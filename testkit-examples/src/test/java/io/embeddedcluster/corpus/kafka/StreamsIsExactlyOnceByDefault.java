package io.embeddedcluster.corpus.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.streams.KafkaStreams;

/**
 * The application relies on exactly-once processing, and keeps the default guarantee.
 *
 * @see <a href="https://github.com/confluentinc/kafka-streams-examples/issues/21">confluentinc/kafka-streams-examples#21</a>
 */
class StreamsIsExactlyOnceByDefault extends Streaming {

    @Override
    String guarantee() {
        return isWrong ? "at_least_once" : "exactly_once_v2";
    }

    @Override
    void prepare(KafkaStreams streams) {
        replaceThreads(streams);
    }

    @Override
    void verify(List<String> parcels) {
        assertThat(parcels).isEqualTo(ORDERS);
    }
}
