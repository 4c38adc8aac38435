/**
 * Logs clients in by SASL or by a certificate: the users, the mechanisms, and the state of a client's login.
 *
 * <p>Entry class: {@link io.embeddedcluster.internal.kafka.login.ClientLogin}. Threading: the broker's event loop, except for the users.
 */
@NullMarked
package io.embeddedcluster.internal.kafka.login;

import org.jspecify.annotations.NullMarked;
