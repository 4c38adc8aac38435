package io.embeddedcluster.internal.kafka.quota;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The clients that a quota is for: those of a user, those with a client id, or those with both.
 *
 * @param user the name of a user, or {@link #DEFAULT}; null if the quota is only about the client id
 * @param clientId a client id, or {@link #DEFAULT}; null if the quota is only about the user
 */
public record QuotaEntity(@Nullable String user, @Nullable String clientId) {

    /** Stands for each user or client id that has no quota of its own. Kafka allows no empty name in a quota. */
    public static final String DEFAULT = "";

    /** The entity type of users in Kafka's protocol. */
    public static final String USER = "user";

    /** The entity type of client ids in Kafka's protocol. */
    public static final String CLIENT_ID = "client-id";

    /** Returns the entities whose quotas can apply to a client. The first entity that has a quota wins (KIP-55). */
    static List<QuotaEntity> matching(String user, String clientId) {
        if (clientId.isEmpty()) {
            // observed: 4.4 does not apply the quota of the default client id to a client without an id
            return List.of(new QuotaEntity(user, null), new QuotaEntity(DEFAULT, null));
        }
        return List.of(
                new QuotaEntity(user, clientId),
                new QuotaEntity(user, DEFAULT),
                new QuotaEntity(user, null),
                new QuotaEntity(DEFAULT, clientId),
                new QuotaEntity(DEFAULT, DEFAULT),
                new QuotaEntity(DEFAULT, null),
                new QuotaEntity(null, clientId),
                new QuotaEntity(null, DEFAULT));
    }

    /** Returns the clients that share this entity's quota with one client. A default gives each name a quota of its own. */
    QuotaEntity sharedWith(String actualUser, String actualClientId) {
        return new QuotaEntity(user == null ? null : actualUser, clientId == null ? null : actualClientId);
    }

    /** {@return the names by entity type} */
    public Map<String, String> names() {
        Map<String, String> names = new LinkedHashMap<>();
        if (user != null) {
            names.put(USER, user);
        }
        if (clientId != null) {
            names.put(CLIENT_ID, clientId);
        }
        return names;
    }

    @Override
    public String toString() {
        return String.join(
                " and ",
                names().entrySet().stream()
                        .map(part -> part.getValue().equals(DEFAULT)
                                ? "the default " + part.getKey()
                                : part.getKey() + " " + part.getValue())
                        .toList());
    }
}
