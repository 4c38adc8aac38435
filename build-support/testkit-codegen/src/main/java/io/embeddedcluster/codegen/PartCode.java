package io.embeddedcluster.codegen;

import io.embeddedcluster.codegen.FieldType.Array;
import io.embeddedcluster.codegen.FieldType.Scalar;
import io.embeddedcluster.codegen.FieldType.Struct;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Generates the methods that show the parts of a message: its lists of groups, transactions, topics and partitions. In a response, only lists
 * with errors count.
 *
 * @param message the request or response
 */
record PartCode(MessageSchema message) {

    private static final Map<String, String> BY_ENTITY =
            Map.of("topicName", "withTopic", "groupId", "withGroup", "transactionalId", "withTransactionalId");
    private static final Set<String> PARTITION = Set.of("index", "partition", "partitionIndex", "partitionId");
    private static final Set<String> PARTITIONS = Set.of("partitions", "partitionIndexes");
    /** A fetch names in this field what it no longer wants. */
    private static final String FORGOTTEN = "forgottenTopicsData";

    /** {@return the body of {@code part(enclosing)}; empty if the structure names nothing} */
    List<String> name(StructSchema struct) {
        String calls = struct.fields().stream()
                .flatMap(field ->
                        method(field.type(), field)
                                .map(method -> "." + method + "(this." + field.name() + ")")
                                .stream())
                .collect(Collectors.joining());
        return calls.isEmpty() ? List.of() : List.of("return enclosing" + calls + ";");
    }

    /** {@return the body of {@code partLists()}; empty if the structure has no such list} */
    List<String> lists(StructSchema struct) {
        String lists =
                struct.fields().stream().flatMap(field -> list(field).stream()).collect(Collectors.joining(", "));
        return lists.isEmpty() ? List.of() : List.of("return List.of(" + lists + ");");
    }

    private Optional<String> list(FieldSchema field) {
        if (!(field.type() instanceof Array array) || field.name().equals(FORGOTTEN)) {
            return Optional.empty();
        }
        String arguments = "(this." + field.name() + ", this::" + field.name();
        if (array.element() instanceof Struct struct) {
            return holdsParts(struct) ? Optional.of("PartList.ofStructures" + arguments + ")") : Optional.empty();
        }
        return message.isRequest()
                ? method(array.element(), field).map(method -> "new PartList<>" + arguments + ", Part::" + method + ")")
                : Optional.empty();
    }

    private boolean holdsParts(Struct type) {
        return message.structs().stream()
                .filter(struct -> struct.name().equals(type.name()))
                .filter(struct -> message.isRequest()
                        || !new ErrorReportingCode(message).of(struct).isEmpty())
                .anyMatch(struct -> !name(struct).isEmpty() || !lists(struct).isEmpty());
    }

    /** {@return the method of {@code Part} that takes a value of this field} */
    private Optional<String> method(FieldType type, FieldSchema field) {
        if (type == Scalar.INT32) {
            boolean isPartition = (field.type() instanceof Array ? PARTITIONS : PARTITION).contains(field.name());
            return isPartition ? Optional.of("withPartition") : Optional.empty();
        }
        if (type == Scalar.UUID && field.name().equals("topicId")) {
            return Optional.of("withTopicId");
        }
        if (type != Scalar.STRING) {
            return Optional.empty();
        }
        boolean isKey = message.name().startsWith("FindCoordinator")
                && Set.of("key", "coordinatorKeys").contains(field.name());
        return isKey ? Optional.of("withCoordinatorKey") : Optional.ofNullable(BY_ENTITY.get(field.entityType()));
    }
}
