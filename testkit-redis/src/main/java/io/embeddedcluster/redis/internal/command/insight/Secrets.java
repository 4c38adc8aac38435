package io.embeddedcluster.redis.internal.command.insight;

import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.List;
import java.util.stream.IntStream;

/** Hides the passwords in a request that other clients can see. */
final class Secrets {

    private static final Bytes HIDDEN = Bytes.of("(redacted)");

    private Secrets() {}

    static List<Bytes> hide(String command, List<Bytes> request) {
        return IntStream.range(0, request.size())
                .mapToObj(index -> isSecret(command, request, index) ? HIDDEN : request.get(index))
                .toList();
    }

    private static boolean isSecret(String command, List<Bytes> request, int index) {
        return switch (command) {
            case "auth" -> index > 0;
            case "acl|setuser", "acl|getuser", "acl|deluser" -> index > 1;
            case "hello" -> follows(request, index, "auth", 2);
            case "migrate" -> follows(request, index, "auth", 1) || follows(request, index, "auth2", 2);
            case "config|set" -> follows(request, index, "requirepass", 1) || follows(request, index, "masterauth", 1);
            default -> false;
        };
    }

    private static boolean follows(List<Bytes> request, int index, String option, int valueCount) {
        return request.subList(Math.max(0, index - valueCount), index).stream().anyMatch(word -> word.isWord(option));
    }
}
