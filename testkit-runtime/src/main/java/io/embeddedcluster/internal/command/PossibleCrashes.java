package io.embeddedcluster.internal.command;

import io.embeddedcluster.internal.explore.Shard;
import io.embeddedcluster.internal.explore.Summary;
import java.util.Optional;

/**
 * If a command is both the test and the application, its crash looks like the honest error of a call. So no such case is a find. But an exploration
 * that mostly consists of such cases must not pass.
 */
final class PossibleCrashes {

    /** The file for tools has this reason among its untried kinds, so {@code merge} knows such a command too. */
    static final String NO_APPLICATION = "there is no --application";

    private PossibleCrashes() {}

    /** {@return why the exploration of a command gives the status 1, unless the user has chosen what gives this status} */
    static Optional<String> complaint(Summary summary) {
        if (!summary.shard().equals(Shard.WHOLE)
                || summary.openFailureCount() <= summary.judgedCount()
                || summary.untriedKinds().stream().noneMatch(kind -> kind.contains(NO_APPLICATION))) {
            return Optional.empty();
        }
        return Optional.of(
                "Exploration of " + summary.test() + ": the command has failed without a verdict in more cases ("
                        + summary.openFailureCount() + ") than could be judged (" + summary.judgedCount()
                        + "). The application may have crashed (expected: --application, with which a crash is a find; a command that survives the error of a call; or --fail violation,deadline to accept this).");
    }
}
