package io.embeddedcluster.dropin.internal.docker;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * The names of a served container.
 *
 * @param address in a range for documents (RFC 5737), so that it leads to no server of the user. Only served containers can reach it
 */
record Identity(String id, String name, String hostName, String address, ContainerSpec spec) {
    private static final int SHORT_ID_LENGTH = 12;
    private static final int ADDRESS_COUNT = 253;
    private static final AtomicInteger COUNT = new AtomicInteger();

    // Reference drop-in#all-served-containers: the IP address of the container | It is a made-up address in
    // 192.0.2.0/24. Only other containers that the testkit has replaced can reach it
    static Identity of(ContainerSpec spec, Optional<String> name) {
        String id = (UUID.randomUUID().toString() + UUID.randomUUID()).replace("-", "");
        String shortId = id.substring(0, SHORT_ID_LENGTH);
        return new Identity(
                id,
                name.orElse(shortId).replaceFirst("^/", ""),
                spec.hostName().orElse(shortId),
                "192.0.2." + (2 + COUNT.getAndIncrement() % ADDRESS_COUNT),
                spec);
    }

    /** {@return whether a request means this container} */
    boolean isCalled(String idOrName) {
        return name.equals(idOrName) || (idOrName.length() >= SHORT_ID_LENGTH && id.startsWith(idOrName));
    }

    /** {@return the names under which other containers reach this container} */
    List<String> hosts() {
        return Stream.concat(Stream.of(name, hostName, address), spec.aliases().stream())
                .toList();
    }
}
