package io.embeddedcluster.internal.delivery;

import io.embeddedcluster.internal.operation.PartitionId;

/** A partition as one group reads it. */
record GroupPartition(String group, PartitionId partition) {}
