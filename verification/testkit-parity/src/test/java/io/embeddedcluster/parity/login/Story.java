package io.embeddedcluster.parity.login;

import static io.embeddedcluster.parity.login.RawClient.ACCEPTED;
import static io.embeddedcluster.parity.login.RawClient.CLOSED;
import static io.embeddedcluster.parity.login.RawClient.bearerMessage;
import static io.embeddedcluster.parity.login.Server.PASSWORD;

import io.embeddedcluster.internal.kafka.login.SignedTokens;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.function.Consumer;

/** What a client does to log in. */
@SuppressWarnings("ImmutableEnumChecker") // the stories have no state
enum Story {
    PLAIN_LOGIN(client ->
            client.versions().handshake(1, "PLAIN").token("\0orders\0secret").groups()),
    LOGIN_WITHOUT_VERSIONS(
            client -> client.handshake(1, "PLAIN").token("\0orders\0secret").groups()),
    BARE_TOKEN(
            client -> client.handshake(0, "PLAIN").bareToken("\0orders\0secret").groups()),
    BARE_WRONG_PASSWORD(client -> client.handshake(0, "PLAIN").bareToken("\0orders\0wrong")),
    WRONG_PASSWORD(
            client -> client.handshake(1, "PLAIN").token("\0orders\0wrong").groups()),
    UNKNOWN_USER(client -> client.handshake(1, "PLAIN").token("\0nobody\0secret")),
    NO_USER(client -> client.handshake(1, "PLAIN").token("\0\0secret")),
    NO_PASSWORD(client -> client.handshake(1, "PLAIN").token("\0orders\0")),
    OTHER_AUTHORIZATION(client -> client.handshake(1, "PLAIN").token("billing\0orders\0secret")),
    OWN_AUTHORIZATION(client ->
            client.handshake(1, "PLAIN").token("orders\0orders\0secret").groups()),
    ONE_PART(client -> client.handshake(1, "PLAIN").token("orders")),
    FOUR_PARTS(client -> client.handshake(1, "PLAIN").token("\0orders\0secret\0more")),
    FIVE_PARTS(client -> client.handshake(1, "PLAIN").token("\0orders\0secret\0more\0again")),
    LONG_TOKEN(client -> client.plain("orders", "x".repeat(500_000)).gets("Invalid")),
    TOKEN_OVER_THE_LIMIT(client -> client.plain("orders", "x".repeat(530_000)).gets(RawClient.CLOSED)),
    EMPTY_TOKEN(client -> client.handshake(1, "PLAIN").token("")),
    UNKNOWN_MECHANISM(client -> client.handshake(1, "GSSAPI").handshake(1, "PLAIN")),
    MECHANISM_THAT_IS_NOT_ENABLED(client -> client.handshake(1, "SCRAM-SHA-512")),
    SCRAM_UNKNOWN_USER(client -> client.handshake(1, "SCRAM-SHA-256").token("n,,n=nobody,r=abc")),
    SCRAM_NAME_OUTSIDE_OF_ASCII(client -> client.scram("jürgen", PASSWORD).gets("invalid credentials")),
    SCRAM_UNESCAPED_EQUALS_SIGN(client ->
            client.handshake(1, "SCRAM-SHA-256").step("n,,n=a=b,r=abc").gets("error 58")),
    SCRAM_MALFORMED_EXTENSION(client ->
            client.handshake(1, "SCRAM-SHA-256").step("n,,n=orders,r=abc,junk").gets("error 58")),
    SCRAM_NONCE_WITH_A_SPACE(client ->
            client.handshake(1, "SCRAM-SHA-256").step("n,,n=orders,r=a c").gets("error 58")),
    SCRAM_NO_MESSAGE(client -> client.handshake(1, "SCRAM-SHA-256").token("hello")),
    SCRAM_CHANNEL_BINDING(client -> client.handshake(1, "SCRAM-SHA-256").token("y,,n=nobody,r=abc")),
    REQUEST_BEFORE_LOGIN(RawClient::groups),
    REQUEST_AFTER_VERSIONS(client -> client.versions().groups()),
    REQUEST_IN_PLACE_OF_TOKEN(client -> client.handshake(1, "PLAIN").groups()),
    VERSIONS_IN_PLACE_OF_TOKEN(client -> client.handshake(1, "PLAIN").versions()),
    HANDSHAKE_IN_PLACE_OF_TOKEN(client -> client.handshake(1, "PLAIN").handshake(1, "PLAIN")),
    VERSIONS_TWICE(client -> client.versions().versions()),
    TOKEN_WITHOUT_HANDSHAKE(client -> client.token("\0orders\0secret")),
    TOKEN_AFTER_LOGIN(client -> client.handshake(1, "PLAIN")
            .token("\0orders\0secret")
            .token("\0orders\0secret")
            .groups()),
    HANDSHAKE_AFTER_LOGIN(client -> client.handshake(1, "PLAIN")
            .token("\0orders\0secret")
            .handshake(1, "PLAIN")
            .groups()),
    VERSIONS_AFTER_LOGIN(client ->
            client.handshake(1, "PLAIN").token("\0orders\0secret").versions().groups()),
    REFUSAL_COMES_LATE(
            client -> client.plain("orders", "wrong").gets("Invalid").hasWaitedAtLeast(Duration.ofMillis(90))),
    HANDSHAKE_WITHOUT_SASL(
            Port.OPEN,
            client -> client.handshake(1, "PLAIN").gets("000000070022").isServed()),
    TOKEN_WITHOUT_SASL(
            Port.OPEN,
            client -> client.token("\0orders\0secret").gets("after successful").isServed()),

    SCRAM_LOGIN(client -> client.scram("orders", PASSWORD).isServed()),
    SCRAM_NAME_WITH_COMMA_AND_EQUALS_SIGN(
            client -> client.scram("a,b=c", PASSWORD).isServed()),
    SCRAM_WRONG_PASSWORD(client ->
            client.scram("orders", "wrong").gets("invalid credentials").isClosed()),
    SCRAM_USER_OF_THE_OTHER_HASH(client -> client.scram("other", PASSWORD).gets("invalid credentials")),
    SCRAM_DELEGATION_TOKEN(client -> client.handshake(1, "SCRAM-SHA-256")
            .step("n,,n=orders,r=abc,tokenauth=true")
            .gets("error 58")),
    SCRAM_USER_DELETED_WHILE_CONNECTED(client -> {
        client.scram("leaving", PASSWORD).server().deleteScramUser("leaving");
        client.isServed().reconnect().scram("leaving", PASSWORD).gets("invalid credentials");
    }),

    BEARER_LOGIN(client -> client.bearer(valid(client)).gets("60 minutes").isServed()),
    BEARER_BARE(client -> client.handshake(0, "OAUTHBEARER")
            .bareToken(bearerMessage(valid(client)))
            .isServed()),
    BEARER_BARE_EXPIRED(client -> client.handshake(0, "OAUTHBEARER")
            .bareToken(bearerMessage(expired(client)))
            .gets("invalid_token")
            .bareToken("\1")
            .gets(CLOSED)),
    BEARER_EXPIRED(client -> isRefused(client, expired(client))),
    BEARER_UNSIGNED(client -> isRefused(client, unsigned(valid(client)))),
    BEARER_OF_ANOTHER_ISSUER(client -> isRefused(client, ofAnotherIssuer())),
    BEARER_WITH_CHANGED_CLAIMS(client -> isRefused(client, withClaims(expired(client), valid(client)))),
    BEARER_THAT_IS_NO_JWT(client -> isRefused(client, "hello")),
    BEARER_WITH_THREE_WORDS(client -> isRefused(client, "one.two.three")),
    BEARER_AFTER_A_REFUSED_ONE(client ->
            client.bearer(expired(client)).step(bearerMessage(valid(client))).isServed()),
    REQUEST_AFTER_A_REFUSED_BEARER(
            client -> client.bearer(expired(client)).groups().isClosed()),
    BEARER_WITH_EXTENSION(
            client -> send(client, "n,,\1auth=bearer  %s\1cluster=one two\1\1").isServed()),
    BEARER_WITH_WRONG_EXTENSION(
            client -> send(client, "n,,\1auth=Bearer %s\1cluster_id=one\1\1").gets("error 58")),
    BEARER_OWN_AUTHORIZATION(
            client -> send(client, "n,a=orders,\1auth=Bearer %s\1\1").isServed()),
    BEARER_OTHER_AUTHORIZATION(
            client -> send(client, "n,a=billing,\1auth=Bearer %s\1\1").gets("(billing)")),
    BEARER_MALFORMED_AUTHORIZATION(
            client -> send(client, "n,a=a=b,\1auth=Bearer %s\1\1").gets("invalid credentials")),
    BEARER_IN_ANOTHER_FIELD(client -> send(client, "n,,\1token=Bearer %s\1\1").gets("error 58")),
    BEARER_WITHOUT_END(client -> send(client, "n,,\1auth=Bearer %s\1").gets("error 58")),
    BEARER_CONFIRMS_NO_ERROR(
            client -> client.handshake(1, "OAUTHBEARER").step("\1").gets("invalid credentials")),
    // The second login is within the allowed clock skew.
    BEARER_EXPIRES_WHILE_CONNECTED(client -> {
        String token = client.accessToken(Duration.ofSeconds(1));
        client.bearer(token).gets(ACCEPTED).isServedUntilClosed();
        client.reconnect().bearer(token).gets("challenge '', 0 minutes").isClosed();
    }),
    BEARER_RENEWED(client -> client.bearer(client.accessToken(Duration.ofMinutes(5)))
            .bearer(valid(client))
            .gets("60 minutes")
            .isServed()),
    BEARER_RENEWED_WITH_AN_EXPIRED_ONE(client -> isRefused(client.bearer(valid(client)), expired(client))),
    BEARER_RENEWED_AS_ANOTHER_USER(client -> client.bearer(valid(client))
            .bearer(client.server().tokens().apply("billing", Duration.ofHours(1)))
            .gets("Cannot change principals")),
    BEARER_OUTLIVES_THE_LOGIN(
            Port.RENEWED, client -> client.bearer(valid(client)).gets("10 minutes")),
    LOGIN_OUTLIVES_THE_BEARER(
            Port.RENEWED,
            client -> client.bearer(client.accessToken(Duration.ofMinutes(5))).gets("5 minutes")),

    LIFETIME(Port.RENEWED, client -> client.plain("orders", PASSWORD).gets("00000000000927c0")),
    NO_LIFETIME_IN_VERSION_0(
            Port.RENEWED,
            client -> client.handshake(1, "PLAIN").token(0, "\0orders\0secret").isServed()),
    RENEWAL_IN_TIME(
            Port.RENEWED,
            client -> client.plain("orders", PASSWORD)
                    .isServed()
                    .plain("orders", PASSWORD)
                    .isServed()),
    RENEWAL_AS_ANOTHER_USER(
            Port.RENEWED,
            client -> client.plain("orders", PASSWORD)
                    .plain("billing", PASSWORD)
                    .gets("Cannot change principals")
                    .isClosed()),
    RENEWAL_WITH_ANOTHER_MECHANISM(
            Port.RENEWED,
            client -> client.plain("orders", PASSWORD).scram("orders", PASSWORD).gets(CLOSED)),
    RENEWAL_WITH_ANOTHER_MECHANISM_AND_A_BARE_TOKEN(
            Port.RENEWED,
            client -> client.scram("orders", PASSWORD)
                    .handshake(0, "PLAIN")
                    .bareToken("\0orders\0secret")
                    .gets(CLOSED)),
    RENEWAL_WITH_AN_UNKNOWN_MECHANISM(
            Port.RENEWED,
            client -> client.plain("orders", PASSWORD).handshake(1, "GSSAPI").gets(CLOSED)),
    RENEWAL_WITH_A_WRONG_PASSWORD(
            Port.RENEWED,
            client -> client.plain("orders", PASSWORD)
                    .plain("orders", "wrong")
                    .gets("Invalid username")
                    .isClosed()),
    RENEWAL_OF_A_DELETED_USER(Port.RENEWED, client -> {
        client.scram("gone", PASSWORD).server().deleteScramUser("gone");
        client.isServed()
                .scram("gone", PASSWORD)
                .gets("during re-authentication")
                .isClosed();
    }),
    TWO_RENEWALS_WITHIN_A_SECOND(
            Port.RENEWED,
            client -> client.plain("orders", PASSWORD)
                    .plain("orders", PASSWORD)
                    .handshake(1, "PLAIN")
                    .gets("000000070022")
                    .isServed()),
    NO_RENEWAL(
            Port.BRIEF,
            client -> client.plain("orders", PASSWORD).gets("00000000000004b0").isServedUntilClosed()),
    NO_RENEWAL_AFTER_A_BARE_TOKEN(
            Port.BRIEF,
            client -> client.handshake(0, "PLAIN").bareToken("\0orders\0secret").isServedUntilClosed());

    final Port port;
    final Consumer<RawClient> steps;

    Story(Consumer<RawClient> steps) {
        this(Port.LOGIN, steps);
    }

    Story(Port port, Consumer<RawClient> steps) {
        this.port = port;
        this.steps = steps;
    }

    private static void isRefused(RawClient client, String token) {
        client.bearer(token).gets("invalid_token").step("\1").gets("error 58").isClosed();
    }

    /** Sends a message of OAUTHBEARER, with a valid token in place of %s. */
    private static RawClient send(RawClient client, String message) {
        return client.handshake(1, "OAUTHBEARER").step(message.replace("%s", valid(client)));
    }

    private static String valid(RawClient client) {
        return client.accessToken(Duration.ofHours(1));
    }

    private static String expired(RawClient client) {
        return client.accessToken(Duration.ofDays(-1));
    }

    private static String unsigned(String token) {
        byte[] header = "{\"alg\":\"none\"}".getBytes(StandardCharsets.UTF_8);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(header) + "." + token.split("\\.", -1)[1] + ".";
    }

    private static String withClaims(String token, String source) {
        return token.replace(token.split("\\.", -1)[1], source.split("\\.", -1)[1]);
    }

    private static String ofAnotherIssuer() {
        byte[] key = "k".repeat(SignedTokens.KEY_BYTES).getBytes(StandardCharsets.UTF_8);
        return new SignedTokens(key).sign("orders", Instant.now(), Instant.now().plus(Duration.ofHours(1)));
    }
}
