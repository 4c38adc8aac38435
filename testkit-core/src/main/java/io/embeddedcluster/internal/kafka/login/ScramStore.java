package io.embeddedcluster.internal.kafka.login;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.znode.WatchedMap;
import io.embeddedcluster.internal.kafka.znode.ZnodePaths;
import io.embeddedcluster.internal.kafka.znode.ZnodeStore;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

// Reference kafka#security-and-quotas: Each user can log in with both PLAIN and SCRAM, with the same password. If you
// change a SCRAM credential through `Admin`, the other mechanisms keep the old password.
/**
 * The SCRAM credentials as one broker knows them. Each of the test's {@link Users} has a credential for each mechanism. The brokers
 * share only the changes of administrators.
 *
 * <p>Threading: the broker's event loop.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-554%3A+Add+Broker-side+SCRAM+Config+API KIP-554
 */
public final class ScramStore {

    private final Host host;
    private final Users users;
    private final WatchedMap<AlteredCredential.Key, AlteredCredential> altered;

    /**
     * Begins to watch when the broker connects to the quorum.
     *
     * @param whenLoaded runs each time that all credentials have been read
     */
    public ScramStore(Host host, ZnodeStore tree, Users users, Runnable whenLoaded) {
        this.host = host;
        this.users = users;
        this.altered =
                new WatchedMap<>(host, tree, ZnodePaths.CONFIG_SCRAM, new AlteredCredential.Format(), whenLoaded);
    }

    /** {@return whether the credentials have been read; until then, the broker must not serve clients} */
    public boolean isLoaded() {
        return altered.isLoaded();
    }

    Optional<ScramCredential> credential(String user, ScramHash hash) {
        return find(user, hash)
                .map(AlteredCredential::credential)
                .orElseGet(() -> users.find(user).map(known -> known.credential(hash)));
    }

    private Optional<AlteredCredential> find(String user, ScramHash hash) {
        return Optional.ofNullable(altered.content().get(new AlteredCredential.Key(user, hash)))
                .filter(found -> found.revision() == users.revision(user));
    }

    /** Returns the iterations of a credential without computing it; empty if there is no such credential. */
    private Optional<Integer> iterations(String user, ScramHash hash) {
        return find(user, hash)
                .map(found -> found.credential().map(ScramCredential::iterations))
                .orElseGet(() -> users.find(user).map(_ -> ScramCredential.ITERATIONS));
    }

    /** {@return the iterations of all credentials, by user and by code of the mechanism} */
    public Map<String, Map<Byte, Integer>> describe() {
        Map<String, Map<Byte, Integer>> described = new TreeMap<>();
        for (String user : Stream.concat(
                        users.names().stream(),
                        altered.content().keySet().stream().map(AlteredCredential.Key::user))
                .distinct()
                .toList()) {
            for (ScramHash hash : ScramHash.values()) {
                iterations(user, hash)
                        .ifPresent(count -> described
                                .computeIfAbsent(user, _ -> new TreeMap<>())
                                .put(hash.code(), count));
            }
        }
        return described;
    }

    /**
     * Sets and deletes credentials. If one change of a user is refused, no change of this user is made.
     *
     * @param callback gets the result for each user once. After a success, the next login at this broker needs the new password
     */
    public void alter(List<ScramChange> changes, Consumer<Map<String, ApiError>> callback) {
        Map<String, ApiError> results = new LinkedHashMap<>();
        altered.change(
                () -> {
                    results.clear();
                    changes.forEach(
                            change -> results.compute(change.user(), (user, earlier) -> result(change, earlier)));
                    return wanted(changes.stream()
                            .filter(change -> ApiError.NONE.equals(results.get(change.user())))
                            .toList());
                },
                (stored, _) -> {
                    changes.forEach(change ->
                            results.merge(change.user(), stored, (own, _) -> own.equals(ApiError.NONE) ? stored : own));
                    results.forEach((user, result) -> {
                        if (result.equals(ApiError.NONE)) {
                            host.journal().record("user-credential-changed", "user=" + user);
                        }
                    });
                    callback.accept(results);
                });
    }

    private ApiError result(ScramChange change, @Nullable ApiError earlier) {
        if (earlier != null) {
            return earlier.equals(ApiError.NONE)
                    ? new ApiError(
                            ErrorCode.DUPLICATE_RESOURCE,
                            "A user credential cannot be altered twice in the same request")
                    : earlier;
        }
        return change.refusal()
                .orElseGet(() -> change.password().isEmpty()
                                && iterations(change.user(), hashOf(change)).isEmpty()
                        ? new ApiError(
                                ErrorCode.RESOURCE_NOT_FOUND, "Attempt to delete a user credential that does not exist")
                        : ApiError.NONE);
    }

    private Map<AlteredCredential.Key, Optional<AlteredCredential>> wanted(List<ScramChange> changes) {
        Map<AlteredCredential.Key, Optional<AlteredCredential>> wanted = new LinkedHashMap<>();
        for (ScramChange change : changes) {
            String user = change.user();
            ScramHash hash = hashOf(change);
            Optional<ScramCredential> credential = change.password()
                    .map(salted -> ScramCredential.ofSalted(salted.salt(), salted.iterations(), salted.hashed(), hash));
            wanted.put(
                    new AlteredCredential.Key(user, hash),
                    credential.isPresent() || users.find(user).isPresent()
                            ? Optional.of(new AlteredCredential(user, hash, users.revision(user), credential))
                            : Optional.empty());
        }
        return wanted;
    }

    private static ScramHash hashOf(ScramChange change) {
        return ScramHash.of(change.mechanism()).orElseThrow();
    }
}
