package io.embeddedcluster.registry.internal.api;

import io.embeddedcluster.registry.internal.bridge.RegistryException;
import io.embeddedcluster.registry.internal.bridge.RegistryException.Code;
import io.embeddedcluster.registry.internal.store.Subjects;
import io.embeddedcluster.registry.internal.store.Version;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the versions that a request names. Each method throws the {@link RegistryException} for a subject or version that is missing. */
record Versions(Subjects subjects) {

    /** {@return at least one version, oldest first} */
    List<Version> of(String subject, boolean withDeleted) {
        List<Version> all = subjects.versions(subject, withDeleted);
        if (all.isEmpty()) {
            throw noSubject(subject);
        }
        return all;
    }

    static RegistryException noSubject(String subject) {
        return new RegistryException(Code.NO_SUBJECT, "Subject '" + subject + "' not found.");
    }

    static RegistryException noSchema(String name) {
        return new RegistryException(Code.NO_SCHEMA, "Schema " + name + "not found");
    }

    Version named(Call call, boolean withDeleted) {
        Optional<Integer> number = number(call);
        List<Version> all = of(call.subject(), withDeleted);
        return last(all.stream().filter(version -> number.orElse(version.number()) == version.number()))
                .orElseThrow(() -> noVersion(call));
    }

    static RegistryException noVersion(Call call) {
        return new RegistryException(Code.NO_VERSION, "Version " + call.variable("version") + " not found.");
    }

    /** {@return the version in the path; empty for the latest version} */
    static Optional<Integer> number(Call call) {
        String text = call.variable("version");
        if (text.equalsIgnoreCase("latest") || text.equals("-1")) {
            return Optional.empty();
        }
        return Optional.of(Request.integer(text)
                .filter(number -> number > 0)
                .orElseThrow(() -> new RegistryException(
                        Code.INVALID_VERSION,
                        "version: " + text + " (expected: 1 to " + Integer.MAX_VALUE + ", or latest)")));
    }

    static Optional<Version> last(Stream<Version> versions) {
        return versions.reduce((earlier, later) -> later);
    }
}
