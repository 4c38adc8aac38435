package io.embeddedcluster.internal.kafka.handler.clients;

import static io.embeddedcluster.internal.kafka.acl.Operation.ALTER_CONFIGS;

import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.quota.QuotaChange;
import io.embeddedcluster.internal.kafka.quota.QuotaEntity;
import io.embeddedcluster.internal.kafka.quota.QuotaStore;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.AlterClientQuotasRequest;
import io.embeddedcluster.internal.kafka.wire.message.AlterClientQuotasRequest.EntryData;
import io.embeddedcluster.internal.kafka.wire.message.AlterClientQuotasRequest.OpData;
import io.embeddedcluster.internal.kafka.wire.message.AlterClientQuotasResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

// Reference kafka#security-and-quotas: Our brokers answer INVALID_REQUEST if you set a quota for an IP address, or a
// quota that is NaN or infinite.
/**
 * Sets and removes the quotas of users and client ids. If one change of an entry is invalid, no change of this entry is made.
 *
 * <p>Served versions: 0–1 (Apache Kafka 4.4: 0–1).
 *
 * <p>Not modelled: quotas of IP addresses, which are refused.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-546%3A+Add+Client+Quota+APIs+to+the+Admin+Client KIP-546
 */
public final class AlterClientQuotasHandler
        extends RequestHandler<AlterClientQuotasRequest, AlterClientQuotasResponse> {

    private final QuotaStore quotas;

    AlterClientQuotasHandler(QuotaStore quotas) {
        super(ApiKey.ALTER_CLIENT_QUOTAS, AlterClientQuotasRequest.TYPE);
        this.quotas = quotas;
    }

    @Override
    protected ErrorCode authorize(Request<AlterClientQuotasRequest, AlterClientQuotasResponse> request) {
        return request.rights().checkCluster(ALTER_CONFIGS);
    }

    @Override
    public void handle(Request<AlterClientQuotasRequest, AlterClientQuotasResponse> request) {
        Map<Map<String, Optional<String>>, ApiError> results = new LinkedHashMap<>();
        List<QuotaChange> changes = new ArrayList<>();
        for (EntryData entry : request.body().entries()) {
            Map<String, Optional<String>> names = names(entry);
            try {
                // observed: 4.4 makes the changes of the first entry, although it answers with an error
                require(!results.containsKey(names), "the request names this entity twice");
                changes.addAll(changes(entity(names), entry.ops()));
                results.put(names, ApiError.NONE);
            } catch (IllegalArgumentException e) {
                results.put(names, new ApiError(ErrorCode.INVALID_REQUEST, e.getMessage()));
            }
        }
        if (request.body().validateOnly() || changes.isEmpty()) {
            request.respond(response(results, ApiError.NONE));
        } else {
            quotas.alter(changes, request.later(stored -> request.respond(response(results, stored))));
        }
    }

    /** Returns the names by entity type; empty for a default. As in Kafka, the last name of a type counts. */
    private static Map<String, Optional<String>> names(EntryData entry) {
        Map<String, Optional<String>> names = new TreeMap<>();
        entry.entity().forEach(part -> names.put(part.entityType(), Optional.ofNullable(part.entityName())));
        return names;
    }

    private static QuotaEntity entity(Map<String, Optional<String>> names) {
        require(!names.isEmpty(), "the entity is empty (expected: a user, a client-id or both)");
        Map<String, String> checked = new TreeMap<>();
        names.forEach((type, name) -> {
            require(!type.equals("ip"), "the testkit does not limit IP addresses, so it refuses their quotas");
            require(
                    type.equals(QuotaEntity.USER) || type.equals(QuotaEntity.CLIENT_ID),
                    "entity type: " + type + " (expected: user or client-id)");
            require(!name.equals(Optional.of("")), "the " + type + " is empty (expected: a name, or the default)");
            checked.put(type, name.orElse(QuotaEntity.DEFAULT));
        });
        return new QuotaEntity(checked.get(QuotaEntity.USER), checked.get(QuotaEntity.CLIENT_ID));
    }

    private static List<QuotaChange> changes(QuotaEntity entity, List<OpData> operations) {
        require(
                operations.stream().map(OpData::key).distinct().count() == operations.size(),
                "the request changes a quota of this entity twice");
        return operations.stream()
                .map(each -> each.remove()
                        ? QuotaChange.removing(entity, each.key())
                        : QuotaChange.setting(entity, each.key(), each.value()))
                .toList();
    }

    private static void require(boolean isValid, String otherwise) {
        if (!isValid) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /** @param stored the result for all valid entries */
    private static AlterClientQuotasResponse response(
            Map<Map<String, Optional<String>>, ApiError> results, ApiError stored) {
        AlterClientQuotasResponse response = new AlterClientQuotasResponse();
        results.forEach((names, checked) -> {
            AlterClientQuotasResponse.EntryData answer = answer(checked.equals(ApiError.NONE) ? stored : checked);
            names.forEach((type, name) -> answer.entity().add(part(type, name.orElse(null))));
            response.entries().add(answer);
        });
        return response;
    }

    private static AlterClientQuotasResponse.EntryData answer(ApiError result) {
        return new AlterClientQuotasResponse.EntryData()
                .errorCode(result.error().code())
                .errorMessage(result.message());
    }

    private static AlterClientQuotasResponse.EntityData part(String type, @Nullable String name) {
        return new AlterClientQuotasResponse.EntityData().entityType(type).entityName(name);
    }

    @Override
    public Optional<AlterClientQuotasResponse> errorResponse(
            AlterClientQuotasRequest request, short version, ErrorCode error) {
        AlterClientQuotasResponse response = new AlterClientQuotasResponse();
        for (EntryData entry : request.entries()) {
            AlterClientQuotasResponse.EntryData answer = answer(new ApiError(error, null));
            entry.entity().forEach(each -> answer.entity().add(part(each.entityType(), each.entityName())));
            response.entries().add(answer);
        }
        return Optional.of(response);
    }
}
