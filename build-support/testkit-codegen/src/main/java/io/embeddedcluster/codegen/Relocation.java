package io.embeddedcluster.codegen;

import java.util.List;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.Remapper;

/**
 * Gives the classes of our private libraries names of our own, so that they never meet the user's copy of a library. Texts stay as they
 * are: in our code, the name of such a class or property means the user's library.
 */
class Relocation extends Remapper {

    private static final String PREFIX = "io/embeddedcluster/internal/shaded/";

    private final List<String> folders;

    /** @param packages of the libraries, with commas between them */
    Relocation(String packages) {
        super(Opcodes.ASM9);
        this.folders = foldersOf(packages);
    }

    /** {@return the packages as a jar names them, such as {@code io/netty/}} */
    static List<String> foldersOf(String packages) {
        return Stream.of(packages.split(",", -1))
                .map(name -> name.replace('.', '/') + "/")
                .toList();
    }

    @Override
    public String map(String internalName) {
        for (String folder : folders) {
            if (internalName.startsWith(folder)) {
                return PREFIX + internalName;
            }
        }
        return internalName;
    }
}
