package io.embeddedcluster.internal.fault.kafka;

import static io.embeddedcluster.internal.catalog.FaultType.Trait.LEAVES_NO_TRACE;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.NEEDS_NO_RECONNECT;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.SPARES_INPUT;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.SchemaRegistryRequest;
import io.embeddedcluster.fault.SchemaRegistryRequestFaults;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.engine.kafka.Registry;
import io.embeddedcluster.internal.fault.RequestChoice;
import io.embeddedcluster.internal.fault.RequestInjector;
import java.util.List;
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

    /** {@return the faults that only a registry has} */
    static List<FaultType> faultTypes() {
        return List.of(refusal(503, 4, "Service Unavailable"), refusal(429, 5, "Too Many Requests"));
    }

    private static FaultType refusal(int status, int rank, String words) {
        return FaultType.before("answer-" + status, rank, "{node} answered " + status + " " + words, ROLES::containsKey)
                .decides(new Verdict.AnswerWithError(Integer.toString(status)))
                .with(LEAVES_NO_TRACE, NEEDS_NO_RECONNECT, SPARES_INPUT);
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
