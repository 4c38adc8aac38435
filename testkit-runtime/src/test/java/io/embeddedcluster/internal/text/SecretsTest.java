package io.embeddedcluster.internal.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.history.Excerpt;
import io.embeddedcluster.internal.history.RecordText;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {

    private static final String SECRET = "Zq7Zq7Zq7Zq7";

    /** The sign § stands for a secret. */
    static Stream<String> texts() {
        return Stream.of(
                "grant_type=client_credentials&client_secret=§&scope=read",
                "user%5Bpassword%5D=§&user[password]=§&next=1",
                "/orders?access_token=§&page=2",
                "{\"author\":\"anna\",\"password\":\"§\",\"key\":\"k\"}",
                "{\n  \"apiKey\" : \"§\",\n  \"count\" : 2\n}",
                "{\"cvv\":§,\"amount\":5}",
                "{\"body\":\"{\\\"refreshToken\\\":\\\"§\\\",\\\"id\\\":1}\"}",
                "{'password': '§', 'user': 'anna'}",
                "%7B%22password%22%3A%22§%22%7D",
                "<login><user>anna</user><wsse:Password Type=\"text\">§</wsse:Password></login>",
                "--b\r\nContent-Disposition: form-data; name=\"client_secret\"\r\nContent-Length: 12\r\n\r\n§\r\n--b",
                "Authorization: §\nX-Api-Key: §\nSet-Cookie: §\nAccept: text/plain",
                "[Accept:\"text/plain\", Authorization:\"§\"]",
                "sent Bearer § to the shop",
                "amqp://shop:§@localhost:5672/orders and redis://:§@localhost",
                "jdbc:sqlserver://db;user=sa;password=§;encrypt=true",
                "jdbc:oracle:thin:scott/§@db:1521",
                "ALTER ROLE shop WITH ENCRYPTED PASSWORD '§' VALID UNTIL 'infinity'",
                "create user shop identified with caching_sha2_password by '§'",
                "UPDATE users SET password = '§' WHERE id = 1",
                "ACL SETUSER shop §\nCONFIG SET requirepass §",
                "ssl.key.password = §\n\tssl.protocol = TLSv1.3",
                "Login[user=anna, password=§] was refused (token=§).",
                "Using generated security password: §",
                "mysql --password § shop",
                "env TOKEN=§: lose-answer at GET of key a because we ask again",
                "-----BEGIN RSA PRIVATE KEY-----§-----END RSA PRIVATE KEY-----");
    }

    @ParameterizedTest
    @MethodSource("texts")
    void secretGoesAndTheRestStays(String text) {
        String hidden = text.replace("§", Secrets.HIDDEN);

        assertThat(Secrets.hide(text.replace("§", SECRET))).isEqualTo(hidden);
        assertThat(Secrets.hide(hidden)).isEqualTo(hidden);
        assertThat(Shown.text(hidden)).isEqualTo(hidden);
    }

    @ParameterizedTest
    @MethodSource("texts")
    void noCutOfARecordShowsAPartOfASecret(String text) {
        for (int before = 0; before < 120; before++) {
            String whole = "x".repeat(before) + " " + text.replace("§", SECRET) + " y".repeat(60);

            assertThat(List.of(RecordText.quoted(RecordText.of(whole)), Excerpt.of(whole)))
                    .noneMatch(shown -> shown.contains(text.contains("Bearer") ? "Zq7Zq7Zq" : "Zq"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"password\":\"a \\\" §\"}",
                "{\"credentials\":{\"id\":\"}\",\"key\":\"§\"}}",
                "Login[password=a §, user=anna]",
                "password={noop}§",
                "password=a,§",
                "PASSWORD 'it''s §'",
                "Cookie: a=b; id=§",
                "{Authorization=[Basic §]}",
                "https://shop:p@§@example.com",
                "AUTH shop §",
                "HELLO 3 AUTH shop § SETNAME till",
                "x.PlainLoginModule required username=\"a\" user_bob=\"§\";",
                "id eyJhbGciOiJIUzI1NiJ9.e30.§ has expired"
            })
    void secretWithSignsOfItsFormatGoesAsAWhole(String text) {
        assertThat(Secrets.hide(text.replace("§", SECRET))).doesNotContain("Zq").contains(Secrets.HIDDEN);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"key\":\"k1\",\"author\":\"anna\",\"token_type\":\"bearer\",\"tokens\":3,\"password\":null}",
                "key=order-1 routingKey=eu idempotency-key=7 boardingPass=12A fencingToken=4 nextPageToken=abc",
                "token:42 session:token:7 orders::1",
                "http://localhost:8080/users/anna@example.com?design=3",
                "shop.LoginTest#refreshesToken: lose-answer at POST /oauth/token because we ask again",
                "the password has expired, and the secret santa has a token",
                "AUTH 100 EUR"
            })
    void businessDataStays(String text) {
        assertThat(Shown.value(text)).isEqualTo(text);
    }

    @Test
    void bytesThatAreNoTextHideTheirSecretToo() {
        ByteBuffer form = ISO_8859_1.encode("password=" + SECRET + "&city=Köln");

        assertThat(RecordText.quoted(RecordText.of(form))).isEqualTo("\"0x[hidden]\"");
    }

    @Test
    void recordsThatDifferOnlyInASecretStayDifferent() {
        assertThat(RecordText.of("client_secret=a")).isNotEqualTo(RecordText.of("client_secret=b"));
        assertThat(Secrets.labelled("password", "a")).isNotEqualTo(Secrets.labelled("password", "b"));
    }

    @Test
    void labelledValueGoesWhateverItsSignsAre() {
        Random random = new Random(1);
        for (int count = 0; count < 2_000; count++) {
            String value = noise(random) + SECRET + noise(random);

            assertThat(Secrets.hide("anna, " + Secrets.labelled("api_key", value) + ", 7"))
                    .as(value)
                    .isEqualTo("anna, secret='[hidden]', 7");
        }
    }

    @Test
    void noTextBreaksTheRulesOrKeepsACommand() {
        Random random = new Random(2);
        for (int count = 0; count < 5_000; count++) {
            String text = noise(random);

            assertThat(List.of(Shown.text(text), Shown.line(text), Shown.value(text), Shown.output(text)))
                    .as(text)
                    .allSatisfy(shown ->
                            assertThat(shown).doesNotContainPattern("(?m)^\\s*::error|##\\[error|\\e|\\r(?!\\n)"));
        }
    }

    private static String noise(Random random) {
        List<String> parts = List.of(
                "password",
                "token",
                "=",
                ":",
                "::error",
                "#",
                "##[error]",
                "\"",
                "'",
                "\\",
                " ",
                "\n",
                "\r",
                "\u001b[0m",
                "\u001b",
                "{",
                "}",
                "[",
                "]",
                "<",
                ">",
                "&",
                ",",
                "://",
                "@",
                "%22",
                "a",
                "0x",
                "…");
        return random.ints(random.nextInt(12), 0, parts.size())
                .mapToObj(parts::get)
                .collect(Collectors.joining());
    }

    /** A pattern that backtracks would need minutes, or would overflow the stack. */
    @ParameterizedTest
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @ValueSource(
            strings = {"a", "a ", "://a:", "token=", "token=[", "token=a,", "token>", "password '", "\\", "eyJ", "0x00"
            })
    void longTextIsNoProblem(String part) {
        assertThat(Shown.output(part.repeat(20_000) + "\n")).isNotEmpty();
    }
}
