/** Compares TLS, certificates and wrong protocols on our brokers with Apache Kafka. */
package io.embeddedcluster.parity.tls;
