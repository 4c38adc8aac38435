package io.embeddedcluster.internal.kafka.login;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.Result;
import io.embeddedcluster.internal.kafka.znode.WatchedZnode;
import io.embeddedcluster.internal.kafka.znode.ZnodePaths;
import io.embeddedcluster.internal.kafka.znode.ZnodeStore;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

// Reference kafka#security-and-quotas: Each user can log in with both PLAIN and SCRAM, with the same password. If you
// change a SCRAM credential through `Admin`, the other mechanisms keep the old password.
/**
 * The SCRAM credentials as one broker knows them. Each of the test's {@link Users} has a credential for each mechanism. The changes of
 * administrators are in one znode.
 *
 * <p>Threading: the broker's event loop.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-554%3A+Add+Broker-side+SCRAM+Config+API KIP-554
 */
public final class ScramStore {

    private final Host host;
    private final ZnodeStore tree;
    private final Users users;
    private @Nullable WatchedZnode<AlteredCredential> znode;

    /** Makes a store that reads nothing until {@link #watch} or the first request of an administrator. */
    public ScramStore(Host host, ZnodeStore tree, Users users) {
        this.host = host;
        this.tree = tree;
        this.users = users;
    }

    /**
     * Begins to watch, because clients will log in.
     *
     * @param whenRead runs each time that the credentials have been read
     */
    public void watch(Runnable whenRead) {
        znode = new WatchedZnode<>(host, tree, ZnodePaths.CONFIG_SCRAM, new AlteredCredential.Format(), whenRead);
    }

    private WatchedZnode<AlteredCredential> znode() {
        if (znode == null) {
            watch(() -> {});
        }
        return Objects.requireNonNull(znode);
    }

    /** {@return whether the store watches, and has not read the credentials yet; then the broker must not serve clients} */
    public boolean isLoading() {
        return znode != null && !znode.isLoaded();
    }

    Optional<ScramCredential> credential(String user, ScramHash hash) {
        Optional<AlteredCredential> altered = find(znode().content(), user, hash);
        return altered.isPresent()
                ? altered.get().credential()
                : users.find(user).map(known -> known.credential(hash));
    }

    private Optional<AlteredCredential> find(List<AlteredCredential> all, String user, ScramHash hash) {
        return all.stream()
                .filter(each ->
                        each.user().equals(user) && each.hash() == hash && each.revision() == users.revision(user))
                .findFirst();
    }

    /** Returns the iterations of a credential without computing it; empty if there is no such credential. */
    private Optional<Integer> iterations(List<AlteredCredential> all, String user, ScramHash hash) {
        Optional<AlteredCredential> altered = find(all, user, hash);
        return altered.isPresent()
                ? altered.get().credential().map(ScramCredential::iterations)
                : users.find(user).map(known -> ScramCredential.ITERATIONS);
    }

    /**
     * Lists all credentials.
     *
     * @param callback gets the iterations by user and by code of the mechanism, or an error if this broker could never read them
     */
    public void describe(Consumer<Result<Map<String, Map<Byte, Integer>>>> callback) {
        if (znode().isLoaded()) {
            callback.accept(Result.of(ErrorCode.NONE, described(znode().content())));
        } else {
            znode().change(same -> same, (read, all) -> callback.accept(Result.of(read.error(), described(all))));
        }
    }

    private Map<String, Map<Byte, Integer>> described(List<AlteredCredential> all) {
        Map<String, Map<Byte, Integer>> described = new TreeMap<>();
        for (String user : Stream.concat(users.names().stream(), all.stream().map(AlteredCredential::user))
                .distinct()
                .toList()) {
            for (ScramHash hash : ScramHash.values()) {
                iterations(all, user, hash)
                        .ifPresent(count -> described
                                .computeIfAbsent(user, name -> new TreeMap<>())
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
        znode().change(
                        before -> {
                            results.clear();
                            changes.forEach(change ->
                                    results.compute(change.user(), (user, earlier) -> result(change, earlier, before)));
                            return applied(
                                    changes.stream()
                                            .filter(change -> ApiError.NONE.equals(results.get(change.user())))
                                            .toList(),
                                    before);
                        },
                        (stored, before) -> {
                            changes.forEach(change -> results.merge(
                                    change.user(), stored, (own, _) -> own.equals(ApiError.NONE) ? stored : own));
                            results.forEach((user, result) -> {
                                if (result.equals(ApiError.NONE)) {
                                    host.journal().record("user-credential-changed", "user=" + user);
                                }
                            });
                            callback.accept(results);
                        });
    }

    private ApiError result(ScramChange change, @Nullable ApiError earlier, List<AlteredCredential> all) {
        if (earlier != null) {
            return earlier.equals(ApiError.NONE)
                    ? new ApiError(
                            ErrorCode.DUPLICATE_RESOURCE,
                            "A user credential cannot be altered twice in the same request")
                    : earlier;
        }
        return change.refusal()
                .orElseGet(() -> change.password().isEmpty()
                                && iterations(all, change.user(), hashOf(change))
                                        .isEmpty()
                        ? new ApiError(
                                ErrorCode.RESOURCE_NOT_FOUND, "Attempt to delete a user credential that does not exist")
                        : ApiError.NONE);
    }

    private List<AlteredCredential> applied(List<ScramChange> changes, List<AlteredCredential> before) {
        List<AlteredCredential> next = new ArrayList<>(before);
        for (ScramChange change : changes) {
            String user = change.user();
            ScramHash hash = hashOf(change);
            next.removeIf(each -> each.user().equals(user) && each.hash() == hash);
            if (change.password().isPresent() || users.find(user).isPresent()) {
                next.add(new AlteredCredential(
                        user,
                        hash,
                        users.revision(user),
                        change.password()
                                .map(salted -> ScramCredential.ofSalted(
                                        salted.salt(), salted.iterations(), salted.hashed(), hash))));
            }
        }
        return next;
    }

    private static ScramHash hashOf(ScramChange change) {
        return ScramHash.of(change.mechanism()).orElseThrow();
    }
}
