package io.embeddedcluster.toy;

import io.embeddedcluster.internal.observer.ClusterEvent;

/** A node is about to confirm to a client that a value is stored. */
record ToyPut(String entry) implements ClusterEvent {}
