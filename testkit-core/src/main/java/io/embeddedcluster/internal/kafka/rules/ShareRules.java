package io.embeddedcluster.internal.kafka.rules;

/**
 * The decisions of leaders and share coordinators on which Kafka's guarantees for share groups depend. Each has its own method, so that a
 * simulation can break it.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-932%3A+Queues+for+Kafka KIP-932
 */
public class ShareRules {

    /** {@return whether a member may acknowledge a record that is acquired} */
    public boolean mayAcknowledge(boolean hasLock) {
        return hasLock;
    }

    /** {@return when a lock ends} */
    public long lockEndMillis(long nowMillis, long durationMillis) {
        return nowMillis + durationMillis;
    }

    /** {@return the delivery count of a record that a member acquires} */
    public int nextDeliveryCount(int before) {
        return before + 1;
    }

    /** {@return whether a record that comes back is archived instead of delivered again} */
    public boolean isExhausted(int deliveryCount, int limit) {
        return deliveryCount >= limit;
    }

    /** {@return whether the start offset moves over the first record} */
    public boolean mayPass(boolean isFinal, boolean isAcquired) {
        return isFinal;
    }

    /** {@return whether an acknowledgement succeeds; the next leader knows only stored acknowledgements} */
    public boolean isAcknowledged(boolean isStored) {
        return isStored;
    }

    /** {@return whether a new leader takes over the stored states of records} */
    public boolean restoresRecords() {
        return true;
    }

    /** {@return whether the share coordinator refuses a leader, because a newer leader has read the state} */
    public boolean isFenced(int leaderEpoch, int newestLeaderEpoch) {
        return leaderEpoch < newestLeaderEpoch;
    }

    /** {@return whether a snapshot has the states of records from earlier updates} */
    public boolean snapshotsEarlierUpdates() {
        return true;
    }
}
