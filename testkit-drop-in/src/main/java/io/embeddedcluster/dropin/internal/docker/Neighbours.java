package io.embeddedcluster.dropin.internal.docker;

import io.embeddedcluster.dropin.internal.image.ImageName;
import io.embeddedcluster.dropin.internal.image.Images;
import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.internal.junit.ConfigurationParameters;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Learns from the ordinary tests which brokers no other container of their network needs. A broker is not needed if its network has only databases and
 * brokers of other systems, such as Redis beside Kafka. Kafka and ZooKeeper are one system here. Threading: any thread.
 */
final class Neighbours {
    private final Map<String, Container> inDocker = new HashMap<>();
    private final Set<String> moved = new TreeSet<>();
    private final Set<String> needed = new TreeSet<>();

    private record Container(ImageName image, String network) {}

    /** Notes a broker that goes to Docker only because it has a network. */
    synchronized void hasMoved(ImageName broker) {
        moved.add(broker.repository());
    }

    synchronized void add(String id, ImageName image, String network) {
        for (Container other : inDocker.values()) {
            if (other.network().equals(network)) {
                noteNeed(image, other.image());
                noteNeed(other.image(), image);
            }
        }
        inDocker.put(id, new Container(image, network));
    }

    private void noteNeed(ImageName client, ImageName server) {
        if (Images.mayUse(client, server)) {
            needed.add(server.repository());
        }
    }

    synchronized void remove(String id) {
        inDocker.remove(id);
    }

    /** A test that connects or disconnects containers needs real containers. */
    synchronized void networkChanges() {
        inDocker.values().forEach(each -> needed.add(each.image().repository()));
    }

    // Reference drop-in#links-to-brokers-in-docker: a broker in a `Network` that no other container needs | The
    // ordinary run of your test uses Docker. But an exploration reruns the test with the testkit's server, in [extra
    // JVMs](exploration.md#slower-modes), to try all faults and to skip waits. The broker counts as not needed if its
    // `Network` has only databases and brokers of other products, such as Redis beside Kafka. A Kafka beside its
    // ZooKeeper stays in Docker. To keep the real broker, name its image in `embeddedcluster.dropIn.docker`
    /** {@return the setting with which a worker serves the brokers that no container needs} */
    synchronized Map<String, String> settingOfWorkers() {
        List<String> names = moved.stream()
                .filter(broker -> !needed.contains(broker))
                .map(Settings::networkOf)
                .toList();
        return names.isEmpty() ? Map.of() : Map.of(ConfigurationParameters.DROP_IN_IGNORE, Settings.ignoredWith(names));
    }
}
