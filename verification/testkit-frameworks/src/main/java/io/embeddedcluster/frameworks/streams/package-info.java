/** An application that uses Kafka Streams. */
@NullMarked
package io.embeddedcluster.frameworks.streams;

import org.jspecify.annotations.NullMarked;
