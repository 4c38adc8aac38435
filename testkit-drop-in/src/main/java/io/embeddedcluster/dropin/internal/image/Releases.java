package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.dropin.internal.served.KafkaReleases;
import io.embeddedcluster.dropin.internal.served.RefusedPartException;
import io.embeddedcluster.dropin.internal.served.Settings;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The releases of one product that the testkit serves. A tag gets its own release, or a refusal. A tag without a minor release gets the newest
 * release of its major release, and a tag without a number gets the newest release of all.
 *
 * @param names as in {@code 3.13}
 */
record Releases(String product, Collection<String> names) {

    /** {@return the name of the release for an image whose tag has the product's own numbers} */
    String of(ImageName image) {
        return of(image, image.release());
    }

    // Reference drop-in#releases: A tag with one number, such as `redis:6`, gets the newest release 6.x that the
    // testkit has. `latest`, a tag without a number, and a digest get the newest release of all.
    /**
     * Returns the name of the release for an image. If the user ignores the version, this is the closest release.
     *
     * @param wanted the release in the image, as in {@link ImageName#release}
     */
    String of(ImageName image, Optional<Integer> wanted) {
        NavigableSet<Integer> all =
                names.stream().map(KafkaReleases::number).collect(Collectors.toCollection(TreeSet::new));
        int number = wanted.orElse(all.last());
        int major = number / 100 * 100;
        NavigableSet<Integer> ofMajor = all.subSet(major, true, major + ImageName.ANY_MINOR, true);
        require(
                image,
                wanted.isEmpty() || ofMajor.stream().anyMatch(each -> ImageName.covers(number, each)),
                "an image of " + product + " " + String.join(", ", names));
        NavigableSet<Integer> near = ofMajor.isEmpty() ? all : ofMajor;
        return KafkaReleases.name(Optional.ofNullable(near.floor(number)).orElse(near.first()));
    }

    // Reference drop-in#releases: If the testkit cannot imitate your release, it does not replace the container. It
    // prints [a setting](#what-you-can-ignore) with which you can accept the closest release instead.
    /** Refuses an image for which the testkit has only another release, unless the user accepts this. */
    static void require(ImageName image, boolean isServed, String expected) {
        String name = Settings.versionOf(image.repository());
        if (!isServed && !Settings.ignores(name) && !Settings.ignores(Settings.VERSION)) {
            throw new RefusedPartException(
                    "the release " + image.tag() + " (expected: " + expected + ")", List.of(name));
        }
    }
}
