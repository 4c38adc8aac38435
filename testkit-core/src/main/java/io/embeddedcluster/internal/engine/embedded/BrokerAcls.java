package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.engine.kafka.UserAcls;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.kafka.acl.Acl;
import io.embeddedcluster.internal.kafka.acl.AclStore;
import io.embeddedcluster.internal.kafka.acl.AclText;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Changes the ACLs of users through a broker, as an administrator does, and waits until the brokers obey the change. */
final class BrokerAcls implements UserAcls {

    private final EmbeddedNodes cluster;

    BrokerAcls(EmbeddedNodes cluster) {
        this.cluster = cluster;
    }

    @Override
    public List<String> of(String user) {
        String principal = Acl.principalOf(cluster.principalName(user));
        return present().stream()
                .filter(acl -> acl.principal().equals(principal))
                .map(AclText::of)
                .sorted()
                .toList();
    }

    @Override
    public void grant(String user, String text) {
        add(AclText.parse(cluster.principalName(user), text));
    }

    void add(List<Acl> acls) {
        change("create ACLs", (store, done) -> store.add(acls, done));
        awaitBrokers("has the new ACLs", known -> known.containsAll(acls));
    }

    @Override
    public void revoke(String user, String text) {
        List<Acl> acls = AclText.parse(cluster.principalName(user), text);
        if (!present().containsAll(acls)) {
            throw UserAcls.missing(user, text, of(user));
        }
        change("delete ACLs", (store, done) -> store.remove(acls::contains, (error, removed) -> done.accept(error)));
        awaitBrokers("has deleted the ACLs", known -> Collections.disjoint(known, acls));
    }

    /** {@return the ACLs in the quorum; a broker may not know the newest ones yet} */
    private List<Acl> present() {
        // A change that adds nothing reads the newest version.
        AtomicReference<List<Acl>> read = new AtomicReference<>(List.of());
        change(
                "read the ACLs",
                (store, done) -> store.add(List.of(), error -> {
                    read.set(List.copyOf(store.all()));
                    done.accept(error);
                }));
        return Objects.requireNonNull(read.get());
    }

    /** Asks one broker after the other, until one of them reaches the quorum. A change has the same effect if it is repeated. */
    private void change(String what, BiConsumer<AclStore, Consumer<ApiError>> change) {
        cluster.live()
                .await(
                        "a broker has reached the quorum to " + what,
                        () -> cluster.brokers().stream()
                                .filter(NodeSlot::isResponsive)
                                .anyMatch(broker -> attempt(broker, what, change)));
    }

    private boolean attempt(
            NodeSlot<BrokerProgram> broker, String what, BiConsumer<AclStore, Consumer<ApiError>> change) {
        CompletableFuture<ApiError> answer = new CompletableFuture<>();
        boolean isAsked = broker.ask(what, program -> {
                    Optional<AclStore> store = connectedStore(program);
                    store.ifPresent(present -> change.accept(present, answer::complete));
                    return store.isPresent();
                })
                .orElse(false);
        if (!isAsked) {
            return false;
        }
        cluster.live()
                .await(
                        broker.name() + " has answered the request to " + what,
                        () -> answer.isDone() || !broker.isResponsive());
        if (!answer.isDone() || answer.join().error() == ErrorCode.REQUEST_TIMED_OUT) {
            return false;
        }
        if (answer.join().error() != ErrorCode.NONE) {
            throw new IllegalStateException(
                    "cannot " + what + ": " + answer.join().message());
        }
        return true;
    }

    /** A broker without a connection to the quorum learns of the change when it is connected again. */
    private void awaitBrokers(String what, Predicate<Set<Acl>> isChanged) {
        cluster.live()
                .await(
                        "every broker " + what,
                        () -> cluster.brokers().stream()
                                .filter(NodeSlot::isResponsive)
                                .allMatch(broker -> broker.ask(
                                                "show its ACLs",
                                                program -> connectedStore(program)
                                                        .map(store -> isChanged.test(store.all()))
                                                        .orElse(true))
                                        .orElse(true)));
    }

    private static Optional<AclStore> connectedStore(BrokerProgram program) {
        return program.node().acls().filter(AclStore::isConnected);
    }
}
