package io.embeddedcluster.codegen;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Finds the jars of a library on the class path of a build step. */
final class ClassPathJars {

    private ClassPathJars() {}

    /** {@return all jars that have this folder, such as {@code io/netty/}} */
    static List<Path> withFolder(String folder) throws IOException {
        List<Path> jars = new ArrayList<>();
        for (URL place : Collections.list(ClassPathJars.class.getClassLoader().getResources(folder))) {
            URL jar = ((JarURLConnection) place.openConnection()).getJarFileURL();
            jars.add(Path.of(URI.create(jar.toString())));
        }
        if (jars.isEmpty()) {
            throw new IllegalArgumentException("no jar of the class path has the folder " + folder);
        }
        return jars;
    }
}
