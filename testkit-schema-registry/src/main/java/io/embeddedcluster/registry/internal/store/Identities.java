package io.embeddedcluster.registry.internal.store;

import io.embeddedcluster.registry.internal.bridge.ParsedSchema;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.IntFunction;

/** Finds the versions of one subject by their {@link ParsedSchema#identity}. An event loop must not parse, so a new version waits for the next search. */
final class Identities {

    private final Set<Integer> unparsed = new TreeSet<>();
    private final Map<Integer, UUID> digests = new TreeMap<>();
    private final Map<UUID, NavigableSet<Integer>> numbers = new TreeMap<>();

    void add(int number) {
        unparsed.add(number);
    }

    void remove(int number) {
        unparsed.remove(number);
        UUID digest = digests.remove(number);
        if (digest != null) {
            numbers.computeIfPresent(digest, (same, all) -> {
                all.remove(number);
                return all.isEmpty() ? null : all;
            });
        }
    }

    /**
     * Returns the numbers of the versions with this identity, newest first.
     *
     * @param identityOfVersion gives no identity for a version that cannot be parsed now
     */
    Set<Integer> find(String identity, IntFunction<Optional<String>> identityOfVersion) {
        for (int number : List.copyOf(unparsed)) {
            identityOfVersion.apply(number).map(Identities::digest).ifPresent(digest -> {
                unparsed.remove(number);
                digests.put(number, digest);
                numbers.computeIfAbsent(digest, first -> new TreeSet<>()).add(number);
            });
        }
        return numbers.getOrDefault(digest(identity), Collections.emptyNavigableSet())
                .descendingSet();
    }

    private static UUID digest(String identity) {
        return UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8));
    }
}
