package io.embeddedcluster.internal.world;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.History;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.internal.history.HistorySetting;
import java.util.List;

/** The histories of all clusters of a world. Threading: any thread but an event loop. */
record WorldHistory(WorldTimeline timeline) implements History {

    @Override
    public void start() {
        timeline.start();
    }

    @Override
    public boolean isRecording() {
        return timeline.isRecording();
    }

    @Override
    public void clear() {
        timeline.clear();
    }

    @Override
    public List<Operation> operations() {
        return timeline.operations();
    }

    @Override
    public List<Finding> findings() {
        HistorySetting.requireOn(isRecording());
        return timeline.findings();
    }
}
