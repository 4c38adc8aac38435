package io.embeddedcluster.internal.fault.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.fault.kafka.KafkaRequests.Subject;
import io.embeddedcluster.internal.kafka.server.RequestSubjects;
import io.embeddedcluster.internal.kafka.wire.CoordinatorType;
import io.embeddedcluster.internal.kafka.wire.SubjectConsumer;
import io.embeddedcluster.internal.kafka.wire.message.FindCoordinatorRequest;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class KafkaRequestsTest {

    private static final Map<String, Subject> SUBJECTS = Map.of(
            "topic", Subject.TOPIC,
            "topicId", Subject.TOPIC,
            "group", Subject.GROUP,
            "transactionalId", Subject.TRANSACTIONAL_ID);

    /** The compiler's classes, because ArchUnit does not see the calls in a lambda that the build has linked. */
    private static final JavaClasses KAFKA =
            new ClassFileImporter().importPath(Path.of("target/classes/io/embeddedcluster/internal/kafka"));

    /** A message reports its names to a {@link SubjectConsumer}. The keys of FindCoordinator have their own test. */
    @Test
    void requestsAreChosenByWhatTheyName() {
        for (KafkaRequest request : EnumSet.complementOf(EnumSet.of(KafkaRequest.FIND_COORDINATOR))) {
            Set<Subject> named = EnumSet.of(Subject.CLIENT_ID);
            String name = request.name().replace("_", "").toLowerCase(Locale.ROOT);
            KAFKA.stream()
                    .filter(type -> type.getName().toLowerCase(Locale.ROOT).matches(".*\\." + name + "request(\\$.*)?"))
                    .flatMap(type -> type.getAccessesFromSelf().stream())
                    .filter(access -> access.getTargetOwner().isEquivalentTo(SubjectConsumer.class))
                    .map(JavaAccess::getName)
                    .forEach(method -> named.add(SUBJECTS.get(method)));
            Set<Subject> offered = KafkaRequests.subjects(request);
            offered.remove(Subject.PARTITION); // only the parts of a request name partitions
            assertThat(offered).as("%s", request).isEqualTo(named);
        }
    }

    @Test
    void findCoordinatorIsChosenByItsKeysAndTheirType() {
        assertThat(KafkaRequests.subjects(KafkaRequest.FIND_COORDINATOR))
                .containsExactlyInAnyOrder(Subject.CLIENT_ID, Subject.GROUP, Subject.TRANSACTIONAL_ID);
        assertThat(subjects(CoordinatorType.GROUP)).containsExactly(Subject.GROUP.named("shop"));
        assertThat(subjects(CoordinatorType.TRANSACTION)).containsExactly(Subject.TRANSACTIONAL_ID.named("shop"));
        assertThat(subjects(CoordinatorType.SHARE)).isEmpty();
    }

    private static Set<RequestSubject> subjects(byte type) {
        return RequestSubjects.of(
                new FindCoordinatorRequest().keyType(type).coordinatorKeys(List.of("shop")),
                List.of(),
                _ -> Optional.empty());
    }
}
