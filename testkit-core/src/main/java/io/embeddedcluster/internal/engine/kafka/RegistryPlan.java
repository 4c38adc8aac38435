package io.embeddedcluster.internal.engine.kafka;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The schema registry that a test asks for.
 *
 * @param config the key is the name
 */
public record RegistryPlan(boolean isWanted, Map<String, String> config) {

    /** A cluster without a registry. */
    public static final RegistryPlan NONE = new RegistryPlan(false, Map.of());

    /** The config with the users of the registry. */
    public static final String USERS = "authentication.users";

    /** Copies the configs. */
    public RegistryPlan {
        config = Collections.unmodifiableMap(new LinkedHashMap<>(config));
    }
}
