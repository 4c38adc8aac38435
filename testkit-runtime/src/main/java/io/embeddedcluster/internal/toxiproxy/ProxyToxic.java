package io.embeddedcluster.internal.toxiproxy;

import com.google.gson.JsonObject;
import io.embeddedcluster.fault.Toxic;
import io.embeddedcluster.internal.toxiproxy.Route.Applied;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One toxic of a proxy, with the attributes that clients read and change. */
final class ProxyToxic {

    private static final String UPSTREAM = "upstream";
    private static final String DOWNSTREAM = "downstream";

    private final Route route;
    private final ToxicType type;
    private final String name;
    private final String stream;
    private Map<String, Long> attributes;
    private float toxicity = 1;
    private Optional<Toxic> toxic = Optional.empty();
    private @Nullable Applied applied;

    private ProxyToxic(Route route, ToxicType type, String name, String stream, Map<String, Long> attributes) {
        this.route = route;
        this.type = type;
        this.name = name;
        this.stream = stream;
        this.attributes = attributes;
    }

    /** Parses a toxic. It has no effect until {@link #update} is called. */
    static ProxyToxic read(JsonObject json, Route route) {
        String stream = Json.text(json, "stream").orElse(DOWNSTREAM);
        if (!stream.equalsIgnoreCase(UPSTREAM) && !stream.equalsIgnoreCase(DOWNSTREAM)) {
            throw ApiException.badRequest("stream was invalid, can be either upstream or downstream");
        }
        String word = Json.text(json, "type").orElse("");
        ToxicType type = ToxicType.find(word).orElseThrow(() -> ApiException.badRequest("invalid toxic type"));
        String name = Json.text(json, "name").filter(given -> !given.isEmpty()).orElse(word + "_" + stream);
        Map<String, Long> none = new LinkedHashMap<>();
        type.attributes().forEach(attribute -> none.put(attribute, 0L));
        return new ProxyToxic(route, type, name, stream, none);
    }

    /** Changes the properties that the request contains, and applies the toxic. If the request is invalid, nothing changes. */
    void update(JsonObject json) {
        float nextToxicity = Json.number(json, "toxicity").orElse(toxicity);
        Map<String, Long> next =
                merged(Json.field(json, "attributes").map(Json::object).orElseGet(JsonObject::new));
        Optional<Toxic> nextToxic = toxic(next);
        double share = Math.max(0, Math.min(1, nextToxicity));
        if (applied != null && nextToxic.map(Toxic::getClass).equals(toxic.map(Toxic::getClass))) {
            // Reference toxiproxy#toxics: which connections a toxic with a `toxicity` below 1 hits | the server chooses
            // again when any toxic changes | the server chooses again only when this toxic changes
            // Reference toxiproxy#toxics: a toxic changes while it delays data | the new delay applies to the waiting
            // data | the waiting data arrives at once
            applied.change(nextToxic.orElseThrow(), share);
        } else {
            remove();
            applied = nextToxic
                    .map(present -> route.apply(isUpstream(), present, share))
                    .orElse(null);
        }
        toxic = nextToxic;
        attributes = next;
        toxicity = nextToxicity;
    }

    private Map<String, Long> merged(JsonObject given) {
        Map<String, Long> merged = new LinkedHashMap<>(attributes);
        merged.replaceAll((attribute, before) -> Json.count(given, attribute).orElse(before));
        return merged;
    }

    // Reference toxiproxy#the-http-api: invalid attributes of a toxic | accepted | refused
    private Optional<Toxic> toxic(Map<String, Long> values) {
        try {
            return type.toxic(attribute -> values.getOrDefault(attribute, 0L));
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw ApiException.badBody(String.valueOf(e.getMessage()));
        }
    }

    /** {@return whether the toxic has ended outside of this interface} */
    boolean isGone() {
        return applied != null && !applied.isInForce();
    }

    void remove() {
        if (applied != null) {
            applied.remove();
            applied = null;
        }
    }

    String name() {
        return name;
    }

    boolean isUpstream() {
        return stream.equalsIgnoreCase(UPSTREAM);
    }

    JsonObject json() {
        JsonObject values = new JsonObject();
        attributes.forEach(values::addProperty);
        JsonObject json = new JsonObject();
        json.add("attributes", values);
        json.addProperty("name", name);
        json.addProperty("type", type.word());
        json.addProperty("stream", stream);
        json.addProperty("toxicity", toxicity);
        return json;
    }
}
