package io.embeddedcluster.internal.launcher.demo;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.PartitionView;
import io.embeddedcluster.QuorumNode;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.TopicView;
import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultSchedule;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.command.ReportFile;
import io.embeddedcluster.world.ClusterStateException;
import io.embeddedcluster.world.World;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The demonstration. It starts three brokers and three quorum nodes. A producer writes records, a group of two consumers reads them, and a
 * pipeline copies them in transactions. Meanwhile, the demonstration kills and restarts brokers in turn, and finally kills the leader of
 * the quorum.
 */
final class Demo {

    static final int MAX_KILLS = 1_000;

    private static final String TOPIC = "demo";
    private static final String COPIES = "demo-copies";
    private static final String READERS = "demo-readers";
    private static final String CHECKERS = "demo-copies-readers";
    private static final int PARTITIONS = 6;
    private static final int NODES = 3;

    /** The time without a fault before each kill, and the time before the killed broker is started again. */
    private static final Duration CALM = Duration.ofMillis(300);

    /** The time between two looks at the journal. */
    private static final Duration JOURNAL_POLL = Duration.ofMillis(20);

    /** The maximum time in which the threads must end. The producer waits up to 30 s for its last acknowledgements. */
    private static final Duration END_TIMEOUT = Duration.ofSeconds(60);

    private final int kills;
    private final Optional<Duration> storm;
    private final long seed;
    private final Optional<ReportFile> page;
    private final PrintWriter out;
    private final Ledger ledger = new Ledger(PARTITIONS);
    private final Ledger copies = new Ledger(PARTITIONS);
    private final FailoverTimer timer = new FailoverTimer();
    private final long beginNanos = System.nanoTime();

    /**
     * Prepares the demonstration.
     *
     * @param kills how many brokers to kill
     * @param storm if present, how long to inject all kinds of faults instead
     * @param page if present, the file for the picture of the run
     */
    Demo(int kills, Optional<Duration> storm, long seed, Optional<ReportFile> page, PrintWriter out) {
        this.kills = kills;
        this.storm = storm;
        this.seed = seed;
        this.page = page;
        this.out = out;
    }

    DemoReport run() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try (Cluster cluster = Cluster.builder()
                .brokers(NODES)
                .quorum(NODES)
                .topic(topic(TOPIC))
                .topic(topic(COPIES))
                .history(page.isPresent())
                .seed(seed)
                .start()) {
            progress("3 brokers and 3 quorum nodes started, seed " + cluster.seed());
            try {
                DemoReport report = underLoad(cluster, threads);
                writePage(
                        cluster,
                        report.held() ? "" : String.join("\n", report.lines()).strip());
                return report;
            } catch (ClusterStateException stuck) {
                writePage(cluster, stuck.toString());
                throw stuck;
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private void writePage(Cluster cluster, String failure) {
        page.ifPresent(file -> progress("picture of the run: " + file.write("Demo", failure, World.of(cluster))));
    }

    private static TopicSpec topic(String name) {
        return TopicSpec.of(name, PARTITIONS, NODES).withConfig("min.insync.replicas", "2");
    }

    private DemoReport underLoad(Cluster cluster, ExecutorService threads) throws Exception {
        Properties properties = cluster.clientProperties();
        LoadProducer producer = new LoadProducer(TOPIC, properties, ledger, copies, timer);
        Pipeline pipeline = new Pipeline(TOPIC, COPIES, properties);
        List<LoadReader> readers = List.of(
                new LoadReader(TOPIC, READERS, properties, ledger),
                new LoadReader(TOPIC, READERS, properties, ledger),
                new LoadReader(COPIES, CHECKERS, properties, copies));
        List<Future<?>> reading = new ArrayList<>();
        readers.forEach(reader -> reading.add(threads.submit(reader)));
        reading.add(threads.submit(pipeline));
        try {
            cluster.await().group(READERS).hasMembers(2);
            cluster.await().group(Pipeline.GROUP).isStable();
            progress("two consumers read the records, and a pipeline copies them");
            Future<?> producing = threads.submit(producer);
            List<Failover> failovers = new ArrayList<>();
            String end;
            if (storm.isPresent()) {
                end = injectFaults(cluster, storm.get());
            } else {
                for (int kill = 0; kill < kills; kill++) {
                    failovers.add(killLeader(cluster, cluster.broker(kill % NODES + 1)));
                }
                end = killQuorumLeader(cluster);
            }
            producer.stop();
            producing.get(END_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            awaitRead(cluster);
            readers.forEach(LoadReader::stop);
            pipeline.stop();
            for (Future<?> each : reading) {
                each.get(END_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            }
            return report(cluster, failovers, end);
        } finally {
            producer.stop();
            readers.forEach(LoadReader::stop);
            pipeline.stop();
        }
    }

    private Failover killLeader(Cluster cluster, Broker victim) throws InterruptedException {
        cluster.await().topic(TOPIC).matches("has its preferred leaders and all replicas in sync", Demo::isSettled);
        TimeUnit.MILLISECONDS.sleep(CALM.toMillis());
        Set<Integer> led = partitionsLedBy(victim, cluster.topic(TOPIC));
        String coordinated = coordinatedBy(victim, cluster);
        long killBeginNanos = System.nanoTime();
        victim.kill();
        timer.killed(led, killBeginNanos, System.nanoTime());
        progress(victim + " killed; it led partitions " + led + coordinated);
        cluster.await().until("partitions " + led + " accept records again", timer::isComplete);
        progress("these partitions accept records again");
        TimeUnit.MILLISECONDS.sleep(CALM.toMillis());
        victim.start();
        progress(victim + " started again");
        return new Failover(victim.name(), timer.measured());
    }

    /** Injects random faults, prints a line for each, and returns a summary. */
    private String injectFaults(Cluster cluster, Duration time) throws InterruptedException {
        FaultSchedule schedule = cluster.faults().schedule(cluster.seed()).every(CALM);
        long endNanos = System.nanoTime() + time.toNanos();
        long next = 0;
        Fault running = schedule.start();
        try {
            while (System.nanoTime() < endNanos) {
                TimeUnit.MILLISECONDS.sleep(JOURNAL_POLL.toMillis());
                next = printFaults(cluster, next);
            }
        } finally {
            running.close();
        }
        printFaults(cluster, next);
        return running.timesFired() + " faults, repeated by " + schedule;
    }

    private long printFaults(Cluster cluster, long from) {
        long next = from;
        for (JournalEntry entry : cluster.journal().since(from)) {
            next = entry.sequence() + 1;
            if (entry.isByTest()) {
                progress(entry.node() + " " + entry.kind() + " " + entry.detail());
            }
        }
        return next;
    }

    private static String coordinatedBy(Broker victim, Cluster cluster) {
        List<String> groups = Stream.of(READERS, Pipeline.GROUP)
                .filter(group -> cluster.coordinatorOf(group).equals(victim))
                .toList();
        return groups.isEmpty() ? "" : ", and coordinated " + String.join(" and ", groups);
    }

    private static boolean isSettled(TopicView topic) {
        return topic.partitions().stream()
                .allMatch(partition -> partition.isr().size() == NODES
                        && partition.leader().isPresent()
                        && partition.leader().getAsInt()
                                == partition.replicas().get(0).broker());
    }

    private static Set<Integer> partitionsLedBy(Broker broker, TopicView topic) {
        return topic.partitions().stream()
                .filter(partition ->
                        partition.leader().isPresent() && partition.leader().getAsInt() == broker.id())
                .map(PartitionView::partition)
                .collect(Collectors.toSet());
    }

    private String killQuorumLeader(Cluster cluster) throws InterruptedException {
        cluster.await().topic(TOPIC).matches("has its preferred leaders and all replicas in sync", Demo::isSettled);
        QuorumNode victim = cluster.quorumLeader();
        long killNanos = System.nanoTime();
        victim.kill();
        progress(victim + " killed; it was the leader of the quorum");
        cluster.await().quorumLeader();
        Duration election = Duration.ofNanos(System.nanoTime() - killNanos);
        int acknowledged = ledger.counts().acknowledged();
        cluster.await().until("records are acknowledged", () -> ledger.counts().acknowledged() > acknowledged);
        String summary = victim + ", the leader of the quorum, was killed: " + cluster.quorumLeader()
                + " was the leader after " + DemoReport.millis(election);
        TimeUnit.MILLISECONDS.sleep(CALM.toMillis());
        victim.start();
        progress(victim + " started again");
        return summary;
    }

    /** On a slow machine, the copies may be far behind. This only fails if no further records are read. */
    private void awaitRead(Cluster cluster) {
        try {
            for (int missing = missing(); missing > 0; missing = missing()) {
                int before = missing;
                cluster.await().until("more acknowledged records or copies are read", () -> missing() < before);
            }
        } catch (ClusterStateException stuck) {
            progress("some acknowledged records cannot be read");
        }
    }

    private int missing() {
        return ledger.counts().missing() + copies.counts().missing();
    }

    private DemoReport report(Cluster cluster, List<Failover> failovers, String quorumFailover) {
        try {
            String summary = cluster.check().summary();
            return new DemoReport(ledger.counts(), copies.counts(), failovers, quorumFailover, summary, true);
        } catch (CheckFailedError e) {
            return new DemoReport(
                    ledger.counts(), copies.counts(), failovers, quorumFailover, String.valueOf(e.getMessage()), false);
        }
    }

    private void progress(String event) {
        LedgerCounts counts = ledger.counts();
        double seconds = Duration.ofNanos(System.nanoTime() - beginNanos).toMillis() / 1_000.0;
        out.println(String.format(
                Locale.ROOT,
                "%6.1f s  sent %,9d  acknowledged %,9d  read %,9d  %s",
                seconds,
                counts.sent(),
                counts.acknowledged(),
                counts.read(),
                event));
        out.flush();
    }
}
