/** Runs each broker behind a node of the testkit. {@link JmsEngine} is the entry. Threading: as each class says. */
@NullMarked
package io.embeddedcluster.jms.internal.engine;

import org.jspecify.annotations.NullMarked;
