package io.embeddedcluster.redis.junit;

import io.embeddedcluster.internal.explore.run.hold.WaitHooks;
import io.embeddedcluster.support.HookFits;
import org.junit.jupiter.api.Test;

/** This module has the libraries in which tests wait, for {@link WaitsUntilRestTest}. */
class WaitHooksTest {

    @Test
    void eachHookFitsKotlinReactorAndMockito() {
        HookFits.assertAllFit(WaitHooks.ALL);
    }
}
