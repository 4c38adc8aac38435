package io.embeddedcluster.benchmark;

import io.embeddedcluster.benchmark.growth.Scenario;
import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.row.Figure;
import io.embeddedcluster.benchmark.row.Row;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;

/**
 * Measures each row with each peer. The peers take turns, so that a busy machine slows all of them down equally. The README of this module
 * gets the medians if all rows and peers are measured. Otherwise they are printed.
 *
 * <p>System properties, all optional: {@code benchmark.rows} and {@code benchmark.peers} contain names, separated by commas.
 * {@code benchmark.scenarios} names {@linkplain Scenario scenarios} of the table of growth.
 * {@code benchmark.rounds} is at least 1, and by default {@link Table#roundCount()}.
 * {@code benchmark.classes} is a class path that comes before the testkit's jar.
 * {@code benchmark.tables} selects whole {@linkplain Table tables}, which the README gets if no other property is set.
 */
public final class Benchmark {

    private static final String TABLES = "benchmark.tables";
    private static final String ROWS = "benchmark.rows";
    private static final String PEERS = "benchmark.peers";
    private static final String SCENARIOS = "benchmark.scenarios";

    /** If a peer has spent this time on a row, it gets no further round. A slow row already repeats its work within one JVM. */
    private static final Duration ENOUGH = Duration.ofSeconds(12);

    /** The time between the starts of two JVMs that then mostly wait. */
    private static final Duration STAGGER = Duration.ofSeconds(8);

    private final FreshJvm jvm;
    private final UserTests userTests;
    private final Table table;
    private final Results results = new Results();
    private final Map<Cell, Duration> spent = new ConcurrentHashMap<>();

    private Benchmark(FreshJvm jvm, UserTests userTests, Table table) {
        this.jvm = jvm;
        this.userTests = userTests;
        this.table = table;
    }

    /** Runs the benchmark. The argument is the directory of this module. */
    public static void main(String[] arguments) throws Exception {
        try {
            run(Path.of(arguments[0]));
        } catch (IllegalArgumentException wrong) {
            System.err.println(wrong.getMessage());
            System.exit(2);
        }
    }

    private static void run(Path module) throws Exception {
        List<Row> rows = selected(ROWS, Row.values());
        List<Peer> peers = selected(PEERS, Peer.values());
        List<Table> tables =
                System.getProperty(SCENARIOS) == null ? selected(TABLES, Table.values()) : List.of(Table.GROWTH);
        FreshJvm jvm = new FreshJvm(module.resolve("peers/target"), classes());
        UserTests userTests = new UserTests(module.toAbsolutePath(), newerClasses());
        for (Table table : tables) {
            if (table == Table.GROWTH) {
                measureGrowth(module, jvm);
                continue;
            }
            Benchmark benchmark = new Benchmark(jvm, userTests, table);
            for (int round = 0; round < rounds(table); round++) {
                benchmark.measureRound(rows, peers);
            }
            if (areTablesWhole()) {
                new Readme(module).write(table, benchmark.results);
            } else if (!benchmark.results.lines().isEmpty()) {
                System.out.println(MarkdownTable.of(benchmark.results));
            }
        }
    }

    /** A choice of rows or peers leaves this table out, because it has neither. */
    private static void measureGrowth(Path module, FreshJvm jvm) throws IOException, InterruptedException {
        if (areTablesWhole()) {
            new Readme(module).write(Table.GROWTH, GrowthTable.measure(jvm, List.of(Scenario.values())));
        } else if (System.getProperty(ROWS) == null && System.getProperty(PEERS) == null) {
            System.out.println(GrowthTable.measure(jvm, selected(SCENARIOS, Scenario.values())));
        }
    }

    private void measureRound(List<Row> rows, List<Peer> peers) throws Exception {
        for (Row row : rows) {
            measure(row, peers.stream().filter(peer -> isDue(row, peer)).toList());
            Collections.rotate(peers, 1); // no peer is always the first
        }
    }

    private boolean isDue(Row row, Peer peer) {
        Duration before = spent.get(new Cell(row, peer));
        return Table.of(row, peer) == table
                && row.isFor(peer)
                && (before == null || (!row.isSteady() && (table.needsManyJvms() || before.compareTo(ENOUGH) < 0)));
    }

    private void measure(Row row, List<Peer> peers) throws Exception {
        List<FutureTask<?>> running = new ArrayList<>();
        for (Peer peer : peers) {
            FutureTask<?> task = new FutureTask<>(() -> {
                measure(row, peer);
                return null;
            });
            running.add(task);
            if (row.mostlyWaits()) {
                new Thread(task).start();
                Thread.sleep(STAGGER.toMillis());
            } else {
                task.run();
            }
        }
        for (FutureTask<?> task : running) {
            task.get();
        }
    }

    private void measure(Row row, Peer peer) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        try {
            for (Figure figure : row.isUserTest() ? userTests.measure(row, peer) : jvm.measure(row, peer)) {
                results.add(row, peer, figure);
                System.err.println(row + ", " + peer + ": " + figure.title() + ": " + figure.value() + " "
                        + figure.unit().symbol());
            }
        } catch (IllegalStateException problem) {
            System.err.println(row + ", " + peer + ": " + problem.getMessage());
        }
        spent.merge(new Cell(row, peer), Duration.ofNanos(System.nanoTime() - begin), Duration::plus);
    }

    /** {@return whether each selected table has all its rows, peers and rounds, so that it can be published} */
    private static boolean areTablesWhole() {
        return System.getProperties().stringPropertyNames().stream()
                .noneMatch(name -> name.startsWith("benchmark.") && !name.equals(TABLES));
    }

    private static <T> List<T> selected(String property, T[] all) {
        String names = System.getProperty(property, "");
        if (names.isEmpty()) {
            return new ArrayList<>(Arrays.asList(all));
        }
        List<T> selected = new ArrayList<>();
        for (String name : names.split(",", -1)) {
            selected.add(Arrays.stream(all)
                    .filter(each -> each.toString().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(
                            property + " has " + name + ", but there are only " + Arrays.toString(all))));
        }
        return selected;
    }

    private static int rounds(Table table) {
        String rounds = System.getProperty("benchmark.rounds", Integer.toString(table.roundCount()));
        if (!rounds.matches("[1-9]\\d{0,3}")) {
            throw new IllegalArgumentException("benchmark.rounds is " + rounds + ", but has to be 1 to 9999");
        }
        return Integer.parseInt(rounds);
    }

    /** The classes of this program, after the classes that are newer than the jar of the testkit. */
    private static String classes() {
        String program = System.getProperty("java.class.path");
        String newer = newerClasses();
        return newer.isEmpty() ? program : newer + File.pathSeparator + program;
    }

    private static String newerClasses() {
        return System.getProperty("benchmark.classes", "");
    }

    private record Cell(Row row, Peer peer) {}
}
