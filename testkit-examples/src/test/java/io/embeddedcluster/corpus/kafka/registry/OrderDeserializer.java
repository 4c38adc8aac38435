package io.embeddedcluster.corpus.kafka.registry;

import io.embeddedcluster.support.RegistryDecoder;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Deserializer;

/** Throws the same class for a lost connection and for an unknown id, as Confluent's deserializer does. */
final class OrderDeserializer implements Deserializer<String> {

    private final RegistryDecoder decoder;

    OrderDeserializer(Object url, List<Duration> pauses) {
        decoder = new RegistryDecoder(url.toString(), pauses);
    }

    /** {@return whether the registry has given no verdict on the record} */
    static boolean isOutage(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause instanceof IOException
                ? !(cause instanceof FileNotFoundException)
                : cause != null && isOutage(cause);
    }

    @Override
    public String deserialize(String topic, byte[] record) {
        try {
            return decoder.decode(record);
        } catch (IOException failure) {
            throw new SerializationException("Error retrieving the schema", failure);
        }
    }
}
