package io.embeddedcluster.internal.explore.summary.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.explore.run.worker.WorkerProperties;
import io.embeddedcluster.internal.library.CacheFolder;
import io.embeddedcluster.internal.source.ReportFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code .ci/build-tools} has a real build without a folder {@code target}. */
class ReportFolderTest {
    @TempDir
    Path folder;

    @Test
    void filesAreBesideTheReportsOfTheBuild() throws IOException {
        Path maven = Files.createDirectories(folder.resolve("shop/target"));
        Path gradle = Files.createDirectories(folder.resolve("mail/build"));

        assertThat(ReportFolder.of(folder.resolve("shop"))).isEqualTo(maven.resolve("surefire-reports"));
        assertThat(ReportFolder.of(folder.resolve("mail"))).isEqualTo(gradle.resolve("test-results"));
    }

    @Test
    void projectWithoutSuchAFolderHasTheSameFolderInEachBuildAndSharesItWithNoOtherProject() {
        Path shop = ReportFolder.of(folder.resolve("shop"));

        assertThat(shop)
                .hasParentRaw(CacheFolder.find().orElse(folder.resolve("shop")))
                .isEqualTo(ReportFolder.of(folder.resolve("shop")))
                .isEqualTo(Build.folderOf(folder.resolve("shop")))
                .isNotEqualTo(ReportFolder.of(folder.resolve("mail")));
    }

    @Test
    void workersGetTheFolderOfThisJvm() {
        ReportFolder.fix();

        assertThat(WorkerProperties.all()).containsValue(ReportFolder.ofTests().toString());
    }
}
