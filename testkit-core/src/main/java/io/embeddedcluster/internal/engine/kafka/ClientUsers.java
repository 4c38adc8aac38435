package io.embeddedcluster.internal.engine.kafka;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The users as which clients log in to the brokers. Changes count for later logins. */
public interface ClientUsers {

    /** {@return the names of all users, sorted} */
    List<String> names();

    /** Adds a user, or gives an existing user another password. */
    void put(String name, String password);

    /** Removes a user. */
    void remove(String name);

    /** Returns the settings with which a Kafka client logs in as this user, in addition to the addresses of the brokers. */
    Map<String, String> clientSettings(String name);

    /** {@return the tokens of the users; empty if no broker offers OAUTHBEARER} */
    Optional<ClientTokens> tokens();

    /**
     * Returns a TLS certificate of a user.
     *
     * @throws IllegalStateException if the brokers ask for no certificates
     */
    UserCertificate certificate(String name, UserCertificate.Kind kind);
}
