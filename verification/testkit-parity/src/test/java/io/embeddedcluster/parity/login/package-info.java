/** Compares logins by SASL at our brokers with logins at a real broker. */
package io.embeddedcluster.parity.login;
