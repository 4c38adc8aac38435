package io.embeddedcluster.internal.catalog;

import io.embeddedcluster.internal.host.live.TranslatedPort.Translator;
import io.embeddedcluster.world.RunningCluster;
import java.util.Map;
import java.util.Optional;

/** Gives instances and programs the addresses of a system. Threading: any thread but an event loop, unless a method says otherwise. */
public interface ClientAddresses {

    /**
     * Returns the settings of an instance's clients.
     *
     * @param ports at which the instance reaches the nodes, by their names
     * @throws UnsupportedOperationException if an instance cannot use these servers
     */
    Map<String, String> properties(Map<String, Integer> ports);

    /** {@return what stands before each key of {@link #properties} for an instance, as in {@code east.}; empty unless the cluster has a name} */
    default String keyPrefix() {
        return "";
    }

    /** {@return the addresses and logins for a client that is no instance, under the keys of the stand-alone programs} */
    Map<String, String> directProperties(RunningCluster cluster);

    /** {@return what replaces the addresses in the responses of a node, for one connection; empty if they have no addresses} Threading: any thread. */
    default Optional<Translator> translator(String node, Map<String, Integer> ports) {
        return Optional.empty();
    }

    /** {@return whether the clients use TLS} Then the {@link #translator} works inside the node, and otherwise in the instance. Threading: any thread. */
    default boolean hasTls() {
        return false;
    }
}
