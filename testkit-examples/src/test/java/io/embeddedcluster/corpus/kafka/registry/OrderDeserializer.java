package io.embeddedcluster.corpus.kafka.registry;

import io.embeddedcluster.support.RegistryDecoder;
import io.embeddedcluster.support.RegistryDecoder.Refusal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.Deserializer;

/** Throws the exceptions of Confluent's deserializer. So a lost connection and an unknown id give the same class. */
final class OrderDeserializer implements Deserializer<String> {

    private static final String FAILURE = "Error retrieving the schema";

    private final RegistryDecoder decoder;

    OrderDeserializer(Object url, List<Duration> pauses) {
        decoder = new RegistryDecoder(url.toString(), pauses);
    }

    /** {@return whether the registry has given no verdict on the record} The exception for the status 429 has no cause, so its class must decide. */
    static boolean isOutage(Throwable failure) {
        return switch (failure) {
            case null -> false;
            case RetriableException retriable -> true;
            case Refusal refusal -> refusal.status() == 408 || refusal.status() == 429 || refusal.status() >= 500;
            case IOException broken -> true;
            default -> isOutage(failure.getCause());
        };
    }

    @Override
    public String deserialize(String topic, byte[] record) {
        try {
            return decoder.decode(record);
        } catch (Refusal refusal) {
            throw switch (refusal.status()) {
                case 429 -> new ThrottlingQuotaExceededException(refusal.getMessage());
                case 408, 500, 503, 504 -> new TimeoutException(FAILURE, refusal);
                case 502 -> new DisconnectException(FAILURE, refusal);
                default -> new SerializationException(FAILURE, refusal);
            };
        } catch (IOException failure) {
            throw new SerializationException(FAILURE, failure);
        }
    }
}
