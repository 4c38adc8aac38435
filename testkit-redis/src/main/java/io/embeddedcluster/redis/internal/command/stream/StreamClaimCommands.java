package io.embeddedcluster.redis.internal.command.stream;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.stream.ConsumerGroup;
import io.embeddedcluster.redis.internal.data.stream.PendingEntry;
import io.embeddedcluster.redis.internal.data.stream.StreamEffects;
import io.embeddedcluster.redis.internal.data.stream.StreamId;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Numbers;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@code XCLAIM} and {@code XAUTOCLAIM}, with which a consumer takes entries that another consumer has not acknowledged. */
final class StreamClaimCommands {

    private static final long DEFAULT_COUNT = 100;
    private static final long HIGHEST_COUNT = Long.MAX_VALUE / 16;

    /** {@code XAUTOCLAIM} looks at so many entries for each that it can take. */
    private static final int LOOKS = 10;

    private StreamClaimCommands() {}

    /** Adds the commands. */
    static void addTo(CommandTable table) {
        table.add(CommandSpec.write("xautoclaim", -6).withFlags("write", "fast"), StreamClaimCommands::claimNext);
        table.add(CommandSpec.write("xclaim", -6).withFlags("write", "fast"), StreamClaimCommands::claim);
    }

    private static Reply claim(Call call) {
        ConsumerGroup group = StreamSyntax.requireGroup(call);
        long minIdle = minIdle(call);
        List<StreamId> ids = new ArrayList<>();
        int at = 5;
        Optional<StreamId> next = StreamId.parse(call.argument(at).text(), 0);
        while (next.isPresent()) {
            ids.add(next.get());
            at++;
            next = at < call.count() ? StreamId.parse(call.argument(at).text(), 0) : Optional.empty();
        }
        ClaimOptions options = ClaimOptions.parse(call, at);
        boolean isMoved = options.lastId().isAfter(group.lastId());
        if (isMoved) {
            group.setLastId(options.lastId(), group.readCount());
        }
        Claims claims = new Claims(call, group, options.isOnlyId());
        for (StreamId id : ids) {
            Optional<PendingEntry> pending = group.pending(id);
            boolean canTake = pending.map(entry -> isIdle(call, entry, minIdle)).orElse(options.isForced());
            if (!claims.isDeleted(id) && canTake) {
                long before = pending.map(PendingEntry::deliveries).orElse(1L);
                claims.take(id, options.deliveredMillis(), options.deliveries().orElse(claims.deliveriesAfter(before)));
            }
        }
        if (isMoved) {
            claims.effects().add(StreamEffects.move(call.argument(1), group));
        }
        call.replaceEffects(claims.effects());
        return claims.taken();
    }

    private static long minIdle(Call call) {
        return Math.max(0, ClaimOptions.whole(call, 4, "min-idle-time"));
    }

    private static boolean isIdle(Call call, PendingEntry entry, long minIdle) {
        return Math.max(0, call.nowMillis() - entry.deliveredMillis()) >= minIdle;
    }

    private static Reply claimNext(Call call) {
        long minIdle = minIdle(call);
        StreamId from = StreamSyntax.from(call.argument(5));
        long count = DEFAULT_COUNT;
        boolean isOnlyId = false;
        for (int at = 6; at < call.count(); at++) {
            if (at + 1 < call.count() && call.isWord(at, "count")) {
                at++;
                count = Numbers.whole(call.argument(at)).orElse(0);
                if (count < 1 || count > HIGHEST_COUNT) {
                    throw new CommandException("ERR COUNT must be > 0");
                }
            } else if (call.isWord(at, "justid")) {
                isOnlyId = true;
            } else {
                throw CommandException.syntax();
            }
        }
        ConsumerGroup group = StreamSyntax.requireGroup(call);
        Claims claims = new Claims(call, group, isOnlyId);
        List<Reply> deleted = new ArrayList<>();
        StreamId next = StreamId.MIN;
        long looks = count * LOOKS;
        for (PendingEntry entry : StreamSyntax.lazily(
                        group.pending().tailMap(from, true).values())
                .limit(looks + 1)
                .toList()) {
            if (count == 0 || looks == 0) {
                next = entry.id();
                break;
            }
            looks--;
            if (claims.isDeleted(entry.id())) {
                deleted.add(StreamSyntax.reply(entry.id()));
                count--;
            } else if (isIdle(call, entry, minIdle)) {
                claims.take(entry.id(), call.nowMillis(), claims.deliveriesAfter(entry.deliveries()));
                count--;
            }
        }
        call.replaceEffects(claims.effects());
        return Reply.array(StreamSyntax.reply(next), claims.taken(), Reply.of(deleted));
    }
}
