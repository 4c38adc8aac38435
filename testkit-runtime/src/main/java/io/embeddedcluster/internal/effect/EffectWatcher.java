package io.embeddedcluster.internal.effect;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.world.Instance;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Learns of each effect, and can delay effects and their checks. Only the testkit implements this interface. Threading: any thread but an event loop. */
public interface EffectWatcher {

    /** An effect is about to happen, or has just happened. The thread of the application waits for this method. */
    void at(String list, Optional<Instance> instance, FaultType.Side side);

    /** {@return the findings of a check; the watcher can wait first, and can repeat the check} */
    List<Finding> judge(Supplier<List<Finding>> check);
}
