package io.embeddedcluster.internal.engine.process;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.util.Optional;

/**
 * The main class of the process that cleans up after the servers of a cluster. When its standard input ends, it kills the servers, even
 * paused servers, and deletes their folder. The input ends when the cluster closes, and when the JVM of the test dies.
 *
 * <p>This is the only class of the testkit in this process. It must have no lambda, because the build makes a class of each lambda.
 */
public final class CleanupMain extends Thread {

    static final String PID_FILE_ENDING = ".pid";

    /** Windows deletes no file that a dying server still has open. */
    private static final int MOST_ATTEMPTS = 100;

    private static final int ATTEMPT_PAUSE_MILLIS = 100;

    private final File folder;

    private CleanupMain(File folder) {
        this.folder = folder;
    }

    /**
     * Does all work in a shutdown hook, because Ctrl-C reaches this process too, and does not end a hook.
     *
     * @param arguments the folder of the servers
     */
    public static void main(String[] arguments) {
        Runtime.getRuntime().addShutdownHook(new CleanupMain(new File(arguments[0])));
    }

    @Override
    public void run() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException inputIsBroken) {
            // The JVM of the test is gone.
        }
        for (File file : filesIn(folder)) {
            if (file.getName().endsWith(PID_FILE_ENDING)) {
                kill(file);
            }
        }
        try {
            for (int attempt = 0; attempt < MOST_ATTEMPTS && !delete(folder); attempt++) {
                Thread.sleep(ATTEMPT_PAUSE_MILLIS);
            }
        } catch (InterruptedException e) {
            interrupt();
        }
    }

    private static void kill(File pidFile) {
        try {
            String pid = Files.readString(pidFile.toPath());
            Optional<ProcessHandle> server =
                    pid.endsWith("\n") ? ProcessHandle.of(Long.parseLong(pid.strip())) : Optional.empty();
            if (server.isPresent()) {
                server.get().destroyForcibly();
            }
        } catch (IOException serverHasEnded) {
            // The file was deleted after the end of its server.
        }
    }

    /** {@return whether the file or the folder is gone} */
    static boolean delete(File file) {
        for (File child : filesIn(file)) {
            delete(child);
        }
        return file.delete() || !file.exists();
    }

    private static File[] filesIn(File folder) {
        File[] files = folder.listFiles();
        return files == null ? new File[0] : files;
    }
}
