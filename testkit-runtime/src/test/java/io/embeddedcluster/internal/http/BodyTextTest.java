package io.embeddedcluster.internal.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class BodyTextTest {

    private final Random random = new Random(1);

    private String letters(int count) {
        return random.ints(count, 'a', 'c').mapToObj(Character::toString).collect(Collectors.joining());
    }

    @Test
    void textWithoutAWordIsTheTextOfTheRest() {
        for (int step = 0; step < 300; step++) {
            String body = letters(random.nextInt(2_000));
            String word = letters(1 + random.nextInt(6));

            assertThat(BodyText.without(UTF_8.encode(body), word))
                    .as("step %d", step)
                    .isEqualTo(BodyText.of(UTF_8.encode(body.replace(word, ""))));
        }
    }

    @Test
    void lastByteOfALongBodyCounts() {
        ByteBuffer other = ByteBuffer.allocate(100_000).put(99_999, (byte) 1);

        assertThat(BodyText.of(ByteBuffer.allocate(100_000))).isNotEqualTo(BodyText.of(other));
    }

    @Test
    void longTextStaysReadable() {
        for (String beginning : new String[] {"", "a", "ab"}) {
            assertThat(BodyText.of(UTF_8.encode(beginning + "€".repeat(1_000)))).startsWith(beginning + "€€€");
        }
    }
}
