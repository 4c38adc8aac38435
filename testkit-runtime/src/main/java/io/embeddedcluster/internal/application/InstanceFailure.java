package io.embeddedcluster.internal.application;

import io.embeddedcluster.internal.text.Shown;
import org.jspecify.annotations.Nullable;

/** A thread or the factory of an instance has thrown an exception, or the factory or {@code close()} has not returned. */
public final class InstanceFailure extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    private final String consequence;
    private final String reason;
    private final String story;

    /** Makes a failure without a known reason. */
    InstanceFailure(String consequence) {
        this(consequence, "", consequence, null);
    }

    InstanceFailure(String consequence, String reason, @Nullable Throwable cause) {
        this(consequence, reason, consequence + ": " + reason, cause);
    }

    private InstanceFailure(String consequence, String reason, String story, @Nullable Throwable cause) {
        super(Shown.output(reason.isEmpty() ? consequence : consequence + ": " + reason), cause);
        this.consequence = firstLine(consequence);
        this.reason = firstLine(reason);
        this.story = firstLine(story);
    }

    /** @param death as in {@code thread main has died} */
    static InstanceFailure ofThread(String instance, String death, Throwable problem) {
        String consequence = instance + " has failed";
        if (problem instanceof InstanceProcess.EndedException) {
            return new InstanceFailure(consequence, String.valueOf(problem.getMessage()), problem);
        }
        String what = death + " of " + problem;
        return new InstanceFailure(consequence, "its " + what, instance + "'s " + what, problem);
    }

    private static String firstLine(String text) {
        return Shown.output(text).lines().findFirst().orElse("");
    }

    /** {@return what has happened to the instance, without the reason} */
    public String consequence() {
        return consequence;
    }

    /** {@return the first line of the reason; empty if it is not known} */
    public String reason() {
        return reason;
    }

    /** {@return the consequence and the reason, as one part of a sentence} */
    public String story() {
        return story;
    }

    /** {@return whether the whole instance is dead, because it is a process that has ended} */
    public boolean isEndOfProcess() {
        return getCause() instanceof InstanceProcess.EndedException;
    }
}
