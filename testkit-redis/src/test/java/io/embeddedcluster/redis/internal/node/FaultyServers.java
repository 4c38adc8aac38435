package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.host.simulated.Split;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Simulated servers that crash and are cut off from each other. One of them is the master of the others. */
final class FaultyServers {

    static final int COUNT = 3;

    private final SimulatedServers servers;
    private final List<Split> splits = new ArrayList<>();
    private int master = 1;

    /** Starts the servers. */
    FaultyServers(SimulatedServers servers) {
        this.servers = servers;
        startAll();
    }

    int master() {
        return master;
    }

    /** The next call of {@link #followMaster} tells the other servers. */
    void setMaster(int id) {
        master = id;
    }

    /**
     * Disturbs a server.
     *
     * @param kind 0 to kill the server, 1 to take its power away, 2 or 3 to start it again, 4 to cut it off from the next server
     */
    void disturb(int id, int kind) {
        if (kind == 4) {
            splits.add(Split.between(
                    servers.world.fabric(),
                    Set.of(SimulatedServers.name(id)),
                    Set.of(SimulatedServers.name(1 + id % COUNT))));
        } else if (kind >= 2 && !servers.isRunning(id)) {
            servers.start(id);
            followMaster();
        } else if (kind == 0 && servers.isRunning(id)) {
            servers.kill(id);
        } else if (kind == 1 && servers.isRunning(id)) {
            servers.powerLoss(id);
        }
    }

    void heal() {
        splits.forEach(Split::heal);
        splits.clear();
    }

    /** Ends all faults, and gives the replicas time to catch up. */
    void makePeace() {
        heal();
        startAll();
        servers.world.runFor(Duration.ofSeconds(12));
    }

    private void startAll() {
        for (int id = 1; id <= COUNT; id++) {
            if (!servers.isRunning(id)) {
                servers.start(id);
            }
        }
        followMaster();
    }

    void followMaster() {
        for (int id = 1; id <= COUNT; id++) {
            if (servers.isRunning(id)) {
                servers.tell(id, id == master ? "REPLICAOF NO ONE" : "REPLICAOF 127.0.0.1 " + servers.port(master));
            }
        }
    }
}
