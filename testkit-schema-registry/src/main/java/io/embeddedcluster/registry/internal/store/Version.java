package io.embeddedcluster.registry.internal.store;

import com.google.gson.JsonObject;

/**
 * One version of a subject.
 *
 * @param isDeleted whether a soft delete hides it
 */
public record Version(String subject, int number, int id, Content content, boolean isDeleted) {

    /** {@return this version after a soft delete} */
    public Version deleted() {
        return new Version(subject, number, id, content, true);
    }

    /** {@return the fields of an answer or a record} */
    public JsonObject toJson() {
        JsonObject json = new JsonObject();
        json.addProperty("subject", subject);
        json.addProperty("version", number);
        json.addProperty("id", id);
        json.addProperty("guid", content.guid());
        content.toJson().asMap().forEach(json::add);
        return json;
    }

    @Override
    public String toString() {
        return "version " + number + " of subject " + subject;
    }
}
