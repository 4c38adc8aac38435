package io.embeddedcluster.internal.kafka.quota;

/** How much of a resource some clients have used recently. All times are cluster time, and each limit is an amount per second. */
sealed interface Usage permits RateWindow, TokenBucket {

    /** Adds an amount. A negative amount takes back what was just added. */
    void add(double amount, double limit, long nowMillis);

    /** {@return how long the clients must wait until they are within the limit again; 0 if they are within it} */
    long excessMillis(double limit, long nowMillis);
}
