package io.embeddedcluster.registry;

import static io.embeddedcluster.registry.LargeSchemas.repeat;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.support.OwnProcess;
import java.io.IOException;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A registry in a JVM with 256 MB answers each large or deep schema, and serves on. This JVM ends at its first {@link OutOfMemoryError}. */
@Tag("slow")
class SmallHeapTest {

    private static final int OK = 200;
    private static final String PROTO = "syntax = 'proto3'; ";

    private static OwnProcess process;
    private static Rest rest;

    static final class Program {

        private Program() {}

        public static void main(String[] arguments) throws IOException {
            try (Cluster cluster = Cluster.builder().schemaRegistry(true).start()) {
                System.out.println("url=" + cluster.schemaRegistry().url() + "\nready");
                byte[] unusedInput = System.in.readAllBytes();
            }
        }
    }

    /** @param next a second version, which only is checked; empty if the first version is refused */
    record Input(String name, String type, String first, String next, int code) {

        @Override
        public String toString() {
            return type + ": " + name;
        }
    }

    @BeforeAll
    static void start() throws IOException {
        process = new OwnProcess(Program.class, 256);
        rest = Rest.at(process.announced("url"));
    }

    @AfterAll
    static void end() throws IOException, InterruptedException {
        try (OwnProcess ended = process) {
            assertThat(ended.end()).isZero();
        }
    }

    @AfterEach
    void registryServesOn() {
        rest.get("/subjects").json().getAsJsonArray().forEach(subject -> {
            rest.delete("/subjects/" + subject.getAsString()).json();
            rest.delete("/subjects/" + subject.getAsString() + "?permanent=true")
                    .json();
        });
        assertThat(rest.register("small", Rest.record("Small")).id()).isPositive();
    }

    static Stream<Input> inputs() {
        return Stream.of(json(), avro(), protobuf()).flatMap(inputs -> inputs);
    }

    private static Stream<Input> json() {
        String properties = "{'properties':{" + repeat(30_000, ",", "'p@':{'type':'#'}") + "}}";
        String chain =
                "{'$ref':'#/$defs/0','$defs':{" + repeat(25_000, "", "'@':{'$ref':'#/$defs/^'},") + "'25000':#}}";
        String links = "{'$ref':'#/$defs/0','$defs':{" + repeat(18_000, "", "'@':{'items':{'$ref':'#/$defs/^'}},")
                + "'18000':{'type':'?'}}}";
        String anchors = "{'$defs':{" + repeat(15_000, ",", "'@':{'$anchor':'a@','not':{'$ref':'#a@'}}") + "}}";
        String modern = "{'$schema':'https://json-schema.org/draft/2020-12/schema','items':";
        String slowPattern =
                "{'patternProperties':{'(.*a){30}b':{}},'properties':{'" + "a".repeat(60) + "':{'type':'#'}}}";
        return Stream.of(
                refused("4 MB of empty schemas", "JSON", "{'allOf':[" + "{},".repeat(1_300_000) + "{}]}", 42209),
                refused("2 MB of empty schemas", "JSON", "{'allOf':[" + "{},".repeat(690_000) + "{}]}", 42209),
                refused("a million violations", "JSON", "{'allOf':[" + "1,".repeat(1_000_000) + "1]}", 42201),
                refused("1,001 levels", "JSON", "{'not':".repeat(1_001) + "{}" + "}".repeat(1_001), 42201),
                changed("1 MB of empty schemas", "JSON", "{'allOf':[" + "{},".repeat(330_000) + "{'type':'#'}]}", OK),
                changed("990 levels", "JSON", modern + "{'items':".repeat(990) + "{'type':'#'}" + "}".repeat(991), OK),
                changed("many properties", "JSON", properties, OK),
                changed("a pattern that backtracks", "JSON", slowPattern, 501),
                new Input("many anchors", "JSON", anchors, anchors, OK),
                new Input("a chain of $ref", "JSON", chain.replace(":#", ":true"), chain.replace(":#", ":false"), OK),
                new Input("a chain of arrays", "JSON", links.replace("?", "null"), links.replace("?", "string"), 501),
                new Input(
                        "alternatives in the opposite order",
                        "JSON",
                        "{'oneOf':[" + repeat(20_000, ",", "{'const':@}") + "]}",
                        "{'oneOf':["
                                + String.join(
                                        ",",
                                        Stream.of(repeat(20_000, ",", "{'const':@}")
                                                        .split(","))
                                                .toList()
                                                .reversed())
                                + "]}",
                        501));
    }

    private static Stream<Input> avro() {
        String names = "{'type':'enum','name':'E','symbols':[" + repeat(80_000, ",", "'#@'") + "]}";
        String chain = "[" + repeat(2_000, "", "{'type':'record','name':'R@','fields':[{'name':'a','type':'R^'}]},")
                + Rest.record("R2000") + "]";
        return Stream.of(
                refused("2 MB of a property", "AVRO", "{'type':'int','p':[" + "{},".repeat(690_000) + "{}]}", 42209),
                refused(
                        "1,001 levels",
                        "AVRO",
                        "{'type':'array','items':".repeat(1_001) + "'int'" + "}".repeat(1_001),
                        42201),
                refused(
                        "a long namespace",
                        "AVRO",
                        Rest.record(
                                "a".repeat(500_000) + ".R",
                                repeat(9_000, ",", "{'name':'f@','type':{'type':'fixed','name':'F@','size':1}}")),
                        42201),
                refused("a chain of records", "AVRO", chain, 42201),
                changed("many fields", "AVRO", Rest.record("R", repeat(22_000, ",", "{'name':'f@','type':'#'}")), OK),
                changed("many symbols", "AVRO", names.replace("#", "s"), OK),
                changed(
                        "many records in a union",
                        "AVRO",
                        "[" + repeat(10_000, ",", Rest.record("R@", "{'name':'a','type':'#'}")) + "]",
                        501));
    }

    private static Stream<Input> protobuf() {
        return Stream.of(
                refused("2 MB of messages", "PROTOBUF", PROTO + repeat(120_000, "", "message M@{}"), 42209),
                refused("2 MB of constants", "PROTOBUF", PROTO + "enum E{" + repeat(145_000, "", "C@=@;") + "}", 42209),
                refused(
                        "2 MB of maps",
                        "PROTOBUF",
                        PROTO + repeat(100, "", "message M@{" + repeat(900, "", "map<bool,bool>m^=^;") + "}"),
                        42209),
                refused("65 levels", "PROTOBUF", "message A {".repeat(65) + "}".repeat(65), 42201),
                refused("a long package", "PROTOBUF", "package " + "a.".repeat(200_000) + "a; message M {}", 42201),
                refused(
                        "a long name for many fields",
                        "PROTOBUF",
                        PROTO + "package " + "a".repeat(500_000) + "; message M {" + repeat(15_000, "", "M f@=^;")
                                + "}",
                        42201),
                changed("empty lines", "PROTOBUF", PROTO + "\n".repeat(500_000) + "message M { # a = 1; }", OK),
                changed("a repeated import", "PROTOBUF", PROTO + "import 'google/type/date.proto';".repeat(25_000), OK),
                changed("a chain of messages", "PROTOBUF", LargeSchemas.doublingProtobuf(4_990, "#"), OK));
    }

    private static Input refused(String name, String type, String schema, int code) {
        return new Input(name, type, schema, "", code);
    }

    /** The {@code #} in the schema is a type that changes. */
    private static Input changed(String name, String type, String schema, int code) {
        return new Input(
                name,
                type,
                schema.replace("#", "string"),
                schema.replace("#", type.equals("PROTOBUF") ? "bool" : "boolean"),
                code);
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void largeSchemaGetsAnAnswer(Input input) {
        String type = "'schemaType':'" + input.type() + "'";
        Rest.Answer answer = rest.register("large", input.first().replace('\'', '"'), type);
        if (!input.next().isEmpty()) {
            assertThat(answer.id()).isPositive();
            answer = rest.post(
                    "/compatibility/subjects/large/versions?verbose=true",
                    Rest.body(input.next().replace('\'', '"'), type));
        }

        answer.fails(input.code());
    }

    @Test
    void referencesCountForTheSizeOfASchema() {
        String large = "{\"description\":\"" + "x".repeat(900_000) + "\"}";
        rest.register("part", large, "'schemaType':'JSON'").id();
        String references = "'references':[" + repeat(3, ",", "{'name':'@','subject':'part','version':1}") + "]";

        rest.register("whole", "{}", "'schemaType':'JSON'", references).fails(42209, "with all that it refers to");
    }

    @Test
    void importsWithManyMapsFitTheHeap() {
        String file = PROTO + "package p@; message M {" + repeat(12_000, "", "map<bool,bool>m^=^;") + "}";
        String type = "'schemaType':'PROTOBUF'";
        for (int number = 0; number < 5; number++) {
            rest.register(
                            "z" + number,
                            file.replace("@", Integer.toString(number)).replace('\'', '"'),
                            type)
                    .id();
        }
        String references = "'references':[" + repeat(5, ",", "{'name':'@','subject':'z@','version':1}") + "]";

        assertThat(rest.register("whole", repeat(5, "", "import '@';"), type, references)
                        .id())
                .isPositive();
    }

    @Test
    void fullRegistryRefusesFurtherSchemas() {
        String schema = "{\"type\":\"fixed\",\"name\":\"F%d\",\"size\":1,\"doc\":\"" + "x".repeat(900_000) + "\"}";
        Rest.Answer answer = rest.get("/subjects");
        for (int number = 0; number < 300 && answer.status() == OK; number++) {
            answer = rest.register("s" + number, String.format(Locale.ROOT, schema, number));
        }

        answer.fails(42209, "The registry is full", "-Xmx");
    }
}
