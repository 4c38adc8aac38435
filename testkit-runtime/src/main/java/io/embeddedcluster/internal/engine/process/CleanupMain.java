package io.embeddedcluster.internal.engine.process;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The main class of the {@link Janitor}'s process. When a JVM has ended, it ends the processes that the files of this JVM name, even paused
 * processes, and deletes the files.
 *
 * <p>This is the only class of the testkit in this process. It must have no lambda, because the build makes a class of each lambda.
 */
public final class CleanupMain extends Thread {

    /** The JVM locks this file. The lock ends with the JVM, whereas a dead process seems to live until its parent has reaped it. */
    static final String LOCK = "lock";

    /** Such a file has the id of a server, and a line feed. */
    static final String PID_FILE_ENDING = ".pid";

    /** Such a file has a command that stops a server, with one word in each line. */
    static final String STOP_FILE_ENDING = ".stop";

    /** Such a file has the entry of the environment that marks a family, and then the {@link #identity} of each known member. */
    static final String FAMILY_FILE_ENDING = ".family";

    /** Windows deletes no file that a dying server still has open. */
    private static final int MOST_ATTEMPTS = 100;

    private static final int ATTEMPT_PAUSE_MILLIS = 100;
    private static final int STOP_SECONDS = 30;

    private final File root;

    private CleanupMain(File root) {
        this.root = root;
    }

    /**
     * Does all work in a shutdown hook, because Ctrl-C can reach this process too, and does not end a hook.
     *
     * @param arguments the folder of the JVM; or else a command, which outlasts this process
     */
    public static void main(String[] arguments) throws IOException {
        if (arguments.length > 1) {
            start(List.of(arguments));
        } else {
            Runtime.getRuntime().addShutdownHook(new CleanupMain(new File(arguments[0])));
        }
    }

    private static Process start(List<String> command) throws IOException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(Redirect.DISCARD)
                .start();
    }

    @Override
    public void run() {
        try (FileChannel file = FileChannel.open(new File(root, LOCK).toPath(), StandardOpenOption.WRITE)) {
            FileLock unusedEndOfJvm = file.lock();
        } catch (IOException mayStillLive) {
            return;
        }
        for (File folder : filesIn(root)) {
            endProcesses(folder);
        }
        clean(root);
    }

    /** Ends the processes that the files of a folder name, and deletes the folder. */
    static void clean(File folder) {
        endProcesses(folder);
        try {
            for (int attempt = 0; attempt < MOST_ATTEMPTS && !delete(folder); attempt++) {
                Thread.sleep(ATTEMPT_PAUSE_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void endProcesses(File folder) {
        for (File file : filesIn(folder)) {
            try {
                if (file.getName().endsWith(PID_FILE_ENDING)) {
                    killServer(Files.readString(file.toPath()));
                } else if (file.getName().endsWith(FAMILY_FILE_ENDING)) {
                    killFamily(Files.readAllLines(file.toPath()));
                } else if (file.getName().endsWith(STOP_FILE_ENDING) && file.length() > 0) {
                    boolean unusedHasEnded =
                            start(Files.readAllLines(file.toPath())).waitFor(STOP_SECONDS, TimeUnit.SECONDS);
                }
            } catch (IOException hasEnded) {
                // The file was deleted after the end of its process.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static void killServer(String pid) {
        Optional<ProcessHandle> server =
                pid.endsWith("\n") ? ProcessHandle.of(Long.parseLong(pid.strip())) : Optional.empty();
        if (server.isPresent()) {
            server.get().destroyForcibly();
        }
    }

    /** It finds all children first, because a child loses its parent when the parent ends. */
    private static void killFamily(List<String> lines) {
        List<ProcessHandle> family = new ArrayList<>();
        for (ProcessHandle process : ProcessHandle.allProcesses().toList()) {
            if (!lines.isEmpty() && (hasVariable(process, lines.get(0)) || lines.contains(identity(process)))) {
                family.add(process);
                family.addAll(process.descendants().toList());
            }
        }
        for (ProcessHandle process : family) {
            process.destroyForcibly();
        }
    }

    /** {@return a text that no later process with the same id has} */
    static String identity(ProcessHandle process) {
        return Long.toString(process.pid())
                .concat(" ")
                .concat(process.info().startInstant().orElse(Instant.now()).toString());
    }

    /** {@return whether the environment of a process has an entry; false outside of Linux} */
    static boolean hasVariable(ProcessHandle process, String entry) {
        return entry.contains("=") && readOfLinux(process, "environ").contains(entry.concat("\0"));
    }

    /** {@return a file that describes a process; empty if the process hides it, or outside of Linux} */
    static String readOfLinux(ProcessHandle process, String name) {
        try (InputStream in = new FileInputStream(new File(new File("/proc", Long.toString(process.pid())), name))) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (IOException isHidden) {
            return "";
        }
    }

    /** {@return whether the file or the folder is gone} It follows no symbolic link, because a tablespace can lead to files of the user. */
    public static boolean delete(File file) {
        if (file.delete()) {
            return true;
        }
        for (File child : filesIn(file)) {
            delete(child);
        }
        return file.delete() || !file.exists();
    }

    private static File[] filesIn(File folder) {
        File[] files = Files.isSymbolicLink(folder.toPath()) ? null : folder.listFiles();
        return files == null ? new File[0] : files;
    }
}
