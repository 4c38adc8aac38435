package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.util.Optional;

/**
 * Says whether each message of a topic or queue has had its effect in a list.
 *
 * @param failure empty if the list is complete, or if the check cannot compare the two
 */
public record Coverage(boolean isComplete, Optional<CheckFailedError> failure) {

    /** Compares a list with a topic or queue. */
    public static Coverage of(JoinedWorld world, String list, String source) {
        try {
            return new Coverage(world.effects(list).check().atLeastOnce(source).isValid(), Optional.empty());
        } catch (CheckFailedError failure) {
            return new Coverage(false, Optional.of(failure));
        } catch (IllegalArgumentException | IllegalStateException | UnsupportedOperationException unrelated) {
            return new Coverage(false, Optional.empty());
        }
    }
}
