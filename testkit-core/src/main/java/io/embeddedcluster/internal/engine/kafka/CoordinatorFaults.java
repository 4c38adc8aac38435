package io.embeddedcluster.internal.engine.kafka;

import io.embeddedcluster.EngineCapability;
import java.util.Optional;
import java.util.function.Predicate;

/** Lets coordinators do at once what they do after a timeout, or for another client. Threading: any thread but an event loop. */
public interface CoordinatorFaults {

    /** Expels the members with these ids, and returns whether there was such a member. */
    boolean expel(String groupId, Predicate<String> memberIds);

    /** Adds a consumer that reads nothing. Returns the function with which it leaves; empty unless the members of the group are plain consumers. */
    Optional<Runnable> addMember(String groupId);

    /** Ends the share sessions of a member at all running brokers, as a lost connection does. So its records are available again. */
    void endShareSessions(String groupId, String memberId);

    /** Lets the locks of some members of a share group time out, and returns whether there was one; needs {@link EngineCapability#SHARE_LOCKS}. */
    boolean endLocks(String groupId, Predicate<String> memberIds);

    /** Aborts a transaction, and returns whether it was open. */
    boolean timeOut(String transactionalId);

    /** Gives a transactional id to a new producer, and returns whether a producer had used it. */
    boolean fence(String transactionalId);
}
