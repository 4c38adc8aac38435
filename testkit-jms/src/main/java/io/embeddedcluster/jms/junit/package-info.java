/** The JUnit 5 extension for JMS brokers. {@link EmbeddedJms} is the entry. Threading: as JUnit runs the tests. */
@NullMarked
package io.embeddedcluster.jms.junit;

import org.jspecify.annotations.NullMarked;
