/** Loads the library of a real broker apart from the user's classes, and starts, stops and kills its brokers. The entry is {@code Brokers}. */
@NullMarked
package io.embeddedcluster.jms.internal.library;

import org.jspecify.annotations.NullMarked;
