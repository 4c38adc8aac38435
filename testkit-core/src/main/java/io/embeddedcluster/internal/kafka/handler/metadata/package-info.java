/**
 * Requests about the cluster: ApiVersions, Metadata, DescribeCluster, DescribeTopicPartitions, DescribeQuorum, UpdateFeatures and UnregisterBroker.
 *
 * <p>Each API key has one handler. Almost all answer at once from the broker's metadata image. Entry class: {@link
 * io.embeddedcluster.internal.kafka.handler.metadata.MetadataHandlers}. Threading: the broker's event loop.
 */
@NullMarked
package io.embeddedcluster.internal.kafka.handler.metadata;

import org.jspecify.annotations.NullMarked;
