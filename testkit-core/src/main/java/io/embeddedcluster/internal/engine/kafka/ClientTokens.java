package io.embeddedcluster.internal.engine.kafka;

import java.time.Duration;
import java.util.Map;

/** The access tokens with which clients log in by OAUTHBEARER. */
public interface ClientTokens {

    /** Returns a signed token for a user. With a negative lifetime, the token has expired that long ago. */
    String issue(String user, Duration lifetime);

    /** {@return the lifetime of a token, unless the test chooses another one} */
    Duration lifetime();

    /** Changes the {@link #lifetime()} of later tokens. */
    void changeLifetime(Duration lifetime);

    /** {@return the URL at which clients get a token for the name and password of a user} */
    String url();

    /** Returns the settings with which a Kafka client always logs in with this token. */
    Map<String, String> clientSettings(String token);
}
