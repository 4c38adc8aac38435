package io.embeddedcluster.codegen;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes the {@link Licenses} of a module that contains libraries into a folder of its resources. */
public final class ModuleLicenses {

    private ModuleLicenses() {}

    /**
     * Runs the build step.
     *
     * @param arguments the root of the repository; the folder for the result; and either {@code --packages} with the packages that the
     *     module has copied from the class path, or {@code --jars} with the folder of the jars that it carries
     */
    public static void main(String[] arguments) throws IOException {
        Licenses licenses = new Licenses(Path.of(arguments[0]));
        for (Path jar : jars(arguments[2], arguments[3])) {
            licenses.addLibrary(jar);
        }
        Path output = Path.of(arguments[1]);
        Map<Path, byte[]> files = new TreeMap<>();
        licenses.files().forEach((name, text) -> files.put(output.resolve(name), text));
        OutputFolder.update(output, files);
    }

    private static List<Path> jars(String option, String value) throws IOException {
        return switch (option) {
            case "--packages" -> {
                List<Path> jars = new ArrayList<>();
                for (String folder : Relocation.foldersOf(value)) {
                    jars.addAll(ClassPathJars.withFolder(folder));
                }
                yield jars;
            }
            case "--jars" ->
                OutputFolder.filesIn(Path.of(value)).stream()
                        .filter(file -> file.toString().endsWith(".jar"))
                        .toList();
            default -> throw new IllegalArgumentException(option + " (expected: --packages or --jars)");
        };
    }
}
