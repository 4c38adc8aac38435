package io.embeddedcluster.rocketmq.internal.wire;

/** The language and the version that the sender of a frame names. */
public record Software(String language, int version) {
    /** RocketMQ 5.5.0. */
    public static final Software OURS = new Software("JAVA", 513);
}
