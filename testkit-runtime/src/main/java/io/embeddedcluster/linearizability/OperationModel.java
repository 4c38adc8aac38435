package io.embeddedcluster.linearizability;

import java.util.List;

/** A model whose operations implement {@link Query}, {@link Update} or both. */
@SuppressWarnings("unchecked") // the methods of each history take only operations on its own type of state
class OperationModel<S> implements Model<S> {

    private final S initial;
    private final List<Call> calls;

    OperationModel(S initial, List<Call> calls) {
        this.initial = initial;
        this.calls = calls;
    }

    @Override
    public S initial() {
        return initial;
    }

    @Override
    public List<Call> calls() {
        return calls;
    }

    @Override
    public List<S> after(S state, Call call, int latest) {
        if (call.hasResult() && !result(state, call).equals(call.result())) {
            return List.of();
        }
        return List.of(isRead(call) ? state : Values.require("next state", ((Update<S>) call.operation()).next(state)));
    }

    private Object result(S state, Call call) {
        return Values.require("result of the model", ((Query<S, ?>) call.operation()).result(state));
    }

    @Override
    public boolean isRead(Call call) {
        return !(call.operation() instanceof Update);
    }

    @Override
    public Object kind(Call call) {
        return call.operation();
    }

    @Override
    public String describe(S state, Call call) {
        return Values.show(state) + ". In this state, the call returns " + Values.show(result(state, call)) + ".";
    }
}
