/** A Spring Boot service that uses Kafka, Redis and a database. */
@NullMarked
package io.embeddedcluster.examples.shipping;

import org.jspecify.annotations.NullMarked;
