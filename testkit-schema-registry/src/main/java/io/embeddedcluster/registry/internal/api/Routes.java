package io.embeddedcluster.registry.internal.api;

import static io.embeddedcluster.fault.SchemaRegistryRequest.CHECK_COMPATIBILITY;
import static io.embeddedcluster.fault.SchemaRegistryRequest.DELETE_SCHEMA;
import static io.embeddedcluster.fault.SchemaRegistryRequest.GET_ASSOCIATIONS;
import static io.embeddedcluster.fault.SchemaRegistryRequest.GET_CONFIG;
import static io.embeddedcluster.fault.SchemaRegistryRequest.GET_SCHEMA;
import static io.embeddedcluster.fault.SchemaRegistryRequest.GET_VERSION;
import static io.embeddedcluster.fault.SchemaRegistryRequest.LIST;
import static io.embeddedcluster.fault.SchemaRegistryRequest.LOOK_UP;
import static io.embeddedcluster.fault.SchemaRegistryRequest.REGISTER;
import static io.embeddedcluster.fault.SchemaRegistryRequest.SET_CONFIG;

import io.embeddedcluster.fault.SchemaRegistryRequest;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import io.embeddedcluster.registry.internal.library.Parsers;
import io.embeddedcluster.registry.internal.store.Subjects;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * All routes that the registry serves.
 *
 * @spec https://docs.confluent.io/platform/current/schema-registry/develop/api.html
 */
public final class Routes {

    private final List<Route> routes = new ArrayList<>();
    private final Deletions deletions;

    private record Route(
            String method, List<String> pattern, SchemaRegistryRequest kind, Function<Call, Outcome> handler) {

        Optional<Call> match(Request request) {
            if (!method.equals(request.method())
                    || pattern.size() != request.path().size()) {
                return Optional.empty();
            }
            Map<String, String> variables = new TreeMap<>();
            for (int index = 0; index < pattern.size(); index++) {
                String part = pattern.get(index);
                String given = request.path().get(index);
                if (part.startsWith(":") && !given.isEmpty()) {
                    variables.put(part.substring(1), given);
                } else if (!part.equals(given)) {
                    return Optional.empty();
                }
            }
            return Optional.of(new Call(request, kind, variables, handler));
        }
    }

    /** Makes the routes of a registry with this memory, and with this level for all subjects that have no other level. */
    public Routes(Subjects subjects, Level defaultLevel) {
        Settings settings = new Settings(subjects, defaultLevel);
        addReads(new Reads(subjects));
        Registrations registrations = new Registrations(subjects, settings);
        // Reference schema-registry#moments-and-routes: `REGISTER of subject orders-value` | `POST
        // /subjects/{subject}/versions`
        add("POST subjects/:subject/versions", REGISTER, registrations::register);
        // Reference schema-registry#moments-and-routes: `LOOK UP of subject …` | `POST /subjects/{subject}`
        add("POST subjects/:subject", LOOK_UP, registrations::lookUp);
        // Reference schema-registry#moments-and-routes: `CHECK COMPATIBILITY of subject …` | `POST
        // /compatibility/subjects/{subject}/versions`, `…/{version}`
        add("POST compatibility/subjects/:subject/versions", CHECK_COMPATIBILITY, registrations::checkSubject);
        add("POST compatibility/subjects/:subject/versions/:version", CHECK_COMPATIBILITY, registrations::checkVersion);
        deletions = new Deletions(subjects, settings);
        // Reference schema-registry#moments-and-routes: `DELETE SCHEMA of subject …` | `DELETE /subjects/{subject}`,
        // `…/versions/{version}`
        add("DELETE subjects/:subject", DELETE_SCHEMA, deletions::deleteSubject);
        add("DELETE subjects/:subject/versions/:version", DELETE_SCHEMA, deletions::deleteVersion);
        // Reference schema-registry#moments-and-routes: `GET CONFIG` | `GET` of `/config` and `/mode`, with or without
        // a subject
        // Reference schema-registry#moments-and-routes: `SET CONFIG` | `PUT` and `DELETE` of `/config` and `/mode`,
        // with or without a subject
        for (String owner : List.of("", "/:subject")) {
            add("GET config" + owner, GET_CONFIG, settings::showConfig);
            add("PUT config" + owner, SET_CONFIG, settings::setConfig);
            add("DELETE config" + owner, SET_CONFIG, settings::deleteConfig);
            add("GET mode" + owner, GET_CONFIG, settings::showMode);
            add("PUT mode" + owner, SET_CONFIG, settings::setMode);
            add("DELETE mode" + owner, SET_CONFIG, settings::deleteMode);
        }
    }

    private void addReads(Reads reads) {
        // Reference schema-registry#moments-and-routes: `LIST` | `GET /`, `/contexts`, `/subjects`,
        // `/subjects/{subject}/versions`, `…/{version}/referencedby`, `/schemas`, `/schemas/types`,
        // `/schemas/ids/{id}/subjects`, `…/versions`
        add("GET", LIST, call -> Outcome.of(Map.of()));
        add("GET contexts", LIST, call -> Outcome.of(call.request().page(Stream.of("."))));
        // No route writes an association. Without one, a serializer takes the name of its topic.
        // Reference schema-registry#moments-and-routes: `GET ASSOCIATIONS` | `GET
        // /associations/resources/{namespace}/{topic}`, which always returns an empty list
        add("GET associations/resources/:namespace/:topic", GET_ASSOCIATIONS, call -> Outcome.of(List.of()));
        add("GET schemas", LIST, reads::schemas);
        add("GET schemas/types", LIST, call -> Outcome.of(Parsers.TYPES));
        // Reference schema-registry#moments-and-routes: `GET SCHEMA` | `GET /schemas/ids/{id}`, `…/schema`,
        // `/schemas/guids/{guid}`
        add("GET schemas/ids/:id", GET_SCHEMA, reads::byId);
        add("GET schemas/ids/:id/schema", GET_SCHEMA, reads::textById);
        add("GET schemas/ids/:id/subjects", LIST, reads::subjectsOfId);
        add("GET schemas/ids/:id/versions", LIST, reads::versionsOfId);
        add("GET schemas/guids/:guid", GET_SCHEMA, reads::byGuid);
        add("GET subjects", LIST, reads::subjectNames);
        add("GET subjects/:subject/versions", LIST, reads::versionNumbers);
        // Reference schema-registry#moments-and-routes: `GET VERSION of subject …` | `GET
        // /subjects/{subject}/versions/{version}`, `…/schema`, `/subjects/{subject}/metadata`
        add("GET subjects/:subject/versions/:version", GET_VERSION, reads::version);
        add("GET subjects/:subject/versions/:version/schema", GET_VERSION, reads::textOfVersion);
        add("GET subjects/:subject/versions/:version/referencedby", LIST, reads::referrers);
        add("GET subjects/:subject/metadata", GET_VERSION, reads::latestWithMetadata);
    }

    private void add(String route, SchemaRegistryRequest kind, Function<Call, Outcome> handler) {
        List<String> words = List.of(route.split("[ /]", -1));
        routes.add(new Route(words.get(0), words.subList(1, words.size()), kind, handler));
    }

    /** {@return a call that deletes all versions permanently, and answers with their number} No client has this route. */
    public Call deleteAll(Request request) {
        return new Call(request, DELETE_SCHEMA, Map.of(), call -> deletions.deleteAll());
    }

    /** {@return the request with its route} Throws a {@link RegistryException} that names the request if no route fits. */
    public Call match(Request request) {
        return routes.stream()
                .flatMap(route -> route.match(request).stream())
                .findFirst()
                .orElseThrow(() -> RegistryException.lacks("the route " + request));
    }
}
