package io.embeddedcluster.internal.launcher.demo;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.PartitionView;
import io.embeddedcluster.QuorumNode;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.TopicView;
import io.embeddedcluster.Traffic;
import io.embeddedcluster.TrafficBuilder;
import io.embeddedcluster.TrafficReport;
import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultSchedule;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.command.ReportFile;
import io.embeddedcluster.internal.launcher.demo.DemoReport.Failover;
import io.embeddedcluster.world.ClusterStateException;
import io.embeddedcluster.world.World;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The demonstration. It starts three brokers and three quorum nodes. A consumer reads one traffic, and a pipeline copies a second
 * traffic in transactions. Meanwhile, the demonstration kills and restarts brokers in turn, and finally kills the leader of
 * the quorum.
 */
final class Demo {

    static final int MAX_KILLS = 1_000;

    private static final String TOPIC = "demo";
    private static final String COPIES = "demo-copies";
    private static final int PARTITIONS = 6;
    private static final int NODES = 3;

    /** The time without a fault before each kill, and the time before the killed broker is started again. */
    private static final Duration CALM = Duration.ofMillis(300);

    /** The time between two looks at the journal. */
    private static final Duration JOURNAL_POLL = Duration.ofMillis(20);

    /** The maximum time in which the pipeline must end. */
    private static final Duration END_TIMEOUT = Duration.ofSeconds(60);

    private static final int MAX_RATE = 2_000;

    /** A long run sends more slowly, so that each traffic has about this many records. */
    private static final int PLANNED_RECORDS = 200_000;

    private final int kills;
    private final Optional<Duration> storm;
    private final long seed;
    private final Optional<ReportFile> page;
    private final PrintWriter out;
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
        Pipeline pipeline = new Pipeline(TOPIC, COPIES, cluster.clientProperties());
        Future<?> copying = threads.submit(pipeline);
        cluster.await().group(Pipeline.GROUP).isStable();
        try (Traffic records = traffic(cluster).start();
                Traffic copies = traffic(cluster).readFrom(cluster, COPIES).start()) {
            progress("a consumer reads the records, and a pipeline copies them");
            List<Failover> failovers = new ArrayList<>();
            String end;
            if (storm.isPresent()) {
                end = injectFaults(cluster, storm.get());
            } else {
                for (int kill = 0; kill < kills; kill++) {
                    failovers.add(killLeader(cluster, cluster.broker(kill % NODES + 1), records));
                }
                end = killQuorumLeader(cluster, records);
            }
            TrafficReport ofRecords = records.stop();
            TrafficReport ofCopies = copies.stop();
            pipeline.stop();
            copying.get(END_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return report(cluster, ofRecords, ofCopies, failovers, end);
        } finally {
            pipeline.stop();
        }
    }

    private TrafficBuilder traffic(Cluster cluster) {
        long seconds = storm.map(Duration::toSeconds).orElse((long) kills);
        return cluster.traffic(TOPIC).recordsPerSecond(Math.clamp(PLANNED_RECORDS / seconds, 1, MAX_RATE));
    }

    private Failover killLeader(Cluster cluster, Broker victim, Traffic traffic) throws InterruptedException {
        cluster.await().topic(TOPIC).matches("has its preferred leaders and all replicas in sync", Demo::isSettled);
        TimeUnit.MILLISECONDS.sleep(CALM.toMillis());
        Set<Integer> led = partitionsLedBy(victim, cluster.topic(TOPIC));
        String coordinated =
                cluster.coordinatorOf(Pipeline.GROUP).equals(victim) ? ", and coordinated the pipeline" : "";
        long killNanos = System.nanoTime();
        victim.kill();
        progress(victim + " killed; it led partitions " + led + coordinated);
        traffic.awaitProgress();
        Duration untilProgress = Duration.ofNanos(System.nanoTime() - killNanos);
        progress("these partitions accept records again: " + traffic);
        TimeUnit.MILLISECONDS.sleep(CALM.toMillis());
        victim.start();
        progress(victim + " started again");
        return new Failover(victim.name(), untilProgress);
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

    private String killQuorumLeader(Cluster cluster, Traffic traffic) throws InterruptedException {
        cluster.await().topic(TOPIC).matches("has its preferred leaders and all replicas in sync", Demo::isSettled);
        QuorumNode victim = cluster.quorumLeader();
        long killNanos = System.nanoTime();
        victim.kill();
        progress(victim + " killed; it was the leader of the quorum");
        cluster.await().quorumLeader();
        Duration election = Duration.ofNanos(System.nanoTime() - killNanos);
        traffic.awaitProgress();
        String summary = victim + ", the leader of the quorum, was killed: " + cluster.quorumLeader()
                + " was the leader after " + DemoReport.millis(election);
        TimeUnit.MILLISECONDS.sleep(CALM.toMillis());
        victim.start();
        progress(victim + " started again");
        return summary;
    }

    private static DemoReport report(
            Cluster cluster, TrafficReport records, TrafficReport copies, List<Failover> failovers, String end) {
        try {
            records.check().nothingLost().nothingDoubled().inOrderPerKey();
            copies.check().nothingLost().nothingDoubled().inOrderPerKey();
            return new DemoReport(
                    records, copies, failovers, end, cluster.check().summary(), true);
        } catch (CheckFailedError e) {
            return new DemoReport(records, copies, failovers, end, String.valueOf(e.getMessage()), false);
        }
    }

    private void progress(String event) {
        double seconds = Duration.ofNanos(System.nanoTime() - beginNanos).toMillis() / 1_000.0;
        out.println(String.format(Locale.ROOT, "%6.1f s  %s", seconds, event));
        out.flush();
    }
}
