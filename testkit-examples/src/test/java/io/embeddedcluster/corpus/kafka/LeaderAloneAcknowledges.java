package io.embeddedcluster.corpus.kafka;

/**
 * The producer uses {@code acks=1}.
 *
 * @see <a href="https://github.com/apache/kafka/pull/22233">apache/kafka#22233</a>
 */
class LeaderAloneAcknowledges extends Shop {

    @Override
    String[] settings() {
        return new String[] {isWrong ? "acks=1" : "acks=all"};
    }
}
