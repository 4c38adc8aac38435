/**
 * The link in front of an HTTP stub: its moments, its faults, and the answers that a real service would give again. Start with {@code HttpStub}.
 *
 * <p>Threading: the event loop of the link, unless a class says otherwise.
 */
@NullMarked
package io.embeddedcluster.internal.http;

import org.jspecify.annotations.NullMarked;
