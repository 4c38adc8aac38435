/**
 * The cluster as an OAuth server: it issues the tokens with which clients log in to the brokers, and lets Kafka's Java client fetch them.
 *
 * <p>Entry class: {@link io.embeddedcluster.internal.oauth.TokenIssuer}. Threading: any thread.
 */
@NullMarked
package io.embeddedcluster.internal.oauth;

import org.jspecify.annotations.NullMarked;
