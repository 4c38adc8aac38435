package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.SchemaRegistryRequest;
import io.embeddedcluster.fault.kafka.SchemaRegistryRequestFaults;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.engine.kafka.Registry;
import io.embeddedcluster.internal.fault.RequestChoice;
import io.embeddedcluster.internal.fault.RequestInjector;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Injects faults into requests to a schema registry. Immutable. Threading: any thread but an event loop. */
final class RegistryRequests extends RequestInjector<SchemaRegistryRequestFaults>
        implements SchemaRegistryRequestFaults {

    private static final String SUBJECT = "subject";

    private static final Map<String, RequestRole> ROLES = Stream.of(SchemaRegistryRequest.values())
            .collect(Collectors.toUnmodifiableMap(Registry::api, request -> switch (request) {
                case REGISTER, DELETE_SCHEMA, SET_CONFIG -> RequestRole.WRITES;
                default -> RequestRole.READS;
            }));

    private final SchemaRegistryRequest request;

    RegistryRequests(SchemaRegistryRequest request, RequestChoice choice) {
        super(choice);
        this.request = request;
    }

    /** {@return what a request does; empty if it is no request to a registry} */
    static Optional<RequestRole> role(String api) {
        return Optional.ofNullable(ROLES.get(api));
    }

    static boolean isOfRegistry(String api) {
        return ROLES.containsKey(api);
    }

    @Override
    protected SchemaRegistryRequestFaults with(RequestChoice other) {
        return new RegistryRequests(request, other);
    }

    @Override
    public SchemaRegistryRequestFaults subject(String subject) {
        if (request == SchemaRegistryRequest.GET_SCHEMA || request == SchemaRegistryRequest.GET_ASSOCIATIONS) {
            throw new IllegalArgumentException(
                    "requests of " + request + " do not name a subject (expected: no choice by subject)");
        }
        return with(
                choice().about(SUBJECT, subject, asked -> asked.named(SUBJECT).contains(subject)));
    }

    @Override
    public Fault answer(int errorCode) {
        String digits = Integer.toString(errorCode);
        if (!digits.matches("[45]\\d\\d(\\d\\d)?")) {
            throw new IllegalArgumentException(
                    "errorCode: " + errorCode + " (expected: 400 to 599, or 40000 to 59999)");
        }
        return answerWithError(digits);
    }
}
