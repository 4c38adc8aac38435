package io.embeddedcluster.codegen;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.commons.ClassRemapper;

/**
 * Copies the classes of our private libraries from the class path, with the names of the {@link Relocation}. It leaves out their other
 * files, such as services and the hints for native images: these would act on the user's application.
 */
public final class RelocateLibraries {

    private static final String SUFFIX = ".class";

    private RelocateLibraries() {}

    /**
     * Runs the build step.
     *
     * @param arguments the packages of the libraries, with commas between them, and the folder for the result
     */
    public static void main(String[] arguments) throws IOException {
        Map<String, byte[]> classes = new TreeMap<>();
        for (String folder : Relocation.foldersOf(arguments[0])) {
            classes.putAll(classesIn(folder));
        }
        Path output = Path.of(arguments[1]);
        Relocation relocation = new WithNamesInTexts(arguments[0], classes.keySet());
        Map<Path, byte[]> result = new TreeMap<>();
        classes.forEach((name, code) -> {
            ClassWriter writer = new ClassWriter(0);
            new ClassReader(code).accept(new WithoutFlightRecorder(new ClassRemapper(writer, relocation)), 0);
            result.put(output.resolve(relocation.map(name) + SUFFIX), writer.toByteArray());
        });
        OutputFolder.update(output, result);
    }

    /** {@return the classes of all jars that have this folder, by internal name} */
    private static Map<String, byte[]> classesIn(String folder) throws IOException {
        Map<String, byte[]> classes = new TreeMap<>();
        for (Path file : ClassPathJars.withFolder(folder)) {
            try (JarFile jar = new JarFile(file.toFile())) {
                for (JarEntry entry : Collections.list(jar.entries())) {
                    String name = entry.getName();
                    if (name.startsWith(folder) && name.endsWith(SUFFIX)) {
                        classes.put(
                                name.substring(0, name.length() - SUFFIX.length()),
                                jar.getInputStream(entry).readAllBytes());
                    }
                }
            }
        }
        return classes;
    }

    /** A library loads some of its classes by name. Its system properties keep their names. */
    private static final class WithNamesInTexts extends Relocation {

        private final Set<String> classes;

        WithNamesInTexts(String packages, Set<String> classes) {
            super(packages);
            this.classes = classes;
        }

        @Override
        public Object mapValue(Object value) {
            return value instanceof String text && classes.contains(text.replace('.', '/'))
                    ? map(text.replace('.', '/')).replace('/', '.')
                    : super.mapValue(value);
        }
    }
}
