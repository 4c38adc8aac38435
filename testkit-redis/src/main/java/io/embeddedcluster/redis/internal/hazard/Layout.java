package io.embeddedcluster.redis.internal.hazard;

import java.util.Optional;

/**
 * The servers with which a test has started.
 *
 * @param password empty if clients need no password
 */
public record Layout(int masterCount, boolean hasReplicas, Optional<String> password) {}
