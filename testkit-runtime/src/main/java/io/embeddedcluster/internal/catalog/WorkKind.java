package io.embeddedcluster.internal.catalog;

import java.io.Serializable;

/** A kind of work that a run counts: the steps with one name, or the messages of one topic or queue. Its text is only for readers. */
public sealed interface WorkKind extends Serializable permits StepName, Place {}
