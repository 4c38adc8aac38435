package io.embeddedcluster.parity.acl;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;

/**
 * Writes down the part of a response that rights decide: errors, names, authorized operations, ACLs and quotas. A part that is refused for a lack
 * of rights is written with all its fields. Lists are sorted, unless only the position says what an element is about.
 */
final class Answers {

    private static final Pattern DECIDED =
            Pattern.compile(".*authorized_operations|name|topic|topic_name|topic_id|group_id|key"
                    + "|transactional_id|resource_.*|pattern_type|principal|operation|permission_type|partition_index|num_partitions"
                    + "|replication_factor|committed_offset|user|mechanism|iterations|entity_.*|value");

    /** Lists that depend on the server, and not on rights. The answer shows only whether they are empty. */
    private static final Set<String> OF_THE_SERVER = Set.of("configs", "config_resources", "nodes", "active_producers");

    private Answers() {}

    static String of(Struct struct) {
        boolean isRefused = struct.hasField("error_code")
                && Errors.forCode((Short) struct.get("error_code")).name().endsWith("AUTHORIZATION_FAILED");
        StringJoiner text = new StringJoiner(" ", "{", "}");
        for (BoundField field : struct.schema().fields()) {
            Object value = struct.get(field);
            if (field.def.type instanceof TaggedFields tagged) {
                ((Map<?, ?>) value).forEach((tag, each) -> {
                    Field known = tagged.fields().get(tag);
                    add(text, known.name, each, isRefused);
                });
            } else {
                add(
                        text,
                        field.def.name,
                        value,
                        isRefused || (field.def.name.equals("host") && struct.hasField("principal")));
            }
        }
        return text.toString();
    }

    private static void add(StringJoiner text, String name, Object value, boolean isAlwaysShown) {
        if (name.endsWith("error_code")) {
            text.add(name + "=" + Errors.forCode((Short) value));
        } else if (value instanceof Object[] list) {
            text.add(name + "=" + shown(name, list));
        } else if (value instanceof Struct
                || DECIDED.matcher(name).matches()
                || (isAlwaysShown && !name.equals("error_message"))) {
            text.add(name + "=" + shown(value));
        }
    }

    private static String shown(String name, Object[] list) {
        if (OF_THE_SERVER.contains(name) && list.length > 0) {
            return "some";
        }
        List<String> elements = Stream.of(list).map(Answers::shown).toList();
        boolean haveOnlyPositions = name.equals("filter_results")
                || elements.stream().allMatch(each -> each.matches("\\{error_code=\\w+}"));
        return (haveOnlyPositions ? elements : elements.stream().sorted().toList()).toString();
    }

    private static String shown(Object value) {
        if (value instanceof Struct struct) {
            return of(struct);
        }
        if (value instanceof Uuid id) {
            return id.equals(Uuid.ZERO_UUID) ? "none" : "some";
        }
        return String.valueOf(value);
    }
}
