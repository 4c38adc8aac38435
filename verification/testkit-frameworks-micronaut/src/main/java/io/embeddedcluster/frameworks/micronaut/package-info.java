/** An application that uses Micronaut. */
@NullMarked
package io.embeddedcluster.frameworks.micronaut;

import org.jspecify.annotations.NullMarked;
