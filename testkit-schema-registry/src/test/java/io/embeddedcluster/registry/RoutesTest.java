package io.embeddedcluster.registry;

import static io.embeddedcluster.registry.Rest.body;
import static io.embeddedcluster.registry.Rest.record;
import static io.embeddedcluster.registry.Rest.references;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.EmbeddedCluster;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The REST API. Each test has its own subjects and schemas. */
@EmbeddedCluster(schemaRegistry = true)
class RoutesTest {

    private static final String ID = "{'name':'id','type':'string'}";
    private static final String NOTE = "{'name':'note','type':'string'}";
    private static final String OPTIONAL_NOTE = "{'name':'note','type':'string','default':''}";

    private Rest rest;

    @BeforeEach
    void connect(Cluster cluster) {
        rest = Rest.of(cluster);
    }

    @Test
    void oneSchemaHasOneIdInAllSubjectsAndRegisteringItAgainAddsNoVersion() {
        String schema = record("Same", ID);
        int id = rest.register("same-a", schema).id();

        assertThat(rest.register("same-b", schema.replace(",", " ,\n ")).id()).isEqualTo(id);
        assertThat(rest.register("same-a", schema).id()).isEqualTo(id);
        rest.get("/subjects/same-a/versions").is("[1]");
        rest.get("/schemas/ids/" + id + "/subjects").is("['same-a','same-b']");
        rest.get("/schemas/ids/" + id + "/versions?offset=1&limit=1").is("[{'subject':'same-b','version':1}]");
        rest.get("/subjects?subjectPrefix=same-").is("['same-a','same-b']");
    }

    @Test
    void avroSchemaWithItsReferencesWrittenOutIsTheSameSchema() {
        String address = record("Street", ID);
        rest.register("street", address).id();
        int id = rest.register(
                        "parcel",
                        record("Parcel", "{'name':'to','type':'Street'}"),
                        Rest.references("Street", "street", 1))
                .id();
        String ofSerializer = record("Parcel", "{'name':'to','type':" + address + "}");

        assertThat(rest.post("/subjects/parcel", Rest.body(ofSerializer)).id()).isEqualTo(id);
        assertThat(rest.post("/subjects/parcel?normalize=true", Rest.body(ofSerializer))
                        .id())
                .isEqualTo(id);
        assertThat(rest.register("parcel", ofSerializer).id()).isEqualTo(id);
        rest.get("/subjects/parcel/versions").is("[1]");
        rest.post("/subjects/parcel", Rest.body(ofSerializer.replace("string", "bytes")))
                .fails(40403);
    }

    @Test
    void orderOfPropertiesAndAliasesMakesNoOtherAvroSchema() {
        int id = rest.register(
                        "reordered",
                        record("Tagged", "{'name':'a','type':'int','pii':true,'unit':'kg','aliases':['x','y']}"))
                .id();
        String reordered = record("Tagged", "{'aliases':['y','x'],'unit':'kg','pii':true,'name':'a','type':'int'}");

        assertThat(rest.post("/subjects/reordered", Rest.body(reordered)).id()).isEqualTo(id);
        assertThat(rest.register("reordered", reordered).id()).isEqualTo(id);
        rest.post("/subjects/reordered", Rest.body(reordered.replace("\"unit\"", "\"doc\":\"new\",\"unit\"")))
                .fails(40403);
    }

    @Test
    void eachRouteShowsTheSameVersion() {
        String schema = record("Shown", ID, OPTIONAL_NOTE);
        rest.register("a%2Fb+c", record("Shown", ID));
        Rest.Answer added = rest.register("a%2Fb+c", schema);

        assertThat(List.of(added.text("subject"), added.text("version"), added.text("schema")))
                .containsExactly("a/b+c", "2", schema);
        for (String version : List.of("2", "latest", "-1")) {
            rest.get("/subjects/a%2Fb+c/versions/" + version).is(added.body());
        }
        rest.post("/subjects/a%2Fb+c", body(schema, "'unknown':1")).is(added.body());
        rest.get("/schemas?subjectPrefix=a%2Fb&latestOnly=True").is("[" + added.body() + "]");
        rest.get("/subjects/a%2Fb+c/versions/2/schema").is(schema);
        rest.get("/schemas/ids/" + added.id() + "/schema").is(schema);
        assertThat(rest.get("/schemas/guids/" + added.text("guid")).text("schema"))
                .isEqualTo(schema);
        assertThat(rest.get("/schemas/ids/" + added.id() + "?fetchMaxId=true")
                        .json()
                        .getAsJsonObject()
                        .keySet())
                .containsExactlyInAnyOrder("guid", "schema", "maxId");
    }

    @Test
    void routesWithoutStateHaveFixedAnswers() {
        rest.get("/").is("{}");
        rest.get("/contexts").is("['.']");
        rest.get("/schemas/types").is("['AVRO','JSON','PROTOBUF']");
        rest.get("/associations/resources/-/orders?resourceType=topic&associationType=value")
                .is("[]");
    }

    @Test
    void missingThingsHaveTheirOwnCodes() {
        rest.register("present", record("Present", ID));

        rest.get("/subjects/absent/versions").fails(40401);
        rest.post("/subjects/absent", body(record("Present", ID))).fails(40401);
        rest.get("/subjects/present/versions/2").fails(40402);
        rest.get("/subjects/present/versions/0").fails(42202);
        rest.get("/schemas/ids/999999").fails(40403);
        rest.post("/subjects/present", body(record("Absent", ID))).fails(40403);
        rest.get("/config/present").fails(40408);
        rest.get("/mode/present").fails(40409);
        rest.get("/config/present?defaultToGlobal=true").is("{'compatibilityLevel':'BACKWARD'}");
        rest.get("/mode/present?defaultToGlobal=true").is("{'mode':'READWRITE'}");
    }

    @Test
    void propertyMakesAnotherSchemaAndNormalizingGivesOneIdInAllSubjects() {
        rest.register("strings", record("Strings", ID));
        String one = record("Normal", "{'name':'id','type':'string','a':1,'b':2}");
        String other = record("Normal", "{'name':'id','type':'string','b':2,'a':1}");
        int id =
                rest.post("/subjects/normal/versions?normalize=true", body(one)).id();

        rest.post(
                        "/subjects/strings",
                        body(record("Strings", "{'name':'id','type':{'type':'string','avro.java.string':'String'}}")))
                .fails(40403);
        assertThat(rest.post("/subjects/normal?normalize=true", body(other)).id())
                .isEqualTo(id);
        rest.put("/config/normal-too", "{'normalize':true}").is("{'normalize':true}");
        assertThat(rest.register("normal-too", other).id()).isEqualTo(id);
    }

    /** The first version has a note, and the second version has a default for it. */
    @ParameterizedTest
    @CsvSource({
        "NONE,                200,   200,   200",
        "BACKWARD,            200,   40901, 200",
        "BACKWARD_TRANSITIVE, 200,   40901, 200",
        "FORWARD,             200,   200,   40901",
        "FORWARD_TRANSITIVE,  40901, 200,   40901",
        "FULL,                200,   40901, 40901",
        "FULL_TRANSITIVE,     40901, 40901, 40901"
    })
    void levelDecidesWhichVersionsMustReadWhich(String level, int withoutNote, int withNewField, int withoutId) {
        List<String> candidates = List.of(
                record("L", ID),
                record("L", ID, OPTIONAL_NOTE, "{'name':'n','type':'int'}"),
                record("L", OPTIONAL_NOTE));
        List<Integer> codes = new ArrayList<>();
        for (String candidate : candidates) {
            String subject = level + codes.size();
            rest.put("/config/" + subject, "{'compatibility':'" + level + "'}").is("{'compatibility':'" + level + "'}");
            rest.register(subject, record("L", ID, NOTE)).id();
            rest.register(subject, record("L", ID, OPTIONAL_NOTE)).id();
            String verdict = rest.post("/compatibility/subjects/" + subject + "/versions", body(candidate))
                    .text("is_compatible");
            codes.add(rest.register(subject, candidate).code());
            assertThat(verdict).isEqualTo(Boolean.toString(codes.get(codes.size() - 1) == 200));
        }

        assertThat(codes).containsExactly(withoutNote, withNewField, withoutId);
    }

    @Test
    void transitiveLevelAlsoReadsTheOlderVersions() {
        rest.register("older", record("Older", ID));
        rest.register("older", record("Older", ID, OPTIONAL_NOTE));
        String candidate = record("Older", ID, NOTE);

        rest.post("/compatibility/subjects/older/versions/latest", body(candidate))
                .is("{'is_compatible':true}");
        assertThat(rest.post("/compatibility/subjects/older/versions/1?verbose=true", body(candidate))
                        .body())
                .contains("false", "READER_FIELD_MISSING_DEFAULT_VALUE", "note");
        rest.post("/compatibility/subjects/older/versions/3", body(candidate)).fails(40402);
        rest.put("/config/older", "{'compatibility':'BACKWARD_TRANSITIVE'}");
        rest.register("older", candidate).fails(40901, "version 1 of subject older");
        rest.delete("/config/older").is("{'compatibilityLevel':'BACKWARD_TRANSITIVE'}");
        assertThat(rest.register("older", candidate).text("version")).isEqualTo("3");
        rest.register("older", "{}", "'schemaType':'JSON'").fails(40901, "schemaType");
    }

    @Test
    void softDeleteKeepsTheIdAndOnlyThenAPermanentDeleteEndsIt() {
        int first = rest.register("gone", record("Gone", ID)).id();
        int second = rest.register("gone", record("Gone", ID, OPTIONAL_NOTE)).id();

        rest.delete("/subjects/gone/versions/2?permanent=true").fails(40407);
        rest.delete("/subjects/gone?permanent=true").fails(40405);
        rest.delete("/subjects/gone/versions/latest").is("2");
        rest.delete("/subjects/gone/versions/2").fails(40406);
        rest.get("/subjects/gone/versions/2").fails(40402);
        assertThat(rest.get("/subjects/gone/versions/2?deleted=true").id()).isEqualTo(second);
        rest.get("/subjects/gone/versions?deletedOnly=true").is("[2]");
        rest.get("/schemas/ids/" + second).json();
        rest.delete("/subjects/gone/versions/2?permanent=true").is("2");
        rest.get("/schemas/ids/" + second).fails(40403);

        rest.delete("/subjects/gone").is("[1]");
        rest.delete("/subjects/gone").fails(40404);
        rest.get("/subjects?subjectPrefix=gone").is("[]");
        rest.get("/subjects?subjectPrefix=gone&deleted=true").is("['gone']");
        Rest.Answer again = rest.register("gone", record("Gone", ID));
        assertThat(List.of(again.id(), Integer.valueOf(again.text("version")))).containsExactly(first, 2);
        rest.delete("/subjects/gone").is("[2]");
        rest.delete("/subjects/gone?permanent=true").is("[1,2]");
        rest.delete("/subjects/gone").fails(40401);
    }

    @Test
    void referenceNamesAnExactVersionAndProtectsIt() {
        rest.register("address", record("Address", ID));
        String customer = record("Customer", "{'name':'home','type':'Address'}");
        rest.register("customer", customer).fails(42201);
        Rest.Answer added = rest.register("customer", customer, references("Address", "address", -1));
        rest.register(
                        "order",
                        record("Order", "{'name':'by','type':'Customer'}"),
                        references("Customer", "customer", 1))
                .id();

        assertThat(added.text("schema")).isEqualTo(customer);
        assertThat(added.body()).contains("[{\"name\":\"Address\",\"subject\":\"address\",\"version\":1}]");
        assertThat(rest.get("/schemas/ids/" + added.id() + "?format=resolved").text("schema"))
                .contains(record("Address", ID));
        rest.get("/subjects/address/versions/1/referencedby").is("[" + added.id() + "]");
        rest.delete("/subjects/address").fails(42206);

        rest.put("/config/address", "{'compatibility':'NONE'}");
        rest.register("address", record("Address", ID, NOTE));
        rest.register("customer", customer, references("Address", "address", 2)).fails(40901);
    }

    @Test
    void readOnlySubjectKnowsItsSchemasAndTakesNoChange() {
        int id = rest.register("frozen", record("Frozen", ID)).id();
        rest.put("/mode/frozen", "{'mode':'READONLY'}").is("{'mode':'READONLY'}");

        assertThat(rest.register("frozen", record("Frozen", ID)).id()).isEqualTo(id);
        rest.register("frozen", record("Frozen")).fails(42205);
        rest.delete("/subjects/frozen").fails(42205);
        rest.put("/config/frozen", "{'compatibility':'NONE'}").fails(42205);
        rest.delete("/mode/frozen").is("{'mode':'READONLY'}");
        rest.register("frozen", record("Frozen")).id();
    }

    @Test
    void onlyAnImportChoosesIdsAndVersions() {
        String schema = record("Imported", ID);
        rest.register("full", record("Full", ID));
        rest.put("/mode/full", "{'mode':'IMPORT'}").fails(42205);
        rest.put("/mode/full?force=true", "{'mode':'IMPORT'}").json();
        rest.register("imported", schema, "'id':500").fails(42205);
        rest.put("/mode/imported", "{'mode':'IMPORT'}").json();

        rest.register("imported", schema).fails(42205);
        rest.register("imported", schema, "'id':500", "'version':7").id();
        rest.register("imported", record("Other"), "'id':500").fails(42205);
        rest.register("imported", record("Other"), "'id':501", "'version':7").fails(42205);
        rest.register("full", schema, "'id':502").fails(42207);

        assertThat(rest.get("/subjects/imported/versions/7").id()).isEqualTo(500);
        assertThat(rest.register("after-import", record("AfterImport")).id()).isEqualTo(501);
    }

    @Test
    void metadataSelectsAVersionAndPassesToTheNextVersion() {
        rest.register("tagged", record("Tagged", ID), "'metadata':{'properties':{'major':'1'},'tags':null}");
        rest.register("tagged", record("Tagged", ID, OPTIONAL_NOTE));
        rest.register("tagged", record("Tagged"), "'metadata':{'properties':{'major':'2'}}");

        assertThat(rest.get("/subjects/tagged/metadata?key=major&value=1").text("version"))
                .isEqualTo("2");
        rest.get("/subjects/tagged/metadata?key=major&value=3").fails(40403);
        assertThat(rest.post("/subjects/tagged", body(record("Tagged"))).text("version"))
                .isEqualTo("3");
    }

    @Test
    void whatTheRegistryLacksIsRefusedWithItsName() {
        rest.get("/dek-registry/v1/keks").fails(501, "GET /dek-registry/v1/keks");
        rest.post("/associations", "{}").fails(501, "POST /associations");
        rest.register(":.eu:orders", record("Order")).fails(501, "contexts");
        rest.register("ruled", record("Ruled"), "'ruleSet':{'domainRules':[{'name':'a'}]}")
                .fails(501, "ruleSet");
        rest.put("/config/ruled", "{'compatibilityGroup':'major'}").fails(501, "compatibilityGroup");
        rest.get("/schemas/ids/" + rest.register("formed", record("Formed")).id() + "?format=serialized")
                .fails(501, "format=serialized");
    }
}
