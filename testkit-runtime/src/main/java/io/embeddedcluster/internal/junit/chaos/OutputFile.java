package io.embeddedcluster.internal.junit.chaos;

import io.embeddedcluster.internal.text.Shown;
import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.FileReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** The file that gets the output of a chaos test instead of the console. Threading: any thread can print. */
final class OutputFile implements AutoCloseable {

    private final Path path;
    private final OutputStream file;
    private Runnable giveConsoleBack = () -> {};
    private boolean isOpen = true;

    /** Creates an empty file. An interrupt of a thread that prints does not close it. */
    OutputFile(Path path) throws IOException {
        this.path = path;
        this.file = new FileOutputStream(path.toFile());
    }

    Path path() {
        return path;
    }

    /** Leads both standard streams into this file, until it is closed. */
    synchronized void takeConsole() {
        PrintStream out = System.out;
        PrintStream err = System.err;
        System.setOut(insteadOf(out));
        System.setErr(insteadOf(err));
        giveConsoleBack = () -> {
            System.setOut(out);
            System.setErr(err);
        };
    }

    /** A logger can keep this stream for ever, so the stream passes later output on. */
    private PrintStream insteadOf(PrintStream console) {
        return new PrintStream(new OutputStream() {
            @Override
            public void write(int value) {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                if (!tryToWrite(bytes, offset, length)) {
                    console.write(bytes, offset, length);
                }
            }
        });
    }

    /** {@return whether the file has taken the text} */
    boolean add(String text) {
        byte[] bytes = text.getBytes(Charset.defaultCharset());
        return tryToWrite(bytes, 0, bytes.length);
    }

    private synchronized boolean tryToWrite(byte[] bytes, int offset, int length) {
        try {
            if (isOpen) {
                file.write(bytes, offset, length);
            }
            return isOpen;
        } catch (IOException unwritable) {
            return false;
        }
    }

    /** Writes the closed file again, as {@link Shown#output} has its lines. */
    void hideSecrets() throws IOException {
        Path shown = path.resolveSibling(path.getFileName() + ".unfinished");
        try (BufferedReader in = new BufferedReader(new FileReader(path.toFile(), Charset.defaultCharset()));
                PrintWriter out = new PrintWriter(shown.toFile(), Charset.defaultCharset())) {
            in.lines().map(Shown::output).forEach(out::println);
        }
        Files.move(shown, path, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Prints the closed file, and deletes it. */
    void moveToConsole() throws IOException {
        Files.copy(path, System.out);
        System.out.flush();
        Files.delete(path);
    }

    @Override
    public synchronized void close() throws IOException {
        isOpen = false;
        giveConsoleBack.run();
        file.close();
    }
}
