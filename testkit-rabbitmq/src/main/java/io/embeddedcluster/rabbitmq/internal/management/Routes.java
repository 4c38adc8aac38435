package io.embeddedcluster.rabbitmq.internal.management;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The endpoints below {@code /api}. If several routes match a request, the first route counts. */
final class Routes {

    /** A segment of {@code pattern} that begins with a colon is a variable. */
    record Route(String method, List<String> pattern, Caller.Right right, Consumer<Call> handler) {

        /** {@return the variables, if the path matches} */
        Optional<Map<String, String>> match(List<String> path) {
            if (path.size() != pattern.size()) {
                return Optional.empty();
            }
            Map<String, String> variables = new LinkedHashMap<>();
            for (int i = 0; i < path.size(); i++) {
                if (pattern.get(i).startsWith(":")) {
                    variables.put(pattern.get(i).substring(1), path.get(i));
                } else if (!pattern.get(i).equals(path.get(i))) {
                    return Optional.empty();
                }
            }
            return Optional.of(variables);
        }
    }

    /** Built at the first request. */
    static final Routes ALL = new Routes();

    private final List<Route> routes = new ArrayList<>();

    // Reference rabbitmq#the-management-api: [These
    // requests](../../testkit-rabbitmq/src/test/resources/management/requests.txt) show the supported HTTP methods and
    // paths. An unsupported path gets the status 501.
    private Routes() {
        ClusterEndpoints.register(this);
        HealthEndpoints.register(this);
        AccountEndpoints.register(this);
        PolicyEndpoints.register(this);
        QueueEndpoints.register(this);
        ExchangeEndpoints.register(this);
        BindingEndpoints.register(this);
        MessageEndpoints.register(this);
        ClientEndpoints.register(this);
    }

    /** Adds one route for each pattern. */
    void add(String method, Caller.Right right, Consumer<Call> handler, String... patterns) {
        for (String pattern : patterns) {
            routes.add(new Route(method, List.of(("api/" + pattern).split("/", -1)), right, handler));
        }
    }

    /** {@return the routes of a path, for all methods} */
    List<Route> matching(List<String> path) {
        return routes.stream().filter(route -> route.match(path).isPresent()).toList();
    }
}
