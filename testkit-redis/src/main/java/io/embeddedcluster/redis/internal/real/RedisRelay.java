package io.embeddedcluster.redis.internal.real;

import io.embeddedcluster.internal.engine.process.ClientRelay;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.history.WriteLedger;
import io.embeddedcluster.redis.internal.node.NodeSetup;
import io.embeddedcluster.redis.internal.node.RedisNode;
import java.util.Map;
import java.util.Optional;

/** Reads the clients of a real server that the testkit has not started. */
public final class RedisRelay {
    private RedisRelay() {}

    /** {@return the relay of one node} */
    public static ClientRelay on(Host host) {
        RedisNode commands = commands(host);
        return ClientRelay.of(
                host, peer -> new RedisConversation(peer, commands::subjects, new PortTranslation(Map.of()), false));
    }

    /** This server never starts. It only knows which arguments of a command are keys. */
    static RedisNode commands(Host host) {
        return new RedisNode(
                host,
                new NodeSetup(
                        new Settings(Map.of()),
                        (address, port) -> Optional.empty(),
                        AssertionError::new,
                        new WriteLedger()));
    }
}
