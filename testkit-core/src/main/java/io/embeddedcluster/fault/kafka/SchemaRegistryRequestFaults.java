package io.embeddedcluster.fault.kafka;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.RequestFaults;

/** Selects requests of clients to a schema registry, and disturbs them. Threading: as {@link Faults}. */
public interface SchemaRegistryRequestFaults extends RequestFaults<SchemaRegistryRequestFaults> {

    /**
     * Selects only requests with this subject in their path.
     *
     * @throws IllegalArgumentException if requests of this kind never name a subject
     */
    SchemaRegistryRequestFaults subject(String subject);

    /**
     * Answers with an error, and does not serve the request.
     *
     * @param errorCode an HTTP status from 400 to 599, or a code of five digits that begins with such a status, as 50001 does
     */
    Fault answer(int errorCode);
}
