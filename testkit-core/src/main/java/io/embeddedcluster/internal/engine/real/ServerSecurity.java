package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.engine.kafka.ClientAccess;
import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.kafka.acl.Acl;
import io.embeddedcluster.internal.kafka.acl.AclText;
import io.embeddedcluster.internal.kafka.config.AuthorizerConfig;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.config.BrokerConfigs;
import io.embeddedcluster.internal.kafka.login.SaslMechanism;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The configs with which real brokers demand a login and check rights. TLS ends at the node in front of a broker, which reads the requests.
 * The servers and the testkit reach a broker without a login, so they are the super user ANONYMOUS.
 */
final class ServerSecurity {

    private static final String OF_CLIENTS = "listener.name.clients.";

    private final ClientAccess access;
    private final SaslMechanism mechanism;
    private final List<Acl> acls;
    private final boolean hasAuthorizer;

    // Reference kafka#what-real-brokers-cannot-do: ACLs work only if the cluster uses KRaft and the clients log in.
    /** @throws IllegalArgumentException if an ACL is malformed, or if these brokers cannot check rights */
    ServerSecurity(ClusterPlan plan, BrokerConfigs brokers) {
        access = plan.access();
        mechanism = SaslMechanism.commonTo(brokers);
        acls = AclText.parseAll(access.acls(), UnaryOperator.identity());
        hasAuthorizer = brokers.byId().values().stream().anyMatch(BrokerConfig::hasAuthorizer);
        if ((hasAuthorizer || !acls.isEmpty())
                && (!access.needsLogin()
                        || plan.isQuorumOutside()
                        || !brokers.ofAdded().hasAuthorizer())) {
            throw new IllegalArgumentException("real brokers cannot check these rights (expected: security with SASL, "
                    + AuthorizerConfig.CLASS_NAME + " for all brokers, and no quorumConnectString)");
        }
    }

    /** {@return a new map with the configs of a server} */
    Map<String, String> configs(BrokerConfig broker, Path passwords) {
        Map<String, String> configs = new TreeMap<>();
        configs.put(
                "listener.security.protocol.map",
                "CLIENTS:" + (access.needsLogin() ? "SASL_PLAINTEXT" : "PLAINTEXT")
                        + ",PEERS:PLAINTEXT,ENGINE:PLAINTEXT,CONTROLLERS:PLAINTEXT");
        if (access.needsLogin()) {
            List<String> names = SaslMechanism.enabled(broker).stream()
                    .map(SaslMechanism::protocolName)
                    .toList();
            configs.put("sasl.enabled.mechanisms", String.join(",", names));
            configs.put(OF_CLIENTS + "plain.sasl.server.callback.handler.class", PasswordFileHandler.class.getName());
            for (String name : names) {
                configs.put(
                        OF_CLIENTS + name.toLowerCase(Locale.ROOT) + ".sasl.jaas.config",
                        "org.apache.kafka.common.security." + (name.equals("PLAIN") ? "plain.Plain" : "scram.Scram")
                                + "LoginModule required " + PasswordFileHandler.OPTION + "=\""
                                + passwords.toUri().toASCIIString() + "\";");
            }
        }
        if (hasAuthorizer) {
            List<String> superUsers = new ArrayList<>(AuthorizerConfig.superUsers(broker));
            superUsers.add("User:ANONYMOUS");
            configs.put(AuthorizerConfig.SUPER_USERS, String.join(";", superUsers));
        }
        return configs;
    }

    /** {@return the mechanism by which clients log in, unless they choose another one} */
    SaslMechanism mechanism() {
        return mechanism;
    }

    /** {@return the ACLs that exist from the start} */
    List<Acl> acls() {
        return acls;
    }

    boolean hasAuthorizer() {
        return hasAuthorizer;
    }
}
