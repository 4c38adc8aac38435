/**
 * The only types of the testkit that the class loader of a broker shares with the test. They use only the JDK. The entry is {@code Broker}.
 */
@NullMarked
package io.embeddedcluster.jms.internal.bridge;

import org.jspecify.annotations.NullMarked;
