package io.embeddedcluster.internal.kafka.wire;

/** A response that can ask its client to pause, for example because the client is over its quota. */
public interface Throttled extends WireMessage {

    /** {@return the length of the pause in milliseconds} */
    int throttleTimeMs();

    /** Sets the length of the pause in milliseconds. Returns this message. */
    Throttled throttleTimeMs(int value);
}
