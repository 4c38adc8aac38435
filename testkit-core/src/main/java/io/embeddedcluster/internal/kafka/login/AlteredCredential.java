package io.embeddedcluster.internal.kafka.login;

import io.embeddedcluster.internal.kafka.znode.WatchedMap;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * A credential that an administrator has set or deleted. It has priority over the password that the test has given to the user.
 *
 * @param revision the {@linkplain Users#revision revision} of the user at that time; a later change by the test ends the priority
 * @param credential empty if it was deleted
 */
record AlteredCredential(String user, ScramHash hash, int revision, Optional<ScramCredential> credential) {

    /** Each user has at most one credential for each mechanism. */
    record Key(String user, ScramHash hash) {}

    /** A deleted credential has only the first three fields. */
    static final class Format implements WatchedMap.Format<Key, AlteredCredential> {

        @Override
        public Key key(AlteredCredential altered) {
            return new Key(altered.user, altered.hash);
        }

        @Override
        public List<String> fields(AlteredCredential altered) {
            List<String> fields =
                    new ArrayList<>(List.of(altered.user, altered.hash.name(), Integer.toString(altered.revision)));
            Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
            altered.credential.ifPresent(credential -> fields.addAll(List.of(
                    base64.encodeToString(credential.salt()),
                    Integer.toString(credential.iterations()),
                    base64.encodeToString(credential.storedKey()),
                    base64.encodeToString(credential.serverKey()))));
            return fields;
        }

        @Override
        public AlteredCredential read(List<String> fields) {
            Base64.Decoder base64 = Base64.getUrlDecoder();
            return new AlteredCredential(
                    fields.get(0),
                    ScramHash.valueOf(fields.get(1)),
                    Integer.parseInt(fields.get(2)),
                    fields.size() == 3
                            ? Optional.empty()
                            : Optional.of(new ScramCredential(
                                    base64.decode(fields.get(3)),
                                    Integer.parseInt(fields.get(4)),
                                    base64.decode(fields.get(5)),
                                    base64.decode(fields.get(6)))));
        }
    }
}
