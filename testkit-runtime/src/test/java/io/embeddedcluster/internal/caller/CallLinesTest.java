package io.embeddedcluster.internal.caller;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.source.CallLine;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A fault at the first delivery comes before each call of the application, and its find still needs a line. */
class CallLinesTest {
    @Test
    void firstLineOfTheApplicationStays() {
        CallLines lines = new CallLines();
        lines.write("4711", Optional.empty());
        assertThat(lines.first()).isEmpty();

        lines.write("4711", Optional.of("Shop.store(Shop.java:7)"));
        lines.open(Set.of("shipped"), Optional.of("Shop.send(Shop.java:9)"));

        assertThat(lines.first().map(CallLine::sentence))
                .contains("Shop.store(Shop.java:7) made the first known call after the fault");
    }
}
