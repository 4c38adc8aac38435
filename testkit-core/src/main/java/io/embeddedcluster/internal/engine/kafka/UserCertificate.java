package io.embeddedcluster.internal.engine.kafka;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The files with the TLS certificate of a user, and with its key.
 *
 * @param path the path of a Java key store
 * @param password the password of the key store, and of the key in it
 * @param type the type of the key store
 * @param pemPath the path of a PEM file with the certificate
 * @param keyPemPath the path of a PEM file with the key
 */
public record UserCertificate(String path, String password, String type, String pemPath, String keyPemPath) {

    static final List<String> SETTING_NAMES =
            List.of("ssl.keystore.location", "ssl.keystore.password", "ssl.keystore.type", "ssl.key.password");

    /** {@return the settings with which a Kafka client shows this certificate} */
    public Map<String, String> clientSettings() {
        List<String> values = List.of(path, password, type, password);
        Map<String, String> settings = new LinkedHashMap<>();
        for (int index = 0; index < values.size(); index++) {
            settings.put(SETTING_NAMES.get(index), values.get(index));
        }
        return settings;
    }

    /** Leaves out the password. */
    @Override
    public String toString() {
        return "UserCertificate[path=" + path + ", type=" + type + ", pemPath=" + pemPath + ", keyPemPath=" + keyPemPath
                + "]";
    }

    /** Whether brokers accept a certificate, or why they do not. */
    public enum Kind {
        /** Brokers accept it. */
        VALID,
        /** Its time is over. */
        EXPIRED,
        /** Brokers do not trust its issuer. */
        OF_UNKNOWN_ISSUER
    }
}
