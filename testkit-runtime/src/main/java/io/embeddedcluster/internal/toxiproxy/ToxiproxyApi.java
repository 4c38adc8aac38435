package io.embeddedcluster.internal.toxiproxy;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import io.embeddedcluster.internal.host.live.HttpEndpoint;
import io.embeddedcluster.internal.host.live.HttpEndpoint.Request;
import io.embeddedcluster.internal.host.live.HttpEndpoint.Response;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Implements Toxiproxy's HTTP interface. Every error response has a JSON object, because some clients need it.
 *
 * <p>Threading: one thread at a time.
 *
 * @spec https://github.com/Shopify/toxiproxy#http-api Toxiproxy: HTTP API
 */
final class ToxiproxyApi implements HttpEndpoint.Handler {

    /** The version of the interface, and a suffix that shows that this is another server. */
    private static final String VERSION = "2.12.0+embedded-cluster-testkit";

    private static final int OK = 200;
    private static final int CREATED = 201;
    private static final int NO_CONTENT = 204;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int METHOD_NOT_ALLOWED = 405;
    private static final int FAILED = 500;

    private final Supplier<Route> routes;
    private final TreeMap<String, Proxy> proxies = new TreeMap<>();

    /** @param routes makes the route of each proxy that a client creates */
    ToxiproxyApi(Supplier<Route> routes) {
        this.routes = routes;
    }

    /** Adds a proxy that exists from the start. */
    synchronized void add(String name, Route route, String listen, String upstream) {
        Proxy proxy = new Proxy(name, route, listen, upstream);
        proxy.enable();
        proxies.put(name, proxy);
    }

    /** Closes the proxies with these names, unless a client has deleted them. */
    synchronized void remove(List<String> names) {
        names.stream().map(proxies::get).filter(Objects::nonNull).forEach(this::delete);
    }

    /** Closes all proxies. */
    synchronized void close() {
        proxies.values().forEach(Proxy::close);
        proxies.clear();
    }

    @Override
    public synchronized Response answer(Request request) {
        if (request.userAgent().startsWith("Mozilla/")) {
            return failure(
                    FORBIDDEN, "User agent not allowed"); // a web page in a developer's browser must not change proxies
        }
        proxies.values().forEach(Proxy::forgetGone);
        try {
            return answer(request, List.of(request.path().substring(1).split("/", -1)));
        } catch (ApiException e) {
            return failure(e.status(), e.text());
        } catch (IllegalArgumentException
                | IllegalStateException
                | UnsupportedOperationException
                | UncheckedIOException refusal) {
            return failure(FAILED, String.valueOf(refusal.getMessage()));
        }
    }

    // Reference toxiproxy#the-http-api: `/metrics`, `X-Toxiproxy-Request-Id` | exist | are missing
    private Response answer(Request request, List<String> path) {
        String shape = path.get(0) + (path.size() > 2 ? "/*/" + path.get(2) : "/*".repeat(path.size() - 1));
        boolean isGet = request.method().equals("GET");
        boolean isPost = request.method().equals("POST");
        boolean isUpdate = isPost || request.method().equals("PATCH");
        boolean isDelete = request.method().equals("DELETE");
        return switch (shape + (path.size() == 4 ? "/*" : "")) {
            case "version" -> isGet ? ok(version()) : wrongMethod();
            case "reset" -> isPost ? reset() : wrongMethod();
            case "populate" -> isPost ? populate(request.body()) : wrongMethod();
            case "proxies" -> isGet ? ok(all()) : isPost ? create(request.body()) : wrongMethod();
            case "proxies/*" -> {
                Proxy proxy = proxy(path);
                if (isUpdate) {
                    proxy.update(object(request));
                }
                yield isDelete ? delete(proxy) : isGet || isUpdate ? ok(proxy.json()) : wrongMethod();
            }
            case "proxies/*/toxics" -> {
                Proxy proxy = proxy(path);
                yield isGet
                        ? ok(proxy.toxicsJson())
                        : isPost ? ok(proxy.addToxic(object(request)).json()) : wrongMethod();
            }
            case "proxies/*/toxics/*" -> {
                Proxy proxy = proxy(path);
                ProxyToxic toxic = proxy.toxic(path.get(3));
                if (isDelete) {
                    proxy.removeToxic(toxic.name());
                    yield noContent();
                }
                if (isUpdate) {
                    toxic.update(object(request));
                }
                yield isGet || isUpdate ? ok(toxic.json()) : wrongMethod();
            }
            default -> failure(NOT_FOUND, "404 page not found");
        };
    }

    private Proxy proxy(List<String> path) {
        Proxy proxy = proxies.get(path.get(1));
        if (proxy == null) {
            throw ApiException.notFound("proxy");
        }
        return proxy;
    }

    private static JsonObject object(Request request) {
        return Json.object(Json.parse(request.body()));
    }

    private static JsonObject version() {
        JsonObject json = new JsonObject();
        json.addProperty("version", VERSION);
        return json;
    }

    private JsonObject all() {
        JsonObject json = new JsonObject();
        proxies.forEach((name, proxy) -> json.add(name, proxy.json()));
        return json;
    }

    private Response reset() {
        proxies.values().forEach(Proxy::reset);
        return noContent();
    }

    private Response delete(Proxy proxy) {
        proxies.remove(proxy.name());
        proxy.close();
        return noContent();
    }

    /** Ignores toxics in the request. Clients add them in separate requests. */
    private Response create(String body) {
        JsonObject json = Json.object(Json.parse(body));
        String name = required(json, "name", "");
        required(json, "upstream", "");
        if (proxies.containsKey(name)) {
            throw ApiException.alreadyExists("proxy");
        }
        return new Response(CREATED, Optional.of(start(json).json().toString()));
    }

    private static String required(JsonObject json, String field, String where) {
        return Json.text(json, field)
                .filter(value -> !value.isEmpty())
                .orElseThrow(() -> ApiException.badRequest("missing required field: " + field + where));
    }

    private static String listen(JsonObject json) {
        return Json.text(json, "listen").orElse("");
    }

    /** Creates a proxy. If there is one with the same name, the new one replaces it. */
    private Proxy start(JsonObject json) {
        boolean isEnabled = Json.truth(json, "enabled").orElse(true);
        Proxy proxy = new Proxy(required(json, "name", ""), routes.get(), listen(json), required(json, "upstream", ""));
        try {
            if (isEnabled) {
                proxy.enable();
            }
        } catch (RuntimeException e) {
            proxy.close();
            throw e;
        }
        Proxy before = proxies.put(proxy.name(), proxy);
        if (before != null) {
            before.close();
        }
        return proxy;
    }

    /** Creates several proxies. An existing proxy with the same addresses stays as it is, and keeps its toxics. */
    private Response populate(String body) {
        JsonArray done = new JsonArray();
        try {
            JsonElement all = Json.parse(body);
            if (!all.isJsonArray()) {
                throw ApiException.badBody("not an array");
            }
            int number = 0;
            for (JsonElement each : all.getAsJsonArray()) {
                number++;
                required(Json.object(each), "name", " at proxy " + number);
                required(Json.object(each), "upstream", " at proxy " + number);
            }
            all.getAsJsonArray()
                    .forEach(each -> done.add(startOrKeep(Json.object(each)).json()));
            return populated(CREATED, new JsonObject(), done);
        } catch (ApiException e) {
            return populated(e.status(), error(e.status(), e.text()), done);
        } catch (IllegalArgumentException
                | IllegalStateException
                | UnsupportedOperationException
                | UncheckedIOException refusal) {
            return populated(FAILED, error(FAILED, String.valueOf(refusal.getMessage())), done);
        }
    }

    private Proxy startOrKeep(JsonObject json) {
        Proxy present = proxies.get(required(json, "name", ""));
        if (present != null) {
            if (!present.differs(listen(json), required(json, "upstream", ""))) {
                return present;
            }
            present.disable(); // the new proxy may need the same port
        }
        return start(json);
    }

    private static Response populated(int status, JsonObject json, JsonArray done) {
        json.add("proxies", done.isEmpty() && status != CREATED ? JsonNull.INSTANCE : done);
        return new Response(status, Optional.of(json.toString()));
    }

    private static Response ok(JsonElement json) {
        return new Response(OK, Optional.of(json.toString()));
    }

    private static Response noContent() {
        return new Response(NO_CONTENT, Optional.empty());
    }

    private static Response wrongMethod() {
        return failure(METHOD_NOT_ALLOWED, "method not allowed");
    }

    private static Response failure(int status, String text) {
        return new Response(status, Optional.of(error(status, text).toString()));
    }

    // Reference toxiproxy#the-http-api: the body of an error response | Go's error text, or no body | always JSON with
    // the field `error`, which toxiproxy-java needs
    private static JsonObject error(int status, String text) {
        JsonObject json = new JsonObject();
        json.addProperty("error", text);
        json.addProperty("status", status);
        return json;
    }
}
