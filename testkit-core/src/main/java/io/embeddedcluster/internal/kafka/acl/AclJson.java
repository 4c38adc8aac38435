package io.embeddedcluster.internal.kafka.acl;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The content of the znode with all ACLs: an array with one object for each ACL. */
final class AclJson {

    private AclJson() {}

    static String write(Collection<Acl> acls) {
        JsonArray all = new JsonArray();
        for (Acl acl : acls) {
            JsonObject one = new JsonObject();
            one.addProperty("type", acl.pattern().kind().name());
            one.addProperty("name", acl.pattern().name());
            one.addProperty("prefixed", acl.pattern().isPrefix());
            one.addProperty("principal", acl.principal());
            one.addProperty("host", acl.host());
            one.addProperty("operation", acl.operation().name());
            one.addProperty("allow", acl.isAllowed());
            all.add(one);
        }
        return all.toString();
    }

    /** Returns the ACLs in a text; empty if the text is malformed. */
    static Optional<List<Acl>> read(String text) {
        try {
            List<Acl> acls = new ArrayList<>();
            for (JsonElement each : JsonParser.parseString(text).getAsJsonArray()) {
                acls.add(acl(each.getAsJsonObject()));
            }
            return Optional.of(List.copyOf(acls));
        } catch (JsonParseException | IllegalStateException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static Acl acl(JsonObject one) {
        return new Acl(
                new ResourcePattern(
                        ResourceKind.valueOf(field(one, "type").getAsString()),
                        field(one, "name").getAsString(),
                        field(one, "prefixed").getAsBoolean()),
                field(one, "principal").getAsString(),
                field(one, "host").getAsString(),
                Operation.valueOf(field(one, "operation").getAsString()),
                field(one, "allow").getAsBoolean());
    }

    private static JsonElement field(JsonObject object, String name) {
        JsonElement value = object.get(name);
        if (value == null || !value.isJsonPrimitive()) {
            throw new JsonParseException("no value for " + name);
        }
        return value;
    }
}
