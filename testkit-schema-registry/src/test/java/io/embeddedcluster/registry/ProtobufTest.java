package io.embeddedcluster.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ApiProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.StructProto;
import com.google.protobuf.TextFormat;
import com.google.protobuf.TypeProto;
import io.embeddedcluster.registry.internal.bridge.ParsedSchema;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import io.embeddedcluster.registry.internal.library.Parsers;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProtobufTest {

    private static final String PROTO3 = "syntax = 'proto3'; package shop; ";

    private static ParsedSchema parse(String text) {
        return parse(text, Map.of());
    }

    private static ParsedSchema parse(String text, Map<String, ParsedSchema> references) {
        return Parsers.parse("PROTOBUF", text.replace('\'', '"'), references);
    }

    private static String serialized(ParsedSchema schema) {
        return schema.textAs("serialized").orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            int32 a = 1;                              | int32 a = 1; string b = 2;                |
            int32 a = 1; string b = 2;                | int32 a = 1;                              |
            int32 a = 1;                              | int32 renamed = 1;                        |
            int32 a = 1;                              | uint64 a = 1;                             |
            int32 a = 1;                              | E a = 1; enum E { X = 0; }                |
            enum E { X = 0; Y = 1; }                  | enum E { X = 0; }                         |
            sint32 a = 1; fixed32 b = 2;              | sint64 a = 1; sfixed32 b = 2;             |
            string a = 1;                             | repeated bytes a = 1;                     |
            int32 a = 1;                              | optional int32 a = 1;                     |
            int32 a = 1;                              | oneof o { int32 a = 1; string b = 2; }    |
            map<string, int32> a = 1;                 | map<string, int64> b = 1;                 |
            map<string, int32> a = 1;                 | message N {}                              |
            oneof o { int32 a = 1; string b = 2; }    | bool c = 3;                               |
            oneof o { int32 a = 1; string b = 2; }    | int32 a = 1; string b = 2;                |
            oneof o { int32 a = 1; string b = 2; }    | oneof p { int32 a = 1; string b = 2; }    |
            oneof o { int32 a = 1; string b = 2; }    | oneof p { int32 a = 1; }                  | has left its oneof
            oneof o { int32 a = 1; bool b = 2; }      | oneof o { int32 a = 1; } oneof p { bool b = 2; } | has left its oneof
            int32 a = 1;                              | string a = 1;                             | is string for the reader, and int32
            int32 a = 1;                              | sint32 a = 1;                             | is sint32
            fixed32 a = 1;                            | fixed64 a = 1;                            | is fixed64
            float a = 1;                              | double a = 1;                             | is double
            int32 a = 1;                              | repeated int32 a = 1;                     | repeated on only one side
            map<string, int32> a = 1;                 | map<string, string> a = 1;                | is string
            message N {}                              | int32 a = 1;                              | lacks the message shop.M.N
            message N {} message O {} N a = 1;        | message N {} message O {} O a = 1;        | is .shop.M.O
            oneof o { int32 a = 1; string b = 2; }    | oneof o { int32 a = 1; }                  | has left its oneof
            int32 a = 1; string b = 2;                | oneof o { int32 a = 1; string b = 2; }    | several fields have moved
            oneof o { int32 a = 1; } string b = 2;    | oneof o { int32 a = 1; string b = 2; }    | several fields have moved
            """)
    void changeOfAMessageHasItsVerdict(String written, String read, String obstacle) {
        List<String> obstacles = parse(PROTO3 + "message M {" + read + "}")
                .obstaclesToReading(parse(PROTO3 + "message M {" + written + "}"));

        assertThat(obstacles).hasSize(obstacle == null ? 0 : 1).allMatch(reason -> reason.contains(obstacle));
    }

    @Test
    void packageAndRequiredFieldsMustStay() {
        ParsedSchema required = parse("message M { required int32 a = 1; }");

        assertThat(parse("package other; message M {}").obstaclesToReading(parse("message M {}")))
                .singleElement()
                .asString()
                .contains("package");
        assertThat(required.obstaclesToReading(parse("message M {}")))
                .singleElement()
                .asString()
                .contains("required");
        assertThat(parse("message M {}").obstaclesToReading(required))
                .singleElement()
                .asString()
                .contains("required");
    }

    @Test
    void changeInsideAnImportCounts() {
        String order = PROTO3 + "import 'money.proto'; message Order { Money price = 1; }";
        ParsedSchema written =
                parse(order, Map.of("money.proto", parse(PROTO3 + "message Money { int64 cents = 1; }")));
        ParsedSchema read = parse(order, Map.of("money.proto", parse(PROTO3 + "message Money { double cents = 1; }")));

        assertThat(read.obstaclesToReading(written)).singleElement().asString().contains("shop.Money.cents");
    }

    private static ParsedSchema orderWith(String moneyPackage, String money) {
        return parse(
                PROTO3 + "import 'money.proto'; message Order { ." + moneyPackage + ".Money price = 1; }",
                Map.of(
                        "money.proto",
                        parse("syntax = 'proto3'; package " + moneyPackage + "; message Money {" + money + "}")));
    }

    @Test
    void importedTypeMayMoveToAnotherPackageIfItsContentFits() {
        ParsedSchema written = orderWith("bank.v1", "int32 cents = 1; message Unit {}");

        assertThat(orderWith("bank.v2", "int64 cents = 1; message Unit {}").obstaclesToReading(written))
                .isEmpty();
        assertThat(orderWith("bank.v2", "float cents = 1; message Unit {}").obstaclesToReading(written))
                .hasSize(1);
        assertThat(orderWith("bank.v1", "int32 cents = 1;").obstaclesToReading(written))
                .containsExactly("the reader lacks the message bank.v1.Money.Unit");
    }

    @Test
    void fileWithOnlyAPublicImportStandsForTheImportedFile() {
        String front = "syntax = 'proto3'; import public 'money.proto';";
        ParsedSchema money = parse(PROTO3 + "message Money { int32 cents = 1; }");
        ParsedSchema written = parse(front, Map.of("money.proto", money));
        ParsedSchema read = parse(front, Map.of("money.proto", parse(PROTO3 + "message Money { float cents = 1; }")));

        assertThat(written.obstaclesToReading(money)).isEmpty();
        assertThat(read.obstaclesToReading(written)).hasSize(1);
        assertThat(written.decode(new byte[] {0, 8, 7})).contains("cents: 7");
    }

    @Test
    void filesOfConfluentNeedNoReference() {
        ParsedSchema schema = parse(PROTO3 + """
                import 'confluent/type/variant.proto'; import 'confluent/meta.proto';
                message M { confluent.type.Variant extra = 1 [(confluent.field_meta) = { rules: [{name: 'small', expr: 'true'}] }]; }""");

        assertThat(schema.text()).contains(".confluent.type.Variant extra", "small");
    }

    /** Java's clients count the messages in the text. Their serializers write the entry of a map as a message. */
    @Test
    void nestedMessageKeepsItsIndexInEachFormOfAMap() {
        String line = "message Line { int32 count = 1; }";
        ParsedSchema ofSerializer = parse(PROTO3 + "message Order { repeated .shop.Order.NotesEntry notes = 1;"
                + "message NotesEntry { option map_entry = true; string key = 1; string value = 2; }" + line + "}");
        ParsedSchema ofAuthor = parse(PROTO3 + "message Order { map<string, string> notes = 1;" + line + "}");

        for (ParsedSchema schema : List.of(ofSerializer, parse(ofSerializer.text()), parse(serialized(ofSerializer)))) {
            assertThat(schema.text()).containsSubsequence("message NotesEntry", "message Line");
            assertThat(schema.decode(new byte[] {4, 0, 2, 8, 7})).contains("count: 7");
        }
        for (ParsedSchema schema :
                List.of(ofAuthor, parse(ofSerializer.normalizedText()), parse(serialized(ofAuthor)))) {
            assertThat(schema.text()).contains("map<").doesNotContain("NotesEntry");
            assertThat(schema.decode(new byte[] {4, 0, 0, 8, 7})).contains("count: 7");
        }
        assertThat(ofAuthor.obstaclesToReading(ofSerializer)).isEmpty();
        assertThat(ofSerializer.obstaclesToReading(ofAuthor)).isEmpty();
    }

    @Test
    void manyPathsToOneMessageCostNoMoreThanOnePath() {
        assertThat(parse(LargeSchemas.doublingProtobuf(40, "string"))
                        .obstaclesToReading(parse(LargeSchemas.doublingProtobuf(40, "int32"))))
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
                syntax = 'proto3'; package shop.v1;
                import 'google/protobuf/timestamp.proto'; import public 'google/type/money.proto'; import 'confluent/meta.proto'; import 'confluent/type/decimal.proto';
                option java_package = 'com.shop'; option optimize_for = SPEED;
                // A comment.
                message Order {
                  option deprecated = true;
                  reserved 9, 20 to 30; reserved 'old';
                  message Line { string sku = 1 [json_name = 'SKU']; }
                  map<string, Line> line_items = 1;
                  message Late { enum Why { UNKNOWN = 0; RAIN = -1 [deprecated = true]; reserved 5 to 7; } Why why = 1; }
                  optional google.type.Money price = 2;
                  oneof payment { string card = 3; google.protobuf.Timestamp later = 4; }
                  confluent.type.Decimal tax = 5 [(confluent.field_meta) = { params: [{key: 'scale', value: '2'}], tags: ['PII', 'größe'] }];
                  repeated int32 counts = 6 [packed = false, (confluent.field_meta).doc = 'a \\'b\\'\\n'];
                }
                service Shop { rpc Place (stream Order) returns (Order.Line); }
                """, """
                import 'google/protobuf/descriptor.proto';
                extend google.protobuf.FieldOptions { repeated double limit = 50000; }
                message M {
                  extensions 100 to max;
                  required string a = 1 [default = 'é', (limit) = 1.5, (limit) = -inf];
                  optional bytes b = 2 [default = '\\377a'];
                  optional uint64 c = 3 [default = 0xFFFFFFFFFFFFFFFF];
                  optional E e = 4 [default = Y];
                  optional float f = 5 [default = 1e10];
                  enum E { X = 0; Y = 1; }
                  extend M { optional bool flag = 100; }
                }
                """})
    void textAndDescriptorAreOneSchema(String text) {
        ParsedSchema schema = parse(text);

        assertThat(parse(serialized(schema)).text()).isEqualTo(schema.text());
        assertThat(Parsers.parse("PROTOBUF", schema.text(), Map.of()).text()).isEqualTo(schema.text());
    }

    /** Google's library has the text of these files, and the descriptors that protoc has made of them. */
    @Test
    void descriptorIsTheOneOfProtoc() throws IOException {
        for (FileDescriptor file :
                List.of(StructProto.getDescriptor(), TypeProto.getDescriptor(), ApiProto.getDescriptor())) {
            try (InputStream text = StructProto.class.getResourceAsStream("/" + file.getName())) {
                ParsedSchema schema =
                        Parsers.parse("PROTOBUF", new String(text.readAllBytes(), StandardCharsets.UTF_8), Map.of());
                FileDescriptorProto ours =
                        FileDescriptorProto.parseFrom(Base64.getDecoder().decode(serialized(schema)));

                assertThat(withoutJsonNames(
                                ours.toBuilder().setName(file.getName()).build()))
                        .isEqualTo(withoutJsonNames(file.toProto()));
                assertThat(parse(Base64.getEncoder()
                                        .encodeToString(file.toProto().toByteArray()))
                                .text())
                        .isEqualTo(schema.text());
            }
        }
    }

    private static String withoutJsonNames(FileDescriptorProto file) {
        return TextFormat.printer().printToString(file).replaceAll(" *json_name: .*\n", "");
    }

    @Test
    void optionMakesAnotherSchemaAndOrderDoesNotAfterNormalizing() {
        ParsedSchema schema = parse(PROTO3 + "message M { int32 a = 1; int32 b = 2; }");
        ParsedSchema reordered = parse(PROTO3 + "message M { int32 b = 2; int32 a = 1; }");

        assertThat(parse(PROTO3 + "message M { int32 a = 1 [deprecated = true]; int32 b = 2; }")
                        .text())
                .isNotEqualTo(schema.text());
        assertThat(reordered.text()).isNotEqualTo(schema.text());
        assertThat(reordered.normalizedText()).isEqualTo(schema.normalizedText());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            message M { optional Missing a = 1; }                     | 42201 | Missing
            message M { optional int32 a = 1; optional int32 b = 1; } | 42201 | already been used
            import 'other.proto';                                     | 42201 | other.proto has no reference
            option (mine) = 1;                                        | 42201 | option (mine)
            option jaba_package = 'a';                                | 42201 | jaba_package
            edition = '2023';                                         | 501   | editions
            message M { optional group G = 1 {} }                     | 501   | groups
            """)
    void wrongFileIsRefused(String text, int code, String words) {
        assertThatThrownBy(() -> parse(text))
                .hasMessageContaining(words)
                .isInstanceOfSatisfying(
                        RegistryException.class,
                        error -> assertThat(error.errorCode()).isEqualTo(code));
    }
}
