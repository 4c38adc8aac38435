package io.embeddedcluster.redis.internal.check;

/** A write that a server has acknowledged and lost. The public {@code LostWrite} explains the components. */
public record LossStory(String node, String command, String key, long offset, LossKind cause, String story) {
    @Override
    public String toString() {
        return story;
    }
}
