package io.embeddedcluster.internal.engine.kafka;

import io.embeddedcluster.fault.SchemaRegistryRequest;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.NodeControl;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The schema registry of a running cluster. Threading: any thread but an event loop. */
public interface Registry {

    /** The topic in which the registry keeps its data. */
    String TOPIC = "_schemas";

    /** The key under which clients get the address. */
    String URL = "schema.registry.url";

    /** The keys under which clients get the kind of their login, and their name with its password. */
    List<String> LOGIN_KEYS = List.of("basic.auth.credentials.source", "basic.auth.user.info");

    /** {@return the name of a request at the edge, and in the names of moments} */
    static String api(SchemaRegistryRequest request) {
        return request.name().replace('_', ' ');
    }

    /** {@return the control of the node} */
    NodeControl node();

    /** {@return the settings with which a client logs in; empty if the registry asks for no login} */
    Map<String, String> login();

    /** {@return all settings of a client that reaches the registry at this {@code host:port}} */
    default Map<String, String> clientSettings(String address) {
        Map<String, String> settings = new TreeMap<>(login());
        settings.put(URL, "http://" + address);
        return settings;
    }

    /**
     * Returns the sorted names of the subjects.
     *
     * @throws EngineException if the registry does not answer
     */
    List<String> subjects();

    /**
     * Adds a schema to a subject, and returns its id.
     *
     * @throws IllegalArgumentException if the registry refuses the schema
     * @throws EngineException if the registry does not answer, or cannot write
     */
    int register(String subject, String type, String schema);

    /**
     * Deletes each version of each subject permanently, whatever their modes and references are. Later schemas get new ids.
     *
     * @return false if the registry had no schema
     * @throws EngineException if the registry does not answer, or cannot write
     */
    boolean deleteAllSchemas();

    /** {@return the texts of records with any schema that the registry has had, also while it is down} */
    RecordTexts texts();

    /** Lets the registry forget all that it has read, after its topic was deleted. */
    void forget();
}
