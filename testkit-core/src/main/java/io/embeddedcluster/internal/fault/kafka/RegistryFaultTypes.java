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

    // Reference schema-registry#retries-of-the-clients: up to 7.5.7, 7.6.4, 7.7.2 and 7.8.1 | none. If one request
    // fails, the record cannot be serialized or deserialized
    // Reference schema-registry#retries-of-the-clients: 7.5.8, 7.6.5, 7.7.3, 7.8.2, 7.9.0 and 7.9.1 | the statuses 408,
    // 429, 500, 502, 503 and 504
    // Reference schema-registry#retries-of-the-clients: releases after 7.5.8, 7.6.5, 7.7.3, 7.8.2 or 7.9.1 | the
    // statuses 408, 429, 500, 502, 503 and 504, and each I/O error
    // Reference schema-registry#retries-of-the-clients: If a release of the client retries, it does so three times by
    // default, within 7 s in all.
    /** Confluent's clients repeat a failed request for up to seven seconds. */
    private static final Duration BEYOND_RETRIES = Duration.ofSeconds(10);

    private static final Duration SHORT = Duration.ofMillis(500);

    // Reference schema-registry#explorations: An outage that begins at a request to the registry normally spares the
    // brokers. These outages hit both: the fault `very-long-outage`, and each outage that begins at a request to a
    // broker or while the application is idle.
    // Reference schema-registry#explorations: A Spring context that has already run a test may have cached its schemas,
    // so that it no longer asks the registry. The exploration then starts a new context for each fault that it tries.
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

    // Reference schema-registry#faults-by-name: `short-outage`, `outage`, `long-outage` | the registry refuses its
    // clients for 0.5 s, 10 s or 150 s. The brokers keep working
    // Reference schema-registry#explorations: The fault `outage` blocks the registry for only 10 s, which your code may
    // never notice. If the deserializer cannot get a schema in the middle of a batch, Kafka's consumer throws only at
    // the third failure. If the registry's client also retries, the outage can end before this failure. Only
    // `long-outage` (150 s) then shows how your code handles the error.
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

    // Reference schema-registry#faults-by-name: `outage-of-answers` | all answers of the registry are lost for 150 s.
    // The brokers keep working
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

    // Reference schema-registry#faults-by-name: `answer-503`, `answer-429` | the registry answers one request with this
    // status. If the client retries, your application notices nothing
    // Reference schema-registry#retries-of-the-clients: After the status 429, the Java serializers throw a
    // `ThrottlingQuotaExceededException` without a cause. The releases up to 7.5.5, 7.6.2 and 7.7.0 throw an
    // `InvalidConfigurationException` for 408 and 429 instead.
    private static FaultType refusal(int status, int rank, String words) {
        return FaultType.before(
                        "answer-" + status,
                        rank,
                        "{node} answered " + status + " " + words,
                        RegistryRequests::isOfRegistry)
                .decides(new Verdict.AnswerWithError(Integer.toString(status)))
                .with(LEAVES_NO_TRACE, NEEDS_NO_RECONNECT, SPARES_INPUT);
    }

    // Reference schema-registry#faults-by-name: `lose-data`, at `GET SCHEMA` | all schemas are deleted permanently, so
    // a request for an old id gets the error code 40403. Later schemas get new ids
    // Reference schema-registry#explorations: The fault `lose-data` deletes all schemas, so even a correct application
    // can fail its test. The exploration therefore reports a bug only if the application keeps asking for a deleted
    // schema, and writes and commits nothing meanwhile. A stuck consumer with `enable.auto.commit=true` keeps
    // committing, so the exploration misses this bug.
    // Reference schema-registry#explorations: After the fault `lose-data` has deleted all schemas, the exploration can
    // miss a stuck consumer that asks for its schema again without any pause. The exploration [moves the clock
    // forward](exploration.md#slower-modes) only while the application is idle, and this consumer never is. So the run
    // can end too early to show that the consumer is stuck.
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
