package io.embeddedcluster.internal.engine.kafka;

import java.util.Optional;
import java.util.function.Predicate;

/** Lets coordinators do at once what they do after a timeout, or for another client. Threading: any thread but an event loop. */
public interface CoordinatorFaults {

    /** Expels the members with these ids, and returns whether there was such a member. */
    boolean expel(String groupId, Predicate<String> memberIds);

    /** Adds a consumer that reads nothing. Returns the function with which it leaves; empty unless the members of the group are plain consumers. */
    Optional<Runnable> addMember(String groupId);

    /** Aborts a transaction, and returns whether it was open. */
    boolean timeOut(String transactionalId);

    /** Gives a transactional id to a new producer, and returns whether a producer had used it. */
    boolean fence(String transactionalId);
}
