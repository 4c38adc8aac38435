package io.embeddedcluster.internal.engine.real;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.plain.PlainAuthenticateCallback;

/**
 * Runs in a real broker, and checks the passwords of PLAIN. It reads a file at each login, so that a test can change its users. A later line
 * of the file replaces an earlier line, and a removed user has an empty password.
 *
 * <p>This class must have no lambda, because the build makes a class of each lambda.
 */
public final class PasswordFileHandler implements AuthenticateCallbackHandler {

    /** The option of the login module with the URL of the file. */
    static final String OPTION = "passwords";

    private Path file = Path.of("");

    @Override
    public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
        file = Path.of(URI.create(String.valueOf(entries.get(0).getOptions().get(OPTION))));
    }

    @Override
    public void handle(Callback[] callbacks) throws IOException {
        Properties passwords = new Properties();
        passwords.load(new ByteArrayInputStream(Files.readAllBytes(file)));
        String expected = "";
        for (Callback callback : callbacks) {
            if (callback instanceof NameCallback name) {
                expected = passwords.getProperty(name.getDefaultName(), "");
            } else if (callback instanceof PlainAuthenticateCallback login) {
                login.authenticated(!expected.isEmpty() && expected.equals(new String(login.password())));
            }
        }
    }

    @Override
    public void close() {
        // The file is open only during a login.
    }
}
