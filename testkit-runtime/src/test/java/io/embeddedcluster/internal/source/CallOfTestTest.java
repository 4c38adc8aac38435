package io.embeddedcluster.internal.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The application is a nested class, which takes its own stack. */
class CallOfTestTest {

    private final Shop shop = new Shop();

    private static final class Shop {
        private List<StackTraceElement> stack = List.of();

        void place(String item) {
            store();
        }

        void relay() {
            store();
        }

        void callBack(Runnable test) {
            test.run();
        }

        private void store() {
            stack = List.of(new Throwable().getStackTrace());
        }

        Consumer<String> behindProxy() {
            @SuppressWarnings("unchecked") // The proxy has this interface.
            Consumer<String> proxy = (Consumer<String>) Proxy.newProxyInstance(
                    Shop.class.getClassLoader(), new Class<?>[] {Consumer.class}, new Handler(this));
            return proxy;
        }
    }

    private record Handler(Shop shop) implements InvocationHandler {
        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) {
            shop.store();
            return "";
        }
    }

    private CallOfTest call() {
        return CallOfTest.in(shop.stack, TestCode.of(CallOfTestTest.class)).orElseThrow();
    }

    @Test
    void callIsTheOutermostMethodOfTheApplication() {
        shop.place("hat");

        assertThat(call().place()).matches("CallOfTestTest.java:\\d+");
        assertThat(call())
                .isEqualTo(new CallOfTest(
                        Shop.class.getName() + ".place", "Shop.place", call().place(), 1, true, true, false));
    }

    @Test
    void methodReferenceIsACallOfItsTarget() {
        List.of("hat").forEach(shop::place);

        assertThat(call().name()).isEqualTo("Shop.place");
    }

    @Test
    void libraryBetweenTwoFramesOfTheTestIsNoCall() {
        assertThatCode(() -> shop.place("hat")).doesNotThrowAnyException();

        assertThat(call().name()).isEqualTo("Shop.place");
    }

    @Test
    void callBackToTheTestStaysInTheFirstCall() {
        shop.callBack(() -> shop.place("hat"));

        assertThat(call().name()).isEqualTo("Shop.callBack");
    }

    @Test
    void methodWithoutParametersIsAJob() {
        shop.relay();

        assertThat(call().isJob()).isTrue();
    }

    @Test
    void agentHooksTheHandlerOfAProxy() {
        shop.behindProxy().accept("hat");

        assertThat(call().method()).isEqualTo(Handler.class.getName() + ".invoke");
        assertThat(call().name()).startsWith("The call in CallOfTestTest.java:");
        assertThat(call().isJob()).isFalse();
    }

    @Test
    void codeOfTheTestItselfIsInNoCall() {
        assertThat(CallOfTest.in(List.of(new Throwable().getStackTrace()), TestCode.of(CallOfTestTest.class)))
                .isEmpty();
    }
}
