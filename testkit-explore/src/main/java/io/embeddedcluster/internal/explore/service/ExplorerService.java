package io.embeddedcluster.internal.explore.service;

import io.embeddedcluster.internal.bridge.Explorer;
import io.embeddedcluster.internal.bridge.JunitExplorer;
import io.embeddedcluster.internal.bridge.ProgramExplorer;
import io.embeddedcluster.internal.explore.junit.JunitEntry;
import io.embeddedcluster.internal.explore.program.ProgramEntry;

/** Gives the runtime the two entries of this module. They have no state. */
public final class ExplorerService implements Explorer {

    @Override
    public JunitExplorer junit() {
        return new JunitEntry();
    }

    @Override
    public ProgramExplorer programs() {
        return new ProgramEntry();
    }
}
