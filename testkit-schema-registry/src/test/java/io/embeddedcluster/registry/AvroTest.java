package io.embeddedcluster.registry;

import static io.embeddedcluster.registry.Rest.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.registry.internal.bridge.ParsedSchema;
import io.embeddedcluster.registry.internal.library.Parsers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.util.RandomData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Apache Avro is the oracle for our comparison and for our decoder. */
class AvroTest {

    private static ParsedSchema parse(String text) {
        return Parsers.parse("AVRO", text.replace('\'', '"'), Map.of());
    }

    @Test
    void verdictIsTheVerdictOfAvro() {
        int compatibleCount = 0;
        int pairCount = 600;
        for (int seed = 0; seed < pairCount; seed++) {
            String written = new RandomSchema(seed, 0).type(3, true);
            String read = new RandomSchema(seed, 0.15).type(3, true);
            boolean expected = SchemaCompatibility.checkReaderWriterCompatibility(
                            new Schema.Parser().parse(read), new Schema.Parser().parse(written))
                    .getResult()
                    .getIncompatibilities()
                    .isEmpty();

            assertThat(parse(read).obstaclesToReading(parse(written)).isEmpty())
                    .as("seed %d: %s reads %s", seed, read, written)
                    .isEqualTo(expected);
            compatibleCount += expected ? 1 : 0;
        }
        assertThat(compatibleCount).isBetween(pairCount / 10, pairCount * 9 / 10);
    }

    @Test
    void decodedTextIsTheTextOfAvro() throws IOException {
        for (int seed = 0; seed < 100; seed++) {
            String text = record("Top", "{'name':'a','type':" + new RandomSchema(seed, 0).type(2, true) + "}");
            if (text.contains("[\"null\",\"R")) {
                continue; // A random value of a recursive type can be endless.
            }
            Schema schema = new Schema.Parser().parse(text);
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            BinaryEncoder encoder = EncoderFactory.get().directBinaryEncoder(bytes, null);
            new GenericDatumWriter<>(schema)
                    .write(new RandomData(schema, 1, seed).iterator().next(), encoder);
            Object value = new GenericDatumReader<>(schema, schema, new GenericData().setFastReaderEnabled(false))
                    .read(null, DecoderFactory.get().binaryDecoder(bytes.toByteArray(), null));

            assertThat(parse(text).decode(bytes.toByteArray()))
                    .as("seed %d", seed)
                    .contains(value.toString());
        }
    }

    @Test
    void manyPathsToOneRecordCostNoMoreThanOnePath() {
        ParsedSchema written = parse(LargeSchemas.doublingAvro(40, "int"));

        assertThat(parse(LargeSchemas.doublingAvro(40, "long")).obstaclesToReading(written))
                .isEmpty();
        assertThat(parse(LargeSchemas.doublingAvro(40, "string")).obstaclesToReading(written))
                .hasSize(10)
                .allMatch(reason -> reason.contains("/fields/last: MISSING_UNION_BRANCH"));
        assertThat(written.decode(new byte[10])).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'type':'array','items':'null'}                | e0ffffff0700
            {'type':'map','values':'int'}                  | e0ffffff07
            'string'                                       | e0ffffff07
            {'type':'fixed','name':'F','size':2000000000}  | 00
            """)
    void hugeLengthInAFewBytesIsNotDecoded(String schema, String hex) {
        assertThat(parse(schema).decode(HexFormat.of().parseHex(hex))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ['null','int']                                                       | null      | 'x'
            {'type':'array','items':'int'}                                       | [1]       | [1,'x']
            {'type':'map','values':'int'}                                        | {'k':1}   | {'k':'x'}
            {'type':'record','name':'I','fields':[{'name':'b','type':'int'}]}    | {'b':1}   | {}
            """)
    void defaultMustFitItsType(String type, String fitting, String other) {
        String field = "{'name':'a','type':" + type + ",'default':";

        assertThat(parse(record("R", field + fitting + "}")).text()).contains("default");
        assertThatThrownBy(() -> parse(record("R", field + other + "}"))).hasMessageContaining("field R.a");
    }

    /** Two objects with one seed make the same choices, except for a share of the choices that leave the structure as it is. */
    private static final class RandomSchema {

        private final Random random;
        private final Random noise;
        private final double changedShare;
        private final List<String> records = new ArrayList<>();
        private int nameCount;

        RandomSchema(int seed, double changedShare) {
            random = new Random(new Random(seed).nextLong());
            noise = new Random(random.nextLong());
            this.changedShare = changedShare;
        }

        private String oneOf(String... choices) {
            int usual = random.nextInt(choices.length);
            return choices[noise.nextDouble() < changedShare ? noise.nextInt(choices.length) : usual];
        }

        private String primitive() {
            return oneOf("'int'", "'long'", "'float'", "'double'", "'string'", "'bytes'", "'boolean'");
        }

        private String name(String prefix) {
            String name = prefix + nameCount++;
            return oneOf(
                    "'name':'" + name + "'",
                    "'name':'X" + name + "'",
                    "'name':'Y" + name + "','aliases':['" + name + "']");
        }

        String type(int depth, boolean mayBeUnion) {
            String type = switch (random.nextInt(depth == 0 ? 3 : mayBeUnion ? 10 : 7)) {
                case 0 -> primitive();
                case 1 -> "{'type':'fixed'," + name("F") + ",'size':" + oneOf("1", "2") + "}";
                case 2 ->
                    "{'type':'enum'," + name("E") + ",'symbols':" + oneOf("['A']", "['A','B']", "['A'],'default':'A'")
                            + "}";
                case 3 -> "{'type':'array','items':" + type(depth - 1, true) + "}";
                case 4 -> "{'type':'map','values':" + type(depth - 1, true) + "}";
                case 5, 6 -> newRecord(depth);
                case 7 ->
                    records.isEmpty() ? "'null'" : "['null','" + records.get(random.nextInt(records.size())) + "']";
                default -> union(depth);
            };
            return type.replace('\'', '"');
        }

        private String union(int depth) {
            Set<String> branches = new LinkedHashSet<>(
                    List.of(type(depth - 1, false), primitive().replace('\'', '"')));
            return oneOf(
                    "[" + String.join(",", branches) + "]", branches.iterator().next());
        }

        private String newRecord(int depth) {
            String name = "R" + nameCount++;
            records.add(name);
            return record(
                    name,
                    "{" + oneOf("'name':'a'", "'name':'z'", "'name':'y','aliases':['a']") + ",'type':"
                            + type(depth - 1, true) + "}",
                    "{'name':'b','type':" + type(depth - 1, true) + "}",
                    "{'name':'" + oneOf("c", "d") + "','type':'int'" + oneOf("", ",'default':0") + "}");
        }
    }
}
