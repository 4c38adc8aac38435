package io.embeddedcluster.internal.engine.kafka;

import io.embeddedcluster.internal.history.RecordText;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Turns the keys and values of records into texts. Threading: any thread but an event loop.
 *
 * @param decoder gives the text of bytes that begin with the id of a known schema, and changes no buffer
 */
public record RecordTexts(Function<ByteBuffer, Optional<String>> decoder) {

    /** The texts of a cluster without a schema registry. */
    public static final RecordTexts PLAIN = new RecordTexts(bytes -> Optional.empty());

    /** As {@link RecordText#whole}. */
    public String whole(ByteBuffer bytes) {
        return decoder.apply(bytes).orElseGet(() -> RecordText.whole(bytes));
    }

    /** As {@link RecordText#of(ByteBuffer)}. */
    public String of(@Nullable ByteBuffer bytes) {
        return bytes == null ? RecordText.of(bytes) : RecordText.of(whole(bytes));
    }
}
