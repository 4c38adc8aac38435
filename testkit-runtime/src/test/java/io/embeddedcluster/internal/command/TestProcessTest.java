package io.embeddedcluster.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestProcessTest {

    @Test
    void nameOfAScriptGetsItsEndingAsInAShellOfWindows(@TempDir Path folder) throws IOException {
        Path script = Files.createFile(folder.resolve("npm.CMD"));
        String path = "nowhere" + File.pathSeparator + folder;

        assertThat(TestProcess.program("npm", path, ".EXE;.CMD")).isEqualTo(script.toString());
        assertThat(TestProcess.program("node", path, ".EXE;.CMD")).isEqualTo("node");
        assertThat(TestProcess.program("npm", path, null)).isEqualTo("npm");
    }
}
