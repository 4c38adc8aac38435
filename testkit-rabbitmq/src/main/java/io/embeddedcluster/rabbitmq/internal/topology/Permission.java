package io.embeddedcluster.rabbitmq.internal.topology;

import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The rights of a user in a virtual host. Each expression must match a part of a name, and an empty expression matches only an empty name.
 *
 * @spec https://www.rabbitmq.com/docs/access-control Access control
 */
public final class Permission {

    private static final String EVERYTHING = ".*";

    /** The three kinds of access. */
    public enum Access {
        CONFIGURE,
        WRITE,
        READ
    }

    private final String virtualHost;
    private final String user;
    private final Optional<String> topicExchange;
    private final List<String> expressions;
    private final Map<Access, Pattern> patterns = new EnumMap<>(Access.class);

    /**
     * Makes a permission.
     *
     * @param expressions one regular expression for each {@link Access}, in their order
     * @throws java.util.regex.PatternSyntaxException if an expression is wrong
     */
    public Permission(String virtualHost, String user, Optional<String> topicExchange, List<String> expressions) {
        this.virtualHost = virtualHost;
        this.user = user;
        this.topicExchange = topicExchange;
        this.expressions = List.copyOf(expressions);
        for (Access access : Access.values()) {
            patterns.put(access, compile(expression(access)));
        }
    }

    /** Only the expressions for topics have variables. */
    private Pattern compile(String expression) {
        String expanded = topicExchange.isEmpty()
                ? expression
                : expression
                        .replace("{username}", user)
                        .replace("{vhost}", virtualHost)
                        .replace("{client_id}", "\\{client_id}");
        return Pattern.compile(expression.isEmpty() ? "^$" : expanded);
    }

    /** {@return the permission to do everything} */
    public static Permission all(String virtualHost, String user) {
        return new Permission(virtualHost, user, Optional.empty(), List.of(EVERYTHING, EVERYTHING, EVERYTHING));
    }

    /** {@return the name of the virtual host} */
    public String virtualHost() {
        return virtualHost;
    }

    /** {@return the name of the user} */
    public String user() {
        return user;
    }

    /** {@return the exchange for whose routing keys the expressions are; empty if they are for the names of queues and exchanges} */
    public Optional<String> topicExchange() {
        return topicExchange;
    }

    /** {@return an expression as the operator has written it} */
    public String expression(Access access) {
        return expressions.get(
                switch (access) {
                    case CONFIGURE -> 0;
                    case WRITE -> 1;
                    case READ -> 2;
                });
    }

    /** {@return whether the user has this access to a name or a routing key} */
    public boolean allows(Access access, String name) {
        return expression(access).equals(EVERYTHING)
                || Objects.requireNonNull(patterns.get(access)).matcher(name).find();
    }

    boolean isFor(String otherUser, Optional<String> otherExchange) {
        return user.equals(otherUser) && topicExchange.equals(otherExchange);
    }

    static Permission readFrom(FieldReader in) {
        return new Permission(
                in.longText(),
                in.longText(),
                in.list(FieldReader::longText).stream().findFirst(),
                in.list(FieldReader::longText));
    }

    void writeTo(FieldWriter out) {
        out.longText(virtualHost)
                .longText(user)
                .list(topicExchange.stream().toList(), (name, each) -> each.longText(name))
                .list(expressions, (text, each) -> each.longText(text));
    }
}
