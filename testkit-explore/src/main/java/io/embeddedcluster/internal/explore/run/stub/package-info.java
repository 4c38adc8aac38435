/**
 * Finds the HTTP stubs of an unchanged test in a worker, and leads the connections of the application through links. Start with {@code StubLinks}.
 */
@NullMarked
package io.embeddedcluster.internal.explore.run.stub;

import org.jspecify.annotations.NullMarked;
