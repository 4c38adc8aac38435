package io.embeddedcluster.internal.command;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options that describe the world of a program, whichever systems it has. */
final class WorldOptions {

    @Option(
            names = "--seed",
            paramLabel = "<n>",
            defaultValue = "0",
            scope = ScopeType.INHERIT,
            description = "Seed of all random choices; 0 for a random seed.")
    long seed;

    @Option(
            names = "--link",
            paramLabel = "<name=host:port>",
            scope = ScopeType.INHERIT,
            description =
                    "A link in front of another service, such as a database; repeatable. The key link.<name> has its address.")
    List<String> links = new ArrayList<>();

    @Option(
            names = "--sql",
            paramLabel = "<name=url>",
            scope = ScopeType.INHERIT,
            description =
                    "A link that knows the statements of a database, as in db=postgresql://127.0.0.1:5432/shop; repeatable; only in testkit-all. The key sql.<name>.url has its URL.")
    List<String> databases = new ArrayList<>();
}
