package io.embeddedcluster.rocketmq.internal.wire;

/** Ends the work on a request. The client gets the code, and the message as the remark. */
public final class RequestException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final ResponseCode code;

    /** Makes the refusal of a request. */
    public RequestException(ResponseCode code, String remark) {
        super(remark, null, false, false);
        this.code = code;
    }

    /** {@return the response for the client} */
    public Frame response() {
        return Frame.response(code).withRemark(String.valueOf(getMessage()));
    }
}
