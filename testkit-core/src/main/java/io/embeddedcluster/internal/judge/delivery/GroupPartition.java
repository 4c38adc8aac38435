package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.internal.judge.operation.PartitionId;

/** A partition as one group reads it. */
record GroupPartition(String group, PartitionId partition) {}
