/**
 * Sends random requests to our brokers and to real ones, and compares all answers field by field.
 *
 * <p>Start at {@link io.embeddedcluster.parity.fuzz.KafkaFuzzParityTest}. A {@link io.embeddedcluster.parity.fuzz.Story} generates requests
 * from a seed, field by field, with the schemas of the real client. The {@link io.embeddedcluster.parity.fuzz.FuzzedApi} of each API
 * generates the values. In requests and answers, an {@link io.embeddedcluster.parity.fuzz.Alias} replaces each value that a server has
 * chosen itself.
 */
package io.embeddedcluster.parity.fuzz;
