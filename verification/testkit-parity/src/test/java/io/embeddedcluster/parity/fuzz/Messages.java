package io.embeddedcluster.parity.fuzz;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Converts messages to trees of maps and lists, with the schemas of the real client. */
final class Messages {

    private Messages() {}

    /** Generates a request. */
    static Map<String, Object> draw(Schema schema, FuzzedApi api, Scene scene) {
        return drawInto(scene.request(), schema, "", api, scene);
    }

    private static Map<String, Object> drawInto(
            Map<String, Object> tree, Schema schema, String parent, FuzzedApi api, Scene scene) {
        for (BoundField field : schema.fields()) {
            if (field.def.type instanceof TaggedFields tagged) {
                for (Field each : tagged.fields().values()) {
                    if (api.isDrawn(parent + each.name)) {
                        tree.put(each.name, draw(each.type, parent + each.name, api, scene));
                    }
                }
            } else {
                tree.put(field.def.name, draw(field.def.type, parent + field.def.name, api, scene));
            }
        }
        return tree;
    }

    private static Object draw(Type type, String path, FuzzedApi api, Scene scene) {
        Object drawn = api.draw(path, type, scene);
        if (type.isArray()) {
            if (drawn == null) {
                // The field is nullable in some versions only.
                return type.isNullable() ? null : new ArrayList<>();
            }
            Type element = type.arrayElementType().orElseThrow();
            List<Object> elements = new ArrayList<>();
            for (int i = 0; i < ((Number) drawn).intValue(); i++) {
                elements.add(
                        element instanceof Schema schema
                                ? drawInto(new LinkedHashMap<>(), schema, path + ".", api, scene)
                                : api.draw(path + ".each", element, scene));
            }
            return api.namesEachOnce() ? eachOnce(elements) : elements;
        }
        return type instanceof Schema schema && drawn != null
                ? drawInto(new LinkedHashMap<>(), schema, path + ".", api, scene)
                : drawn;
    }

    /** Two structures count as the same if their first fields are equal. These are names, ids or numbers. */
    private static List<Object> eachOnce(List<Object> elements) {
        Map<Object, Object> byName = new LinkedHashMap<>();
        elements.forEach(element -> byName.putIfAbsent(
                element instanceof Map<?, ?> struct && !struct.isEmpty()
                        ? String.valueOf(struct.values().iterator().next())
                        : String.valueOf(element),
                element));
        return new ArrayList<>(byName.values());
    }

    /** Returns the request for one server, with this server's values instead of aliases. */
    static Struct forServer(Schema schema, Map<?, ?> tree, Aliases aliases) {
        Struct struct = new Struct(schema);
        for (BoundField field : schema.fields()) {
            if (field.def.type instanceof TaggedFields tagged) {
                Map<Integer, Object> present = new TreeMap<>();
                tagged.fields().forEach((tag, each) -> {
                    if (tree.containsKey(each.name)) {
                        present.put(tag, forServer(each.type, tree.get(each.name), aliases));
                    }
                });
                struct.set(field, present);
            } else {
                struct.set(field, forServer(field.def.type, tree.get(field.def.name), aliases));
            }
        }
        return struct;
    }

    private static Object forServer(Type type, Object value, Aliases aliases) {
        if (value instanceof Alias alias) {
            return aliases.valueOf(alias);
        }
        if (value instanceof List<?> list) {
            Type element = type.arrayElementType().orElseThrow();
            return list.stream().map(each -> forServer(element, each, aliases)).toArray();
        }
        if (value instanceof Map<?, ?> map) {
            return forServer((Schema) type, map, aliases);
        }
        if (value instanceof Number number) {
            return switch (type.toString()) {
                case "INT8" -> number.byteValue();
                case "INT16" -> number.shortValue();
                case "INT32", "UINT16" -> number.intValue();
                case "FLOAT64" -> number.doubleValue();
                default -> number.longValue();
            };
        }
        return value instanceof DrawnRecords records ? records.forServer() : value;
    }

    /** Returns the answer of a server, with aliases for the values that the server has chosen. */
    static Map<String, Object> tree(Struct struct, FuzzedApi api, Aliases aliases) {
        Map<String, Object> tree = new LinkedHashMap<>();
        for (BoundField field : struct.schema().fields()) {
            Object value = struct.get(field);
            if (field.def.type instanceof TaggedFields tagged) {
                ((Map<?, ?>) value).forEach((tag, each) -> {
                    Field known = tagged.fields().get(tag);
                    String name = known == null ? "tag " + tag : known.name;
                    tree.put(name, tree(name, each, api, aliases));
                });
            } else {
                // The text of an error is not a part of the protocol.
                if (!field.def.name.equals("error_message")) {
                    tree.put(field.def.name, tree(field.def.name, value, api, aliases));
                }
            }
        }
        return tree;
    }

    private static String nameOf(Object element) {
        return element instanceof Struct struct && struct.hasField("name") ? String.valueOf(struct.get("name")) : "";
    }

    private static Object tree(String name, Object value, FuzzedApi api, Aliases aliases) {
        if (value instanceof Struct struct) {
            return tree(struct, api, aliases);
        }
        if (value instanceof Object[] array) {
            List<Object> list = new ArrayList<>();
            if (api.isUnordered(name)) {
                // Sorts by name first, so that new ids of both servers have the same order.
                Arrays.sort(array, Comparator.comparing(Messages::nameOf));
            }
            for (Object each : array) {
                list.add(tree(name, each, api, aliases));
            }
            if (api.isUnordered(name)) {
                list.sort(Comparator.comparing(Object::toString));
            }
            return list;
        }
        if (value instanceof MemoryRecords records) {
            return api.describe(records);
        }
        return api.isChosenByServer(name) ? aliases.of(name, value) : value;
    }
}
