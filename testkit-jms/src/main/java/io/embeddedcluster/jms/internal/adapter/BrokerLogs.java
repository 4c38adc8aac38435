package io.embeddedcluster.jms.internal.adapter;

import io.embeddedcluster.jms.internal.bridge.LibraryLog;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPLogger;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/** Gives the library's own copy of SLF4J a provider, which passes all lines to the {@link LibraryLog}. Threading: any thread. */
public final class BrokerLogs implements SLF4JServiceProvider {

    private final IMarkerFactory markers = new BasicMarkerFactory();
    private final MDCAdapter context = new NOPMDCAdapter();

    @Override
    public ILoggerFactory getLoggerFactory() {
        // A broker in production has no audit log either, which would add six lines for each message.
        return name -> name.startsWith("org.apache.activemq.audit") ? NOPLogger.NOP_LOGGER : new Lines(name);
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return markers;
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return context;
    }

    @Override
    public String getRequestedApiVersion() {
        return "2.0";
    }

    @Override
    public void initialize() {
        // The fields are all that the provider has.
    }

    private static final class Lines extends LegacyAbstractLogger {

        private static final long serialVersionUID = 1L;
        private static final LibraryLog LOG = (LibraryLog) Lines.class.getClassLoader();

        Lines(String name) {
            this.name = name;
        }

        @Override
        public boolean isTraceEnabled() {
            return false;
        }

        @Override
        public boolean isDebugEnabled() {
            return LOG.isOn(true);
        }

        @Override
        public boolean isInfoEnabled() {
            return LOG.isOn(false);
        }

        @Override
        public boolean isWarnEnabled() {
            return isInfoEnabled();
        }

        @Override
        public boolean isErrorEnabled() {
            return isInfoEnabled();
        }

        @Override
        protected String getFullyQualifiedCallerName() {
            return Lines.class.getName();
        }

        @Override
        protected void handleNormalizedLoggingCall(
                Level level, Marker marker, String pattern, Object[] arguments, @Nullable Throwable cause) {
            String line = level + " " + name + ": " + MessageFormatter.basicArrayFormat(pattern, arguments);
            LOG.write(level == Level.DEBUG, line, Optional.ofNullable(cause));
        }
    }
}
