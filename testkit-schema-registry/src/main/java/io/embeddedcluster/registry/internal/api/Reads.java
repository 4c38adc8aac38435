package io.embeddedcluster.registry.internal.api;

import com.google.gson.JsonObject;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import io.embeddedcluster.registry.internal.bridge.RegistryException.Code;
import io.embeddedcluster.registry.internal.store.Content;
import io.embeddedcluster.registry.internal.store.Fields;
import io.embeddedcluster.registry.internal.store.Resolver;
import io.embeddedcluster.registry.internal.store.Subjects;
import io.embeddedcluster.registry.internal.store.Version;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The routes that show subjects, versions and schemas. */
record Reads(Subjects subjects) {

    private static final String DELETED = "deleted";

    Outcome subjectNames(Call call) {
        boolean onlyDeleted = call.request().flag("deletedOnly");
        return Outcome.of(call.request()
                .page(withPrefix(call)
                        .filter(subject -> subjects.versions(subject, false).isEmpty()
                                ? onlyDeleted || call.request().flag(DELETED)
                                : !onlyDeleted)));
    }

    /** The prefix {@code :*:} stands for all contexts. */
    private Stream<String> withPrefix(Call call) {
        String prefix = Call.withoutContext(
                call.request().parameter("subjectPrefix").orElse("").replaceFirst("^:[*.]:", ""));
        return subjects.names().filter(subject -> subject.startsWith(prefix));
    }

    Outcome schemas(Call call) {
        Stream<Version> selected = withPrefix(call).flatMap(subject -> {
            Stream<Version> all = subjects.versions(subject, call.request().flag(DELETED)).stream();
            return call.request().flag("latestOnly") ? Versions.last(all).stream() : all;
        });
        return Outcome.of(
                call.request().page(selected).stream().map(Version::toJson).toList());
    }

    Outcome versionNumbers(Call call) {
        boolean onlyDeleted = call.request().flag("deletedOnly");
        List<Version> all = new Versions(subjects)
                .of(call.subject(), onlyDeleted || call.request().flag(DELETED));
        return Outcome.of(call.request()
                .page(all.stream()
                        .filter(version -> version.isDeleted() || !onlyDeleted)
                        .map(Version::number)));
    }

    Outcome version(Call call) {
        return Outcome.of(shown(named(call), call));
    }

    Outcome textOfVersion(Call call) {
        return textOf(named(call), call);
    }

    private Version named(Call call) {
        return new Versions(subjects).named(call, call.request().flag(DELETED));
    }

    Outcome referrers(Call call) {
        return Outcome.of(call.request()
                .page(subjects.referrers(new Versions(subjects).named(call, true))
                        .map(Version::id)
                        .distinct()
                        .sorted()));
    }

    Outcome latestWithMetadata(Call call) {
        List<String> keys = call.request().parameters("key");
        List<String> values = call.request().parameters("value");
        if (keys.size() != values.size()) {
            throw new RegistryException(
                    Code.BAD_REQUEST, "key: " + keys + ", value: " + values + " (expected: one value for each key)");
        }
        Stream<Version> fitting = new Versions(subjects)
                .of(call.subject(), call.request().flag(DELETED)).stream()
                        .filter(version -> IntStream.range(0, keys.size())
                                .allMatch(index ->
                                        property(version, keys.get(index)).equals(Optional.of(values.get(index)))));
        return Outcome.of(shown(Versions.last(fitting).orElseThrow(() -> Versions.noSchema("")), call));
    }

    private static Optional<String> property(Version version, String key) {
        return version.content()
                .metadata()
                .flatMap(json -> Fields.parse(json).object("properties"))
                .flatMap(properties -> properties.text(key));
    }

    Outcome byId(Call call) {
        JsonObject json = contentOf(firstWithId(call), call);
        if (call.request().flag("fetchMaxId")) {
            json.addProperty("maxId", subjects.highestId());
        }
        return Outcome.of(json);
    }

    Outcome textById(Call call) {
        return textOf(firstWithId(call), call);
    }

    Outcome byGuid(Call call) {
        String guid = call.variable("guid");
        return Outcome.of(
                contentOf(subjects.withGuid(guid).findFirst().orElseThrow(() -> Versions.noSchema(guid + " ")), call));
    }

    Outcome subjectsOfId(Call call) {
        return Outcome.of(call.request()
                .page(visibleWithId(call).map(Version::subject).distinct().sorted()));
    }

    Outcome versionsOfId(Call call) {
        return Outcome.of(call.request()
                .page(visibleWithId(call)
                        .map(version ->
                                new TreeMap<>(Map.of("subject", version.subject(), "version", version.number())))));
    }

    private Stream<Version> visibleWithId(Call call) {
        return subjects.withId(firstWithId(call).id())
                .filter(version -> !version.isDeleted() || call.request().flag(DELETED));
    }

    /** The parameter {@code subject} only chooses the context. */
    private Version firstWithId(Call call) {
        call.request().parameter("subject").ifPresent(Call::withoutContext);
        String id = call.variable("id");
        return Request.integer(id)
                .flatMap(number -> subjects.withId(number).findFirst())
                .orElseThrow(() -> Versions.noSchema(id + " "));
    }

    private JsonObject contentOf(Version version, Call call) {
        JsonObject json = shown(version, call);
        List.of("subject", "version", "id").forEach(json::remove);
        return json;
    }

    /** {@return a version, with its schema in the form that the request asks for} */
    JsonObject shown(Version version, Call call) {
        JsonObject json = version.toJson();
        json.addProperty("schema", text(version, call));
        return json;
    }

    private Outcome textOf(Version version, Call call) {
        return new Outcome(Response.verbatim(text(version, call)), List.of());
    }

    private String text(Version version, Call call) {
        Content content = version.content();
        return call.request()
                .parameter("format")
                .map(form -> Resolver.of(subjects)
                        .parse(content)
                        .textAs(form)
                        .orElseThrow(() -> RegistryException.lacks("format=" + form + " for " + content.type())))
                .orElse(content.schema());
    }
}
