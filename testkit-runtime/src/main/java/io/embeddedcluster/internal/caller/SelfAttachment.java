package io.embeddedcluster.internal.caller;

import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.process.Janitor;
import io.embeddedcluster.internal.jvm.ChildJvm;
import io.embeddedcluster.internal.jvm.LoadedAgent;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Loads the agent into this JVM, which explores without workers or stalls a thread. Here the agent only shows calls, and leaves the clock as it is. A JVM may not
 * attach to itself, so a child process does it.
 *
 * <p>Threading: any thread.
 */
public final class SelfAttachment {
    private static final String WITHOUT_ATTACH = "-XX:+DisableAttachMechanism";
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private Optional<String> refusal = Optional.empty();

    /** Attaches nothing yet. */
    public SelfAttachment() {}

    /**
     * Returns the agent, which stays until the JVM ends. Only the first call tries to load it.
     *
     * @throws IOException if the JVM refuses the agent; the message can follow the word "because"
     */
    public synchronized LoadedAgent agent() throws IOException {
        if (refusal.isEmpty() && LoadedAgent.find().isEmpty()) {
            try {
                load();
            } catch (IOException problem) {
                refusal = Optional.of(String.valueOf(problem.getMessage()));
            }
        }
        LoadedAgent agent = LoadedAgent.find()
                .orElseThrow(() -> new IOException(refusal.orElse("the JVM has not loaded the agent")));
        if (!agent.fit().againstAgent().isEmpty()) {
            throw new IOException(agent.fit().againstAgent());
        }
        return agent;
    }

    /** {@return whether {@link #agent} succeeds} */
    public boolean isPossible() {
        try {
            LoadedAgent unusedAgent = agent();
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    private static void load() throws IOException {
        // Such a JVM would take the signal of the child for the order to print its threads, or to end.
        if (ManagementFactory.getRuntimeMXBean().getInputArguments().contains(WITHOUT_ATTACH)) {
            throw new IOException("the JVM has the option " + WITHOUT_ATTACH);
        }
        Path folder = Janitor.newFolder("agent-");
        Path agent = ChildJvm.agentIn(folder);
        // The hooks in the JDK find only classes of the boot class path.
        Path starter = ChildJvm.jarOfManifest(
                folder.resolve("starter.jar"),
                Map.of(
                        "Agent-Class",
                        LoadedAgent.PACKAGE + "Agent",
                        "Boot-Class-Path",
                        agent.getFileName().toString(),
                        "Can-Retransform-Classes",
                        "true"));
        Path output = folder.resolve("output.txt");
        Process child = ChildJvm.builder(List.of(
                        "-XX:+IgnoreUnrecognizedVMOptions",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        agent.toString(),
                        LoadedAgent.PACKAGE + "Attacher",
                        Long.toString(ProcessHandle.current().pid()),
                        starter.toAbsolutePath().toString()))
                .redirectOutput(output.toFile())
                .start();
        if (!Polling.awaitAny("the agent is attached", LIMIT, child.onExit())) {
            child.destroyForcibly();
            throw new IOException("the JVM has not taken the agent within " + DurationText.of(LIMIT));
        }
        if (child.exitValue() != 0) {
            String text = new String(Files.readAllBytes(output), Charset.defaultCharset());
            throw new IOException("the JVM has refused the agent ("
                    + text.strip().lines().findFirst().orElse("") + ")");
        }
    }
}
