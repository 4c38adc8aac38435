package io.embeddedcluster.internal.explore.judge;

import java.util.List;
import java.util.Optional;

/**
 * Whether the answers of an application agree with its work.
 *
 * @param isHonest whether it has reported a failure that explains the failure of the test
 * @param decisive an answer that disagrees with the data, or a fallback
 * @param remarks what an honest application has left behind
 */
record Conduct(boolean isHonest, Optional<Difference.Decisive> decisive, List<Difference> remarks) {

    static final Conduct UNKNOWN = new Conduct(false, Optional.empty(), List.of());

    static Conduct honest(List<Difference> remarks) {
        return new Conduct(true, Optional.empty(), remarks);
    }

    static Conduct decidedBy(Difference.Decisive difference) {
        return new Conduct(false, Optional.of(difference), List.of());
    }
}
