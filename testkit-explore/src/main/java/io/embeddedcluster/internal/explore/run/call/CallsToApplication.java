package io.embeddedcluster.internal.explore.run.call;

import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.explore.record.Answer;
import io.embeddedcluster.internal.explore.record.AnsweredCall;
import io.embeddedcluster.internal.explore.record.CallId;
import io.embeddedcluster.internal.jvm.LoadedAgent;
import io.embeddedcluster.internal.source.CallOfTest;
import io.embeddedcluster.internal.source.TestCode;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shows a listener each call of a test to its application, with its answer.
 *
 * <p>Threading: the thread of the test, in the middle of a call. So no exception may leave a hook.
 */
public final class CallsToApplication implements LoadedAgent.Bounds, AutoCloseable {

    /** Each call costs a look at the stack. */
    private static final int MOST_CALLS = 1_000;

    private static final Duration FUTURE_LIMIT = Duration.ofMinutes(10);

    /** Can hold the thread of the test. For a listener, a call that returns a future ends when the future is done. */
    public interface Listener {
        /** A call begins. */
        default void begins() {}

        /** {@return whether the test is to get the result of a repeat of the call instead} */
        boolean ends(CallOfTest call, AnsweredCall answered);
    }

    private record Open(CallOfTest call, List<@Nullable Object> objects, long beginNanos) {}

    private final Thread test = Thread.currentThread();
    private final TestCode code;
    private final Optional<Listener> listener;

    /** The future of a call can give its answer later, on another thread. */
    private final List<AnsweredCall> answered = new CopyOnWriteArrayList<>();

    private final Map<String, Integer> countsByPlace = new HashMap<>();
    private Runnable removal = () -> {};
    private @Nullable Open open;
    /** The application, or another overload, can call a watched method too. */
    private int innerCount;

    private boolean isComplete = true;

    private CallsToApplication(TestCode code, Optional<Listener> listener) {
        this.code = code;
        this.listener = listener;
    }

    // Reference exploration#the-answer-of-a-call: A call is a method call or an HTTP request from your test to your
    // application. If a method returns a `CompletableFuture`, the testkit takes the result of this future as the
    // answer.
    /** Begins to watch the present thread. */
    public static CallsToApplication watch(
            LoadedAgent agent, Set<String> methods, TestCode code, Optional<Listener> listener) {
        CallsToApplication calls = new CallsToApplication(code, listener);
        calls.removal = agent.watchBounds(methods, calls);
        return calls;
    }

    @Override
    public void begins(@Nullable Object[] objects) {
        if (!Thread.currentThread().equals(test)) {
            return;
        }
        if (open != null) {
            innerCount++;
            return;
        }
        isComplete &= answered.size() < MOST_CALLS;
        Optional<CallOfTest> call =
                isComplete ? CallOfTest.in(LoadedAgent.stackOfHookedMethod(), code) : Optional.empty();
        if (call.isPresent() && call.get().depth() == 0) {
            open = new Open(call.get(), Arrays.asList(objects), System.nanoTime());
            unlessInterrupted(() -> {
                listener.ifPresent(Listener::begins);
                return true;
            });
        }
    }

    @Override
    public @Nullable Object ends(@Nullable Object end, boolean isThrown) {
        Open call = Thread.currentThread().equals(test) ? open : null;
        if (call == null) {
            return end;
        }
        if (innerCount > 0) {
            innerCount--;
            return end;
        }
        String place = call.call().place();
        CallId id = new CallId(place, countsByPlace.merge(place, 1, Integer::sum));
        int index = answered.size();
        answered.add(answer(id, call, end, isThrown));
        CountDownLatch done = new CountDownLatch(1);
        if (end instanceof CompletableFuture<?> future) {
            CompletableFuture<?> unusedStage = future.whenComplete((result, failure) -> {
                answered.set(index, answer(id, call, result, failure != null));
                done.countDown();
            });
        } else {
            done.countDown();
        }
        boolean repeats = listener.filter(holder -> unlessInterrupted(() -> {
                    Polling.awaitOpen("the future of a call is done", FUTURE_LIMIT, done);
                    return holder.ends(call.call(), answered.get(index));
                }))
                .isPresent();
        Object result = repeats ? repeat(call.objects(), end) : end;
        open = null;
        return result;
    }

    private AnsweredCall answer(CallId id, Open call, @Nullable Object end, boolean isThrown) {
        Answer answer = isThrown ? Answer.ERROR : new AnswerReader(code).read(end, call.call(), call.objects());
        return new AnsweredCall(id, answer, call.beginNanos(), System.nanoTime());
    }

    /** The thread stays interrupted, so the test ends. */
    private boolean unlessInterrupted(BooleanSupplier hold) {
        try {
            return hold.getAsBoolean();
        } catch (EngineException interrupted) {
            isComplete = false;
            return false;
        }
    }

    /** {@return the result of the same call; its first end if it fails again} A closed module, as of the JDK, opens only the method of a base class. */
    private static @Nullable Object repeat(List<@Nullable Object> objects, @Nullable Object firstEnd) {
        StackWalker.StackFrame frame = LoadedAgent.hookedFrame();
        Optional<Method> method = Stream.<Class<?>>iterate(
                        frame.getDeclaringClass(), Objects::nonNull, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .filter(each -> each.getName().equals(frame.getMethodName())
                        && List.of(each.getParameterTypes())
                                .equals(frame.getMethodType().parameterList()))
                .filter(Method::trySetAccessible)
                .findFirst();
        try {
            return method.isEmpty()
                    ? firstEnd
                    : method.get()
                            .invoke(objects.getFirst(), objects.stream().skip(1).toArray());
        } catch (ReflectiveOperationException failedAgain) {
            return firstEnd;
        }
    }

    /** {@return the calls so far, oldest first; empty if they are too many} */
    public Optional<List<AnsweredCall>> answered() {
        return isComplete ? Optional.of(List.copyOf(answered)) : Optional.empty();
    }

    @Override
    public void close() {
        removal.run();
    }
}
