package io.embeddedcluster.registry.internal.api;

import io.embeddedcluster.registry.internal.bridge.RegistryException;
import io.embeddedcluster.registry.internal.bridge.RegistryException.Code;
import io.embeddedcluster.registry.internal.store.Change;
import io.embeddedcluster.registry.internal.store.Setting;
import io.embeddedcluster.registry.internal.store.Subjects;
import io.embeddedcluster.registry.internal.store.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The routes that delete. A soft delete hides a version and keeps its id. A permanent delete needs a soft delete before it. */
record Deletions(Subjects subjects, Settings settings) {

    Outcome deleteSubject(Call call) {
        String subject = call.subject();
        List<Version> all = new Versions(subjects).of(subject, true);
        List<Version> visible = subjects.versions(subject, false);
        boolean isPermanent = call.request().flag("permanent");
        if (isPermanent && !visible.isEmpty()) {
            throw new RegistryException(
                    Code.SUBJECT_NOT_SOFT_DELETED,
                    "Subject '" + subject + "' was not deleted first before being permanently deleted");
        }
        if (!isPermanent && visible.isEmpty()) {
            throw new RegistryException(
                    Code.SUBJECT_SOFT_DELETED,
                    "Subject '" + subject + "' was soft deleted. Set permanent=true to delete permanently");
        }
        List<Version> deleted = isPermanent ? all : visible;
        return Outcome.after(
                changes(subject, deleted), deleted.stream().map(Version::number).toList());
    }

    Outcome deleteVersion(Call call) {
        boolean isPermanent = call.request().flag("permanent");
        Version version = new Versions(subjects)
                .named(call, isPermanent || Versions.number(call).isPresent());
        if (isPermanent && !version.isDeleted()) {
            throw new RegistryException(
                    Code.VERSION_NOT_SOFT_DELETED,
                    "The " + version + " was not deleted first before being permanently deleted");
        }
        if (!isPermanent && version.isDeleted()) {
            throw new RegistryException(
                    Code.VERSION_SOFT_DELETED,
                    "The " + version + " was soft deleted. Set permanent=true to delete permanently");
        }
        return Outcome.after(changes(call.subject(), List.of(version)), version.number());
    }

    Outcome deleteAll() {
        List<Change> removals = subjects.names()
                .flatMap(subject -> subjects.versions(subject, true).stream())
                .<Change>map(version -> new Change.Remove(version.subject(), version.number()))
                .toList();
        return Outcome.after(removals, removals.size());
    }

    /** The settings of a subject end with its last visible version. */
    private List<Change> changes(String subject, List<Version> versions) {
        settings.requireWritable(subject);
        List<Change> changes = new ArrayList<>();
        for (Version version : versions) {
            subjects.referrers(version).findFirst().ifPresent(referrer -> {
                throw new RegistryException(Code.REFERENCE_EXISTS, "The " + referrer + " refers to " + version);
            });
            changes.add(
                    version.isDeleted()
                            ? new Change.Remove(subject, version.number())
                            : new Change.Put(version.deleted()));
        }
        if (versions.equals(subjects.versions(subject, false))) {
            Stream.of(Setting.values())
                    .filter(setting -> subjects.setting(setting, subject).isPresent())
                    .forEach(setting -> changes.add(new Change.Configure(setting, subject, Optional.empty())));
        }
        return changes;
    }
}
