package io.embeddedcluster.internal.explore.confirm;

import io.embeddedcluster.internal.explore.plan.Baselines;
import io.embeddedcluster.internal.explore.plan.SearchTime;
import io.embeddedcluster.internal.explore.plan.agenda.Suite;
import io.embeddedcluster.internal.explore.run.Dispatcher;
import io.embeddedcluster.internal.explore.run.way.Way;
import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import io.embeddedcluster.internal.explore.summary.CasePictures;
import java.util.function.Consumer;

/**
 * All that the cases of one search share.
 *
 * @param progress gets one line for each find
 */
public record SearchParts(
        ExplorationSpec spec,
        Suite suite,
        Way way,
        Dispatcher runs,
        Baselines baselines,
        SearchTime time,
        CasePictures pictures,
        ControlRunner controls,
        KnownBugs bugs,
        Incidents incidents,
        Consumer<String> progress) {

    /** Begins a search that knows no failure yet. */
    public SearchParts(
            ExplorationSpec spec,
            Suite suite,
            Way way,
            Dispatcher runs,
            Baselines baselines,
            SearchTime time,
            CasePictures pictures,
            Consumer<String> progress) {
        this(
                spec,
                suite,
                way,
                runs,
                baselines,
                time,
                pictures,
                new ControlRunner(runs),
                new KnownBugs(suite.others()),
                new Incidents(),
                progress);
    }

    /** {@return whether no further case may begin} */
    public boolean isTimeOver() {
        return time.isOver() || suite.budget().isSpent();
    }
}
