package io.embeddedcluster.registry;

import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes schemas that have many parts, or many paths to one part. */
final class LargeSchemas {

    private LargeSchemas() {}

    /** {@return the texts for the numbers from 0, with a separator between them} In a template, {@code @} is the number, and {@code ^} the next number. */
    static String repeat(int count, String separator, String template) {
        IntFunction<String> text = number -> template.replace("@", Integer.toString(number))
                .replace("^", Integer.toString(number + 1))
                .replace('\'', '"');
        return IntStream.range(0, count).mapToObj(text).collect(Collectors.joining(separator));
    }

    /** {@return a JSON Schema whose definitions each refer twice to the next} */
    static String doublingJson(int levels, String lastType) {
        String links = repeat(levels, "", "'d@':{'properties':{'a':{'$ref':'#/$defs/d^'},'b':{'$ref':'#/$defs/d^'}}},");
        return ("{'$ref':'#/$defs/d0','$defs':{" + links + "'d" + levels + "':{'type':'" + lastType + "'}}}")
                .replace('\'', '"');
    }

    /** {@return an Avro schema whose records each have two fields of the next record, with defaults that build on one another} */
    static String doublingAvro(int levels, String lastType) {
        String schema = Rest.record("R" + levels, "{'name':'last','type':['null','" + lastType + "'],'default':null}");
        for (int level = levels - 1; level >= 0; level--) {
            schema = Rest.record(
                    "R" + level,
                    "{'name':'a','default':{},'type':" + schema + "}",
                    "{'name':'b','default':{},'type':'R" + (level + 1) + "'}");
        }
        return schema;
    }

    /** {@return a Protobuf schema whose messages each have two fields of the next message} */
    static String doublingProtobuf(int levels, String lastType) {
        return "syntax = \"proto3\"; " + repeat(levels, "", "message M@ { M^ a = 1; M^ b = 2; } ") + "message M"
                + levels + " { " + lastType + " last = 1; }";
    }
}
