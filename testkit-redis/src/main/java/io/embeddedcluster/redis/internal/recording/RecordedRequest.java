package io.embeddedcluster.redis.internal.recording;

import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.history.Excerpt;
import io.embeddedcluster.internal.text.Secrets;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Keeps the parts of one request that a history shows, and gives its reply an outcome. */
final class RecordedRequest {

    /** These commands can fail after they have changed data. */
    private static final Set<String> FAILING_HALFWAY = Set.of("eval", "evalsha", "fcall", "migrate");

    /** With these errors, a command has not begun. */
    private static final Set<String> REFUSALS = Set.of(
            "ASK",
            "CLUSTERDOWN",
            "CROSSSLOT",
            "LOADING",
            "MASTERDOWN",
            "MOVED",
            "NOAUTH",
            "NOPERM",
            "NOSCRIPT",
            "TRYAGAIN");

    /** A reply shows fewer values than this. */
    private static final int MOST_NAMES = 64;

    private final String function;
    private final String key;

    /** Whether the arguments can have a password. An unknown command can be a misspelled login. */
    private final boolean isSecret;

    /** Whether the request names a secret, such as the field {@code password} of a hash. */
    private final boolean asksForSecret;

    private final boolean canFailHalfway;
    private final String arguments;
    private final long beginMicros;

    RecordedRequest(List<Bytes> request, CommandTable commands, long beginMicros) {
        Optional<CommandTable.Entry> command = commands.searchComplete(request);
        Optional<Bytes> firstKey =
                command.flatMap(entry -> entry.keys().apply(request).stream().findFirst());
        String name = command.map(entry -> entry.spec().name())
                .orElseGet(() -> Excerpt.of(request.get(0).toBuffer()).toLowerCase(Locale.ROOT));
        this.function = name.replace('|', '-');
        this.key = firstKey.map(bytes -> Excerpt.of(bytes.toBuffer())).orElse("");
        this.isSecret = command.isEmpty() || Secrets.isRedisCommand(name) || Secrets.isName(key);
        this.asksForSecret = request.stream().skip(1).limit(MOST_NAMES).anyMatch(ValueText::namesSecret);
        this.canFailHalfway = command.isPresent() && FAILING_HALFWAY.contains(function);
        this.arguments =
                isSecret ? "" : arguments(request.subList(name.contains("|") ? 2 : 1, request.size()), firstKey);
        this.beginMicros = beginMicros;
    }

    /** The key is the subject of the operation, so the arguments do not begin with it again. */
    private static String arguments(List<Bytes> all, Optional<Bytes> key) {
        List<Bytes> shown = key.isPresent() && all.get(0).equals(key.get()) ? all.subList(1, all.size()) : all;
        return shown.isEmpty() ? "" : "arguments=" + ValueText.ofArguments(shown);
    }

    boolean isExec() {
        return function.equals("exec");
    }

    Operation unanswered(String client, String node) {
        return ended(client, node, "", Outcome.INFO, beginMicros);
    }

    Operation answered(String client, String node, Reply reply, long endMicros) {
        if (reply instanceof Reply.Failure failure) {
            String code = Excerpt.of(failure.text().split(" ", 2)[0]);
            boolean isOpen = canFailHalfway && !REFUSALS.contains(code);
            String error = "error=" + (isSecret ? code : ValueText.of(reply));
            return ended(client, node, error, isOpen ? Outcome.INFO : Outcome.FAIL, endMicros);
        }
        if (isExec()) {
            // The commands of the transaction have the results, and know which of them are secret.
            return reply instanceof Reply.Many results
                    ? ended(client, node, "results=" + results.elements().size(), Outcome.OK, endMicros)
                    : ended(client, node, "reply=null", Outcome.FAIL, endMicros);
        }
        return ended(
                client, node, isSecret || asksForSecret ? "" : "reply=" + ValueText.of(reply), Outcome.OK, endMicros);
    }

    Operation ended(String client, String node, String result, Outcome outcome, long endMicros) {
        return new Operation(
                client, node, function, key, (arguments + " " + result).strip(), outcome, beginMicros, endMicros);
    }
}
