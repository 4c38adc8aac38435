/** The programs that tests run inside containers. {@code Shell} starts them. Threading: one thread for each call. */
@NullMarked
package io.embeddedcluster.dropin.internal.command;

import org.jspecify.annotations.NullMarked;
