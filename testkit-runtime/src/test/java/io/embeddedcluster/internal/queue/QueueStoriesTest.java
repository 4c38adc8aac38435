package io.embeddedcluster.internal.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.effect.MessageStory;
import io.embeddedcluster.internal.queue.QueueEvent.Answer;
import io.embeddedcluster.internal.queue.QueueEvent.Kind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class QueueStoriesTest {

    @Test
    void storyHasTheStepsOfOneMessageAndTheirLostAnswers() {
        List<MessageStory> stories = QueueStories.of(List.of(
                new QueueEvent(Kind.SENT, "jobs", "1", Map.of("body", "a coat"), "", "shop", Answer.SENT, 1),
                new QueueEvent(Kind.SENT, "jobs", "2", Map.of("body", "a hat"), "", "shop", Answer.SENT, 2),
                new QueueEvent(Kind.TAKEN, "jobs", "1", Map.of(), "", "packer", Answer.LOST, 3),
                new QueueEvent(Kind.UNSEEN, "jobs", "", Map.of(), "", "", Answer.UNASKED, 4)));

        assertThat(stories).hasSize(2);
        assertThat(stories.get(0))
                .isEqualTo(new MessageStory(
                        "1",
                        List.of("a coat"),
                        "jobs",
                        "jobs",
                        true,
                        List.of(
                                new MessageStory.Step(MessageStory.Stage.STORED, "stored in jobs", "client shop", 1),
                                new MessageStory.Step(
                                        MessageStory.Stage.TAKEN,
                                        "taken for good from jobs",
                                        "client packer; the answer has not left the server",
                                        3))));
    }
}
