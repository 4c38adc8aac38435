package io.embeddedcluster.benchmark.peer;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Apicurio's registry in a child process, with its schemas in memory. It is a program, and no library. */
final class ApicurioProcess extends ServerProcesses {

    private static final String PROGRAM = "apicurio/apicurio-registry-app-2.3.1.Final-runner.jar";

    private ApicurioProcess() throws IOException {}

    static Servers start() throws Exception {
        ApicurioProcess server = new ApicurioProcess();
        int port = freePort();
        Path log = server.directory.resolve("output");
        server.launch(
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "-Dquarkus.http.host=127.0.0.1",
                                "-Dquarkus.http.port=" + port,
                                "-jar",
                                Path.of(System.getProperty(Peer.FOLDER), PROGRAM)
                                        .toString())
                        .directory(server.directory.toFile()),
                log);
        server.await(() -> Files.readString(log, StandardCharsets.ISO_8859_1).contains("Listening on:"));
        server.ports.add(port);
        return server;
    }

    @Override
    public String registryUrl() {
        return "http://" + addresses() + "/apis/ccompat/v6";
    }
}
