package io.embeddedcluster.published.third.redis;

import java.util.function.Consumer;

/** Takes jobs from a queue in Redis. */
interface Worker {

    /**
     * Takes the next job, and works on it. Waits up to a second for a job.
     *
     * @return whether there was a job
     */
    boolean workOnce(Consumer<String> work);
}
