package io.embeddedcluster.zeromq.junit;

/** How long a link lives. Classes cannot share a link, because only one socket can bind its endpoint. */
public enum ZeroMqScope {
    /** The same link for all tests of the annotated class. */
    CLASS,
    /** A new link for each test method. */
    METHOD
}
