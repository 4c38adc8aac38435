package io.embeddedcluster.internal.kafka.handler.clients;

import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE_CONFIGS;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.quota.Quota;
import io.embeddedcluster.internal.kafka.quota.QuotaEntity;
import io.embeddedcluster.internal.kafka.quota.QuotaStore;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.DescribeClientQuotasRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeClientQuotasRequest.ComponentData;
import io.embeddedcluster.internal.kafka.wire.message.DescribeClientQuotasResponse;
import io.embeddedcluster.internal.kafka.wire.message.DescribeClientQuotasResponse.EntityData;
import io.embeddedcluster.internal.kafka.wire.message.DescribeClientQuotasResponse.EntryData;
import io.embeddedcluster.internal.kafka.wire.message.DescribeClientQuotasResponse.ValueData;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Returns the quotas of the entities that match a filter.
 *
 * <p>Served versions: 0–1 (Apache Kafka 4.4: 0–1).
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-546%3A+Add+Client+Quota+APIs+to+the+Admin+Client KIP-546
 */
public final class DescribeClientQuotasHandler
        extends RequestHandler<DescribeClientQuotasRequest, DescribeClientQuotasResponse> {

    private static final String IP = "ip";
    private static final Set<String> ENTITY_TYPES = new TreeSet<>(Set.of(IP, QuotaEntity.USER, QuotaEntity.CLIENT_ID));

    /** The ways to match an entity: by its exact name, the default entity, or any entity with quotas. */
    private static final byte EXACT = 0;

    private static final byte DEFAULT = 1;
    private static final byte SPECIFIED = 2;

    private final QuotaStore quotas;

    DescribeClientQuotasHandler(QuotaStore quotas) {
        super(ApiKey.DESCRIBE_CLIENT_QUOTAS, DescribeClientQuotasRequest.TYPE);
        this.quotas = quotas;
    }

    @Override
    protected ErrorCode authorize(Request<DescribeClientQuotasRequest, DescribeClientQuotasResponse> request) {
        return request.rights().checkCluster(DESCRIBE_CONFIGS);
    }

    @Override
    public void handle(Request<DescribeClientQuotasRequest, DescribeClientQuotasResponse> request) {
        request.respond(check(request.body().components())
                .orElseGet(() ->
                        new DescribeClientQuotasResponse().errorMessage(null).entries(entries(request.body()))));
    }

    private List<EntryData> entries(DescribeClientQuotasRequest filter) {
        Map<QuotaEntity, EntryData> entries = new LinkedHashMap<>();
        for (Quota quota : quotas.all()) {
            if (matches(filter, quota.entity().names())) {
                entries.computeIfAbsent(quota.entity(), DescribeClientQuotasHandler::entry)
                        .values()
                        .add(new ValueData().key(quota.type().key()).value(quota.limit()));
            }
        }
        return List.copyOf(entries.values());
    }

    /** A strict filter leaves out the entities that have a type which the filter does not name. */
    private static boolean matches(DescribeClientQuotasRequest filter, Map<String, String> names) {
        return (!filter.strict() || names.size() == filter.components().size())
                && filter.components().stream().allMatch(each -> matches(each, names.get(each.entityType())));
    }

    private static boolean matches(ComponentData component, @Nullable String name) {
        return name != null
                && (component.matchType() == SPECIFIED || Objects.equals(component.match(), nullIfDefault(name)));
    }

    private static EntryData entry(QuotaEntity entity) {
        EntryData entry = new EntryData();
        entity.names()
                .forEach((type, name) ->
                        entry.entity().add(new EntityData().entityType(type).entityName(nullIfDefault(name))));
        return entry;
    }

    private static @Nullable String nullIfDefault(String name) {
        return name.equals(QuotaEntity.DEFAULT) ? null : name;
    }

    /** {@return the response that refuses a filter, with Kafka's message; empty if the filter is valid} */
    private static Optional<DescribeClientQuotasResponse> check(List<ComponentData> components) {
        Set<String> seen = new TreeSet<>();
        for (ComponentData component : components) {
            String type = component.entityType();
            if (type.isEmpty()) {
                return invalid("Invalid empty entity type.");
            }
            if (!seen.add(type)) {
                return invalid("Entity type " + type + " cannot appear more than once in the filter.");
            }
            if (!ENTITY_TYPES.contains(type)) {
                return refusal(ErrorCode.UNSUPPORTED_VERSION, "Unsupported entity type " + type);
            }
            Optional<String> complaint = complaint(component);
            if (complaint.isPresent()) {
                return invalid(complaint.get());
            }
        }
        return seen.contains(IP) && seen.size() > 1
                ? invalid(
                        "Invalid entity filter component combination. IP filter component should not be used with user or clientId filter component.")
                : Optional.empty();
    }

    private static Optional<String> complaint(ComponentData component) {
        boolean hasMatch = component.match() != null;
        return Optional.ofNullable(
                switch (component.matchType()) {
                    case EXACT -> hasMatch ? null : "Request specified MATCH_TYPE_EXACT, but set match string to null.";
                    case DEFAULT ->
                        hasMatch ? "Request specified MATCH_TYPE_DEFAULT, but also specified a match string." : null;
                    case SPECIFIED ->
                        hasMatch ? "Request specified MATCH_TYPE_SPECIFIED, but also specified a match string." : null;
                    default -> "Unknown match type " + component.matchType();
                });
    }

    private static Optional<DescribeClientQuotasResponse> invalid(String message) {
        return refusal(ErrorCode.INVALID_REQUEST, message);
    }

    private static Optional<DescribeClientQuotasResponse> refusal(ErrorCode error, @Nullable String message) {
        return Optional.of(new DescribeClientQuotasResponse()
                .errorCode(error.code())
                .errorMessage(message)
                .entries(null));
    }

    @Override
    public Optional<DescribeClientQuotasResponse> errorResponse(
            DescribeClientQuotasRequest request, short version, ErrorCode error) {
        return refusal(error, null);
    }
}
