package io.embeddedcluster.benchmark;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.row.Figure;
import io.embeddedcluster.benchmark.row.Java;
import io.embeddedcluster.benchmark.row.Row;
import io.embeddedcluster.benchmark.row.Unit;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Measures a JUnit test of the folder {@code applications} in a new JVM, with today's testkit or with the {@link Release}. */
final class UserTests {

    private static final Duration LIMIT = Duration.ofMinutes(20);
    private static final String FIRST_RECORD = "first record after ms: ";

    /** Parts of the names of the long faults, of the pairs, and of a fault that only the release has by default. */
    private static final String ALL_BUT_SHORT = "long,outage-of-,pause-,server-late,very-,then,read-only";

    /** Parts of the names of most short faults, and of the moments of reads and starts. A small plan remains. */
    private static final String MOSTLY_SHORT =
            "lose-,close-,end-session,kill-,late-,restart-,expel,add-,refuse,pause-,then,read-only,outbox,SELECT,IDLE,LOGIN,JOIN,METADATA";

    private final Path module;
    private final String newerClasses;

    /**
     * Finds the tests.
     *
     * @param module the absolute path of this module
     * @param newerClasses a class path that comes before the jars of today's testkit; can be empty
     */
    UserTests(Path module, String newerClasses) {
        this.module = module;
        this.newerClasses = newerClasses;
    }

    /**
     * Runs the test of a row, and returns its figures.
     *
     * @throws IllegalStateException if the test fails, takes too long, or leaves a case untried
     */
    List<Figure> measure(Row row, Peer peer) throws IOException, InterruptedException {
        return switch (row) {
            case EXPLORE_SERVICE ->
                run(peer, "plain", "--select-class=com.example.invoicing.InvoiceServiceTest")
                        .exploration("a service");
            case EXPLORE_SPRING -> {
                Run run = run(peer, "spring", "--select-class=com.example.payments.PaymentListenerTest");
                List<Figure> figures = new ArrayList<>(run.exploration("a Spring test with a database"));
                figures.add(new Figure(
                        "lines that this green test prints",
                        Unit.COUNT,
                        run.output().size()));
                yield figures;
            }
            case EXPLORE_OUTBOX -> outbox(peer);
            case FIRST_RECORD_JUNIT ->
                List.of(run(peer, "plain", "--select-class=com.example.invoicing.FirstRecordTest")
                        .firstRecord());
            case EMBEDDED_KAFKA_SUITE ->
                List.of(new Figure(
                        "ten test classes with @EmbeddedKafka",
                        Unit.SECONDS,
                        (double) run(peer, "embedded-kafka", "--select-package=com.example.mails")
                                        .time()
                                        .toMillis()
                                / 1000));
            case FIND_KAFKA -> firstFind("PackerTest", "Kafka");
            case FIND_RABBITMQ -> firstFind("ForwarderTest", "RabbitMQ");
            case FIND_REDIS -> firstFind("PickerTest", "Redis");
            case FIND_JMS -> firstFind("BillerTest", "ActiveMQ Classic");
            case FIND_POSTGRES -> firstFind("ClerkTest", "PostgreSQL");
            default -> throw new IllegalArgumentException(row + " is no JUnit test");
        };
    }

    private List<Figure> firstFind(String test, String system) throws IOException, InterruptedException {
        if (!newerClasses.isEmpty()) {
            throw new IllegalStateException("benchmark.classes does not reach the builds of a first bug");
        }
        Path application = module.resolve("applications").resolve("bugs");
        return new FirstFind(application, jars(application.resolve("target"))).measure(test, system);
    }

    private static List<String> jars(Path target) throws IOException {
        return List.of(Files.readString(target.resolve("class-path.txt")).split(File.pathSeparator, -1));
    }

    private List<Figure> outbox(Peer peer) throws IOException, InterruptedException {
        Run run = exploreOutbox(peer, ALL_BUT_SHORT, Duration.ofMinutes(1));
        int caseCount = run.file().triedCaseCount();
        return List.of(
                new Figure("short cases of an outbox service in the default minute", Unit.COUNT, caseCount),
                new Figure(
                        "processor time per short case",
                        Unit.MILLIS,
                        (double) run.processorTimeOfCases().toMillis() / caseCount),
                new Figure(
                        "the ordinary test and this exploration",
                        Unit.SECONDS,
                        (double) run.time().toMillis() / 1000),
                longFault(peer));
    }

    /** No setting chooses only the long faults, so this figure is the difference of two whole plans. */
    private Figure longFault(Peer peer) throws IOException, InterruptedException {
        Run with = exploreOutbox(peer, MOSTLY_SHORT, LIMIT);
        Run without = exploreOutbox(peer, MOSTLY_SHORT + "," + ALL_BUT_SHORT, LIMIT);
        Duration time = with.processorTimeOfCases().minus(without.processorTimeOfCases());
        int caseCount = with.file().triedCaseCount() - without.file().triedCaseCount();
        return new Figure("processor time per long fault", Unit.MILLIS, (double) time.toMillis() / caseCount);
    }

    private Run exploreOutbox(Peer peer, String except, Duration time) throws IOException, InterruptedException {
        return run(
                peer,
                "outbox",
                "--select-class=com.example.outbox.OutboxTest",
                "-Dembeddedcluster.explore=true",
                "-Dembeddedcluster.explore.seconds=" + time.toSeconds(),
                "-Dembeddedcluster.explore.except=" + except);
    }

    private Run run(Peer peer, String application, String selector, String... options)
            throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder(
                Java.PROGRAM,
                "-Dio.embeddedcluster.internal.explore.plan=true",
                "-cp",
                classPath(peer, application),
                "org.junit.platform.console.ConsoleLauncher",
                "execute",
                "--disable-banner",
                "--details=none",
                "--fail-if-no-tests",
                selector);
        command.command().addAll(1, List.of(options));
        try (WorkFolder folder = WorkFolder.create();
                ProcessorTime processor = new ProcessorTime(() -> folder.hasPrinted("Exploring "))) {
            Path target = Files.createDirectory(folder.path().resolve("target"));
            long begin = System.nanoTime();
            List<String> output = folder.run(command.directory(folder.path().toFile()), LIMIT);
            Duration time = Duration.ofNanos(System.nanoTime() - begin);
            return new Run(time, processor.sum(), processor.sinceMark(), output, ExplorationFile.readAll(target));
        }
    }

    private String classPath(Peer peer, String application) throws IOException, InterruptedException {
        Path target = module.resolve("applications").resolve(application).resolve("target");
        List<String> jars = jars(target);
        List<String> all = new ArrayList<>(List.of(
                target.resolve("classes").toString(),
                target.resolve("test-classes").toString()));
        if (peer == Peer.TESTKIT && !newerClasses.isEmpty()) {
            for (String entry : newerClasses.split(File.pathSeparator, -1)) {
                all.add(Path.of(entry).toAbsolutePath().toString());
            }
        }
        all.addAll(peer == Peer.RELEASE ? Release.build(module).replaceTestkitIn(jars) : jars);
        all.removeIf(entry ->
                peer == Peer.SPRING && Path.of(entry).getFileName().toString().startsWith("testkit-"));
        return String.join(File.pathSeparator, all);
    }

    private record Run(
            Duration time,
            Duration processorTime,
            Duration processorTimeOfCases,
            List<String> output,
            List<ExplorationFile> files) {

        ExplorationFile file() {
            if (files.size() != 1) {
                throw new IllegalStateException("files of explorations: " + files.size() + " (expected: 1)");
            }
            return files.get(0);
        }

        List<Figure> exploration(String subject) {
            double millis = (double) time.toMillis();
            int caseCount = file().completedCaseCount();
            return List.of(
                    new Figure("all cases of " + subject, Unit.SECONDS, millis / 1000),
                    new Figure("number of cases of " + subject, Unit.COUNT, caseCount),
                    new Figure("time per case of " + subject, Unit.MILLIS, millis / caseCount),
                    new Figure("processor time of " + subject, Unit.SECONDS, (double) processorTime.toMillis() / 1000));
        }

        Figure firstRecord() {
            String millis = output.stream()
                    .filter(line -> line.startsWith(FIRST_RECORD))
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("no line begins with '" + FIRST_RECORD + "'"))
                    .substring(FIRST_RECORD.length());
            return new Figure(
                    "JVM start to first consumed record of a plain test", Unit.MILLIS, Long.parseLong(millis));
        }
    }
}
