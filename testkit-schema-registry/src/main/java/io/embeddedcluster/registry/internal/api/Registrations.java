package io.embeddedcluster.registry.internal.api;

import io.embeddedcluster.registry.internal.bridge.ParsedSchema;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import io.embeddedcluster.registry.internal.bridge.RegistryException.Code;
import io.embeddedcluster.registry.internal.store.Change;
import io.embeddedcluster.registry.internal.store.Content;
import io.embeddedcluster.registry.internal.store.Fields;
import io.embeddedcluster.registry.internal.store.Reference;
import io.embeddedcluster.registry.internal.store.Resolver;
import io.embeddedcluster.registry.internal.store.Subjects;
import io.embeddedcluster.registry.internal.store.Version;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The routes that take a schema: they register it, look it up, or check its compatibility. */
record Registrations(Subjects subjects, Settings settings) {

    private static final int LATEST = -1;
    private static final Pattern INVALID_SUBJECT = Pattern.compile("\\p{Cntrl}|^__(GLOBAL|EMPTY)$");

    /** A known schema needs no write. So its registration also succeeds in a read-only subject, and while the brokers are down. */
    Outcome register(Call call) {
        String subject = call.subject();
        if (INVALID_SUBJECT.matcher(subject).find()) {
            throw new RegistryException(
                    Code.INVALID_SUBJECT,
                    "The subject is not valid (expected: no control character, and no reserved name)");
        }
        Fields fields = call.request().fields();
        Optional<Integer> id = fields.number("id").filter(given -> given >= 0);
        Optional<Integer> number = fields.number("version").filter(given -> given > 0);
        Content content = content(call);
        List<Version> earlier = subjects.versions(subject, false);
        Optional<Version> known = find(content, earlier)
                .filter(version ->
                        id.orElse(version.id()) == version.id() && number.orElse(version.number()) == version.number());
        if (known.isPresent()) {
            return Outcome.of(known.get().toJson());
        }
        settings.requireWritable(subject);
        boolean isImport = settings.mode(subject) == Mode.IMPORT;
        if (isImport != id.isPresent()) {
            throw new RegistryException(
                    Code.NOT_PERMITTED,
                    "Subject '" + subject + "' is "
                            + (isImport ? "in import mode (expected: an id)" : "not in import mode (expected: no id)"));
        }
        Version added = isImport
                ? imported(subject, number.orElseGet(() -> nextNumber(subject)), id.orElseThrow(), content)
                : next(subject, number, content, earlier);
        return Outcome.after(List.of(new Change.Put(added)), added.toJson());
    }

    /** {@return the schema of a request, as the registry would store it} */
    private Content content(Call call) {
        Fields fields = call.request().fields();
        for (String lacked : List.of("ruleSet", "schemaTagsToAdd", "schemaTagsToRemove")) {
            if (fields.essence().has(lacked)) {
                throw RegistryException.lacks("the field " + lacked);
            }
        }
        Content given = Content.of(fields);
        boolean normalizes = call.request().flag("normalize") || settings.normalizes(call.subject());
        Stream<Reference> exact = given.references().stream().map(this::exact);
        List<Reference> references =
                (normalizes ? exact.sorted(Comparator.comparing(Reference::name)) : exact).toList();
        ParsedSchema schema =
                Resolver.of(subjects).parse(new Content(given.type(), given.schema(), references, given.metadata()));
        return new Content(
                given.type(), normalizes ? schema.normalizedText() : schema.text(), references, given.metadata());
    }

    private Reference exact(Reference reference) {
        String subject = Call.withoutContext(reference.subject());
        return reference.version() != LATEST
                ? reference
                : new Reference(
                        reference.name(),
                        subject,
                        Versions.last(subjects.versions(subject, false).stream())
                                .orElseThrow(() -> Resolver.missing(reference))
                                .number());
    }

    /** A request without metadata fits a version with any metadata. */
    private static Optional<Version> find(Content content, List<Version> versions) {
        return Versions.last(versions.stream()
                .filter(version ->
                        version.content().equals(content.with(content.metadata().or(version.content()::metadata)))));
    }

    private Version next(String subject, Optional<Integer> askedNumber, Content given, List<Version> earlier) {
        int number = nextNumber(subject);
        if (askedNumber.orElse(number) != number) {
            throw RegistryException.invalidSchema(
                    "version: " + askedNumber.orElseThrow() + " (expected: " + number + ", the next version)");
        }
        for (Reference reference : given.references()) {
            if (subjects.version(reference.subject(), reference.version())
                    .orElseThrow()
                    .isDeleted()) {
                throw Resolver.missing(reference);
            }
        }
        List<String> obstacles = obstacles(subject, given, earlier);
        if (!obstacles.isEmpty()) {
            throw new RegistryException(
                    Code.INCOMPATIBLE,
                    "Schema being registered is incompatible with an earlier schema for subject \"" + subject
                            + "\" at level " + settings.level(subject) + ": " + String.join("; ", obstacles));
        }
        Content content = given.with(given.metadata()
                .or(() -> Versions.last(earlier.stream())
                        .flatMap(latest -> latest.content().metadata())));
        return new Version(
                subject, number, idOf(content).orElseGet(() -> after(subjects.highestId(), "id")), content, false);
    }

    private int nextNumber(String subject) {
        return after(
                Versions.last(subjects.versions(subject, true).stream())
                        .map(Version::number)
                        .orElse(0),
                "version");
    }

    private static int after(int highest, String what) {
        if (highest == Integer.MAX_VALUE) {
            throw new RegistryException(Code.NOT_PERMITTED, "An import has taken the highest " + what);
        }
        return highest + 1;
    }

    private Optional<Integer> idOf(Content content) {
        return subjects.withGuid(content.guid()).findFirst().map(Version::id);
    }

    private Version imported(String subject, int number, int id, Content content) {
        if (subjects.withId(id)
                .findFirst()
                .filter(other -> !other.content().equals(content))
                .isPresent()) {
            throw new RegistryException(Code.NOT_PERMITTED, "Another schema has the id " + id);
        }
        if (idOf(content).orElse(id) != id) {
            throw new RegistryException(
                    Code.ID_DOES_NOT_MATCH,
                    "The schema has the id " + idOf(content).orElseThrow() + " already, and not " + id);
        }
        if (subjects.version(subject, number).filter(other -> other.id() != id).isPresent()) {
            throw new RegistryException(
                    Code.NOT_PERMITTED, "Another schema is version " + number + " of subject '" + subject + "'");
        }
        return new Version(subject, number, id, content, false);
    }

    Outcome lookUp(Call call) {
        List<Version> versions =
                new Versions(subjects).of(call.subject(), call.request().flag("deleted"));
        return Outcome.of(new Reads(subjects)
                .shown(find(content(call), versions).orElseThrow(() -> Versions.noSchema("")), call));
    }

    Outcome checkSubject(Call call) {
        return verdict(call, subjects.versions(call.subject(), false));
    }

    /** Each schema suits the latest version of a new subject. */
    Outcome checkVersion(Call call) {
        List<Version> all = subjects.versions(call.subject(), false);
        Optional<Version> version = Versions.number(call)
                .map(number -> all.stream()
                        .filter(each -> each.number() == number)
                        .findFirst()
                        .orElseThrow(() -> Versions.noVersion(call)))
                .or(() -> Versions.last(all.stream()));
        return verdict(call, version.stream().toList());
    }

    private Outcome verdict(Call call, List<Version> earlier) {
        List<String> obstacles = obstacles(call.subject(), content(call), earlier);
        Map<String, Object> verdict = new TreeMap<>(Map.of("is_compatible", obstacles.isEmpty()));
        if (call.request().flag("verbose")) {
            verdict.put("messages", obstacles);
        }
        return Outcome.of(verdict);
    }

    private List<String> obstacles(String subject, Content content, List<Version> earlier) {
        return settings.level(subject).obstacles(content, earlier, Resolver.of(subjects));
    }
}
