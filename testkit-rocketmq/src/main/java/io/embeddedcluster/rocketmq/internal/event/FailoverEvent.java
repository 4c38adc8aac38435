package io.embeddedcluster.rocketmq.internal.event;

import io.embeddedcluster.internal.observer.ClusterEvent;

/** Something that a broker has done as a replica of its group. */
public sealed interface FailoverEvent extends ClusterEvent {

    /**
     * The broker has become the master. The group has lost each message of an earlier epoch that is not in this broker's log.
     *
     * @param isUnclean whether the controller has chosen it without the sync set: because of {@code enableElectUncleanMaster}, or because
     *     disks were wiped
     */
    record BecameMaster(String group, int epoch, long endOffset, boolean isUnclean) implements FailoverEvent {}

    /**
     * The master has stopped waiting for its slaves, with success, for the write that ends at this log offset.
     *
     * @param copyCount how many replicas have the write, with the master
     * @param isPromised whether the write must survive kills and splits: the settings make the master wait for slaves, and each broker
     *     that the controller may elect has the write. A slave confirms before it flushes, so this promises nothing about power losses
     */
    record Acknowledged(String group, int epoch, long endOffset, int copyCount, boolean isPromised)
            implements FailoverEvent {}
}
