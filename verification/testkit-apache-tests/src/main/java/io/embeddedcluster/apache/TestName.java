package io.embeddedcluster.apache;

/** Names tests for {@code reasons.txt} and for the output. */
final class TestName {

    private TestName() {}

    /** {@return for example {@code EosIntegrationTest.shouldCommit [1] groupProtocol=classic}} */
    static String of(String className, String method, String displayName) {
        String test = className.substring(className.lastIndexOf('.') + 1) + "." + method;
        return displayName.startsWith(method)
                ? test + displayName.substring(method.length())
                : test + " " + displayName;
    }
}
