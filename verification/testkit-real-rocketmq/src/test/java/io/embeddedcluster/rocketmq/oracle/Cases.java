package io.embeddedcluster.rocketmq.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Map;

/** All cases, by their names. A case has no expected values: the real servers supply them. */
final class Cases {

    private final Map<String, Steps> byName = new LinkedHashMap<>();

    private Cases() {}

    static Map<String, Steps> all() {
        Cases cases = new Cases();
        FrameCases.addTo(cases);
        TopicCases.addTo(cases);
        SendCases.addTo(cases);
        PullCases.addTo(cases);
        GroupCases.addTo(cases);
        HeldMessageCases.addTo(cases);
        AdminCases.addTo(cases);
        return cases.byName;
    }

    void add(String name, Steps steps) {
        assertThat(byName.put(name, steps)).as("an earlier case '%s'", name).isNull();
    }

    /** Adds one case for each line of a table. A line has the end of the name, a colon, and the argument. */
    void addEach(String name, String table, Variant steps) {
        table.lines()
                .map(line -> line.split(":", 2))
                .forEach(line -> add(name + " " + line[0], talk -> steps.run(talk, line[1].strip())));
    }

    interface Steps {
        void run(Dialogue talk) throws Exception;
    }

    interface Variant {
        void run(Dialogue talk, String argument) throws Exception;
    }
}
