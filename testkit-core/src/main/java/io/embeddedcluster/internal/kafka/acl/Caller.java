package io.embeddedcluster.internal.kafka.acl;

/**
 * The client that has sent a request.
 *
 * @param user the name under which it has logged in, or {@code ANONYMOUS}
 * @param address the IP address from which it connects
 * @param clientId the client id of the request
 * @param api the name of the request's API
 */
public record Caller(String user, String address, String clientId, String api) {

    String principal() {
        return Acl.principalOf(user);
    }
}
