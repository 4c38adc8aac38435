package io.embeddedcluster.rabbitmq.internal.topology;

import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a user may do in a virtual host. Each pattern must match a part of a name, and an empty pattern matches no name.
 *
 * @param topicExchange empty if the patterns are for the names of queues and exchanges; otherwise they are for the routing keys of this exchange
 * @spec https://www.rabbitmq.com/docs/access-control Access control
 */
public record Permission(String user, Optional<String> topicExchange, Pattern configure, Pattern write, Pattern read) {

    /** The three kinds of access. */
    public enum Access {
        CONFIGURE,
        WRITE,
        READ
    }

    /**
     * Returns the permission with these regular expressions.
     *
     * @throws java.util.regex.PatternSyntaxException if an expression is wrong
     */
    public static Permission of(
            String user, Optional<String> topicExchange, String configure, String write, String read) {
        return new Permission(
                user, topicExchange, Pattern.compile(configure), Pattern.compile(write), Pattern.compile(read));
    }

    /** {@return the permission to do everything} */
    public static Permission all(String user) {
        return of(user, Optional.empty(), ".*", ".*", ".*");
    }

    /** {@return whether the user has this access to a name or a routing key} */
    public boolean allows(Access access, String name) {
        Pattern pattern = switch (access) {
            case CONFIGURE -> configure;
            case WRITE -> write;
            case READ -> read;
        };
        return pattern.pattern().isEmpty()
                ? name.isEmpty()
                : pattern.pattern().equals(".*") || pattern.matcher(name).find();
    }

    boolean isFor(String otherUser, Optional<String> otherExchange) {
        return user.equals(otherUser) && topicExchange.equals(otherExchange);
    }

    static Permission readFrom(FieldReader in) {
        return of(
                in.longText(),
                in.list(FieldReader::longText).stream().findFirst(),
                in.longText(),
                in.longText(),
                in.longText());
    }

    void writeTo(FieldWriter out) {
        out.longText(user).list(topicExchange.stream().toList(), (name, each) -> each.longText(name));
        out.longText(configure.pattern()).longText(write.pattern()).longText(read.pattern());
    }
}
