/**
 * Runs the integration tests that Apache Kafka publishes on embedded brokers. {@link io.embeddedcluster.apache.ApacheTests} is the program.
 * The packages {@code org.apache.kafka} have the classes that start the brokers, under the names that these tests use.
 */
package io.embeddedcluster.apache;
