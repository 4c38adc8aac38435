package io.embeddedcluster.internal.command;

import io.embeddedcluster.internal.report.Report;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.world.World;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** The file for the HTML report of a stand-alone program. */
public final class ReportFile {

    private final String option;
    private final Path file;

    /**
     * Checks that the file can be written.
     *
     * @param option the option or command that names the file, for messages
     * @throws IllegalArgumentException if it cannot be written; the message gives the reason
     */
    public ReportFile(String option, Path file) {
        OutputFiles.requireWritable(option, file);
        this.option = option;
        this.file = file.toAbsolutePath();
    }

    /**
     * Writes the report of a world, and replaces an earlier file.
     *
     * @param failure what went wrong; empty if nothing has failed
     * @return the absolute path of the file
     * @throws IllegalStateException if the file cannot be written
     */
    public Path write(String title, String failure, World world) {
        try (OutputStream out = Files.newOutputStream(file)) {
            new Report(title, failure, 0).write(((JoinedWorld) world).timeline(), out);
            return file;
        } catch (IOException e) {
            throw new IllegalStateException(option + ": " + file + " cannot be written: " + e, e);
        }
    }
}
