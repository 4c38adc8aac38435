package io.embeddedcluster.support;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.engine.live.LiveEngine;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Machine;
import io.embeddedcluster.internal.host.live.LiveMachine;
import io.embeddedcluster.world.RunningCluster;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.platform.commons.support.ReflectionSupport;

/** Lets the code of a node fail. It uses reflection, because no public method can cause a defect. */
public final class PlantedDefects {

    /** The message of each planted defect. */
    public static final String MESSAGE = "a planted defect";

    /** The places at which the code of a node runs. */
    public enum Place {
        TASK,
        TIMER,
        SIDE_THREAD,
        EVENT_LOOP
    }

    private PlantedDefects() {}

    /** Checks that a defect at each place closes the connection of a waiting client. */
    public static void requireClosedConnections(RunningCluster cluster, ClusterNode node) throws IOException {
        String[] address = node.address().split(":", 2);
        for (Place place : Place.values()) {
            try (Socket waiting = new Socket(address[0], Integer.parseInt(address[1]))) {
                waiting.setSoTimeout(50);
                // The node may accept the connection only after the first defect.
                cluster.await().until("a defect in " + place + " has closed the connection", () -> {
                    plant(cluster, node, place);
                    return isClosedByPeer(waiting);
                });
            }
        }
    }

    private static boolean isClosedByPeer(Socket socket) {
        try {
            return socket.getInputStream().read(new byte[1024]) < 0;
        } catch (IOException problem) {
            return !(problem instanceof SocketTimeoutException);
        }
    }

    /** Throws an error soon, at one place of a running node. */
    public static void plant(RunningCluster cluster, ClusterNode node, Place place) {
        LiveMachine machine = slot(cluster, node).machine();
        Consumer<Host> planting = switch (place) {
            case TASK -> host -> host.execute(PlantedDefects::fail);
            case TIMER -> host -> host.timers().schedule(Duration.ZERO, PlantedDefects::fail);
            case SIDE_THREAD -> host -> host.workAside(PlantedDefects::fail, never -> {});
            case EVENT_LOOP -> host -> fail();
        };
        machine.execute(() -> planting.accept((Host) Objects.requireNonNull(((Machine<?>) machine).host())));
    }

    /** {@return the slot of a node} */
    public static NodeSlot<?> slot(RunningCluster cluster, ClusterNode node) {
        return ((LiveNodes)
                        field(LiveEngine.class, "live", ClusterParts.of(cluster).engine()))
                .slot(node.name());
    }

    private static Object fail() {
        throw new LinkageError(MESSAGE);
    }

    private static Object field(Class<?> type, String name, Object owner) {
        try {
            return ReflectionSupport.tryToReadFieldValue(type.getDeclaredField(name), owner)
                    .toOptional()
                    .orElseThrow();
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException(e);
        }
    }
}
