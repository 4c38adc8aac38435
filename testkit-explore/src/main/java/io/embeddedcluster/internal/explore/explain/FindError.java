package io.embeddedcluster.internal.explore.explain;

import io.embeddedcluster.internal.explore.run.FailureText;
import io.embeddedcluster.internal.text.Shown;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.stream.Stream;

/** The failure of a test that has a find. Its cause is the failure of the run, which the console shows only if it says more than the find. */
public final class FindError extends AssertionError {

    private static final long serialVersionUID = 1L;

    FindError(String find, Throwable cause) {
        super(Shown.text(find), Shown.failure(cause));
    }

    /** {@return a failure with the parts that the console shows} */
    public AssertionError printed() {
        Throwable cause = getCause();
        AssertionError printed = new AssertionError(getMessage(), cause == null || isQuoted(cause) ? null : cause);
        printed.setStackTrace(getStackTrace());
        Stream.of(getSuppressed()).forEach(printed::addSuppressed);
        return printed;
    }

    private boolean isQuoted(Throwable cause) {
        return cause.getCause() == null
                && cause.getSuppressed().length == 0
                && String.valueOf(getMessage())
                        .contains(FailureText.words(cause).replaceAll("\\s+", " "));
    }

    @Override
    public void printStackTrace(PrintStream stream) {
        printed().printStackTrace(stream);
    }

    @Override
    public void printStackTrace(PrintWriter writer) {
        printed().printStackTrace(writer);
    }

    /** Tools print this line, and the name of an internal class would say nothing to a user. */
    @Override
    @SuppressWarnings("OverrideThrowableToString")
    public String toString() {
        return printed().toString();
    }
}
