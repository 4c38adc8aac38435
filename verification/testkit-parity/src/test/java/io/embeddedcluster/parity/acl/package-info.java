/** Compares the authorizer of our brokers with the standard authorizer of a real broker. */
package io.embeddedcluster.parity.acl;
