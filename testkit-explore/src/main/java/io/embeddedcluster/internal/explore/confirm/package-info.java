/** Decides whether a failure is a find, and reports the find. Start with {@code Suspect}. Threading: the thread of the exploration. */
@NullMarked
package io.embeddedcluster.internal.explore.confirm;

import org.jspecify.annotations.NullMarked;
