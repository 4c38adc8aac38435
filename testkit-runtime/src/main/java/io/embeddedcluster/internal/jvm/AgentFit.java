package io.embeddedcluster.internal.jvm;

import java.io.Serializable;

/**
 * The limits of a worker's agent on this JDK.
 *
 * @param againstAgent why the agent has not started; empty if it has
 * @param againstJumps why it leaves the clock as it is, although the worker should skip time; can be empty
 */
public record AgentFit(String againstAgent, String againstJumps) implements Serializable {

    /** The agent does all that it should. */
    public static final AgentFit WHOLE = new AgentFit("", "");
}
