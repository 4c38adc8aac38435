/** The routes of the REST API, as functions from a request and the memory to an answer and changes. Its entry class is {@code Routes}. Threading: one thread at a time. */
@NullMarked
package io.embeddedcluster.registry.internal.api;

import org.jspecify.annotations.NullMarked;
