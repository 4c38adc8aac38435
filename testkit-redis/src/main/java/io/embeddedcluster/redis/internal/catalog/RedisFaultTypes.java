package io.embeddedcluster.redis.internal.catalog;

import static io.embeddedcluster.internal.catalog.FaultType.Trait.LEAVES_NO_TRACE;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.SPARES_INPUT;

import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.catalog.Begun;
import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.fault.ChaosTarget;
import io.embeddedcluster.redis.internal.command.CommandNames;
import io.embeddedcluster.redis.internal.slots.HashSlot;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** The faults that Redis adds to those of every system. */
record RedisFaultTypes(SystemAdapter adapter, Operator operator, ServerFaults faults) {

    /** A master has answered after this time, and the application has gone on. */
    private static final Duration UNREPLICATED = Duration.ofMillis(100);

    /** Clients meet a planned change for this time. */
    private static final Duration MAINTENANCE = Duration.ofMillis(300);

    private static final Duration FAILOVER_LIMIT = Duration.ofSeconds(30);

    private static final String REPLICATED = "a master with a replica";

    // Reference redis#faults-by-name: a write | `answer-loading` | the server refuses the write with the error
    // `LOADING`
    // Reference redis#faults-by-name: your application [reports a piece of work](../checks.md#effects), such as a
    // shipment | `expire-keys` | all keys with at most a minute to live expire, as if the application had paused for a
    // minute
    List<FaultType> all() {
        Predicate<String> writes = api -> adapter.traffic().role(api).isWrite();
        List<FaultType> faultTypes = new ArrayList<>(List.of(
                loseAnswer(
                        "lose-answer",
                        2,
                        "the answer of {node} was lost with its connection",
                        writes,
                        new Verdict.Reset()),
                loseAnswer(
                        "close-after",
                        2,
                        "{node} closed the connection without an answer",
                        writes,
                        new Verdict.Close("a fault")),
                FaultType.after(
                                "restart-server",
                                2,
                                "{node} was killed and started again, and forgot its scripts",
                                FaultType.anyOf("EVALSHA", "EVALSHA_RO"))
                        .decides(new Verdict.Drop())
                        .does(context -> {
                            context.node().kill();
                            context.node().start();
                        }),
                FaultType.before("answer-loading", 5, "{node} answered LOADING", writes)
                        .decides(new Verdict.AnswerWithError("LOADING Redis is loading the dataset in memory"))
                        .with(LEAVES_NO_TRACE, SPARES_INPUT)));
        if (operator.engine().hasHistory()) {
            faultTypes.add(FaultType.before(
                            "expire-keys",
                            3,
                            "the application stood still until its short-lived keys had expired",
                            FaultType.anyOf(FaultType.EFFECT))
                    .does(context -> {
                        context.reportTarget(operator.engine().endLeases(address -> true) > 0);
                        context.awaitTakeover();
                    }));
            faultTypes.addAll(evictions());
        }
        if (operator.plan().serverCount() == 1
                && !operator.plan().isCluster()
                && operator.engine().capabilities().contains(NodeCapability.WIPE)) {
            faultTypes.add(loseData());
        }
        // Reference redis#faults-by-name: a request to a Redis Cluster with several masters | `move-slot` | the slot of
        // the key moves to another master, so the request gets `ASK` or `TRYAGAIN`
        if (operator.plan().masterCount() > 1) {
            faultTypes.add(FaultType.before(
                            "move-slot",
                            4,
                            "the slot of the key moved from {node} to another master",
                            api -> CommandNames.hasKeys(api)
                                    && adapter.traffic().role(api) != RequestRole.RECEIVES)
                    .does(this::moveSlot)
                    .scheduledAs(ApplicationFault.MOVE_SLOT, "a slot with a key", this::moveOneSlot)
                    .with(SPARES_INPUT));
        }
        if (operator.plan().hasReplicas()) {
            faultTypes.addAll(ofReplicas(writes));
        }
        return faultTypes;
    }

    // Reference redis#faults-by-name: a write, or a command that receives a message | `lose-data` | a single Redis
    // server restarts empty, without its keys, consumer groups and scripts
    // Reference redis#faults-by-name: To let an exploration try the fault `lose-data`, add [`also =
    // "lose-data"`](../explore.md#choose-the-faults) to `@ExploreTest`.
    // Reference redis#faults-by-name: If your test starts a [Redis container](drop-in.md#redis) without persistence, an
    // exploration turns on the append-only file, so a restart keeps the data. To test an empty Redis too, the
    // exploration tries the fault `lose-data` by default.
    // Reference redis#faults-by-name: The fault `lose-data` empties a single server, never a Redis Cluster or a server
    // with replicas. A server without persistence does not need this fault, because each kill already empties it.
    // Reference redis#faults-by-name: The fault `lose-data` empties Redis, so even a correct application can fail its
    // test. The testkit therefore reports a bug only if the application never works again. For example, it keeps
    // getting `NOGROUP` or `NOSCRIPT` until the test ends, or no client receives the new messages.
    /** The data is gone at any moment, so a read shows nothing that a write or a receipt does not show. */
    private FaultType loseData() {
        Set<RequestRole> work = Set.of(RequestRole.WRITES, RequestRole.SENDS, RequestRole.RECEIVES);
        return FaultType.after(
                        "lose-data",
                        3,
                        "{node} was killed, and started again without its data",
                        api -> work.contains(adapter.traffic().role(api)))
                .decides(new Verdict.Drop())
                .with(SPARES_INPUT, FaultType.Trait.LOSES_DATA)
                .does(context -> {
                    context.node().kill();
                    context.node().wipe();
                    context.node().start();
                });
    }

    // Reference redis#faults-by-name: a write | `fail-over` | a replica becomes the master just before the write. The
    // old master answers the write with `MOVED` in a Redis Cluster, and otherwise with `READONLY`. With sentinels, it
    // closes the connection instead
    // Reference redis#faults-by-name: a write | `lag-replicas` | the replicas fall 1 s behind the master
    private List<FaultType> ofReplicas(Predicate<String> writes) {
        boolean hasSentinels = operator.plan().hasSentinels();
        List<FaultType> faultTypes = new ArrayList<>(List.of(
                FaultType.before("fail-over", 4, "{node} handed its role to a replica", writes)
                        .does(this::failOver)
                        .scheduledAs(ApplicationFault.FAIL_OVER, REPLICATED, this::failOverOne)
                        .with(SPARES_INPUT),
                FaultType.before("lag-replicas", 3, "the replicas of {node} fell one second behind", writes)
                        .does(this::lagReplicas)
                        .scheduledAs(ApplicationFault.LAG_REPLICA, REPLICATED, this::lagOneReplica)
                        .with(LEAVES_NO_TRACE)));
        // Reference redis#faults-by-name: a write | `lose-master` | the master dies before its replicas have the write.
        // This fault needs sentinels, or at least three masters
        if (hasSentinels || operator.plan().masterCount() >= 3) {
            faultTypes.add(FaultType.before(
                            "lose-master",
                            3,
                            "{node} was cut off from its replicas; it served the request, and died",
                            writes)
                    .does(this::loseMaster)
                    .with(SPARES_INPUT, FaultType.Trait.LOSES_SILENTLY));
        }
        // Reference redis#faults-by-name: a write | `cut-off-master` | the master loses its connections to all other
        // nodes. It keeps answering its clients while the sentinels replace it. This fault needs sentinels
        if (hasSentinels) {
            faultTypes.add(FaultType.before(
                            "cut-off-master",
                            3,
                            "{node} was cut off from all other nodes, and served its clients while the sentinels replaced it",
                            writes)
                    .does(this::cutOffMaster)
                    .with(SPARES_INPUT, FaultType.Trait.LOSES_SILENTLY));
        }
        return faultTypes;
    }

    // Reference redis#faults-by-name: a request with a key | `evict-key` | Redis acts as if its memory were full, and
    // evicts the key of the request if the `maxmemory-policy` allows this
    // Reference redis#faults-by-name: your application [reports a piece of work](../checks.md#effects) | `evict-keys` |
    // Redis acts as if its memory were full, and evicts all keys that the `maxmemory-policy` allows to evict
    /** A policy says that production can evict keys, however little data the test has. */
    private List<FaultType> evictions() {
        if (operator.plan()
                .config()
                .getOrDefault("maxmemory-policy", "noeviction")
                .equalsIgnoreCase("noeviction")) {
            return List.of();
        }
        return List.of(
                FaultType.before(
                                "evict-key",
                                2,
                                "the memory of {node} was full, and it evicted the key of the request",
                                api -> CommandNames.hasKeys(api)
                                        && adapter.traffic().role(api) != RequestRole.RECEIVES)
                        .does(context -> context.reportTarget(operator.engine()
                                        .evict(key ->
                                                context.request().named("key").contains(key.text()))
                                > 0))
                        .with(LEAVES_NO_TRACE, SPARES_INPUT, FaultType.Trait.LOSES_SILENTLY),
                FaultType.before(
                                "evict-keys",
                                2,
                                "the memory was full, and Redis evicted all keys that its policy allows",
                                FaultType.anyOf(FaultType.EFFECT))
                        .does(context -> {
                            context.reportTarget(operator.engine().evict(key -> true) > 0);
                            context.awaitTakeover();
                        })
                        .with(LEAVES_NO_TRACE));
    }

    /** A client that does not know that it has a lock cannot release it. So the lock expires soon, instead of after its whole lifetime. */
    private FaultType loseAnswer(String name, int rank, String story, Predicate<String> apis, Verdict verdict) {
        return FaultType.after(name, rank, story, apis)
                .decides(verdict)
                .with(LEAVES_NO_TRACE, SPARES_INPUT)
                .does(context -> {
                    if (context.request().api().matches("SET|EVAL|EVALSHA|FCALL")) {
                        context.awaitOthers();
                        adapter.expire(context.request());
                    }
                });
    }

    /** The key of the request moves first, so the request meets {@code ASK}, or {@code TRYAGAIN} if it has further keys. */
    private void moveSlot(FaultContext context) {
        Bytes key = Bytes.of(context.request().named("key").stream().findFirst().orElse(""));
        int slot = HashSlot.of(key);
        // The first fault of a pair can still move the slot.
        context.await(FAILOVER_LIMIT, () -> operator.engine().hasRecovered() && !SlotMove.isMoving(operator, slot));
        SlotMove.targets(operator, slot).stream()
                .findFirst()
                .ifPresentOrElse(
                        target -> keep(context, faults.moveSlot(slot, target, List.of(key))),
                        () -> context.reportTarget(false));
    }

    /** A client with an old topology can send its request to a replica. Then the master of this replica hands its role over. */
    private void failOver(FaultContext context) {
        context.await(FAILOVER_LIMIT, operator.engine()::hasRecovered);
        ClusterNode master = operator.masterOf(context.node()).orElse(context.node());
        if (operator.replicasOf(master).isEmpty()) {
            context.reportTarget(false);
        } else {
            keep(context, faults.failOver(master));
        }
    }

    private static void keep(FaultContext context, Fault fault) {
        try (fault) {
            context.release();
            context.sleep(MAINTENANCE);
        }
    }

    private void lagReplicas(FaultContext context) {
        List<Fault> lags = operator.replicasOf(context.node()).stream()
                .map(replica -> faults.lagReplica(replica, ServerFaults.LAG))
                .toList();
        context.reportTarget(!lags.isEmpty());
        context.release();
        context.sleep(ServerFaults.LAG);
        lags.forEach(Fault::close);
    }

    private void cutOffMaster(FaultContext context) {
        context.await(FAILOVER_LIMIT, operator.engine()::hasRecovered);
        ClusterNode master = operator.ownerOf(0);
        Fault split = faults.isolate(master);
        try (split) {
            context.release();
            context.await(FAILOVER_LIMIT, () -> !operator.ownerOf(0).equals(master));
        }
    }

    /** The replicas first get all earlier writes, so the fault loses only the writes from this moment on. */
    private void loseMaster(FaultContext context) {
        ClusterNode master = context.node();
        context.await(FAILOVER_LIMIT, operator.engine().topology()::isFullyReplicated);
        List<ClusterNode> replicas = operator.replicasOf(master);
        if (replicas.isEmpty()) {
            context.reportTarget(false);
            return;
        }
        List<Fault> losses = replicas.stream()
                .map(replica -> faults.link(master, replica).blackHole())
                .toList();
        context.release();
        context.sleep(UNREPLICATED);
        master.kill();
        losses.forEach(Fault::close);
        context.await(FAILOVER_LIMIT, operator.engine().topology()::servesAllSlots);
        master.start();
    }

    private Optional<Begun> moveOneSlot(RandomGenerator random) {
        List<Bytes> keys = operator.masters().stream()
                .flatMap(master -> operator.someKeys(master).stream())
                .toList();
        return ChaosTarget.oneOf(keys, random)
                .map(HashSlot::of)
                .filter(slot -> !SlotMove.isMoving(operator, slot))
                .flatMap(slot -> ChaosTarget.oneOf(SlotMove.targets(operator, slot), random)
                        .map(target -> Begun.lasting(
                                "slot " + slot + " to " + target.name(), faults.moveSlot(slot, target, List.of()))));
    }

    private Optional<Begun> failOverOne(RandomGenerator random) {
        return masterWithReplica(random).map(master -> Begun.lasting(master.name(), faults.failOver(master)));
    }

    private Optional<Begun> lagOneReplica(RandomGenerator random) {
        return masterWithReplica(random)
                .flatMap(master -> ChaosTarget.oneOf(operator.replicasOf(master), random))
                .map(replica -> Begun.lasting(replica.name(), faults.lagReplica(replica, ServerFaults.LAG)));
    }

    /** Prefers the masters that have keys, because the application works there. */
    private Optional<ClusterNode> masterWithReplica(RandomGenerator random) {
        List<ClusterNode> masters = operator.masters().stream()
                .filter(master -> !operator.replicasOf(master).isEmpty())
                .toList();
        List<ClusterNode> withKeys = masters.stream()
                .filter(master -> !operator.someKeys(master).isEmpty())
                .toList();
        return ChaosTarget.oneOf(withKeys.isEmpty() ? masters : withKeys, random);
    }
}
