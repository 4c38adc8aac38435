package io.embeddedcluster.toy;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.RequestFaults;
import io.embeddedcluster.support.SystemContract;
import io.embeddedcluster.world.ReplicaSet;
import java.io.IOException;
import java.net.ConnectException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class ToyContractTest extends SystemContract<Toy> {

    @Override
    protected boolean hasHistory() {
        return false;
    }

    @Override
    protected boolean appendsToQueue() {
        return false;
    }

    @Override
    protected Toy start() {
        return new Toy(0);
    }

    @Override
    protected Optional<ReplicaSet> replicaSet(Toy toy) {
        return Optional.of(toy.replicaSet());
    }

    @Override
    protected ClusterNode receiver(Toy toy) {
        return toy.leader();
    }

    @Override
    protected RequestFaults<?> appends(Toy toy, ClusterNode node) {
        return toy.puts(node);
    }

    @Override
    protected Client connect(Toy toy) {
        return new Client() {
            @Override
            public boolean append(String value) {
                for (ClusterNode node : toy.nodes()) {
                    try {
                        String answer = ToyTest.ask(node, "PUT list " + value);
                        if (!answer.startsWith("ERROR")) {
                            return answer.startsWith("OK");
                        }
                    } catch (ConnectException isDown) {
                        // Another node may lead.
                    } catch (IOException unknown) {
                        return false;
                    }
                }
                return false;
            }

            @Override
            public List<String> stored() {
                return toy.log().stream()
                        .map(put -> put.substring("list=".length()))
                        .toList();
            }

            @Override
            public void close() {}
        };
    }

    @Override
    protected boolean hasStartRequests() {
        return false;
    }
}
