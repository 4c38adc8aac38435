package io.embeddedcluster.systems;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.zeromq.junit.EmbeddedZeroMq;
import org.junit.jupiter.api.Test;

/** A check fails in one way for an empty topic, queue or link, and in another way for a name that does not exist. */
class EmptySourcesTest {

    @Test
    @EmbeddedCluster(topics = @Topic(name = "orders"))
    @EmbeddedRabbit(nodes = 1, queues = @RabbitQueue(name = "mails"))
    @EmbeddedZeroMq
    void checkOfAnEmptySourceHasComparedNothing(World world) {
        Effects<String> done = world.effects("done");

        for (String source : new String[] {"orders", "mails", "zeromq", "zeromq/to-binder"}) {
            assertThatThrownBy(() -> done.check().atLeastOnce(source)).hasMessageContaining("compared nothing");
            assertThatThrownBy(() -> done.check().atLeastOnce(source + "s"))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }
}
