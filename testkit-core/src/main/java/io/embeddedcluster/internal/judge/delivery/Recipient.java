package io.embeddedcluster.internal.judge.delivery;

import java.util.Optional;

/** A group or a single consumer that reads one partition, and so may have had the effects of its records. */
interface Recipient {
    /** {@return the name, such as {@code group shipping}} */
    String name();

    /** {@return whether a broker has sent it the record at this offset before this time} */
    boolean hasGot(long offset, long beforeMicros);

    /** {@return how far a record has come that has had no effect} */
    Reason progress(InputRecord record, Commits commits);

    /** {@return why it has got a record twice before the second of two effects; empty if it has not} */
    Optional<Reason> repetition(InputRecord record, long firstMicros, long secondMicros, Commits commits);
}
