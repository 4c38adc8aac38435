package io.embeddedcluster.internal.kafka.handler.login;

import io.embeddedcluster.internal.kafka.login.ClientLogin;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.SaslHandshakeRequest;
import io.embeddedcluster.internal.kafka.wire.message.SaslHandshakeResponse;
import java.util.Optional;

// Reference kafka#clients: Java clients before 3.9.1 cannot log in with SASL, because they call a method that current
// Java versions no longer support.
/**
 * Lets a client choose a SASL mechanism.
 *
 * <p>Served versions: 0–1 (Apache Kafka 4.4: 0–1).
 * <ul>
 *   <li>1: the tokens come in SaslAuthenticate; before, they came without the header of a request
 * </ul>
 *
 * @spec https://kafka.apache.org/protocol.html#sasl_handshake Kafka protocol guide: SASL authentication sequence
 */
public final class SaslHandshakeHandler extends RequestHandler<SaslHandshakeRequest, SaslHandshakeResponse> {

    SaslHandshakeHandler() {
        super(ApiKey.SASL_HANDSHAKE, SaslHandshakeRequest.TYPE);
    }

    @Override
    public void handle(Request<SaslHandshakeRequest, SaslHandshakeResponse> request) {
        ClientLogin login = request.login();
        String mechanism = request.body().mechanism();
        ErrorCode error = login.choose(mechanism, request.version() == 0);
        if (error == ErrorCode.ILLEGAL_SASL_STATE) {
            request.refuse(error);
            return;
        }
        SaslHandshakeResponse response =
                new SaslHandshakeResponse().errorCode(error.code()).mechanisms(login.mechanisms());
        if (error == ErrorCode.NONE) {
            request.respond(response);
            return;
        }
        String reason = "SASL mechanism " + mechanism + " is not enabled, only " + login.mechanisms();
        if (login.isRenewed()) {
            request.closeConnection(reason); // observed: 4.4 sends no answer to a client that logs in again
        } else {
            request.respondLast(response, reason);
        }
    }

    @Override
    public Optional<SaslHandshakeResponse> errorResponse(SaslHandshakeRequest request, short version, ErrorCode error) {
        return Optional.of(new SaslHandshakeResponse().errorCode(error.code()));
    }
}
