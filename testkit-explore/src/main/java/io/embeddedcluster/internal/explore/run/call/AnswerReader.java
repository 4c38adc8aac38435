package io.embeddedcluster.internal.explore.run.call;

import io.embeddedcluster.internal.explore.record.Answer;
import io.embeddedcluster.internal.source.CallOfTest;
import io.embeddedcluster.internal.source.TestCode;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.temporal.Temporal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Reads the result of one call. It reads the fields of the application's objects, because their methods could use a server. */
final class AnswerReader {

    private static final int MOST_DEPTH = 4;
    private static final int MOST_ELEMENTS = 10;
    private static final int MOST_PARTS = 500;
    private static final int FIRST_REFUSAL = 400;
    private static final int FIRST_ERROR = 500;
    private static final Set<Integer> OTHER_ERRORS = Set.of(408, 429);

    /** These methods lead from the responses of the usual clients, and of MockMvc, to their status. */
    private static final List<String> TO_STATUS = List.of(
            "statusCode",
            "getStatusCode",
            "getStatusLine",
            "getStatus",
            "getCode",
            "code",
            "value",
            "andReturn",
            "getResponse");

    private static final List<Class<?>> PLAIN = List.of(
            String.class,
            Number.class,
            Boolean.class,
            Character.class,
            Enum.class,
            UUID.class,
            Temporal.class,
            Class.class);

    private final TestCode code;
    private final Set<String> parts = new TreeSet<>();
    private boolean isDeferred;

    AnswerReader(TestCode code) {
        this.code = code;
    }

    // Reference exploration#calls-that-the-testkit-cannot-judge: The testkit cannot read an answer that comes through a
    // callback, a reactive stream, or a client that hides the HTTP status.
    /** @param objects of the call, with its arguments */
    Answer read(@Nullable Object result, CallOfTest call, List<@Nullable Object> objects) {
        try {
            if (result != null
                    && !isOfProject(result)
                    && CallOfTest.isOfWeb(result.getClass().getName())) {
                return status(result, MOST_DEPTH).map(AnswerReader::ofStatus).orElse(Answer.UNKNOWN);
            }
            // A library can hide an error of the application, as a client for tests does with a status.
            return call.isDirect() && !hasCallback(objects.stream().skip(1)) ? ofValue(result) : Answer.UNKNOWN;
        } catch (ReflectiveOperationException | RuntimeException | LinkageError unreadable) {
            return Answer.UNKNOWN;
        }
    }

    private static Optional<Integer> status(Object response, int depth) throws ReflectiveOperationException {
        if (response instanceof Integer status) {
            return Optional.of(status);
        }
        Optional<Method> step = TO_STATUS.stream()
                .flatMap(name -> ReflectionSupport.findMethods(
                        response.getClass(),
                        method -> method.getName().equals(name) && method.getParameterCount() == 0,
                        HierarchyTraversalMode.BOTTOM_UP)
                        .stream())
                .flatMap(method -> Stream.concat(
                        Stream.of(method),
                        Stream.of(method.getDeclaringClass().getInterfaces())
                                .flatMap(type -> ReflectionSupport.findMethod(type, method.getName()).stream())))
                .filter(Method::trySetAccessible)
                .findFirst();
        Object next = depth > 0 && step.isPresent() ? step.get().invoke(response) : null;
        return next == null ? Optional.empty() : status(next, depth - 1);
    }

    private static Answer ofStatus(int status) {
        if (status >= FIRST_ERROR || OTHER_ERRORS.contains(status)) {
            return Answer.ERROR;
        }
        return new Answer(
                status >= FIRST_REFUSAL ? Answer.Kind.NO : Answer.Kind.RESULT, Set.of("the status " + status));
    }

    /** A proxy gets the arguments of the application in an array. */
    private boolean hasCallback(Stream<@Nullable Object> arguments) {
        return arguments
                .flatMap(argument -> argument instanceof Object[] inner ? Stream.of(inner) : Stream.of(argument))
                .anyMatch(argument -> argument != null
                        && (argument.getClass().isHidden()
                                || argument.getClass().isAnonymousClass()
                                || argument instanceof Future));
    }

    private Answer ofValue(@Nullable Object result) throws IllegalAccessException {
        if (result == null || Boolean.FALSE.equals(result) || Optional.empty().equals(result)) {
            return new Answer(Answer.Kind.NO, Set.of(String.valueOf(result)));
        }
        boolean isReadable = add("", result, MOST_DEPTH);
        return isReadable && !isDeferred ? new Answer(Answer.Kind.RESULT, parts) : Answer.UNKNOWN;
    }

    /** {@return false for an object of a library} */
    private boolean add(String path, @Nullable Object value, int depth) throws IllegalAccessException {
        if (value == null || PLAIN.stream().anyMatch(type -> type.isInstance(value))) {
            parts.add(path + "=" + String.valueOf(value).hashCode());
            return true;
        }
        Optional<Map<String, @Nullable Object>> members = members(value);
        parts.add(path + ":" + value.getClass().getName());
        isDeferred |= members.isEmpty() && value.getClass().getPackageName().startsWith(Future.class.getPackageName());
        if (members.isPresent() && depth > 0 && parts.size() < MOST_PARTS) {
            for (Map.Entry<String, @Nullable Object> member : members.get().entrySet()) {
                boolean unusedIsReadable = add(path + "." + member.getKey(), member.getValue(), depth - 1);
            }
        }
        return members.isPresent();
    }

    private Optional<Map<String, @Nullable Object>> members(Object value) throws IllegalAccessException {
        Map<String, @Nullable Object> members = new TreeMap<>();
        if (isOfProject(value)) {
            for (Field field : ReflectionSupport.findFields(
                    value.getClass(),
                    each -> !Modifier.isStatic(each.getModifiers()),
                    HierarchyTraversalMode.BOTTOM_UP)) {
                members.put(field.getName(), field.trySetAccessible() ? field.get(value) : null);
            }
            return Optional.of(members);
        }
        return elements(value).map(elements -> {
            members.put("size", elements.size());
            elements.stream().limit(MOST_ELEMENTS).forEach(element -> members.put("element" + members.size(), element));
            return members;
        });
    }

    /** A collection of a library can load its elements from a database. */
    private static Optional<Collection<?>> elements(Object value) {
        return switch (value) {
            case Object _ when value.getClass().getClassLoader() != null -> Optional.empty();
            case Optional<?> optional -> Optional.of(optional.stream().toList());
            case Collection<?> collection -> Optional.of(collection);
            case Map<?, ?> map -> Optional.of(map.values());
            default -> Optional.empty();
        };
    }

    private boolean isOfProject(Object value) {
        String name = value.getClass().getName();
        return code.isOfMainSources(name) || code.isOfTestSources(name);
    }
}
