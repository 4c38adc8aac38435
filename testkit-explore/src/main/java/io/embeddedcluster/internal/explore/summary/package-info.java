/** The result of one exploration: its text, its page and its file for tools. Start with {@code Summary}. */
@NullMarked
package io.embeddedcluster.internal.explore.summary;

import org.jspecify.annotations.NullMarked;
