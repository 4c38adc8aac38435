package io.embeddedcluster.internal.journal;

import io.embeddedcluster.internal.text.Shown;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes lines to the user's SLF4J, in the user's version. The testkit does not bring SLF4J; without it, as without a provider, the lines
 * are dropped. Each {@code {}} in a line stands for an argument, and a further last argument can be an exception.
 *
 * <p>Threading: any thread.
 */
public final class Log {

    private static final boolean HAS_SLF4J = hasSlf4j();

    private final @Nullable Logger logger;

    private Log(String name) {
        logger = HAS_SLF4J ? LoggerFactory.getLogger(name) : null;
    }

    private static boolean hasSlf4j() {
        try {
            Class.forName("org.slf4j.LoggerFactory");
            return true;
        } catch (ClassNotFoundException missing) {
            return false;
        }
    }

    /** {@return the log with the name of this class} */
    public static Log of(Class<?> writer) {
        return new Log(writer.getName());
    }

    /** {@return the log with this name} */
    public static Log named(String name) {
        return new Log(name);
    }

    public void error(String line, @Nullable Object... arguments) {
        if (logger != null) {
            logger.error(line, shown(arguments));
        }
    }

    public void warn(String line, @Nullable Object... arguments) {
        if (logger != null) {
            logger.warn(line, shown(arguments));
        }
    }

    public void info(String line, @Nullable Object... arguments) {
        if (logger != null) {
            logger.info(line, shown(arguments));
        }
    }

    public void debug(String line, @Nullable Object... arguments) {
        if (logger != null && logger.isDebugEnabled()) {
            logger.debug(line, shown(arguments));
        }
    }

    public void trace(String line, @Nullable Object... arguments) {
        if (logger != null && logger.isTraceEnabled()) {
            logger.trace(line, shown(arguments));
        }
    }

    private static Object[] shown(@Nullable Object... arguments) {
        return Arrays.stream(arguments)
                .map(each -> each instanceof Throwable failure ? failure : Shown.text(String.valueOf(each)))
                .toArray();
    }

    public boolean isDebugEnabled() {
        return logger != null && logger.isDebugEnabled();
    }

    public boolean isTraceEnabled() {
        return logger != null && logger.isTraceEnabled();
    }
}
