package io.embeddedcluster.internal.source;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The main classes of another module, as a build file asks for them.
 *
 * @param name of the artifact
 * @param module its folder, if the same build makes it
 */
record Dependency(String name, Optional<Path> module, boolean isForTests) {

    /** A build of a single module takes the other modules from the repository. */
    boolean is(Output output) {
        return output.module().isPresent() ? output.module().equals(module) : output.isArtifact(name);
    }
}
