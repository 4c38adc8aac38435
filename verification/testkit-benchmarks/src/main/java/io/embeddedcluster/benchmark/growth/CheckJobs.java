package io.embeddedcluster.benchmark.growth;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.linearizability.LockHistory;
import io.embeddedcluster.linearizability.MapHistory;
import io.embeddedcluster.linearizability.QueueHistory;
import io.embeddedcluster.linearizability.RegisterHistory;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import java.util.Optional;

/** The checks that know no system. */
final class CheckJobs {

    private CheckJobs() {}

    /** {@return a world that records its history; its cluster is one idle ZooKeeper server} */
    static World world(Run run) {
        World world =
                run.own(World.of(run.own(Cluster.builder().brokers(0).quorum(1).start())));
        world.history().start();
        return world;
    }

    static void effects(Run run) throws Exception {
        World world = world(run);
        Effects<String> orders = world.effects("orders");
        Effects<String> shipments = world.effects("shipments");
        run.each("`add` each", i -> orders.add("order-" + i));
        run.list(i -> "order-" + i).forEach(shipments);
        run.once("`happenedOnceFor` other effects", () -> shipments.check().happenedOnceFor(orders));
        run.report(world);
        run.list(i -> "order-" + i).forEach(shipments);
        run.once("the same, if all are doubled", () -> {
            try {
                shipments.check().happenedOnceFor(orders);
            } catch (CheckFailedError expected) {
                return;
            }
            throw new IllegalStateException("the check has passed");
        });
    }

    static void linearizability(Run run) throws Exception {
        RegisterHistory<Integer> register = new RegisterHistory<>(0);
        MapHistory<Integer, Integer> map = new MapHistory<>();
        QueueHistory<Integer> queue = new QueueHistory<>();
        LockHistory lock = new LockHistory();
        run.each("record each", i -> {
            register.compareAndSet(i, i + 1, () -> true);
            map.putIfAbsent(i, i, () -> true);
            queue.add(i, () -> {});
            lock.acquire("shop", () -> {});
            lock.release("shop", () -> {});
        });
        run.each("record a poll for each", i -> queue.poll(() -> Optional.of(i)));
        run.read("`check()` of a register", register::check);
        run.read("`check()` of a map", map::check);
        run.read("`check()` of a queue", queue::check);
        run.read("`check()` of a lock", lock::check);
    }
}
