package io.embeddedcluster.corpus.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.MessageProperties;
import io.embeddedcluster.rabbitmq.QueueType;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;

/**
 * The shop believes that a durable queue keeps all its messages.
 *
 * @see <a href="https://github.com/aiidateam/kiwipy/pull/30">aiidateam/kiwipy#30</a>
 */
@EmbeddedRabbit(queues = @RabbitQueue(name = "orders", type = QueueType.CLASSIC))
class MessageIsNotPersistent extends Shop {

    @Override
    AMQP.BasicProperties properties() {
        return isWrong ? MessageProperties.BASIC : super.properties();
    }
}
