package io.embeddedcluster.rabbitmq;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.RequestFaults;
import io.embeddedcluster.support.SystemContract;
import io.embeddedcluster.world.ReplicaSet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RabbitContractTest extends SystemContract<RabbitCluster> {

    private static final int TIMEOUT_MILLIS = 500;

    @Override
    protected RabbitCluster start() {
        return RabbitCluster.builder().queue("list").start();
    }

    @Override
    protected Optional<ReplicaSet> replicaSet(RabbitCluster rabbit) {
        return Optional.of(rabbit.replicaSet("list"));
    }

    @Test
    void onlyAQuorumQueueHasAReplicaSet() {
        try (RabbitCluster rabbit = RabbitCluster.builder()
                .nodes(1)
                .queue("mails", QueueType.CLASSIC, Map.of())
                .start()) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> rabbit.replicaSet("mails"))
                    .withMessageContaining("is a classic queue");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> rabbit.replicaSet("mail"))
                    .withMessageContaining("expected: one that a running node knows");
        }
    }

    @Override
    protected ClusterNode receiver(RabbitCluster rabbit) {
        return rabbit.nodes().stream()
                .filter(ClusterNode::isRunning)
                .findFirst()
                .orElseThrow();
    }

    @Override
    protected RequestFaults<?> appends(RabbitCluster rabbit, ClusterNode node) {
        return rabbit.faults().on(node).request(RabbitRequest.PUBLISH);
    }

    @Override
    protected Client connect(RabbitCluster rabbit) {
        return new Client() {
            private final List<Connection> open = new ArrayList<>();
            private Optional<Channel> channel = Optional.empty();

            @Override
            public boolean append(String value) {
                try {
                    if (channel.isEmpty()) {
                        open.add(Clients.connect(receiver(rabbit), TIMEOUT_MILLIS));
                        channel = Optional.of(open.get(0).createChannel());
                        channel.get().confirmSelect();
                    }
                    Clients.send(channel.get(), "list", value);
                    return channel.get().waitForConfirms(TIMEOUT_MILLIS);
                } catch (IOException | TimeoutException | ShutdownSignalException unknown) {
                    close();
                    return false;
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            }

            @Override
            public List<String> stored() {
                return rabbit.messages("list");
            }

            @Override
            public void close() {
                open.forEach(connection -> connection.abort(1));
                open.clear();
                channel = Optional.empty();
            }
        };
    }
}
