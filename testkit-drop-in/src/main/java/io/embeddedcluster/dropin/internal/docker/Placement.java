package io.embeddedcluster.dropin.internal.docker;

import io.embeddedcluster.dropin.internal.image.ImageName;
import io.embeddedcluster.dropin.internal.image.Images;
import io.embeddedcluster.dropin.internal.image.Recipe;
import io.embeddedcluster.dropin.internal.image.Servers;
import io.embeddedcluster.dropin.internal.served.RefusedPartException;
import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.dropin.internal.served.UseOfHandles;
import io.embeddedcluster.internal.config.WrongInputException;
import io.embeddedcluster.internal.junit.ConfigurationParameters;
import java.util.List;
import java.util.Optional;

/** Decides by the name of an image whether the testkit serves it, and words the refusals. Threading: any thread. */
record Placement(Optional<RealDocker> real) {
    /** The message of a refusal has these words if Docker would have run the container. */
    static final String NO_DOCKER = "and there is no Docker";

    boolean serves(ImageName image) {
        return isEmpty(image)
                || (Images.find(image).isPresent()
                        && reasonForDocker(image).isEmpty()
                        && !(real.isPresent() && Images.prefersDocker(image)));
    }

    // Reference drop-in#what-you-can-ignore: an image for which the testkit has no server, such as `mailhog/mailhog` |
    // Without Docker, the test gets an empty dummy container, whose ports close each connection. If the container is in
    // a field with `@Container`, the testkit also skips its wait strategy
    boolean isEmpty(ImageName image) {
        return real.isEmpty() && image.isAmong(Settings.ignored());
    }

    Servers start(Recipe recipe) {
        return isEmpty(recipe.image())
                ? Images.empty()
                : Images.find(recipe.image()).orElseThrow().apply(recipe);
    }

    // Reference drop-in#containers-that-run-in-docker: every container, if Docker runs on another host and [the
    // testkit's proxies](#links-to-brokers-in-docker) are off | Testcontainers would look for the ports of the
    // testkit's servers on that other host
    /** {@return why an image goes to Docker although the testkit usually serves it} */
    Optional<String> reasonForDocker(ImageName image) {
        if (image.isAmong(Settings.dockerImages())) {
            return Optional.of(ConfigurationParameters.DROP_IN_DOCKER + " names it");
        } else if (real.isEmpty() || Images.find(image).isEmpty() || Images.prefersDocker(image)) {
            return Optional.empty();
        } else if (!real.get().isLocal()) {
            return Optional.of("Docker runs on the host " + real.get().host());
        }
        return Optional.of("our server has only a part of this release; -D"
                        + Settings.ignoring(List.of(Settings.VERSION)) + " serves it nevertheless")
                .filter(any -> Images.differs(image) && !Settings.ignores(Settings.VERSION) && !UseOfHandles.exists());
    }

    /** {@return the message for an image that needs Docker} */
    String refusal(ImageName image) {
        return "testkit-drop-in does not serve the image " + image
                + reasonForDocker(image).map(", because "::concat).orElse("") + ", " + NO_DOCKER
                + Images.lack(image).map(lack -> " (expected: " + lack + ")").orElse("") + "." + wayOut(image);
    }

    // Reference drop-in#refusals-and-errors: a mistake that the real server would reject too, such as a syntax error in
    // a script | Without Docker, the test fails, even if its class has `disabledWithoutDocker`. The message says `has
    // an error`, and names the place of the mistake
    /** {@return the message for a part of a container} An error of the user gets no advice, and skips no test. */
    String refusal(ImageName image, IllegalArgumentException reason) {
        if (WrongInputException.isBehind(reason)) {
            return "the container of " + image + " has an error: " + reason.getMessage();
        }
        Optional<String> advice = RefusedPartException.advice(reason);
        return "testkit-drop-in refuses for " + image + ": " + reason.getMessage()
                + (real.isEmpty() ? ", " + NO_DOCKER : "") + "." + advice.orElse("")
                + (real.isEmpty() && advice.isPresent() ? "" : wayOut(image));
    }

    /** {@return a sentence, after a space, with the setting that takes a whole image away from our servers} */
    String wayOut(ImageName image) {
        return real.isPresent()
                ? " -D" + Settings.leavingToDocker(image.repository()) + " leaves the image to Docker."
                : " If the test does not use this container, -D" + Settings.ignoring(List.of(image.repository()))
                        + " lets it start empty.";
    }
}
