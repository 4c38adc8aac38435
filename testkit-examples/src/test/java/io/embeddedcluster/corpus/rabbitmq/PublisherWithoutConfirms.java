package io.embeddedcluster.corpus.rabbitmq;

import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;

/**
 * The shop takes an order for sent as soon as its client has written the message.
 *
 * @see <a href="https://github.com/alanxz/rabbitmq-c/issues/362">alanxz/rabbitmq-c#362</a>
 */
@EmbeddedRabbit(queues = @RabbitQueue(name = "orders"))
class PublisherWithoutConfirms extends Shop {

    @Override
    boolean waitsForConfirms() {
        return !isWrong;
    }
}
