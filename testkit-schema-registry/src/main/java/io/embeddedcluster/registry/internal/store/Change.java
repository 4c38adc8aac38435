package io.embeddedcluster.registry.internal.store;

import com.google.gson.JsonObject;
import io.embeddedcluster.internal.journal.NodeJournal;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import java.util.Optional;

/** One record of the topic. Its key and value are JSON, with the field names of Confluent's registry. Compaction keeps the last change with each key. */
public sealed interface Change {

    /** {@return the key of the record} */
    JsonObject key();

    /** {@return the value of the record; empty for a tombstone} */
    Optional<JsonObject> value();

    /** Makes this change. */
    void applyTo(Subjects subjects);

    /** Writes this change into a journal. */
    void recordIn(NodeJournal journal);

    /**
     * Reads a record.
     *
     * @throws RegistryException if the record is no change
     */
    static Change of(Fields key, Optional<Fields> value) {
        String type = key.requiredText("keytype");
        return switch (type) {
            case "SCHEMA" -> {
                String subject = key.requiredText("subject");
                int number = key.requiredNumber("version");
                yield value.<Change>map(fields -> new Put(new Version(
                                subject,
                                number,
                                fields.requiredNumber("id"),
                                Content.of(fields),
                                fields.flag("deleted").orElse(false))))
                        .orElseGet(() -> new Remove(subject, number));
            }
            case "CONFIG", "MODE" ->
                new Configure(
                        Setting.valueOf(type), key.text("subject").orElse(Setting.GLOBAL), value.map(Fields::json));
            case "NOOP" -> new Barrier();
            default -> throw RegistryException.lacks("records of the type " + type);
        };
    }

    private static JsonObject key(String type, String subject, int magic) {
        JsonObject key = new JsonObject();
        key.addProperty("keytype", type);
        key.addProperty("subject", subject.equals(Setting.GLOBAL) ? null : subject);
        key.addProperty("magic", magic);
        return key;
    }

    /** Adds a version, or marks it as deleted. */
    record Put(Version version) implements Change {

        @Override
        public JsonObject key() {
            return new Remove(version.subject(), version.number()).key();
        }

        @Override
        public Optional<JsonObject> value() {
            JsonObject json = version.toJson();
            json.addProperty("deleted", version.isDeleted());
            return Optional.of(json);
        }

        @Override
        public void applyTo(Subjects subjects) {
            subjects.put(version);
        }

        @Override
        public void recordIn(NodeJournal journal) {
            String detail = "subject=" + version.subject() + " version=" + version.number();
            if (version.isDeleted()) {
                journal.record("schema-deleted", detail + " permanent=false");
            } else {
                journal.record("schema-registered", detail + " id=" + version.id());
            }
        }
    }

    /** Deletes a version permanently. */
    record Remove(String subject, int number) implements Change {

        @Override
        public JsonObject key() {
            JsonObject key = Change.key("SCHEMA", subject, 1);
            key.addProperty("version", number);
            return key;
        }

        @Override
        public Optional<JsonObject> value() {
            return Optional.empty();
        }

        @Override
        public void applyTo(Subjects subjects) {
            subjects.remove(subject, number);
        }

        @Override
        public void recordIn(NodeJournal journal) {
            journal.record("schema-deleted", "subject=" + subject + " version=" + number + " permanent=true");
        }
    }

    /** Replaces a setting, or deletes it if the value is empty. */
    record Configure(Setting setting, String subject, Optional<JsonObject> value) implements Change {

        @Override
        public JsonObject key() {
            return Change.key(setting.name(), subject, 0);
        }

        @Override
        public void applyTo(Subjects subjects) {
            subjects.configure(this);
        }

        @Override
        public void recordIn(NodeJournal journal) {
            journal.record(
                    "registry-configured",
                    "subject=" + subject + " setting=" + setting + " value="
                            + value.map(JsonObject::toString).orElse("none"));
        }
    }

    /** Changes nothing. After its acknowledgement, the registry can read all that it has written before its last start. */
    record Barrier() implements Change {

        @Override
        public JsonObject key() {
            return Change.key("NOOP", Setting.GLOBAL, 0);
        }

        @Override
        public Optional<JsonObject> value() {
            return Optional.empty();
        }

        @Override
        public void applyTo(Subjects subjects) {}

        @Override
        public void recordIn(NodeJournal journal) {}
    }
}
