package io.embeddedcluster;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import io.embeddedcluster.internal.explore.plan.Timing;
import io.embeddedcluster.internal.explore.run.hold.TestWaits;
import io.embeddedcluster.internal.explore.run.store.StoreWatch;
import io.embeddedcluster.internal.explore.run.way.Calibration;
import io.embeddedcluster.internal.explore.run.way.Way;
import io.embeddedcluster.internal.jvm.SkippedTime;
import io.embeddedcluster.support.ModuleRules;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rules of every module for {@code testkit-explore}, whose own tests cannot use this module. */
class ExploreArchitectureTest extends ModuleRules {

    ExploreArchitectureTest() {
        super(Path.of("..", "..", "testkit-explore"));
    }

    @Override
    protected List<String> layers() {
        return List.of(
                ".internal.explore.service",
                ".internal.explore.junit",
                ".internal.explore.program",
                ".internal.explore.summary.overview",
                ".internal.explore",
                ".internal.explore.confirm",
                ".internal.explore.plan.agenda",
                ".internal.explore.summary",
                ".internal.explore.explain",
                ".internal.explore.run.way",
                ".internal.explore.setting",
                ".internal.explore.run.kept",
                ".internal.explore.run",
                ".internal.explore.plan",
                ".internal.explore.plan.count",
                ".internal.explore.judge",
                ".internal.explore.run.hold",
                ".internal.explore.run.call",
                ".internal.explore.record",
                ".internal.explore.run.stub",
                ".internal.explore.run.hook",
                ".internal.explore.run.store",
                ".internal.explore.run.worker");
    }

    @Override
    protected DescribedPredicate<JavaClass> nodeCode() {
        return DescribedPredicate.alwaysFalse();
    }

    /** A conclusion and its text follow from the record alone. */
    @Override
    protected DescribedPredicate<JavaClass> mayUseTheSystem() {
        return not(resideInAnyPackage("..explore.judge", "..explore.explain")).or(simpleName("CurePage"));
    }

    @Test
    void onlyTheWayAsksWhetherTimeIsSkipped() {
        noClasses()
                .that(not(belongToAnyOf(Timing.class, Way.class, Calibration.class)))
                .should()
                .accessField(Timing.class, "SKIPPED")
                .orShould()
                .accessField(Timing.class, "REAL")
                .check(code());
        // These two classes work with the agent itself.
        noClasses()
                .that(not(belongToAnyOf(Timing.class, TestWaits.class, StoreWatch.class)))
                .should()
                .callMethod(SkippedTime.class, "isOn")
                .check(code());
    }

    @Test
    void noClassHasStaticState() {
        assertThat(StaticState.of(code())).isEmpty();
    }
}
