/** An application that uses Reactor Kafka. */
@NullMarked
package io.embeddedcluster.frameworks.reactor;

import org.jspecify.annotations.NullMarked;
