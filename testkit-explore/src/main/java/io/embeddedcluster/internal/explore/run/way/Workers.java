package io.embeddedcluster.internal.explore.run.way;

import io.embeddedcluster.internal.explore.run.Runner;
import java.util.List;
import java.util.Optional;

/** The JVMs in which the cases of one exploration run. Threading: the thread of the exploration. */
public interface Workers {

    /** {@return why the test must not run in a worker, if this is known without a run} */
    Optional<String> obstacle();

    /** {@return how many workers the user has asked for, or the machine carries} */
    int count();

    /** {@return whether the user has set their number} */
    boolean isCountGiven();

    /** {@return whether the user lets them skip idle time} */
    boolean maySkipTime();

    /** {@return a runner that gives each open run a worker, and prefers the worker whose run has ended last} */
    Runner runner(boolean skipsTime);

    /** Lets later cases share an application context, unless the settings forbid it. */
    void keepContexts();

    /**
     * Gives each further run a new worker, or ends this.
     *
     * @param reason as a part of a sentence; empty lets the runs share workers again
     */
    void useEachOnce(Optional<String> reason);

    /** {@return sentences that say why a worker could not skip time, keep a context or serve several runs} */
    List<String> remarks();

    /** {@return what the runs so far have changed in databases, and the workers could not undo} */
    List<String> unrestored();

    /** {@return whether a run in the JVM of the test would have other servers, would lack the links of stubs, or would meet the temporary files or the static fields of the ordinary test} */
    boolean differFromOwnJvm();

    /** Ends all workers, so that they keep no port and no file. The next run gets a new worker. */
    void discard();

    /** Lets later explorations use the workers. No run must be open. */
    void keep();
}
