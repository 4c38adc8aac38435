package io.embeddedcluster.parity.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.parity.fixture.IsolatedClasses;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Kafka's unmodified command-line tools, from the published jars of Kafka 4.4. Most tools run in this JVM one after another, because a
 * separate process would cost a second for each call. They have their own class loader.
 */
final class KafkaTools implements AutoCloseable {

    private final String bootstrapServers;
    private final URLClassLoader classes;
    private final BiFunction<String, String[], Integer> tool;

    @SuppressWarnings("unchecked")
    KafkaTools(String bootstrapServers) throws IOException, ReflectiveOperationException {
        this.bootstrapServers = bootstrapServers;
        this.classes = IsolatedClasses.load(Stream.of(KafkaProcess.classPath().split(File.pathSeparator, -1))
                .map(Path::of)
                .toArray(Path[]::new));
        this.tool = (BiFunction<String, String[], Integer>)
                classes.loadClass(KafkaTool.class.getName()).getConstructor().newInstance();
    }

    /**
     * Runs a tool with {@code --bootstrap-server}. The tool must succeed.
     *
     * @param arguments more arguments, separated by spaces
     * @return the output
     */
    String run(String mainClass, String arguments) {
        return run(mainClass, arguments, "");
    }

    /** Runs a tool that also reads this input. */
    String run(String mainClass, String arguments, String input) {
        return runAsTold(mainClass, ("--bootstrap-server " + bootstrapServers + " " + arguments).strip(), input);
    }

    /** Runs a tool that has a different option for the addresses of the brokers. */
    String runAsTold(String mainClass, String arguments) {
        return runAsTold(mainClass, arguments, "");
    }

    private String runAsTold(String mainClass, String arguments, String input) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = System.out;
        PrintStream err = System.err;
        InputStream in = System.in;
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        int status;
        try (PrintStream both = new PrintStream(printed, true, StandardCharsets.UTF_8)) {
            System.setOut(both);
            System.setErr(both);
            System.setIn(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)));
            Thread.currentThread().setContextClassLoader(classes);
            status = tool.apply(mainClass, arguments.split(" "));
        } finally {
            Thread.currentThread().setContextClassLoader(context);
            System.setIn(in);
            System.setErr(err);
            System.setOut(out);
        }
        String output = printed.toString(StandardCharsets.UTF_8);
        assertThat(status).as("%s %s:\n%s", mainClass, arguments, output).isZero();
        return output;
    }

    /** Starts a tool that needs a separate process, and writes its output to the file. */
    Process start(Path output, String mainClass, String arguments) throws IOException {
        return KafkaProcess.start(output, mainClass, "--bootstrap-server " + bootstrapServers + " " + arguments);
    }

    @Override
    public void close() throws IOException {
        classes.close();
    }
}
