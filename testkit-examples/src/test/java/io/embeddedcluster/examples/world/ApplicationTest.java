package io.embeddedcluster.examples.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.GroupView;
import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.corpus.kafka.Clients;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.host.UninterruptibleWait;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.Application;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.Instance;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.ServiceLink;
import io.embeddedcluster.world.World;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;

@Timeout(120)
@EmbeddedCluster(brokers = 2, topics = @Topic(name = "orders", partitions = 2), lifetime = Lifetime.METHOD)
class ApplicationTest {

    private static final int PATIENT_MILLIS = 30_000;
    private static final int HASTY_MILLIS = 100;

    private static Worker shipper(Instance instance, Consumer<String> shipping) {
        KafkaConsumer<String, String> consumer = Clients.ofOrders(
                instance.properties(), "client.id=same", "heartbeat.interval.ms=50", "session.timeout.ms=600000");
        return new Worker(
                () -> {
                    ConsumerRecords<String, String> orders = consumer.poll(Clients.POLL);
                    orders.forEach(order -> shipping.accept(order.value()));
                    Clients.commit(consumer, orders);
                },
                consumer);
    }

    private static List<String> members(Cluster cluster) {
        return cluster.group("shipping").members().stream()
                .map(GroupView.Member::id)
                .toList();
    }

    @Test
    void killedInstanceSaysNoGoodbyeAndLosesItsPartitionsAtOnce(
            World world, Cluster cluster, KafkaProducer<String, String> shop) {
        Effects<String> shipped = world.effects("shipped");
        Application shipper = world.application("shipper", 2, instance -> shipper(instance, shipped.by(instance)));
        cluster.await().group("shipping").hasMembers(2);
        cluster.await().group("shipping").isStable();

        shipper.instance(1).kill();

        assertThat(members(cluster)).hasSize(1);
        List.of(0, 1)
                .forEach(partition -> shop.send(new ProducerRecord<>("orders", partition, null, "order-" + partition)));
        world.await().until("both orders are shipped", () -> shipped.count() == 2);
        shipped.check().happenedOnceFor("orders");
        shipper.instance(1).start();
        cluster.await().group("shipping").hasMembers(2);
        assertThat(world.journal().entries())
                .extracting(JournalEntry::kind)
                .contains("member-expelled")
                .doesNotContain("member-left");
    }

    @Test
    void clientsOfAnInstanceLearnOnlyItsOwnAddresses(World world, Cluster cluster) throws Exception {
        Instance instance = world.application("tool", 1, started -> () -> {}).instance(1);

        try (Admin admin = Admin.create(instance.properties())) {
            assertThat(admin.describeCluster().nodes().get())
                    .map(node -> node.host() + ":" + node.port())
                    .containsExactlyInAnyOrder(instance.properties()
                            .getProperty("bootstrap.servers")
                            .split(",", -1))
                    .noneMatch(cluster.bootstrapServers()::contains);
        }
        assertThat(instance.properties()).containsOnlyKeys("bootstrap.servers", "quorum.connect");
    }

    @Test
    @EmbeddedCluster(
            brokers = 0,
            quorum = 3,
            topics = {})
    void curatorLearnsOnlyTheAddressesOfItsInstance(World world) throws Exception {
        String servers = world.application("tool", 1, started -> () -> {})
                .instance(1)
                .properties()
                .getProperty("quorum.connect");

        try (CuratorFramework client = CuratorFrameworkFactory.newClient(servers, new RetryNTimes(0, 0))) {
            client.start();
            assertThat(new String(client.getConfig().forEnsemble(), StandardCharsets.UTF_8))
                    .contains(servers.split(",", -1));
        }
    }

    @Test
    void deadStartReachesNothingEvenWhileTheNextStartRuns(World world) throws Exception {
        try (EchoService service = new EchoService()) {
            world.link("echo", service.address());
            Effects<String> done = world.effects("done");
            List<Instance> starts = new CopyOnWriteArrayList<>();
            CountDownLatch mayClose = new CountDownLatch(1);
            Instance instance = world.application("caller", 1, started -> {
                        starts.add(started);
                        return () -> UninterruptibleWait.on(mayClose, Duration.ofMinutes(1));
                    })
                    .instance(1);

            instance.kill();
            instance.start();

            assertThat(starts)
                    .map(start -> EchoService.answers(start.properties().getProperty("link.echo"), PATIENT_MILLIS))
                    .containsExactly(false, true);
            assertThatThrownBy(() -> done.by(starts.get(0)).add("by the dead")).isInstanceOf(Error.class);
            done.by(starts.get(1)).add("by the living");
            assertThat(done.count()).isOne();
            mayClose.countDown();
        }
    }

    @Test
    void pausedInstanceStandsStillAndGoesOnAsAZombie(World world) throws Exception {
        try (EchoService service = new EchoService()) {
            world.link("echo", service.address());
            Effects<String> done = world.effects("done");
            Instance instance =
                    world.application("caller", 1, started -> () -> {}).instance(1);
            Thread work = new Thread(() -> done.by(instance).add("late"));

            instance.pause();
            work.start();

            world.await().until("the effect waits", () -> work.getState() == Thread.State.WAITING);
            assertThat(EchoService.answers(instance.properties().getProperty("link.echo"), HASTY_MILLIS))
                    .isFalse();
            assertThat(done.count()).isZero();
            instance.resume();
            work.join();
            assertThat(done.count()).isOne();
        }
    }

    @Test
    void splitCutsOneInstanceOffFromOneLink(World world) throws Exception {
        try (EchoService service = new EchoService()) {
            ServiceLink echo = world.link("echo", service.address());
            Application caller = world.application("caller", 2, started -> () -> {});

            try (Fault split = world.faults().split(Set.of(caller.instance(1)), Set.of(echo))) {
                assertThat(EchoService.answers(
                                caller.instance(2).properties().getProperty("link.echo"), PATIENT_MILLIS))
                        .isTrue();
                world.await()
                        .until(
                                "the split has fired",
                                () -> !EchoService.answers(
                                                caller.instance(1).properties().getProperty("link.echo"), HASTY_MILLIS)
                                        && split.timesFired() > 0);
            }
        }
    }

    @Test
    void shutdownClosesTheInstanceInOrder(World world, Cluster cluster) {
        Application shipper = world.application("shipper", 1, instance -> shipper(instance, order -> {}));
        cluster.await().group("shipping").isStable();

        shipper.instance(1).shutdown();
        assertThat(shipper.addInstance().name()).isEqualTo("shipper-2");

        assertThat(shipper.instances()).map(Instance::isRunning).containsExactly(false, true);
        assertThat(world.journal().entries())
                .extracting(JournalEntry::kind)
                .contains("member-left")
                .doesNotContain("member-expelled");
    }

    @Test
    void scheduleDisturbsInstances(World world) {
        world.application("idler", 2, instance -> () -> {});

        try (Fault storm = world.faults()
                .schedule(1)
                .with(FaultKind.PAUSE, FaultKind.KILL_LEADER)
                .every(Duration.ofMillis(5))
                .start()) {
            world.await()
                    .until(
                            "an instance is hit",
                            () -> world.journal().entries().stream()
                                    .anyMatch(entry -> entry.node().startsWith("idler-")
                                            && entry.kind().matches("kill|pause")));
            assertThat(storm.isActive()).isTrue();
        }
    }

    @Test
    void deathOfAThreadFailsTheCheck(World world) {
        world.application(
                "crasher",
                1,
                instance -> new Worker(() -> {
                    throw new ArithmeticException("by zero");
                }));
        world.await()
                .until(
                        "the thread has died",
                        () -> world.journal().entries().stream()
                                .anyMatch(entry -> entry.kind().equals("instance-failed")));

        assertThatThrownBy(world::check)
                .isInstanceOf(CheckFailedError.class)
                .hasMessageContaining(
                        "crasher-1 has failed: its thread worker has died of java.lang.ArithmeticException: by zero");
    }

    @Test
    void threadThatItsPoolReplacesIsNoFailure(World world) throws InterruptedException {
        BlockingQueue<Thread> dying = new LinkedBlockingQueue<>();
        world.application("pooled", 1, instance -> {
            ExecutorService pool = Executors.newFixedThreadPool(1);
            pool.execute(() -> {
                dying.add(Thread.currentThread());
                throw new ArithmeticException("by zero");
            });
            return pool::shutdown;
        });

        dying.take().join();

        assertThat(world.check().isValid()).isTrue();
    }

    @Test
    void badApplicationsAndFaultsAreRefused(World world) {
        assertThatThrownBy(() -> world.application("broker", 1, instance -> () -> {}))
                .hasMessageStartingWith("application: \"broker\" (expected: ");
        assertThatThrownBy(() -> world.application("many", -1, instance -> () -> {}))
                .hasMessageStartingWith("instances: -1 (expected: ");
        assertThatThrownBy(() -> world.application("broken", 1, instance -> {
                    throw new IOException("no file");
                }))
                .hasMessage("broken-1 cannot start: java.io.IOException: no file");
        assertThatThrownBy(() -> world.faults().at("PRODUCE").inject("meteor"))
                .hasMessageStartingWith("fault: meteor (expected: ")
                .hasMessageContaining("lose-answer");
        assertThatThrownBy(() -> world.faults().at("produce"))
                .hasMessageStartingWith("moment: \"produce\" (expected: ");
    }

    @Test
    @Tag("slow")
    void closeThatNeverReturnsFailsTheEndOfTheWorld(Cluster cluster) {
        CountDownLatch never = new CountDownLatch(1);
        World world = World.of(cluster);
        world.application("stubborn", 1, instance -> () -> UninterruptibleWait.on(never, Duration.ofMinutes(1)));

        assertThatThrownBy(world::close).hasMessageStartingWith("close() of stubborn-1 has not returned");
        never.countDown();
    }

    @Test
    @EmbeddedRedis(replicasPerMaster = 0)
    void instanceOfARedisClusterIsRedirectedToItsOwnPortsAndLosesItsLockWhenItDies(World world, RedisCluster redis) {
        Instance instance = world.application("locker", 1, started -> () -> {}).instance(1);
        List<String> own =
                List.of(instance.properties().getProperty("redis.nodes").split(",", -1));
        int master = redis.nodes().indexOf(redis.masterOf("{a}"));
        try (Jedis right = new Jedis(HostAndPort.from(own.get(master)));
                Jedis wrong = new Jedis(HostAndPort.from(own.get((master + 1) % own.size())));
                Jedis outside = new Jedis(HostAndPort.from(redis.masterOf("{a}").address()))) {
            assertThatThrownBy(() -> wrong.get("{a}")).hasMessageEndingWith(own.get(master));
            right.set("{a}lock", "", SetParams.setParams().ex(60));
            right.set("{a}cache", "", SetParams.setParams().ex(3_600));
            outside.set("{a}foreign", "", SetParams.setParams().ex(60));

            instance.kill();

            world.await()
                    .atMost(Duration.ofSeconds(20))
                    .until("the lock has expired", () -> !outside.exists("{a}lock"));
            assertThat(outside.exists("{a}cache", "{a}foreign")).isEqualTo(2);
        }
    }
}
