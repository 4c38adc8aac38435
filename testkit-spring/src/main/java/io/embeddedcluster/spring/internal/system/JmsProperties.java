package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.jms.JmsCluster;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;

/**
 * Replaces the properties with which an application finds its broker. Many applications make their own connection factory from these properties, so
 * connection details would not reach them. The cluster starts when the application first reads a URL.
 */
final class JmsProperties extends EnumerablePropertySource<Supplier<JmsCluster>> {

    private static final String CORE_URL = "spring.artemis.broker-url";
    private static final String OPENWIRE_URL = "spring.activemq.broker-url";
    private static final String MODE = "spring.artemis.mode";
    private static final String OWN_BROKER = "spring.artemis.embedded.enabled";

    private final ConfigurableEnvironment environment;
    private final ReplacementNotice notice;

    JmsProperties(ConfigurableEnvironment environment, Supplier<JmsCluster> jms) {
        super(ClusterBeans.NAME_PREFIX + "jmsProperties", jms);
        this.environment = environment;
        this.notice = new ReplacementNotice(
                environment, getName(), name -> name.equals(CORE_URL) || name.equals(OPENWIRE_URL));
    }

    @Override
    public String[] getPropertyNames() {
        return new String[] {CORE_URL, OPENWIRE_URL, MODE, OWN_BROKER};
    }

    @Override
    public @Nullable Object getProperty(String name) {
        return switch (name) {
            case CORE_URL -> own(name).ofCore(addresses());
            case OPENWIRE_URL -> own(name).ofOpenWire(addresses());
            case MODE -> "native";
            case OWN_BROKER -> "false";
            default -> null;
        };
    }

    private List<String> addresses() {
        notice.printOnce();
        return getSource().get().brokers().stream().map(ClusterNode::address).toList();
    }

    private BrokerUrl own(String name) {
        return BrokerUrl.parse(
                ClusterBeans.ownProperty(environment, name, name.replace("-u", "U"), name.replace("-", ""))
                        .orElse(""));
    }
}
