package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.internal.config.WrongInputException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.UnrecoverableKeyException;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Reads the key store and the trust store that a test copies into a container of Kafka. */
record KafkaKeys(Recipe recipe, Map<String, String> configs) {
    /** The images of Apache and Confluent look here for stores, and for files with their passwords. */
    static final String SECRETS = "/etc/kafka/secrets/";

    // Reference drop-in#kafka: TLS | The brokers use your key stores and trust stores, in JKS or PKCS12. All listeners
    // have the same users, SASL mechanisms and keys
    /** Removes the configs of the stores, and returns their keys. */
    SSLContext takeAll() {
        try {
            Optional<char[]> password = password("keystore");
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(
                    store("keystore", password).orElseThrow(() -> new IOException("ssl.keystore.location is missing")),
                    password("key").or(() -> password).orElse(null));
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store("truststore", password("truststore")).orElse(null));
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            if (e instanceof UnrecoverableKeyException || e.getCause() instanceof UnrecoverableKeyException) {
                throw new WrongInputException("the password of a key or a store for TLS is wrong", e);
            }
            throw new IllegalArgumentException(
                    "the keys for TLS: " + e.getMessage()
                            + " (expected: stores in JKS or PKCS12, with their passwords)",
                    e);
        }
    }

    private Optional<String> take(String store, String ending) {
        return Optional.ofNullable(configs.remove("ssl." + store + "." + ending));
    }

    private Optional<char[]> password(String store) {
        Optional<String> plain = take(store, "password");
        return take(store, "credentials")
                .map(name -> recipe.takeFile(SECRETS + name).strip())
                .or(() -> plain)
                .map(String::toCharArray);
    }

    private Optional<KeyStore> store(String name, Optional<char[]> password)
            throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(take(name, "type").orElse("JKS"));
        Optional<String> location = take(name, "location");
        Optional<String> path = take(name, "filename").map(SECRETS::concat).or(() -> location);
        if (path.isPresent()) {
            store.load(new ByteArrayInputStream(recipe.takeBytes(path.get())), password.orElse(null));
        }
        return path.map(any -> store);
    }
}
