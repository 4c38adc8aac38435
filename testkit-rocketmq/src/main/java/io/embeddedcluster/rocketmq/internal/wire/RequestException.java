package io.embeddedcluster.rocketmq.internal.wire;

/** Ends the work on a request. The client gets the code, and the message as the remark. */
public final class RequestException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient Frame response;

    /** Makes the refusal of a request. */
    public RequestException(ResponseCode code, String remark) {
        this(Frame.response(code).withRemark(remark));
    }

    /** Makes a refusal that has fields, too. */
    public RequestException(Frame response) {
        super(response.remark(), null, false, false);
        this.response = response;
    }

    /** {@return the response for the client} */
    public Frame response() {
        return response;
    }
}
