package io.embeddedcluster.internal.explore.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.effect.MessageStory.Stage;
import io.embeddedcluster.internal.explore.record.MessageTrail;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FollowedMessageTest {

    private static MessageTrail trail(Stage... stages) {
        return new MessageTrail(
                "orders",
                "orders-0",
                "coat",
                Stream.of(stages).map(stage -> new MessageTrail.Stop(stage, 2)).toList());
    }

    @Test
    void commitBeyondAnUnreadRecordSkipsIt() {
        FollowedMessage message = new FollowedMessage(
                Place.topic("orders"),
                trail(Stage.STORED, Stage.CONFIRMED),
                trail(Stage.STORED, Stage.DELIVERED, Stage.CONFIRMED),
                1);

        assertThat(message.story())
                .isEqualTo(
                        "topic orders never delivered \"coat\", and the consumer skipped it. Without faults, it is delivered once");
    }
}
