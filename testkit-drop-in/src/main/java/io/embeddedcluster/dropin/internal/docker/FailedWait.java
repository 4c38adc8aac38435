package io.embeddedcluster.dropin.internal.docker;

import io.embeddedcluster.dropin.internal.image.ImageName;
import io.embeddedcluster.dropin.internal.served.Settings;
import java.util.List;

/** After a failed wait, Testcontainers inspects the container, and puts the error of its state into the exception. */
final class FailedWait {
    private FailedWait() {}

    /** {@return whether this thread makes that inspection} observed: in 1.19 to 2.0, each other inspection of a start comes from a further method. */
    static boolean isInspecting() {
        return StackWalker.getInstance()
                .walk(frames -> frames.dropWhile(
                                frame -> frame.getClassName().startsWith(FailedWait.class.getPackageName())
                                        || frame.getClassName().contains("dockerjava"))
                        .findFirst())
                .filter(frame -> frame.getMethodName().equals("tryStart"))
                .isPresent();
    }

    // Reference drop-in#all-served-containers: a wait strategy that waits for a log line | The testkit's server logs
    // the usual lines of a start, so the usual strategies work. If your strategy expects another line, it fails at its
    // timeout, and the failure lists the logged lines
    static String explain(ServedContainer container, Placement placement) {
        ImageName image = container.image();
        return "testkit-drop-in serves " + image + ", and cannot satisfy this wait"
                + (placement.real().isEmpty() ? ", " + Placement.NO_DOCKER : "")
                + " (expected: a wait for a port, or for one of the lines "
                + container.log().lines().toList() + ")."
                + (placement.real().isPresent()
                        ? placement.wayOut(image)
                        : " For a container in a field with @Container, -D"
                                + Settings.ignoring(List.of(ContainerFields.WAITS)) + " leaves the wait out.");
    }
}
