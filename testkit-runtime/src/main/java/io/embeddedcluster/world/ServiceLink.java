package io.embeddedcluster.world;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultTarget;
import io.embeddedcluster.fault.LinkFaults;

/**
 * A link in front of a service, made by {@link World#link(String, String)}. Its own methods disturb both directions.
 *
 * <p>If one end closes its half of a connection, the link closes the whole connection. Only the testkit implements this interface.
 * Threading: any thread.
 */
public interface ServiceLink extends LinkFaults, FaultTarget {

    /** {@return the address to which the application connects, as {@code host:port}} */
    String address();

    /** {@return the direction from the application to the service} */
    LinkFaults requests();

    /** {@return the direction from the service to the application} */
    LinkFaults responses();

    /** Refuses new connections. Open connections go on. */
    Fault refuse();

    /** Resets all open connections, and refuses new connections until the fault is closed. */
    Fault outage();

    /**
     * From now on, refuses new connections while the service does not listen, as TCP does without a link. By default, the link accepts such a connection
     * and closes it.
     *
     * <p>After the service has bound its port, the link can refuse for 50 ms more, or until the next call of
     * {@link #address()}. The service must bind its port with the socket option {@code SO_REUSEADDR}.
     *
     * @throws UnsupportedOperationException on Windows and macOS, or if the service is on another machine or has a port below 1024
     */
    void refuseWhileServiceIsDown();
}
