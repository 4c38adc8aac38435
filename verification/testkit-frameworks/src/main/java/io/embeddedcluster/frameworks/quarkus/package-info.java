/** The part of a Quarkus application that handles messages. */
@NullMarked
package io.embeddedcluster.frameworks.quarkus;

import org.jspecify.annotations.NullMarked;
