/** The stand-alone program for JMS brokers. {@link Main} is the entry. Threading: the main thread. */
@NullMarked
package io.embeddedcluster.jms.internal.launcher;

import org.jspecify.annotations.NullMarked;
