package io.embeddedcluster.redis.internal.recording;

import io.embeddedcluster.internal.history.Excerpt;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.text.Secrets;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Numbers;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.List;
import java.util.function.Consumer;

/** Writes arguments and replies as short texts, such as {@code ["coat",2,null]}. */
final class ValueText {

    /** After so many characters, a list shows only how many elements it has left. */
    private static final int ENOUGH_CHARS = 120;

    private final StringBuilder text = new StringBuilder();

    /** A secret follows its name, as in the fields of a hash. */
    private boolean isAfterNameOfSecret;

    private ValueText() {}

    static boolean namesSecret(Bytes word) {
        return word.toBuffer().remaining() <= ENOUGH_CHARS && Secrets.isName(RecordText.whole(word.toBuffer()));
    }

    static String ofArguments(List<Bytes> arguments) {
        ValueText out = new ValueText();
        out.addAll(arguments, out::add);
        return out.text.toString();
    }

    static String of(Reply reply) {
        ValueText out = new ValueText();
        out.add(reply);
        return out.text.toString();
    }

    /** The package of the replies knows nothing of histories, so they have no method for this. */
    private void add(Reply reply) {
        switch (reply) {
            case Reply.Bulk bulk -> add(bulk.bytes());
            case Reply.Status status -> text.append(Excerpt.of(status.text()));
            case Reply.Failure failure -> add(Bytes.of(failure.text()));
            case Reply.Verbatim verbatim -> add(Bytes.of(verbatim.text()));
            case Reply.Whole whole -> text.append(whole.number());
            case Reply.Real real -> text.append(Numbers.text(real.number()));
            case Reply.Decimal decimal -> text.append(Excerpt.of(decimal.text()));
            case Reply.OnlyThird typed -> add(typed.second());
            case Reply.Many many -> addAll(many.elements(), this::add);
            case Reply.Sequence sequence -> addAll(sequence.replies(), this::add);
            case Reply.ByKey byKey -> addAll(byKey.flat(), this::add);
            case Reply.Pairs pairs -> addAll(pairs.flat(), this::add);
            default -> text.append("null");
        }
    }

    private void add(Bytes bytes) {
        text.append(isAfterNameOfSecret ? Secrets.HIDDEN : Excerpt.quoted(bytes.toBuffer()));
        isAfterNameOfSecret = namesSecret(bytes);
    }

    private <T> void addAll(List<T> elements, Consumer<T> adding) {
        text.append('[');
        for (int i = 0; i < elements.size(); i++) {
            text.append(i == 0 ? "" : ",");
            if (text.length() >= ENOUGH_CHARS) {
                text.append("…(").append(elements.size() - i).append(" more)");
                break;
            }
            adding.accept(elements.get(i));
        }
        text.append(']');
    }
}
