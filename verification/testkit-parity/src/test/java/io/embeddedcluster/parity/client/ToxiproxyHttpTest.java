package io.embeddedcluster.parity.client;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Programs in other languages use our Toxiproxy server over HTTP, only with their standard libraries. */
@Timeout(60)
class ToxiproxyHttpTest {

    @Test
    void nodeMakesProxiesAndToxicsThatBite() throws Exception {
        assumeTrue(ForeignProgram.succeeds("node", "-e", "fetch"), "needs Node.js, 18 or newer");

        ForeignProgram.assertDrivesToxiproxy(List.of("node", ForeignProgram.source("toxiproxy.js")));
    }

    @Test
    void pythonMakesProxiesAndToxicsThatBite() throws Exception {
        assumeTrue(ForeignProgram.succeeds("python3", "--version"), "needs Python 3");

        ForeignProgram.assertDrivesToxiproxy(List.of("python3", ForeignProgram.source("toxiproxy.py")));
    }
}
