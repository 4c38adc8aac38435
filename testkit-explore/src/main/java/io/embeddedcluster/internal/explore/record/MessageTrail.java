package io.embeddedcluster.internal.explore.record;

import io.embeddedcluster.internal.effect.MessageStory.Stage;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.io.Serializable;
import java.util.List;

/**
 * The way of one message through one topic or queue.
 *
 * @param place the name of the topic or queue, without its kind
 * @param lane the partition of a Kafka record, or else the place. Only the messages of one lane have an order
 * @param value as the {@link State} has it
 * @param stops oldest first
 */
public record MessageTrail(String place, String lane, String value, List<Stop> stops) implements Serializable {

    private static final int MOST_MESSAGES = 200;

    /**
     * One stage that the message has reached.
     *
     * @param micros on the clock of the world
     */
    public record Stop(Stage stage, long micros) implements Serializable {

        /** {@return whether a consumer gets the message} */
        public boolean isDelivery() {
            return stage == Stage.DELIVERED || stage == Stage.TAKEN;
        }
    }

    /** {@return the trails of the first messages of a world, in the order of their sends} */
    static List<MessageTrail> allOf(JoinedWorld world) {
        return StateReader.unlessTooLong(world.timeline()::stories)
                .filter(story -> story.isStored() && !story.contents().isEmpty())
                .limit(MOST_MESSAGES)
                .map(story -> new MessageTrail(
                        story.place(),
                        story.lane(),
                        StateReader.valueOf(story),
                        story.steps().stream()
                                .map(step -> new Stop(step.stage(), step.micros()))
                                .toList()))
                .toList();
    }

    /** {@return the times at which a consumer has got the message, oldest first} */
    public List<Long> deliveryMicros() {
        return stops.stream().filter(Stop::isDelivery).map(Stop::micros).toList();
    }
}
