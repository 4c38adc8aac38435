package io.embeddedcluster;

import io.embeddedcluster.fault.ClusterNode;

/** A handle to one broker. Only the testkit implements this interface. */
public interface Broker extends ClusterNode {}
