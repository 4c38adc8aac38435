package io.embeddedcluster.internal.kafka.handler.login;

import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.internal.kafka.login.ClientLogin;
import io.embeddedcluster.internal.kafka.login.LoginRefusedException;
import io.embeddedcluster.internal.kafka.login.LoginStep;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.SaslAuthenticateRequest;
import io.embeddedcluster.internal.kafka.wire.message.SaslAuthenticateResponse;
import java.util.Optional;

/**
 * Takes a token of a client that logs in. If the login fails, the client learns it after a delay, and the connection ends.
 *
 * <p>Served versions: 0–2 (Apache Kafka 4.4: 0–2).
 * <ul>
 *   <li>1: the response contains the lifetime of the login
 * </ul>
 *
 * @spec https://kafka.apache.org/protocol.html#sasl_handshake Kafka protocol guide: SASL authentication sequence
 */
public final class SaslAuthenticateHandler extends RequestHandler<SaslAuthenticateRequest, SaslAuthenticateResponse> {

    private final Timers timers;

    SaslAuthenticateHandler(Timers timers) {
        super(ApiKey.SASL_AUTHENTICATE, SaslAuthenticateRequest.TYPE);
        this.timers = timers;
    }

    @Override
    public void handle(Request<SaslAuthenticateRequest, SaslAuthenticateResponse> request) {
        ClientLogin login = request.login();
        if (!login.expectsToken()) {
            request.respond(refusal(
                    ErrorCode.ILLEGAL_SASL_STATE, "SaslAuthenticate request received after successful authentication"));
            return;
        }
        try {
            LoginStep step = login.take(request.body().authBytes());
            request.respond(new SaslAuthenticateResponse()
                    .errorMessage("")
                    .authBytes(step.token())
                    .sessionLifetimeMs(step.lifetime().toMillis()));
        } catch (LoginRefusedException e) {
            SaslAuthenticateResponse response =
                    refusal(ErrorCode.SASL_AUTHENTICATION_FAILED, String.valueOf(e.getMessage()));
            timers.schedule(login.refusalDelay(), request.later(() -> request.respondLast(response, e.reason())));
        }
    }

    private static SaslAuthenticateResponse refusal(ErrorCode error, String reason) {
        return new SaslAuthenticateResponse().errorCode(error.code()).errorMessage(reason);
    }

    @Override
    public Optional<SaslAuthenticateResponse> errorResponse(
            SaslAuthenticateRequest request, short version, ErrorCode error) {
        return Optional.of(
                new SaslAuthenticateResponse().errorCode(error.code()).errorMessage(null));
    }
}
