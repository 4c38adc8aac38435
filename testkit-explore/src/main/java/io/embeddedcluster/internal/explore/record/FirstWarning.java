package io.embeddedcluster.internal.explore.record;

import io.embeddedcluster.internal.text.Shown;
import java.io.PrintStream;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the line of the application's log that most likely names a bug: the first warning or error of the project's own classes after a fault. If they
 * have none, it takes the first error of a library, or else its first warning.
 *
 * <p>Threading: any thread.
 */
public final class FirstWarning implements AutoCloseable {

    private static final int MOST_WARNINGS = 200;
    private static final int MOST_CHARS = 200;
    private static final Pattern COLOR = Pattern.compile("\u001B\\[[\\d;]*m");
    private static final Pattern LEVEL =
            Pattern.compile("\\b(TRACE|DEBUG|INFO|WARN|WARNING|ERROR|SEVERE|FATAL)\\b|^Exception in thread(?= )");

    /** The usual layouts have one of these signs between the name of the logger and the message. */
    private static final Pattern BEFORE_MESSAGE = Pattern.compile("^: |^.*? (:|--?) ");

    private static final Pattern EXCEPTION =
            Pattern.compile("(Caused by: )?([\\w$]+\\.)+([\\w$]*(Exception|Error)(: .*)?)");
    private static final Pattern LOGGER = Pattern.compile(
            "(java|jdk|sun)\\..*|.*((?i:slf4j|log4j|logback|tinylog|logging|logmanager)|\\.log\\.|Logger|LogContext).*");

    private static final Pattern ECHO_OF_KILL = Pattern.compile("InstanceKilledError|InterruptedException");

    /** The best source comes first. */
    private enum Source {
        PROJECT,
        ERROR_OF_LIBRARY,
        WARNING_OF_LIBRARY
    }

    private final Predicate<String> isOfProject;

    private Runnable removal = () -> {};
    private int warningCount;
    private @Nullable Source source;
    private String line = "";
    private String exception = "";

    /** The thread that can still print the exception of the line. */
    private @Nullable Thread printer;

    private FirstWarning(Predicate<String> isOfProject) {
        this.isOfProject = isOfProject;
    }

    /**
     * Begins to read the console, if it is a {@link ConsoleTap}.
     *
     * @param isOfProject tests the name of a class
     */
    public static FirstWarning begin(Predicate<String> isOfProject, BooleanSupplier hasHadFault) {
        FirstWarning warning = new FirstWarning(isOfProject);
        warning.removal = ConsoleTap.read(printed -> {
            if (hasHadFault.getAsBoolean()) {
                warning.read(COLOR.matcher(printed).replaceAll(""));
            }
        });
        return warning;
    }

    private synchronized void read(String printed) {
        Matcher thrown = EXCEPTION.matcher(printed);
        Matcher level = LEVEL.matcher(printed);
        if (thrown.matches()) {
            exception = Thread.currentThread().equals(printer) ? thrown.group(3) : exception;
        } else if (!printed.startsWith("\t") && level.find()) {
            printer = null;
            if (!level.group().matches("TRACE|DEBUG|INFO")
                    && source != Source.PROJECT
                    && warningCount++ < MOST_WARNINGS) {
                offer(Optional.ofNullable(level.group(1)), printed.substring(level.end()));
            }
        }
    }

    /** @param level empty if an exception has ended a thread */
    private void offer(Optional<String> level, String rest) {
        String caller = caller();
        Source found = level.isEmpty() || isOfProject.test(caller)
                ? Source.PROJECT
                : level.get().startsWith("WARN") ? Source.WARNING_OF_LIBRARY : Source.ERROR_OF_LIBRARY;
        if ((found == Source.PROJECT || !caller.startsWith("io.embeddedcluster."))
                && (source == null || found.compareTo(source) < 0)) {
            source = found;
            printer = Thread.currentThread();
            exception = "";
            String name = caller.replaceAll(".*\\.|\\$.*", "");
            line = level.map(word -> word + (name.isEmpty() ? "" : " " + name) + ": "
                            + BEFORE_MESSAGE.matcher(rest).replaceFirst("").strip())
                    .orElse("Exception in thread" + rest);
        }
    }

    /** {@return the class that has called the logger; empty if the logger prints on a thread of its own} */
    private String caller() {
        return StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                        .dropWhile(name -> !name.equals(PrintStream.class.getName()))
                        .filter(name -> !name.equals(ConsoleTap.class.getName())
                                && (!LOGGER.matcher(name).matches() || isOfProject.test(name)))
                        .findFirst())
                .orElse("");
    }

    /**
     * Returns the level, the class, the message, and the first cause of the exception; empty without such a line.
     *
     * @param wasKilled whether a fault has killed the application. Its libraries then complain of the testkit's kill, which production would not log
     */
    public synchronized Optional<String> text(boolean wasKilled) {
        return Optional.of(cut(line) + (exception.isEmpty() ? "" : " (" + cut(exception) + ")"))
                .filter(text -> source != null
                        && (!wasKilled
                                || (source == Source.PROJECT
                                        && !ECHO_OF_KILL.matcher(text).find())));
    }

    private static String cut(String printed) {
        String text = Shown.output(printed);
        return text.length() > MOST_CHARS ? text.substring(0, MOST_CHARS) + "…" : text;
    }

    @Override
    public void close() {
        removal.run();
    }
}
