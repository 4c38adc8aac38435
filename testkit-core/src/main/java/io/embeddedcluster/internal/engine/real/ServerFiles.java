package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.engine.process.ChildProcesses;
import io.embeddedcluster.internal.engine.real.ServerConfigs.Server;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** Writes the files that the server processes of one cluster read, and builds the commands that start them. */
final class ServerFiles {

    private static final String LOG4J_2 = """
            appender.out.type = Console
            appender.out.name = out
            appender.out.layout.type = PatternLayout
            appender.out.layout.pattern = %d{HH:mm:ss.SSS} %-5p %c{1} %m%n
            rootLogger.level = info
            rootLogger.appenderRef.out.ref = out
            """;

    /** For Kafka 3.9. */
    private static final String LOG4J_1 = """
            log4j.rootLogger = INFO, out
            log4j.appender.out = org.apache.log4j.ConsoleAppender
            log4j.appender.out.layout = org.apache.log4j.PatternLayout
            log4j.appender.out.layout.ConversionPattern = %d{HH:mm:ss.SSS} %-5p %c{1} %m%n
            """;

    private final ChildProcesses children;
    /** The words of the command that all servers share. */
    private final List<String> java;

    /**
     * Writes the files that all servers share.
     *
     * @throws UncheckedIOException if a file cannot be written
     */
    ServerFiles(ChildProcesses children, KafkaCode code) {
        this.children = children;
        Path folder = children.folder();
        try {
            java = new ArrayList<>(code.java(folder));
            java.addAll(List.of(
                    "-Xmx512m",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-Dfile.encoding=UTF-8",
                    "-Dlog4j2.configurationFile=" + write("log4j2.properties", LOG4J_2),
                    "-Dlog4j.configuration=" + write("log4j.properties", LOG4J_1),
                    "-cp",
                    children.classes() + File.pathSeparator + code.classPath(folder),
                    KafkaMain.class.getName()));
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /** {@return the URL of the file} */
    private String write(String name, String text) throws IOException {
        return Files.writeString(children.folder().resolve(name), text).toUri().toASCIIString();
    }

    /**
     * Writes the configs of a server, and returns the command that starts it.
     *
     * @param format the cluster id and the features; empty if the server uses ZooKeeper
     * @throws UncheckedIOException if the file cannot be written
     */
    List<String> command(Server server, Map<String, String> configs, List<String> format) {
        List<String> command = new ArrayList<>(java);
        command.add(children.pidFile(server.name()).toString());
        command.add(writeConfigs(children.folder(), server, configs).toString());
        command.addAll(format);
        return command;
    }

    /**
     * Writes the file that a server reads at each start.
     *
     * @throws UncheckedIOException if the file cannot be written
     */
    static Path writeConfigs(Path folder, Server server, Map<String, String> configs) {
        Path file = folder.resolve(server.name() + ".properties");
        Properties properties = new Properties();
        properties.putAll(configs);
        try (OutputStream out = Files.newOutputStream(file)) {
            properties.store(out, null); // escapes the backslashes of Windows, and letters outside of ASCII
        } catch (IOException e) {
            throw unwritable(e);
        }
        return file;
    }

    private static UncheckedIOException unwritable(IOException problem) {
        return new UncheckedIOException("cannot write the files of the servers: " + problem.getMessage(), problem);
    }
}
