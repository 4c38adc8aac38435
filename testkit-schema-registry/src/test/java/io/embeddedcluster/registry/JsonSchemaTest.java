package io.embeddedcluster.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonParser;
import io.embeddedcluster.registry.internal.bridge.ParsedSchema;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import io.embeddedcluster.registry.internal.library.Parsers;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonSchemaTest {

    /** Names without quotes keep the tables short. */
    private static ParsedSchema parse(String text, Map<String, ParsedSchema> references) {
        return Parsers.parse(
                "JSON",
                JsonParser.parseString(text.replace("closed", "additionalProperties:false"))
                        .toString(),
                references);
    }

    private static ParsedSchema parse(String text) {
        return parse(text, Map.of());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {closed}                                        | {closed,properties:{a:{type:string}}}            |
            {type:object,properties:{a:{type:string}}}      | {type:object}                                    |
            {type:object,closed}                            | {type:object}                                    |
            {type:object}                                   | {type:object,properties:{a:{title:any}}}         |
            {type:object,required:[a,b]}                    | {type:object,required:[a]}                       |
            {type:integer}                                  | {type:[number,'null']}                           |
            {enum:[a,1]}                                    | {enum:[a,b,1.0]}                                 |
            {minimum:1,maxLength:5,multipleOf:4}            | {minimum:0,maxLength:6,multipleOf:2}             |
            {type:number,multipleOf:10}                     | {type:number}                                    |
            {type:number}                                   | {type:number,multipleOf:10}                      | #/multipleOf
            {type:string,pattern:a,title:one}               | {type:string,title:other}                        |
            {type:string}                                   | {oneOf:[{type:'null'},{type:string}]}            |
            {oneOf:[{type:'null'},{type:integer}]}          | {oneOf:[{type:'null'},{type:number}]}            |
            {not:{type:string},maximum:1}                   | {not:{type:string},maximum:2}                    |
            {closed,properties:{next:{$ref:'#'}}}           | {closed,properties:{next:{$ref:'#'},a:{}}}       |
            {type:object}                                   | {type:object,properties:{a:{type:string}}}       | #/properties/a can be anything
            {closed,properties:{a:{type:string}}}           | {closed}                                         | #/properties/a is not allowed
            {type:object}                                   | {type:object,closed}                             | #/additionalProperties
            {type:object}                                   | {type:object,required:[a]}                       | #/required
            {properties:{a:{type:number}}}                  | {properties:{a:{type:integer}}}                  | #/properties/a/type
            {items:{enum:[a,b]}}                            | {items:{enum:[a]}}                               | #/items/enum
            {maxLength:6}                                   | {maxLength:5}                                    | #/maxLength
            {type:string}                                   | {type:string,pattern:a}                          | #/pattern
            {oneOf:[{type:'null'},{type:string}]}           | {type:string}                                    | #/type
            {type:boolean}                                  | {anyOf:[{type:'null'},{type:string}]}            | no alternative
            {$ref:'#/$defs/a',$defs:{a:{type:string}}}      | {$ref:'#/$defs/a',$defs:{a:{type:object}}}       | #/type
            """)
    void usualChangeHasItsVerdict(String written, String read, String obstacle) {
        assertThat(parse(read).obstaclesToReading(parse(written)))
                .hasSize(obstacle == null ? 0 : 1)
                .allMatch(reason -> reason.contains(obstacle));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {not:{type:string}}                                  | {not:{type:number}}                                  | not
            {allOf:[{$ref:'#/$defs/a'}],$defs:{a:{minimum:1}}}   | {allOf:[{$ref:'#/$defs/a'}],$defs:{a:{minimum:2}}}   | allOf
            {patternProperties:{a:{}},closed}                    | {patternProperties:{a:{}},closed,properties:{a:{type:string}}} | patternProperties
            {items:[{type:string}]}                              | {items:[{type:number}]}                              | items
            """)
    void changeWithoutARuleGetsNoVerdict(String written, String read, String keyword) {
        assertThatThrownBy(() -> parse(read).obstaclesToReading(parse(written)))
                .hasMessageContaining("# differs and has " + keyword)
                .isInstanceOfSatisfying(
                        RegistryException.class,
                        error -> assertThat(error.errorCode()).isEqualTo(501));
        assertThat(parse(read).obstaclesToReading(parse(read))).isEmpty();
    }

    @Test
    void referenceIsComparedByItsContent() {
        String order = "{properties:{price:{$ref:'money.json'}}}";
        ParsedSchema written = parse(order, Map.of("money.json", parse("{type:number}")));

        assertThat(parse(order, Map.of("money.json", parse("{type:string}"))).obstaclesToReading(written))
                .singleElement()
                .asString()
                .contains("#/properties/price/type");
        assertThatThrownBy(() -> parse(order)).hasMessageContaining("money.json");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "draft-04/schema#",
                "draft-06/schema#",
                "draft-07/schema#",
                "draft/2019-09/schema",
                "draft/2020-12/schema"
            })
    void eachDraftChecksItsSchemas(String draft) {
        String declared = "{$schema:'http://json-schema.org/" + draft + "',properties:{a:{minLength:";

        assertThat(parse(declared + "1}}}").text()).contains("minLength");
        assertThatThrownBy(() -> parse(declared + "-1}}}")).hasMessageContaining("minLength");
    }

    @Test
    void onlyNormalizingSortsTheNames() {
        assertThat(parse("{type:number,minimum:1.50}").text()).isEqualTo("{\"type\":\"number\",\"minimum\":1.50}");
        assertThat(parse("{type:number,minimum:1.50}").normalizedText())
                .isEqualTo("{\"minimum\":1.50,\"type\":\"number\"}");
    }
}
