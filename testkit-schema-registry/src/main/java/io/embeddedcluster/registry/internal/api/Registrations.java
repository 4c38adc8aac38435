package io.embeddedcluster.registry.internal.api;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.HeapShare;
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

    /**
     * The share of the heap that the texts of all schema versions in a registry may fill. Beyond the limit, the registration of a
     * further version gets the error 42209.
     */
    @Limit("Schema registry")
    private static final int MOST_STORED_HEAP_PERCENT = 5;

    /** The schema of a request, as the registry would store it. */
    private record Submitted(Content content, ParsedSchema schema) {}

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
        Submitted submitted = submitted(call);
        Content content = submitted.content();
        Optional<Version> known = find(submitted, subject, false)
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
        requireRoomFor(content);
        Version added = isImport
                ? imported(subject, number.orElseGet(() -> nextNumber(subject)), id.orElseThrow(), content)
                : next(subject, number, submitted);
        return Outcome.after(List.of(new Change.Put(added)), added.toJson());
    }

    private void requireRoomFor(Content content) {
        long mostBytes = HeapShare.percent(MOST_STORED_HEAP_PERCENT);
        if (subjects.textBytes() + content.textBytes() > mostBytes) {
            throw new RegistryException(
                    Code.SCHEMA_TOO_LARGE,
                    "The registry is full: its schemas may have " + mostBytes + " bytes, which is "
                            + MOST_STORED_HEAP_PERCENT
                            + " % of the heap (expected: a larger -Xmx, or a permanent delete of other schemas)");
        }
    }

    private Submitted submitted(Call call) {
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
        Content content = new Content(
                given.type(), normalizes ? schema.normalizedText() : schema.text(), references, given.metadata());
        // A normalized schema can have another identity than the given schema.
        return new Submitted(content, normalizes ? Resolver.of(subjects).parse(content) : schema);
    }

    private Reference exact(Reference reference) {
        String subject = Call.withoutContext(reference.subject());
        return reference.version() != LATEST
                ? reference
                : new Reference(
                        reference.name(),
                        subject,
                        subjects.latest(subject, false)
                                .orElseThrow(() -> Resolver.missing(reference))
                                .number());
    }

    /**
     * A request without metadata fits a version with any metadata, and a request without references fits a version with any references. The same text goes
     * before another spelling.
     */
    private Optional<Version> find(Submitted submitted, String subject, boolean withDeleted) {
        Content content = submitted.content();
        List<Version> candidates = subjects
                .withIdentity(subject, submitted.schema().identity())
                .stream()
                .filter(version -> withDeleted || !version.isDeleted())
                .filter(version -> version.content().type().equals(content.type())
                        && (content.metadata().isEmpty()
                                || content.metadata().equals(version.content().metadata()))
                        && (content.references().isEmpty()
                                || content.references().equals(version.content().references())))
                .toList();
        return candidates.stream()
                .filter(version -> version.content().schema().equals(content.schema())
                        && version.content().references().equals(content.references()))
                .findFirst()
                .or(() -> candidates.stream().findFirst());
    }

    private Version next(String subject, Optional<Integer> askedNumber, Submitted submitted) {
        Content given = submitted.content();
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
        List<String> obstacles = obstacles(subject, submitted, toCompare(subject));
        if (!obstacles.isEmpty()) {
            throw new RegistryException(
                    Code.INCOMPATIBLE,
                    "Schema being registered is incompatible with an earlier schema for subject \"" + subject
                            + "\" at level " + settings.level(subject) + ": " + String.join("; ", obstacles));
        }
        // Reference schema-registry#storage: A new schema version without `metadata` inherits it from the previous
        // version. The registry never merges the metadata of two versions.
        Content content = given.with(given.metadata()
                .or(() -> subjects.latest(subject, false)
                        .flatMap(latest -> latest.content().metadata())));
        return new Version(
                subject, number, idOf(content).orElseGet(() -> after(subjects.highestId(), "id")), content, false);
    }

    private List<Version> toCompare(String subject) {
        return settings.level(subject).isTransitive()
                ? subjects.versions(subject, false)
                : subjects.latest(subject, false).stream().toList();
    }

    private int nextNumber(String subject) {
        return after(subjects.latest(subject, true).map(Version::number).orElse(0), "version");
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
        boolean withDeleted = call.request().flag("deleted");
        if (subjects.latest(call.subject(), withDeleted).isEmpty()) {
            throw Versions.noSubject(call.subject());
        }
        Version found = find(submitted(call), call.subject(), withDeleted).orElseThrow(() -> Versions.noSchema(""));
        return Outcome.of(new Reads(subjects).shown(found, call));
    }

    Outcome checkSubject(Call call) {
        return verdict(call, toCompare(call.subject()));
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
        List<String> obstacles = obstacles(call.subject(), submitted(call), earlier);
        Map<String, Object> verdict = new TreeMap<>(Map.of("is_compatible", obstacles.isEmpty()));
        if (call.request().flag("verbose")) {
            verdict.put("messages", obstacles);
        }
        return Outcome.of(verdict);
    }

    private List<String> obstacles(String subject, Submitted submitted, List<Version> earlier) {
        return settings.level(subject)
                .obstacles(submitted.content().type(), submitted.schema(), earlier, Resolver.of(subjects));
    }
}
