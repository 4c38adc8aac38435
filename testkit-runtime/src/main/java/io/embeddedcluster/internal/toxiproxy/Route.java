package io.embeddedcluster.internal.toxiproxy;

import io.embeddedcluster.fault.Toxic;

/** The connections of one proxy, to which toxics are applied. */
interface Route {

    /**
     * Checks addresses, and changes nothing.
     *
     * @return the address that {@link #open} would return, unless the port is 0
     * @throws IllegalArgumentException if an address is malformed or not allowed
     */
    String resolve(String listen, String upstream);

    /**
     * Accepts connections.
     *
     * @return the address to which clients connect
     * @throws IllegalArgumentException if an address is malformed or not allowed
     * @throws java.io.UncheckedIOException if the port cannot be opened; the message gives the reason
     */
    String open(String listen, String upstream);

    /** Ends all connections and accepts no new ones. Does nothing if this is already so. */
    void shut();

    /**
     * Applies a toxic in one direction.
     *
     * @param isUpstream whether the toxic affects data from clients, and not data to clients
     * @param toxicity the share of the connections that the toxic affects, from 0 to 1
     */
    Applied apply(boolean isUpstream, Toxic toxic, double toxicity);

    /** Removes all toxics of the route and releases its port. */
    void close();

    /** A toxic that was applied. */
    interface Applied {

        /**
         * Changes the settings of the toxic.
         *
         * @param toxic must have the same type as before
         */
        void change(Toxic toxic, double toxicity);

        /** {@return whether the toxic still has an effect; healing the faults of a cluster also removes its toxics} */
        boolean isInForce();

        /** Removes the toxic. */
        void remove();
    }
}
