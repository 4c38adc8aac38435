package io.embeddedcluster.internal.kafka.login;

import io.embeddedcluster.internal.kafka.znode.WatchedZnode;
import java.util.Base64;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/**
 * A credential that an administrator has set or deleted. It has priority over the password that the test has given to the user.
 *
 * @param revision the {@linkplain Users#revision revision} of the user at that time; a later change by the test ends the priority
 * @param credential empty if it was deleted
 */
record AlteredCredential(String user, ScramHash hash, int revision, Optional<ScramCredential> credential) {

    /** The fields in the znode. A deleted credential has 0 iterations. */
    static final class Format implements WatchedZnode.Format<AlteredCredential> {

        @Override
        public void write(AlteredCredential altered, BiConsumer<String, String> fields) {
            fields.accept("user", altered.user);
            fields.accept("hash", altered.hash.name());
            fields.accept("revision", Integer.toString(altered.revision));
            fields.accept(
                    "iterations",
                    altered.credential
                            .map(ScramCredential::iterations)
                            .orElse(0)
                            .toString());
            altered.credential.ifPresent(credential -> {
                Base64.Encoder base64 = Base64.getEncoder();
                fields.accept("salt", base64.encodeToString(credential.salt()));
                fields.accept("stored_key", base64.encodeToString(credential.storedKey()));
                fields.accept("server_key", base64.encodeToString(credential.serverKey()));
            });
        }

        @Override
        public AlteredCredential read(UnaryOperator<String> fields) {
            Base64.Decoder base64 = Base64.getDecoder();
            int iterations = Integer.parseInt(fields.apply("iterations"));
            return new AlteredCredential(
                    fields.apply("user"),
                    ScramHash.valueOf(fields.apply("hash")),
                    Integer.parseInt(fields.apply("revision")),
                    iterations == 0
                            ? Optional.empty()
                            : Optional.of(new ScramCredential(
                                    base64.decode(fields.apply("salt")),
                                    iterations,
                                    base64.decode(fields.apply("stored_key")),
                                    base64.decode(fields.apply("server_key")))));
        }
    }
}
