package io.embeddedcluster;

import io.embeddedcluster.internal.engine.kafka.ClientUsers;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.engine.kafka.UserAcls;
import io.embeddedcluster.internal.engine.kafka.UserCertificate;
import java.util.List;
import java.util.Map;

/**
 * The users as which clients log in to the brokers, and their rights.
 *
 * <p>A change of a user or password counts for later logins. As with real brokers, a client that has logged in stays connected, unless
 * {@code connections.max.reauth.ms} makes it log in again. A change of rights counts for the next request.
 *
 * <p>SCRAM needs user names in ASCII, as in Kafka. This class does not show the SCRAM credentials that you have set through Kafka's
 * {@code Admin}.
 *
 * <p>The brokers check rights if any user has ACLs at the start, or if {@code authorizer.class.name} names the {@code StandardAuthorizer}.
 * A client without a login is {@code User:ANONYMOUS}. The methods of {@link Cluster} need no ACLs.
 */
public final class Users {

    private final Cluster cluster;
    private final ClientUsers users;
    private final KafkaEngine engine;

    private Users(Cluster cluster, ClientUsers users, KafkaEngine engine) {
        this.cluster = cluster;
        this.users = users;
        this.engine = engine;
    }

    static Users of(Cluster cluster, KafkaEngine engine) {
        return new Users(cluster, engine.users().orElseThrow(Users::missing), engine);
    }

    static IllegalStateException missing() {
        return new IllegalStateException(
                "the cluster has no users (expected: security SASL_PLAINTEXT or SASL_SSL, or SSL with ssl.client.auth)");
    }

    Map<String, String> clientSettings(String name) {
        return users.clientSettings(name);
    }

    /** {@return the names of all users, sorted} */
    public List<String> names() {
        return users.names();
    }

    /**
     * Adds a user.
     *
     * @throws IllegalArgumentException if there is a user with this name, or if the name or the password is empty
     */
    public void add(String name, String password) {
        if (names().contains(name)) {
            throw new IllegalArgumentException("there is a user " + name + " already (expected: a new name)");
        }
        users.put(name, password);
        cluster.record("user-added", "user=" + name);
    }

    /**
     * Gives a user another password.
     *
     * @throws IllegalArgumentException if there is no such user, or if the password is empty
     */
    public void changePassword(String name, String password) {
        requireKnown(name);
        users.put(name, password);
        cluster.record("user-password-changed", "user=" + name);
    }

    /**
     * Removes a user. As in Kafka, its ACLs stay, and its TLS certificate stays valid. To lock out a user with a certificate,
     * {@linkplain #revoke revoke} the user's ACLs.
     *
     * @throws IllegalArgumentException if there is no such user
     */
    public void remove(String name) {
        requireKnown(name);
        users.remove(name);
        cluster.record("user-removed", "user=" + name);
    }

    /** {@return whether a broker offers the mechanism OAUTHBEARER; if so, there are {@link #tokens()}} */
    public boolean hasTokens() {
        return users.tokens().isPresent();
    }

    /**
     * Returns the OAuth tokens of the users.
     *
     * @throws IllegalStateException if no broker offers the mechanism OAUTHBEARER
     */
    public Tokens tokens() {
        return new Tokens(
                cluster,
                this,
                users.tokens()
                        .orElseThrow(
                                () -> new IllegalStateException(
                                        "the brokers take no tokens (expected: OAUTHBEARER in the broker config sasl.enabled.mechanisms)")));
    }

    /**
     * Returns the TLS certificate of a user. {@link Cluster#clientProperties(String)} names it already. The certificate of the user {@code
     * shop} has the name {@code CN=shop}. A user name with an equals sign, such as {@code CN=shop,O=acme}, is the whole name of the certificate.
     *
     * <p>For mutual TLS, set the broker config {@code ssl.client.auth=required}. The cluster then creates a certificate for each user.
     *
     * <p>The principal of this certificate is {@code User:CN=shop}. With {@code SASL_SSL}, the principal comes from the login instead. The
     * broker config {@code ssl.principal.mapping.rules} changes the principal of a certificate. If no rule matches, the broker closes the
     * connection.
     *
     * @throws IllegalArgumentException if there is no such user
     * @throws IllegalStateException if the broker config {@code ssl.client.auth} is {@code none}, which is the default
     */
    public ClientCertificate certificate(String name) {
        return ClientCertificate.of(users.certificate(name, UserCertificate.Kind.VALID));
    }

    /** Returns a {@linkplain #certificate certificate} of a user that is no longer valid. */
    public ClientCertificate expiredCertificate(String name) {
        return ClientCertificate.of(users.certificate(name, UserCertificate.Kind.EXPIRED));
    }

    /**
     * Returns a {@linkplain #certificate certificate} of a user from an issuer that the brokers do not trust.
     *
     * <p>A Java client does not send such a certificate. So with {@code ssl.client.auth=requested}, the client is anonymous.
     */
    public ClientCertificate certificateOfUnknownIssuer(String name) {
        return ClientCertificate.of(users.certificate(name, UserCertificate.Kind.OF_UNKNOWN_ISSUER));
    }

    /**
     * Adds an ACL, and returns when the brokers obey it. A broker that is paused or cut off from the quorum learns of it later. If you
     * change ACLs through Kafka's {@code Admin} instead, the call can return before the brokers obey the change.
     *
     * <p>An ACL is a text with the operations, the resource type and the resource name. The cluster needs no name. An ACL can also forbid,
     * or apply only to some addresses:
     *
     * <pre>
     * read topic orders                  one operation on one topic
     * read,write topic orders-*          two operations on all topics with this prefix
     * all group *                        all operations on all groups
     * write transactional-id payments
     * describe-configs cluster
     * deny read topic secrets from 127.0.0.1
     * read topic orders from 10.0.0.0/8
     * </pre>
     *
     * <p>A producer needs {@code write} on its topic. A consumer needs {@code read} on its topic and on its group. If a client has no right
     * to a topic at all, the refused operation is DESCRIBE, because the broker checks it before READ or WRITE.
     *
     * @param name the name of the user, such as {@code shop}. In contrast, {@code super.users} and {@code Admin} need the principal, such as
     *     {@code User:CN=shop}
     * @throws IllegalArgumentException if there is no such user, or if the text has another form
     * @throws IllegalStateException if the brokers check no rights, or if no broker reaches the quorum in time
     */
    public void grant(String name, String acl) {
        requireKnown(name);
        userAcls().grant(name, acl);
    }

    /**
     * Deletes an ACL, and returns when the brokers no longer obey it. Other ACLs may still give the same right.
     *
     * @param acl as for {@link #grant}
     * @throws IllegalArgumentException if the user does not have this ACL
     * @throws IllegalStateException if the brokers check no rights, or if no broker reaches the quorum in time
     */
    public void revoke(String name, String acl) {
        userAcls().revoke(name, acl);
    }

    /**
     * Returns the ACLs of a user, sorted, one for each operation. The list includes ACLs that clients have created.
     *
     * @throws IllegalArgumentException if there is no such user
     * @throws IllegalStateException if the brokers check no rights, or if no broker reaches the quorum in time
     */
    public List<String> acls(String name) {
        requireKnown(name);
        return userAcls().of(name);
    }

    private UserAcls userAcls() {
        return engine.acls()
                .orElseThrow(
                        () -> new IllegalStateException(
                                "the brokers check no rights (expected: a user with ACLs at the start, or the broker config authorizer.class.name)"));
    }

    void requireKnown(String name) {
        if (!names().contains(name)) {
            throw new IllegalArgumentException("there is no user " + name + " (expected: one of " + names() + ")");
        }
    }
}
