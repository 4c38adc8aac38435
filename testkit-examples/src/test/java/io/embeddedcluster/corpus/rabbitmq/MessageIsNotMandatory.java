package io.embeddedcluster.corpus.rabbitmq;

import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;

/**
 * The shop trusts the confirm, which the server also sends for a message that has reached no queue.
 *
 * @see <a href="https://github.com/rabbitmq/rabbitmq-server/pull/2178">rabbitmq/rabbitmq-server#2178</a>
 *     The report differs: the binding has gone with a transient queue.
 */
@EmbeddedRabbit(queues = @RabbitQueue(name = "orders"))
class MessageIsNotMandatory extends Shop {

    @Override
    boolean isMandatory() {
        return !isWrong;
    }
}
