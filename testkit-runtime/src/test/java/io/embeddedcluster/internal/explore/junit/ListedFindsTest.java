package io.embeddedcluster.internal.explore.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ListedFindsTest {

    private static final String CLASS = "[engine:junit-jupiter]/[class:shop.ShopTest]";
    private static final AssertionError FIND = new AssertionError(
            "LOST  Table orders lacks it.\n  Fault  An outage.\n  Test   it timed out.\n  Page   file:///page.html");

    private final ListedFinds finds = new ListedFinds();

    @Test
    void mavenGetsOneLineAndOtherToolsTheWholeFind() {
        assertThat(finds.forJunit(FIND, CLASS + "/[method:buys()]")).isSameAs(FIND);

        finds.addClassesOfMaven(List.of(CLASS));

        assertThat(finds.forJunit(FIND, CLASS + "/[method:buys()]"))
                .hasMessage("LOST  Table orders lacks it. The whole find stands above, and in file:///page.html");
        assertThat(finds.forJunit(FIND, "[engine:junit-jupiter]/[class:shop.OtherTest]/[method:buys()]"))
                .isSameAs(FIND);
    }

    @Test
    void failureThatIsNoFindStaysWhole() {
        AssertionError defect = new AssertionError("a node has thrown\nan exception");
        finds.addClassesOfMaven(List.of(CLASS));

        assertThat(finds.forJunit(defect, CLASS + "/[method:buys()]")).isSameAs(defect);
    }
}
