package io.embeddedcluster.internal.judge.operation;

/**
 * A member of a group.
 *
 * @param id the member id; empty if the member has none yet
 * @param isStatic whether the request names a {@code group.instance.id}
 */
public record Member(String group, String id, boolean isStatic) {}
