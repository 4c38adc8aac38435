package io.embeddedcluster.internal.kafka.quota;

import org.jspecify.annotations.Nullable;

/**
 * Charges one request to the quotas of its client, and finds the throttle time of the response. If the client exceeds several quotas, the
 * longest time counts.
 *
 * <p>Threading: the broker's event loop. {@link #NONE} never changes, so all brokers share it.
 */
public final class RequestMeter {

    // Reference kafka#quotas: Client quotas do not throttle the replication, or your test's calls on the `Cluster`
    // object.
    /** The meter of other brokers, and of all clients of a cluster without quotas. */
    public static final RequestMeter NONE = new RequestMeter(null, "", "");

    // Reference kafka#security-and-quotas: For the quota `request_percentage`, our brokers count each request as 0.1
    // ms. So one percent allows 100 requests a second, however fast your machine is.
    /**
     * Each request counts as 0.1 ms of one thread, which is 0.01 percent of a second. The real time of a handler would depend on the
     * machine and on the JIT compiler, and is zero in a simulation.
     */
    private static final double PERCENT_PER_REQUEST = 0.01;

    private final @Nullable QuotaAccounts accounts;
    private final String user;
    private final String clientId;
    private boolean isRequestCounted;
    private int throttleMillis;

    RequestMeter(@Nullable QuotaAccounts accounts, String user, String clientId) {
        this.accounts = accounts;
        this.user = user;
        this.clientId = clientId;
    }

    /** {@return how long the client must wait after the response} */
    public int throttleMillis() {
        return throttleMillis;
    }

    /** Counts the time of the request. Further calls do nothing. */
    public void countRequest() {
        QuotaAccount account = isRequestCounted ? null : account(QuotaType.REQUEST_PERCENTAGE);
        if (account != null) {
            isRequestCounted = true;
            charge(account, PERCENT_PER_REQUEST);
        }
    }

    /** Counts a Produce request of this size. */
    public void countProduced(int bytes) {
        charge(account(QuotaType.PRODUCER_BYTE_RATE), bytes);
    }

    // Reference kafka#quotas: If a batch has more bytes than a consumer's quota allows in one burst, the consumer never
    // gets this batch.
    /** {@return the limit for the records in a Fetch response; a larger response would always be throttled} */
    public int maxFetchBytes() {
        QuotaAccount account = account(QuotaType.CONSUMER_BYTE_RATE);
        return account == null ? Integer.MAX_VALUE : (int) account.burst();
    }

    /** Returns whether the client may get a Fetch response of this size. Counts the bytes only if it may (KIP-219). */
    public boolean admitsFetch(int bytes) {
        countRequest();
        QuotaAccount account = account(QuotaType.CONSUMER_BYTE_RATE);
        charge(account, bytes);
        if (account != null && throttleMillis > 0) {
            account.add(-bytes);
        }
        return throttleMillis == 0;
    }

    // Reference kafka#security-and-quotas: If a client adds partitions or creates a topic automatically, the quota
    // `controller_mutation_rate` is enforced by the broker that receives the request, and not by the controller.
    /**
     * Returns whether the client may create or delete the partitions of one topic. Counts them only if it may.
     *
     * @param mayRefuse whether the version of the request knows THROTTLING_QUOTA_EXCEEDED. Then the client is refused and throttled while
     *     it is in debt. Otherwise it is always served, and is throttled as soon as it gets into debt (KIP-599)
     */
    public boolean admitsMutation(int partitionCount, boolean mayRefuse) {
        QuotaAccount account = account(QuotaType.CONTROLLER_MUTATION_RATE);
        if (account == null || !mayRefuse) {
            charge(account, partitionCount);
            return true;
        }
        int debtMillis = addUnlessInDebt(account, partitionCount);
        throttleMillis = Math.max(throttleMillis, debtMillis);
        return debtMillis == 0;
    }

    /** As above, for a topic that the broker creates because the client has asked for its metadata. The response is not throttled. */
    public boolean admitsAutomaticCreation(int partitionCount) {
        QuotaAccount account = account(QuotaType.CONTROLLER_MUTATION_RATE);
        return account == null || addUnlessInDebt(account, partitionCount) == 0;
    }

    private int addUnlessInDebt(QuotaAccount account, int partitionCount) {
        int debtMillis = account.throttleMillis(user, clientId);
        if (debtMillis == 0) {
            account.add(partitionCount);
        }
        return debtMillis;
    }

    private void charge(@Nullable QuotaAccount account, double amount) {
        if (account != null) {
            account.add(amount);
            throttleMillis = Math.max(throttleMillis, account.throttleMillis(user, clientId));
        }
    }

    private @Nullable QuotaAccount account(QuotaType type) {
        return accounts == null ? null : accounts.find(type, user, clientId);
    }
}
