package io.embeddedcluster.internal.fault.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.internal.fault.kafka.KafkaRequests.Subject;
import io.embeddedcluster.internal.kafka.wire.SubjectConsumer;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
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

    /** A message, or its handler, reports the names in a request to a {@link SubjectConsumer}. */
    @Test
    void requestsAreChosenByWhatTheyName() {
        for (KafkaRequest request : KafkaRequest.values()) {
            Set<Subject> named = EnumSet.of(Subject.CLIENT_ID);
            String name = request.name().replace("_", "").toLowerCase(Locale.ROOT);
            KAFKA.stream()
                    .filter(type -> type.getName()
                            .toLowerCase(Locale.ROOT)
                            .matches(".*\\." + name + "(request|handler)(\\$.*)?"))
                    .flatMap(type -> type.getAccessesFromSelf().stream())
                    .filter(access -> access.getTargetOwner().isEquivalentTo(SubjectConsumer.class))
                    .map(JavaAccess::getName)
                    .forEach(method -> named.add(SUBJECTS.get(method)));
            Set<Subject> offered = KafkaRequests.subjects(request);
            offered.remove(Subject.PARTITION); // only the parts of a request name partitions
            assertThat(offered).as("%s", request).isEqualTo(named);
        }
    }
}
