package io.embeddedcluster.dropin.internal.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.embeddedcluster.redis.internal.wire.Reply;
import io.embeddedcluster.redis.internal.wire.ReplyFrames;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** {@code redis-cli} with one command. Its output is raw, because it has no terminal. */
public final class RedisCli implements Program {
    private static final String WITH_VALUE = "-h|-p|-n|-a|--pass|--user";

    /** Makes the program. */
    public RedisCli() {}

    // Reference drop-in#commands: `redis-cli`, `valkey-cli` | one Redis command that has one reply, with the options
    // `-h`, `-p`, `-n`, `-a`, `--user`, `-c` and `-e`
    @Override
    public Output run(Invocation call) {
        List<String> all = call.arguments();
        int begin = 0;
        while (begin < all.size() && all.get(begin).startsWith("-")) {
            begin += all.get(begin).matches(WITH_VALUE) ? 2 : 1;
        }
        Options options =
                new Options(all.subList(0, Math.min(begin, all.size())), "-c|-e|--raw|--no-auth-warning", WITH_VALUE);
        if (begin >= all.size() || all.get(begin).matches("(?i).?subscribe|monitor|p?sync")) {
            throw new IllegalArgumentException("its arguments (expected: one command that has one reply)");
        }
        List<String> command = all.subList(begin, all.size());
        String port = options.value("-p").orElse("6379");
        try {
            Output output = send(call.server(options.value("-h").orElse(""), port), command, options, call);
            Optional<String> owner = call.inside().addresses().values().stream()
                    .filter(address -> (output.out() + output.err()).matches("MOVED \\d+ " + address + "\\s+"))
                    .findFirst();
            return options.has("-c") && owner.isPresent() ? send(owner, command, options, call) : output;
        } catch (EOFException closed) {
            return command.get(0).equalsIgnoreCase("shutdown")
                    ? Output.NONE
                    : Output.failure(1, "Error: Server closed the connection");
        } catch (IOException e) {
            return Output.failure(1, "Could not connect to Redis at 127.0.0.1:" + port + ": " + e.getMessage());
        }
    }

    /** observed: redis-cli 7.4 goes on after a failed login, and an error changes its exit code only with {@code -e}. */
    private static Output send(Optional<String> server, List<String> command, Options options, Invocation call)
            throws IOException {
        List<List<String>> before = new ArrayList<>();
        options.value("-a|--pass")
                .or(() -> call.variable("REDISCLI_AUTH"))
                .ifPresent(password ->
                        before.add(List.of("AUTH", options.value("--user").orElse("default"), password)));
        options.value("-n").ifPresent(database -> before.add(List.of("SELECT", database)));
        try (Socket socket = Invocation.connect(server)) {
            Output output = Output.NONE;
            for (List<String> step : before) {
                if (ask(socket, step) instanceof Reply.Failure error) {
                    output = output.then(Output.failure(1, step.get(0) + " failed: " + error.text()));
                }
            }
            Reply reply = ask(socket, command);
            String text = raw(reply);
            if (reply instanceof Reply.Failure error && options.has("-e")) {
                return output.then(Output.failure(1, error.text()));
            }
            boolean isReport = reply instanceof Reply.Bulk
                    && text.endsWith("\n")
                    && command.get(0).matches("(?i)info|cluster|client");
            return output.then(Output.of(isReport ? text : text + "\n"));
        }
    }

    private static Reply ask(Socket socket, List<String> command) throws IOException {
        socket.getOutputStream()
                .write(command.stream()
                        .map(word -> "$" + word.getBytes(UTF_8).length + "\r\n" + word + "\r\n")
                        .collect(Collectors.joining("", "*" + command.size() + "\r\n", ""))
                        .getBytes(UTF_8));
        ReplyFrames frames = new ReplyFrames();
        byte[] bytes = new byte[8_192];
        for (int count = socket.getInputStream().read(bytes);
                count >= 0;
                count = socket.getInputStream().read(bytes)) {
            frames.add(ByteBuffer.wrap(bytes, 0, count));
            Optional<ByteBuffer> frame = frames.next();
            if (frame.isPresent()) {
                return ReplyFrames.parse(frame.get());
            }
        }
        throw new EOFException();
    }

    private static String raw(Reply reply) {
        if (reply instanceof Reply.Many many) {
            return many.elements().stream().map(RedisCli::raw).collect(Collectors.joining("\n"));
        } else if (reply instanceof Reply.Failure error) {
            return error.text() + "\n";
        }
        return reply instanceof Reply.Status status
                ? status.text()
                : Reply.words(Reply.array(reply)).get(0);
    }
}
