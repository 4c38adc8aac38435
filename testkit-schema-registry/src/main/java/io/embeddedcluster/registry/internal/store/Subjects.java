package io.embeddedcluster.registry.internal.store;

import com.google.gson.JsonObject;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The memory of a registry. Only a {@link Change} changes it. A question about one subject or id never reads the other subjects. */
public final class Subjects {

    private final Map<String, NavigableMap<Integer, Version>> versions = new TreeMap<>();
    private final Map<Integer, Set<Place>> placesOfIds = new TreeMap<>();
    private final Map<String, Set<Place>> placesOfGuids = new TreeMap<>();
    private final Map<Place, Set<Place>> referrers = new LinkedHashMap<>();
    private final Map<Map.Entry<Setting, String>, JsonObject> settings = new LinkedHashMap<>();
    private final Map<String, Identities> identities = new TreeMap<>();
    private int highestId;
    private long textBytes;

    private record Place(String subject, int number) {}

    void put(Version version) {
        remove(version.subject(), version.number());
        versions.computeIfAbsent(version.subject(), first -> new TreeMap<>()).put(version.number(), version);
        Place place = new Place(version.subject(), version.number());
        link(placesOfIds, version.id(), place);
        link(placesOfGuids, version.content().guid(), place);
        targets(version).forEach(target -> link(referrers, target, place));
        identities.computeIfAbsent(version.subject(), first -> new Identities()).add(version.number());
        textBytes += version.content().textBytes();
        highestId = Math.max(highestId, version.id());
    }

    void remove(String subject, int number) {
        version(subject, number).ifPresent(version -> {
            versions.computeIfPresent(subject, (same, all) -> {
                all.remove(number);
                return all.isEmpty() ? null : all;
            });
            Place place = new Place(subject, number);
            identities.computeIfPresent(subject, (same, all) -> {
                all.remove(number);
                return versions.containsKey(subject) ? all : null;
            });
            textBytes -= version.content().textBytes();
            unlink(placesOfIds, version.id(), place);
            unlink(placesOfGuids, version.content().guid(), place);
            targets(version).forEach(target -> unlink(referrers, target, place));
        });
    }

    private static Stream<Place> targets(Version version) {
        return version.content().references().stream()
                .map(reference -> new Place(reference.subject(), reference.version()));
    }

    private static <K> void link(Map<K, Set<Place>> index, K key, Place place) {
        index.computeIfAbsent(key, first -> new LinkedHashSet<>()).add(place);
    }

    private static <K> void unlink(Map<K, Set<Place>> index, K key, Place place) {
        index.computeIfPresent(key, (same, places) -> {
            places.remove(place);
            return places.isEmpty() ? null : places;
        });
    }

    void configure(Change.Configure change) {
        settings.compute(
                Map.entry(change.setting(), change.subject()),
                (same, old) -> change.value().orElse(null));
    }

    /** {@return the sorted names of all subjects, also after a soft delete} */
    public Stream<String> names() {
        return versions.keySet().stream();
    }

    /** {@return the versions of a subject, oldest first} */
    public List<Version> versions(String subject, boolean withDeleted) {
        return versions.getOrDefault(subject, Collections.emptyNavigableMap()).values().stream()
                .filter(version -> withDeleted || !version.isDeleted())
                .toList();
    }

    /** {@return the newest version of a subject} */
    public Optional<Version> latest(String subject, boolean withDeleted) {
        return versions.getOrDefault(subject, Collections.emptyNavigableMap()).descendingMap().values().stream()
                .filter(version -> withDeleted || !version.isDeleted())
                .findFirst();
    }

    /** {@return a version, also after a soft delete} */
    public Optional<Version> version(String subject, int number) {
        return Optional.ofNullable(versions.get(subject)).map(all -> all.get(number));
    }

    /** {@return the versions with this id, also after a soft delete} */
    public Stream<Version> withId(int id) {
        return at(placesOfIds.get(id));
    }

    /** {@return the versions with this GUID, also after a soft delete} */
    public Stream<Version> withGuid(String guid) {
        return at(placesOfGuids.get(guid));
    }

    /** {@return the versions that refer to a version, without the deleted versions} */
    public Stream<Version> referrers(Version target) {
        return at(referrers.get(new Place(target.subject(), target.number()))).filter(version -> !version.isDeleted());
    }

    private Stream<Version> at(@Nullable Set<Place> places) {
        return places == null
                ? Stream.empty()
                : places.stream()
                        .map(place -> version(place.subject(), place.number()).orElseThrow());
    }

    /** {@return the versions of a subject whose schemas have this identity, newest first, also after a soft delete} It can take long, because it parses. */
    public List<Version> withIdentity(String subject, String identity) {
        Identities ofSubject = identities.get(subject);
        return ofSubject == null
                ? List.of()
                : ofSubject
                        .find(
                                identity,
                                number -> identityOf(version(subject, number).orElseThrow()))
                        .stream()
                        .map(number -> version(subject, number).orElseThrow())
                        .toList();
    }

    private Optional<String> identityOf(Version version) {
        try {
            return Optional.of(Resolver.of(this).parse(version.content()).identity());
        } catch (RegistryException unusable) {
            return Optional.empty(); // A deleted version can have lost its references.
        }
    }

    /** {@return the size of all versions, also after a soft delete} */
    public long textBytes() {
        return textBytes;
    }

    /** {@return the highest id that this memory has seen; 0 if it has seen no schema} */
    public int highestId() {
        return highestId;
    }

    /** {@return a copy of the setting of this very subject, or of {@link Setting#GLOBAL}} */
    public Optional<JsonObject> setting(Setting setting, String subject) {
        return Optional.ofNullable(settings.get(Map.entry(setting, subject))).map(JsonObject::deepCopy);
    }
}
