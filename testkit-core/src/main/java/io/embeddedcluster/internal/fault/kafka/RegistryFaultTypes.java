package io.embeddedcluster.internal.fault.kafka;

import static io.embeddedcluster.internal.catalog.FaultType.Trait.HOLDS_TEST;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.LASTS_LONG;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.LEAVES_NO_TRACE;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.LOSES_DATA;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.NEEDS_NO_RECONNECT;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.ONLY_IN_REAL_TIME;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.SPARES_INPUT;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.SUITS_COLD_CACHE;

import io.embeddedcluster.fault.Clients;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.SchemaRegistryRequest;
import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.LongFaults;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.engine.kafka.Registry;
import java.time.Duration;
import java.util.List;

/** The faults at the requests to a schema registry. Its outages replace the common outages, and spare the brokers, so a consumer still gets its records. */
record RegistryFaultTypes(KafkaEngine engine, Clients clients) {

    /** Confluent's clients repeat a failed request for up to seven seconds. */
    private static final Duration BEYOND_RETRIES = Duration.ofSeconds(10);

    private static final Duration SHORT = Duration.ofMillis(500);

    List<FaultType> all() {
        return List.of(
                outage("outage", 1, "ten seconds", BEYOND_RETRIES).with(SUITS_COLD_CACHE),
                outage("short-outage", 5, "half a second", SHORT).with(ONLY_IN_REAL_TIME),
                outage("long-outage", 5, LongFaults.words(LongFaults.OUTAGE), LongFaults.OUTAGE)
                        .with(LASTS_LONG, HOLDS_TEST, SUITS_COLD_CACHE),
                silence(),
                refusal(503, 4, "Service Unavailable"),
                refusal(429, 5, "Too Many Requests"),
                loss());
    }

    private FaultType outage(String name, int rank, String words, Duration length) {
        return FaultType.before(name, rank, "{node} was out of reach for " + words, RegistryRequests::isOfRegistry)
                .decides(new Verdict.Drop())
                .with(SPARES_INPUT)
                .does(context -> turnClientsAway(context, length));
    }

    private void turnClientsAway(FaultContext context, Duration length) {
        Fault refusal = clients.refusedBy(context.node());
        int unusedCount = clients.to(context.node()).reset();
        context.keep(List.of(refusal), length);
    }

    private FaultType silence() {
        return FaultType.before(
                        "outage-of-answers",
                        6,
                        "all answers of {node} were lost for " + LongFaults.words(LongFaults.OUTAGE),
                        RegistryRequests::isOfRegistry)
                .with(SPARES_INPUT, LASTS_LONG, HOLDS_TEST)
                .does(context ->
                        context.keep(List.of(clients.from(context.node()).blackHole()), LongFaults.OUTAGE));
    }

    private static FaultType refusal(int status, int rank, String words) {
        return FaultType.before(
                        "answer-" + status,
                        rank,
                        "{node} answered " + status + " " + words,
                        RegistryRequests::isOfRegistry)
                .decides(new Verdict.AnswerWithError(Integer.toString(status)))
                .with(LEAVES_NO_TRACE, NEEDS_NO_RECONNECT, SPARES_INPUT);
    }

    private FaultType loss() {
        return FaultType.before(
                        "lose-data",
                        3,
                        "all schemas of {node} were deleted permanently",
                        FaultType.anyOf(Registry.api(SchemaRegistryRequest.GET_SCHEMA)))
                .with(SPARES_INPUT, LOSES_DATA, SUITS_COLD_CACHE)
                .does(context ->
                        context.reportTarget(engine.registry().orElseThrow().deleteAllSchemas()));
    }
}
