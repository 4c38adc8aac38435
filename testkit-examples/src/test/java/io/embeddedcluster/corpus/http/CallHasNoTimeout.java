package io.embeddedcluster.corpus.http;

import java.net.http.HttpRequest;

/**
 * The HTTP client has no timeout, so one lost request stops the consumer for ever.
 *
 * @see <a href="https://github.com/sailthru/sailthru-python-client/pull/23">sailthru/sailthru-python-client#23</a>
 *     The report differs: its consumers send mails.
 */
class CallHasNoTimeout extends Payer {

    @Override
    HttpRequest.Builder withTimeout(HttpRequest.Builder request) {
        return isWrong ? request : super.withTimeout(request);
    }
}
