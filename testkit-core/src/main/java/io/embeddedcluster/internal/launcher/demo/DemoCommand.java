package io.embeddedcluster.internal.launcher.demo;

import io.embeddedcluster.internal.command.ReportFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command that runs the demonstration. */
@Command(
        name = "demo",
        description =
                "Kills leaders while clients send and read records, and then checks each record. Exits with 0 if the cluster has kept all its promises.")
public final class DemoCommand implements Callable<Integer> {

    @Option(
            names = "--kills",
            paramLabel = "<n>",
            defaultValue = "5",
            description = "How many brokers to kill, one after another; 5 by default.")
    private int kills;

    @Option(names = "--chaos", description = "Inject all kinds of faults instead, which the seed selects.")
    private boolean isChaos;

    @Option(
            names = "--explore",
            description =
                    "Let the testkit find the bug of a small application instead, and then try the corrected application.")
    private boolean isExploring;

    @Option(
            names = "--seconds",
            paramLabel = "<n>",
            defaultValue = "20",
            description =
                    "How long the faults of --chaos last, or how long --explore tries the corrected application; 20 by default.")
    private int seconds;

    @Option(
            names = "--seed",
            paramLabel = "<n>",
            defaultValue = "0",
            description = "Seed of all random choices; 0 for a random seed.")
    private long seed;

    @Option(
            names = "--report",
            paramLabel = "<file>",
            description = "Record what the clients do, and write a picture of the run to this HTML file.")
    private @Nullable Path reportFile;

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        if (spec == null) {
            throw new IllegalStateException("picocli has not initialized this command");
        }
        if (kills < 1 || kills > Demo.MAX_KILLS) {
            throw new ParameterException(
                    spec.commandLine(), "--kills: " + kills + " (expected: 1 to " + Demo.MAX_KILLS + ")");
        }
        if (seconds < 1) {
            throw new ParameterException(spec.commandLine(), "--seconds: " + seconds + " (expected: at least 1)");
        }
        if (isExploring) {
            if (Stream.of("--chaos", "--kills", "--report")
                    .anyMatch(spec.commandLine().getParseResult()::hasMatchedOption)) {
                throw new ParameterException(
                        spec.commandLine(),
                        "--explore with --chaos, --kills or --report (expected: only --seconds and --seed)");
            }
            // The consumer of a killed instance logs errors with stack traces, which would hide the find.
            System.setProperty("org.slf4j.simpleLogger.log.org.apache.kafka", "off");
            return new ExploreDemo(
                                    Duration.ofSeconds(seconds),
                                    seed,
                                    spec.commandLine().getOut())
                            .run()
                    ? 0
                    : 1;
        }
        Optional<Duration> storm = isChaos ? Optional.of(Duration.ofSeconds(seconds)) : Optional.empty();
        Optional<ReportFile> page = Optional.ofNullable(reportFile).map(file -> new ReportFile("--report", file));
        DemoReport report =
                new Demo(kills, storm, seed, page, spec.commandLine().getOut()).run();
        report.lines().forEach(spec.commandLine().getOut()::println);
        spec.commandLine().getOut().flush();
        return report.held() ? 0 : 1;
    }
}
