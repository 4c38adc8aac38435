package io.embeddedcluster.registry;

import static io.embeddedcluster.registry.Rest.record;
import static io.embeddedcluster.registry.Rest.references;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.EmbeddedCluster;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Bad input gets its error, and the registry keeps what it has. */
@EmbeddedCluster(schemaRegistry = true)
class BadInputTest {

    private static final String KEPT = record("Kept");

    private Rest rest;

    @BeforeEach
    void registerOneSchema(Cluster cluster) {
        rest = Rest.of(cluster);
        rest.register("kept", KEPT).id();
    }

    @AfterEach
    void nothingHasChanged(Cluster cluster) {
        for (int run = 0; run < 2; run++) {
            rest.get("/subjects?deleted=true").is("['kept']");
            rest.get("/subjects/kept/versions/latest/schema").is(KEPT);
            rest.get("/config").is("{'compatibilityLevel':'BACKWARD'}");
            cluster.schemaRegistry().kill();
            cluster.schemaRegistry().start();
        }
    }

    @Test
    void invalidSchemaIsRefusedWithTheReason() {
        rest.register("kept", "").fails(42201, "empty");
        rest.register("kept", "{").fails(42201);
        rest.register("kept", record("Kept", "{'name':'a','type':'Nothing'}")).fails(42201, "Nothing");
        rest.register("kept", record("Kept", "{'name':'a','type':'int','default':'x'}"))
                .fails(42201, "default");
        rest.register("new", KEPT, "'schemaType':'XML'").fails(42201, "XML");
        rest.register("new", "{\"type\":\"text\"}", "'schemaType':'JSON'").fails(42201, "type");
        rest.register("new", "message {", "'schemaType':'PROTOBUF'").fails(42201);
        rest.register("new", "AAAA", "'schemaType':'PROTOBUF'").fails(42201, "FileDescriptorProto");
        rest.register("new", "{}", "'schemaType':'JSON'", references("Kept", "kept", 1))
                .fails(42201, "AVRO");
    }

    @Test
    void endlessNestingIsRefusedInEachLanguage() {
        rest.register("new", "[".repeat(100_000)).fails(42201);
        rest.register("new", "{\"not\":".repeat(100_000), "'schemaType':'JSON'").fails(42201);
        rest.register("new", "message A {".repeat(4_000) + "}".repeat(4_000), "'schemaType':'PROTOBUF'")
                .fails(42201);
        rest.post("/subjects/new/versions", "[".repeat(100_000)).fails(400);
    }

    @Test
    void circleOfReferencesCannotBeRegistered() {
        rest.register("hen", record("Hen", "{'name':'from','type':'Egg'}"), references("Egg", "egg", 1))
                .fails(42201, "version 1 of subject egg");
        rest.register("kept", record("Kept"), references("Kept", "kept", 2)).fails(42201, "version 2 of subject kept");
        rest.register("new", "{\"$ref\":\"#\"}", "'schemaType':'JSON'").fails(42201, "circle");
    }

    @Test
    void circleCannotBeClosedThroughADeletedVersion() {
        rest.register("hen", record("Hen")).id();
        rest.register("egg", record("Egg"), references("Hen", "hen", 1)).id();
        List.of("egg", "hen", "hen?permanent=true")
                .forEach(subject -> rest.delete("/subjects/" + subject).json());

        rest.register("hen", record("Hen"), references("Egg", "egg", 1)).fails(42201, "version 1 of subject hen");
        rest.delete("/subjects/egg?permanent=true").json();
    }

    @Test
    void bodyMayReachItsLimit() {
        String body = Rest.body(KEPT);
        String longest = body + " ".repeat((4 << 20) - body.length());

        assertThat(rest.post("/subjects/kept/versions", longest).text("version"))
                .isEqualTo("1");
        rest.post("/subjects/new/versions", longest + " ").fails(413, "4194305 bytes");
    }

    @Test
    void largeSchemaAndLargeBodyNameTheirLimits() {
        String documented = "{\"type\":\"fixed\",\"name\":\"Large\",\"size\":1,\"doc\":\"%s\"}";

        rest.register("new", String.format(Locale.ROOT, documented, "x".repeat(3 << 19)))
                .fails(42209, "max.message.bytes");
        rest.register("new", String.format(Locale.ROOT, documented, "x".repeat(5 << 20)))
                .fails(413, "at most 4194304");
    }

    @Test
    void malformedRequestIsRefused() {
        rest.post("/subjects/new/versions", "").fails(400);
        rest.post("/subjects/new/versions", "{schema:1").fails(400);
        rest.post("/subjects/new/versions", "{'schema':{'type':'string'}}").fails(400, "schema");
        rest.register("new", KEPT, "'references':[{'name':'a'}]").fails(400, "subject");
        rest.register("new%0A", KEPT).fails(42208);
        rest.put("/config", "{'compatibility':'SIDEWAYS'}").fails(42203, "FULL_TRANSITIVE");
        rest.put("/mode", "{'mode':'OFF'}").fails(42204, "IMPORT");
        rest.get("/subjects?limit=many").fails(400, "limit");
        new Rest(rest.url(), "Content-Type", "application/x-www-form-urlencoded")
                .register("new", KEPT)
                .fails(415);
    }

    @Test
    void otherProtocolGetsAnErrorAfterTheAnswersToEarlierRequests(Cluster cluster) throws IOException {
        URI address = URI.create(cluster.schemaRegistry().url());
        try (Socket socket = new Socket(address.getHost(), address.getPort())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write(
                            "GET /subjects HTTP/1.1\r\n\r\nGET /subjects/%zz/versions HTTP/1.1\r\n\r\nhello there\r\n\r\n"
                                    .getBytes(StandardCharsets.US_ASCII));

            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .containsSubsequence("200 OK", "[\"kept\"]", "400", "valid escapes", "400", "HTTP/1.1 without TLS");
        }
    }
}
