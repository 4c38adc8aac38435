package io.embeddedcluster;

import io.embeddedcluster.internal.engine.kafka.UserCertificate;
import java.util.Collections;
import java.util.Map;

/**
 * The TLS certificate of a user and its key, in files that exist as long as the cluster. Made by {@link Users#certificate}.
 *
 * @param path the path of a Java key store
 * @param password the password of the key store, and of the key in it; this is the user's password
 * @param type the type of the key store, {@code JKS}
 * @param pemPath the path of a PEM file with the certificate, for clients that are not written in Java
 * @param keyPemPath the path of a PEM file with the key, which has no password
 */
public record ClientCertificate(String path, String password, String type, String pemPath, String keyPemPath) {

    static ClientCertificate of(UserCertificate files) {
        return new ClientCertificate(files.path(), files.password(), files.type(), files.pemPath(), files.keyPemPath());
    }

    /** Returns the settings with which a Kafka client shows this certificate. Put them into {@link Cluster#clientProperties()}. */
    public Map<String, String> kafkaProperties() {
        return Collections.unmodifiableMap(
                new UserCertificate(path, password, type, pemPath, keyPemPath).clientSettings());
    }

    /** Leaves out the password. */
    @Override
    public String toString() {
        return "ClientCertificate[path=" + path + ", type=" + type + ", pemPath=" + pemPath + ", keyPemPath="
                + keyPemPath + "]";
    }
}
