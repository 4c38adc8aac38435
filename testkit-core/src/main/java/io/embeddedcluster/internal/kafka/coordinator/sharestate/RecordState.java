package io.embeddedcluster.internal.kafka.coordinator.sharestate;

/** The state of a record in a share-partition. */
public enum RecordState {
    /** A member can acquire the record. */
    AVAILABLE(0),
    /** A member has the lock of the record. This state is never stored. */
    ACQUIRED(1),
    /** A member has accepted the record. */
    ACKNOWLEDGED(2),
    /** The record is on its way to the dead-letter queue. */
    ARCHIVING(3),
    /** No member has accepted the record, and no member gets it again. */
    ARCHIVED(4);

    private final byte code;

    RecordState(int code) {
        this.code = (byte) code;
    }

    /** Returns the state with this number. A record with an unknown number is available, so that it is not lost. */
    public static RecordState of(byte code) {
        return code >= 0 && code <= ARCHIVED.code ? values()[code] : AVAILABLE;
    }

    /** {@return its number in requests and records} */
    public byte code() {
        return code;
    }

    /** {@return whether the record never leaves this state} */
    public boolean isFinal() {
        return this == ACKNOWLEDGED || this == ARCHIVED;
    }
}
