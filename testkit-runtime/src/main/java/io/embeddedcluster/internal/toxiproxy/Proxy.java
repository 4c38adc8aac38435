package io.embeddedcluster.internal.toxiproxy;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** One proxy and its toxics, in the order in which they were added. */
final class Proxy {

    private final String name;
    private final Route route;
    private final Map<String, ProxyToxic> toxics = new LinkedHashMap<>();
    private String listen;
    private String upstream;
    private boolean isEnabled;

    Proxy(String name, Route route, String listen, String upstream) {
        this.name = name;
        this.route = route;
        this.listen = listen;
        this.upstream = upstream;
    }

    String name() {
        return name;
    }

    void enable() {
        if (!isEnabled) {
            listen = route.open(listen, upstream);
            isEnabled = true;
        }
    }

    void disable() {
        route.shut();
        isEnabled = false;
    }

    /** Changes the properties that the request contains. A new address ends all connections. */
    void update(JsonObject json) {
        String nextListen = Json.text(json, "listen").orElse(listen);
        String nextUpstream = Json.text(json, "upstream").orElse(upstream);
        boolean isNextEnabled = Json.truth(json, "enabled").orElse(isEnabled);
        if (differs(nextListen, nextUpstream)) {
            disable();
            listen = nextListen;
            upstream = nextUpstream;
        }
        if (isNextEnabled) {
            enable();
        } else {
            disable();
        }
    }

    /**
     * {@return whether the proxy must be opened again to use these addresses}
     *
     * @throws IllegalArgumentException if an address is malformed or not allowed
     */
    boolean differs(String otherListen, String otherUpstream) {
        return !listen.equals(route.resolve(otherListen, otherUpstream)) || !upstream.equals(otherUpstream);
    }

    /** Removes toxics that have ended outside of this interface, for example because the test has healed all faults. */
    void forgetGone() {
        toxics.values().removeIf(ProxyToxic::isGone);
    }

    ProxyToxic addToxic(JsonObject json) {
        ProxyToxic toxic = ProxyToxic.read(json, route);
        if (toxics.containsKey(toxic.name())) {
            throw ApiException.alreadyExists("toxic");
        }
        toxic.update(json);
        toxics.put(toxic.name(), toxic);
        return toxic;
    }

    ProxyToxic toxic(String toxicName) {
        ProxyToxic toxic = toxics.get(toxicName);
        if (toxic == null) {
            throw ApiException.notFound("toxic");
        }
        return toxic;
    }

    void removeToxic(String toxicName) {
        toxic(toxicName).remove();
        toxics.remove(toxicName);
    }

    void reset() {
        enable();
        List.copyOf(toxics.keySet()).forEach(this::removeToxic);
    }

    void close() {
        List.copyOf(toxics.keySet()).forEach(this::removeToxic);
        route.close();
    }

    /** {@return all toxics, with those for data from clients first} */
    JsonArray toxicsJson() {
        List<ProxyToxic> all = new ArrayList<>(toxics.values());
        JsonArray json = new JsonArray();
        Stream.concat(all.stream().filter(ProxyToxic::isUpstream), all.stream().filter(toxic -> !toxic.isUpstream()))
                .forEach(toxic -> json.add(toxic.json()));
        return json;
    }

    JsonObject json() {
        JsonObject json = new JsonObject();
        json.addProperty("name", name);
        json.addProperty("listen", listen);
        json.addProperty("upstream", upstream);
        json.addProperty("enabled", isEnabled);
        json.add("toxics", toxicsJson());
        return json;
    }
}
