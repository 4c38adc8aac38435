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
                JsonParser.parseString(text.replace("closed", "additionalProperties:false")
                                .replace("modern", "$schema:'https://json-schema.org/draft/2020-12/schema'"))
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
            {enum:[a,1]}                                    | {enum:[a,b,1]}                                   |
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
            {properties:{a:{type:number}}}                  | {properties:{a:{type:integer}}}                  | #/properties/a has the type integer
            {items:{enum:[a,b]}}                            | {items:{enum:[a]}}                               | #/items/enum
            {maxLength:6}                                   | {maxLength:5}                                    | #/maxLength
            {type:string}                                   | {type:string,pattern:a}                          | #/pattern
            {oneOf:[{type:'null'},{type:string}]}           | {type:string}                                    | has the type string for the reader, and oneOf
            {type:boolean}                                  | {anyOf:[{type:'null'},{type:string}]}            | no counterpart in the reader
            {$ref:'#/$defs/a',$defs:{a:{type:string}}}      | {$ref:'#/$defs/a',$defs:{a:{type:object}}}       | # has the type object
            """)
    void usualChangeHasItsVerdict(String written, String read, String obstacle) {
        assertThat(parse(read).obstaclesToReading(parse(written)))
                .hasSize(obstacle == null ? 0 : 1)
                .allMatch(reason -> reason.contains(obstacle));
    }

    /** Each row has a narrow schema, a wider schema, and the obstacle if the narrow schema is the reader. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {not:{maxLength:9}}                                          | {not:{maxLength:4}}                                          | #/not excludes more
            {allOf:[{$ref:'#/$defs/a'}],$defs:{a:{minimum:2}}}           | {allOf:[{$ref:'#/$defs/a'}],$defs:{a:{minimum:1}}}           | #/allOf/minimum
            {allOf:[{required:[sku]},{required:[price]}]}                | {allOf:[{required:[price]}]}                                 | 2 members for the reader
            {type:string,enum:[eur]}                                     | {type:string}                                                | and enum for the reader
            {anyOf:[{maxLength:3},{maxLength:8}]}                        | {anyOf:[{maxLength:9},{maxLength:4}]}                        | no counterpart
            {oneOf:[{type:boolean},{type:object}]}                       | {anyOf:[{type:object},{type:boolean}]}                       | oneOf for the reader, and anyOf
            {modern,type:string,enum:[eur]}                              | {modern,anyOf:[{type:string,enum:[eur]},{type:'null'}]}      | for the reader, and anyOf
            {const:eur}                                                  | {enum:[eur,usd]}                                             | lacks the value "usd"
            {closed,patternProperties:{'^x-':{type:integer}}}            | {closed,patternProperties:{'^x-':{type:number}}}             | #/patternProperties/^x-
            {closed,patternProperties:{'^x-':{type:integer}}}            | {closed,patternProperties:{'^x-':{},'^y-':{type:string}}}    | #/patternProperties/^x-
            {closed,properties:{x-a:{type:integer}}}                     | {closed,patternProperties:{'^x-':{type:number}}}             | #/properties/x-a
            {propertyNames:{maxLength:3}}                                | {propertyNames:{maxLength:4}}                                | #/propertyNames/maxLength
            {dependencies:{card:[pin,name]}}                             | {dependencies:{card:[pin]}}                                  | #/dependencies/card
            {modern,dependentSchemas:{card:{required:[pin]}}}            | {modern,dependentSchemas:{card:{}}}                          | #/dependentSchemas/card
            {if:{required:[card]},then:{required:[pin,name]}}            | {if:{required:[card]},then:{required:[pin]}}                 | #/then/required
            {items:[{const:1}],additionalItems:false}                    | {items:[{const:1},{const:2}],additionalItems:false}          | #/items/1 is not allowed
            {modern,prefixItems:[{const:1},{type:integer}],items:false}  | {modern,prefixItems:[{const:1}],items:{type:number}}         | #/prefixItems/1
            {modern,prefixItems:[{const:1}],unevaluatedItems:false}      | {modern,prefixItems:[{const:1}]}                             | #/unevaluatedItems
            {modern,contains:{const:1},minContains:3}                    | {modern,contains:{const:1}}                                  | #/contains
            {modern,unevaluatedProperties:false}                         | {modern,unevaluatedProperties:false,properties:{a:{}}}       | #/properties/a is not allowed
            {modern,$ref:'#/$defs/a',maxLength:3,$defs:{a:{const:x}}}    | {modern,$ref:'#/$defs/a',maxLength:4,$defs:{a:{const:x}}}    | /maxLength
            """)
    void schemaMayOnlyGetWider(String narrow, String wide, String obstacle) {
        assertThat(parse(wide).obstaclesToReading(parse(narrow))).isEmpty();
        assertThat(parse(narrow).obstaclesToReading(parse(narrow))).isEmpty();
        assertThat(parse(narrow).obstaclesToReading(parse(wide))).anyMatch(reason -> reason.contains(obstacle));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {enum:[eur,usd]}                                  | {type:string}                                           | false
            {type:[integer,number]}                           | {type:number}                                           | false
            {type:[string,'null']}                            | {oneOf:[{type:string},{type:'null'}]}                   | false
            {type:array}                                      | {type:array,items:{}}                                   | false
            {type:object}                                     | {type:object,additionalProperties:{}}                   | false
            {patternProperties:{'^x-':{}},properties:{a:{}}}  | {patternProperties:{'^x-':{}}}                          | false
            {properties:{a:{type:string}}}                    | {properties:{a:{type:string,default:x}},required:[a]}   | true
            {type:string,connect.type:bytes}                  | {type:number,connect.type:bytes}                        | true
            """)
    void habitOfConfluentDecides(String written, String read, boolean isCompatible) {
        assertThat(parse(read).obstaclesToReading(parse(written)).isEmpty()).isEqualTo(isCompatible);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {unevaluatedProperties:false}                                     | {properties:{a:{type:string}}}
            {$ref:'#/$defs/a',type:string,$defs:{a:{}}}                       | {type:string}
            {additionalItems:false}                                           | {items:[{type:string}]}
            {modern,unevaluatedProperties:false,allOf:[{properties:{a:{}}}]}  | {modern,unevaluatedProperties:false,allOf:[{properties:{b:{}}}]}
            {if:{minimum:5},then:{const:7}}                                   | {if:{minimum:3},then:{const:7}}
            """)
    void keywordThatLimitsNothingExcusesNoChange(String written, String read) {
        assertThat(parse(read).obstaclesToReading(parse(written))).isNotEmpty();
    }

    /** Each row has two schemas that Confluent tells apart. Most of these changes refuse no further document. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {}                                                           | {then:{required:[pin]}}                     | can be anything
            {type:object,else:{}}                                        | {type:[object,'null']}                      | no counterpart
            {type:array}                                                 | {type:array,minContains:2}                  | #/minContains
            {type:array,maxContains:5}                                   | {type:array,maxContains:4}                  | #/maxContains
            {type:array,minContains:2,maxLength:9}                       | {type:array,minContains:2}                  | Confluent overlooks minContains
            {closed,properties:{a:{$ref:'#/$defs/no'}},$defs:{no:false}} | {closed}                                    | #/properties/a is not allowed
            {contains:{const:eur}}                                       | {modern,contains:{const:eur}}               | #/minContains
            {enum:[0.5]}                                                 | {enum:[0.50]}                               | lacks the value 0.5
            {const:{rate:0.5}}                                           | {modern,const:{rate:0.5}}                   | another value
            {modern,properties:{}}                                       | {modern,properties:{note:{}}}               | can be anything
            {modern,unevaluatedProperties:{}}                            | {modern,unevaluatedProperties:{anyOf:[{}]}} | can be anything
            {modern,type:[number,integer],maximum:9}                     | {modern,type:[integer,number],maximum:9}    | no counterpart
            {type:string,const:eur,connect.type:bytes}                   | {type:string,const:usd,connect.type:bytes}  | no counterpart
            """)
    void changeThatConfluentRefusesIsRefused(String written, String read, String obstacle) {
        assertThat(parse(read).obstaclesToReading(parse(written))).anyMatch(reason -> reason.contains(obstacle));
        assertThat(parse(read).obstaclesToReading(parse(read))).isEmpty();
        assertThat(parse(written).obstaclesToReading(parse(written))).isEmpty();
    }

    /** Each row has an alternative, its wider successor, and another spelling of this successor. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {enum:[eur]}              | {enum:[usd,eur]}                        | {enum:[eur,usd]}
            {minimum:2}               | {minimum:1.0}                           | {minimum:1}
            {type:string,format:date} | {type:string,format:iban}               | {type:string}
            {type:array,maxItems:3}   | {type:array,uniqueItems:false}          | {type:array}
            {type:object,closed}      | {type:object,additionalProperties:true} | {type:object}
            {type:[string]}           | {type:[string,'null']}                  | {anyOf:[{type:string},{type:'null'}]}
            {items:{enum:[eur]}}      | {items:{enum:[usd,eur]}}                | {items:{enum:[eur,usd]}}
            """)
    void alternativesThatBecomeAlikeCountAsOne(String narrow, String wide, String other) {
        ParsedSchema written = parse("{anyOf:[" + narrow + "," + other + "]}");
        ParsedSchema read = parse("{anyOf:[" + wide + "," + other + "]}");
        ParsedSchema titled = parse("{anyOf:[{title:Wide," + wide.substring(1) + "," + other + "]}");

        assertThat(read.obstaclesToReading(written)).singleElement().asString().contains("1 members for the reader");
        assertThat(read.obstaclesToReading(read)).isEmpty();
        assertThat(titled.obstaclesToReading(written)).isEmpty();
    }

    @Test
    void equalPartsOfAlternativesCountAsOneFromDraft2019On() {
        String written = "anyOf:[{type:string,maxLength:3},{type:string,const:unknown}]}";
        String read = "anyOf:[{type:string},{type:string,const:unknown}]}";

        assertThat(parse("{" + read).obstaclesToReading(parse("{" + written))).isEmpty();
        assertThat(parse("{modern," + read).obstaclesToReading(parse("{modern," + written)))
                .singleElement()
                .asString()
                .contains("2 members for the reader, and 3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            $defs:{sku:{type:string}} | false
            $comment:draft            | false
            examples:[{}]             | false
            x-owner:billing           | false
            title:Order               | true
            $defs:{}                  | true
            """)
    void extraKeywordHidesThatAnObjectIsClosed(String keyword, boolean isCompatible) {
        String order = "{modern,type:object,unevaluatedProperties:false," + keyword;
        ParsedSchema written = parse(order + "}");
        ParsedSchema read = parse(order + ",properties:{note:{type:string}}}");

        assertThat(read.obstaclesToReading(written))
                .hasSize(isCompatible ? 0 : 1)
                .allMatch(reason -> reason.contains("Confluent overlooks unevaluatedProperties"));
        assertThat(read.obstaclesToReading(read)).isEmpty();
        assertThat(written.obstaclesToReading(read)).isNotEmpty();
    }

    @Test
    void keywordsOfATypeImplyTheType() {
        ParsedSchema order = parse("{properties:{total:{minimum:0}}}");

        assertThat(parse("{type:object,properties:{total:{type:number,minimum:0}}}")
                        .obstaclesToReading(order))
                .isEmpty();
        assertThat(parse("{properties:{total:{type:integer,minimum:0}}}").obstaclesToReading(order))
                .isNotEmpty();
        assertThat(parse("{type:array}").obstaclesToReading(order)).isNotEmpty();
    }

    @Test
    void wrongGuessInsideOfACircleIsForgotten() {
        String shop = "{properties:{first:{anyOf:[{$ref:'#/$defs/order'},EXTRA]},second:{$ref:'#/$defs/line'}},$defs:{"
                + "order:{properties:{line:{$ref:'#/$defs/line'},total:{type:TOTAL}}},"
                + "line:{properties:{order:{$ref:'#/$defs/order'}}}}}";
        ParsedSchema written = parse(shop.replace(",EXTRA", "").replace("TOTAL", "number"));
        ParsedSchema read = parse(shop.replace("EXTRA", "{}").replace("TOTAL", "integer"));

        assertThat(read.obstaclesToReading(written)).singleElement().asString().startsWith("#/properties/second");
    }

    @Test
    void manyPathsToOneDefinitionCostNoMoreThanOnePath() {
        ParsedSchema written = parse(LargeSchemas.doublingJson(40, "integer"));

        assertThat(parse(LargeSchemas.doublingJson(40, "number")).obstaclesToReading(written))
                .isEmpty();
        assertThat(parse(LargeSchemas.doublingJson(40, "string")).obstaclesToReading(written))
                .hasSize(10);
    }

    @Test
    void dynamicReferenceGetsNoVerdict() {
        ParsedSchema schema = parse("{modern,$dynamicAnchor:tree,items:{$dynamicRef:'#tree'}}");

        assertThatThrownBy(() -> schema.obstaclesToReading(schema))
                .hasMessageContaining("$dynamicRef")
                .isInstanceOfSatisfying(
                        RegistryException.class,
                        error -> assertThat(error.errorCode()).isEqualTo(501));
    }

    @Test
    void referenceIsComparedByItsContent() {
        String order = "{properties:{price:{$ref:'money.json'}}}";
        ParsedSchema written = parse(order, Map.of("money.json", parse("{type:number}")));

        assertThat(parse(order, Map.of("money.json", parse("{type:string}"))).obstaclesToReading(written))
                .singleElement()
                .asString()
                .contains("#/properties/price has the type string");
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
