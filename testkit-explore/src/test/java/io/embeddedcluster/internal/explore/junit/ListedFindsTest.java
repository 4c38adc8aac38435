package io.embeddedcluster.internal.explore.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ListedFindsTest {

    private static final String CLASS = "[engine:junit-jupiter]/[class:shop.ShopTest]";

    private final ListedFinds finds = new ListedFinds();

    @Test
    void mavenGetsOneLineAndOtherToolsTheWholeFind() {
        AssertionError find = new AssertionError(
                "LOST  Table orders lacks it.\n  Fault  An outage.\n  Test   it timed out.\n  Page   file:///page.html");
        assertThat(finds.forJunit(find, CLASS + "/[method:buys()]")).isSameAs(find);

        finds.addClassesOfMaven(List.of(CLASS));

        assertThat(finds.forJunit(find, CLASS + "/[method:buys()]"))
                .hasMessage("LOST  Table orders lacks it. The whole bug report stands above, and in file:///page.html");
        assertThat(finds.forJunit(find, "[engine:junit-jupiter]/[class:shop.OtherTest]/[method:buys()]"))
                .isSameAs(find);
    }

    @Test
    void failureThatIsNoFindStaysWhole() {
        AssertionError defect = new AssertionError("a node has thrown\nan exception");
        finds.addClassesOfMaven(List.of(CLASS));

        assertThat(finds.forJunit(defect, CLASS + "/[method:buys()]")).isSameAs(defect);
    }
}
