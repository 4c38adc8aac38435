package io.embeddedcluster.zeromq;

import io.embeddedcluster.internal.config.SettingNames;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.world.World;
import io.embeddedcluster.zeromq.internal.engine.LinkPlan;

/** Makes links between ZeroMQ sockets. Threading: any thread but an event loop. */
public final class ZeroMq {
    private ZeroMq() {}

    /**
     * Puts a link in front of a socket that binds. The link takes part in the schedules, explorations and checks of the world, and ends with the world.
     *
     * @param name a word for the journal, such as {@code prices}
     * @param boundEndpoint of the socket that binds, as {@code tcp://127.0.0.1:5555}; the socket can bind later
     * @throws IllegalArgumentException if the name is taken or is no word, or if the endpoint is malformed or is not of TCP
     */
    public static ZeroMqLink link(World world, String name, String boundEndpoint) {
        return JoinedWorld.of(world).addLink(name, seed -> new ZeroMqLink(new LinkPlan(name, boundEndpoint, 0), seed));
    }

    /**
     * Starts a link that belongs to no world. The caller closes it. {@code World.of(link)} gives it a world.
     *
     * @param name a word for the journal, such as {@code prices}
     * @param boundEndpoint of the socket that binds, as {@code tcp://127.0.0.1:5555}; empty if the link must choose a free endpoint
     * @param port at which the link listens; 0 for any free port
     * @param seed of the faults; 0 for a random seed
     * @throws IllegalArgumentException if the name is no word, or if the endpoint is malformed or is not of TCP
     * @throws io.embeddedcluster.world.ClusterStateException if the port is taken
     */
    public static ZeroMqLink start(String name, String boundEndpoint, int port, long seed) {
        SettingNames.check();
        return new ZeroMqLink(new LinkPlan(name, boundEndpoint, port), seed);
    }
}
