package io.embeddedcluster.internal.engine.admin;

import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.kafka.UserAcls;
import io.embeddedcluster.internal.kafka.acl.Acl;
import io.embeddedcluster.internal.kafka.acl.AclText;
import io.embeddedcluster.internal.kafka.acl.Operation;
import io.embeddedcluster.internal.kafka.acl.ResourceKind;
import io.embeddedcluster.internal.kafka.acl.ResourcePattern;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/** Changes SCRAM credentials and ACLs of real brokers, and waits until the brokers obey. Threading: any thread but an event loop. */
public final class AdminSecurity implements UserAcls {

    private static final Duration CHANGE_LIMIT = Duration.ofSeconds(30);
    private static final int ITERATIONS = 4_096;
    private static final List<ScramMechanism> MECHANISMS =
            List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512);

    /** A config without a meaning. A broker that shows it has read all earlier metadata. */
    private static final String MARK = "embeddedcluster.mark";

    private final BrokerAdmin admin;
    private final Supplier<List<Integer>> brokers;

    /** @param brokers returns the node ids of the brokers that can answer */
    public AdminSecurity(BrokerAdmin admin, Supplier<List<Integer>> brokers) {
        this.admin = admin;
        this.brokers = brokers;
    }

    /** Sets the SCRAM credentials of users. Kafka allows one mechanism for each user in a request. */
    public void setPasswords(Map<String, String> passwords) {
        for (ScramMechanism mechanism : MECHANISMS) {
            alter(passwords.entrySet().stream()
                    .<UserScramCredentialAlteration>map(user -> new UserScramCredentialUpsertion(
                            user.getKey(), new ScramCredentialInfo(mechanism, ITERATIONS), user.getValue()))
                    .toList());
        }
        awaitBrokers();
    }

    /** Deletes the SCRAM credentials that a user has. */
    public void removePassword(String user) {
        admin.ask(admin.client().describeUserScramCredentials(List.of(user)).description(user))
                .ifPresent(known -> known.credentialInfos()
                        .forEach(credential ->
                                alter(List.of(new UserScramCredentialDeletion(user, credential.mechanism())))));
        awaitBrokers();
    }

    private void alter(List<UserScramCredentialAlteration> changes) {
        admin.change(
                "change SCRAM credentials",
                CHANGE_LIMIT,
                admin.client().alterUserScramCredentials(changes).all());
    }

    @Override
    public List<String> of(String user) {
        return admin
                .ask(admin.client().describeAcls(AclBindingFilter.ANY).values())
                .orElseThrow(() -> new EngineException("no broker shows its ACLs"))
                .stream()
                .filter(binding -> binding.entry().principal().equals(Acl.principalOf(user)))
                .map(binding -> AclText.of(acl(binding)))
                .sorted()
                .toList();
    }

    @Override
    public void grant(String user, String text) {
        add(AclText.parse(user, text));
    }

    /** Adds ACLs. */
    public void add(List<Acl> acls) {
        admin.change(
                "create ACLs",
                CHANGE_LIMIT,
                admin.client()
                        .createAcls(acls.stream().map(AdminSecurity::binding).toList())
                        .all());
        awaitBrokers();
    }

    @Override
    public void revoke(String user, String text) {
        List<Acl> acls = AclText.parse(user, text);
        List<String> present = of(user);
        if (!acls.stream().map(AclText::of).allMatch(present::contains)) {
            throw UserAcls.missing(user, text, present);
        }
        admin.change(
                "delete ACLs",
                CHANGE_LIMIT,
                admin.client()
                        .deleteAcls(acls.stream()
                                .map(acl -> binding(acl).toFilter())
                                .toList())
                        .all());
        awaitBrokers();
    }

    private static AclBinding binding(Acl acl) {
        return new AclBinding(
                new org.apache.kafka.common.resource.ResourcePattern(
                        ResourceType.fromCode(acl.pattern().kind().code()),
                        acl.pattern().name(),
                        PatternType.fromCode(acl.pattern().typeCode())),
                new AccessControlEntry(
                        acl.principal(),
                        acl.host(),
                        AclOperation.valueOf(acl.operation().name()),
                        AclPermissionType.fromCode(acl.permissionCode())));
    }

    private static Acl acl(AclBinding binding) {
        return new Acl(
                new ResourcePattern(
                        ResourceKind.valueOf(binding.pattern().resourceType().name()),
                        binding.pattern().name(),
                        binding.pattern().patternType() == PatternType.PREFIXED),
                binding.entry().principal(),
                binding.entry().host(),
                Operation.valueOf(binding.entry().operation().name()),
                binding.entry().permissionType() == AclPermissionType.ALLOW);
    }

    /** A broker applies the configs of some metadata before its ACLs. So only the second change shows that it has finished. */
    private synchronized void awaitBrokers() {
        for (AlterConfigOp.OpType change : List.of(AlterConfigOp.OpType.SET, AlterConfigOp.OpType.DELETE)) {
            AlterConfigOp mark = new AlterConfigOp(new ConfigEntry(MARK, "1"), change);
            admin.change(
                    "mark the metadata",
                    CHANGE_LIMIT,
                    admin.client()
                            .incrementalAlterConfigs(
                                    Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(mark)))
                            .all());
            if (!Polling.await(
                    "all brokers obey",
                    CHANGE_LIMIT,
                    () -> brokers.get().stream().allMatch(broker -> shows(broker, change)))) {
                throw new EngineException("waited " + DurationText.of(CHANGE_LIMIT)
                        + " until all brokers know the change of users or ACLs, in vain");
            }
        }
    }

    /** A broker that does not answer is cut off from the controllers, and learns of the change later. */
    private boolean shows(int broker, AlterConfigOp.OpType change) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(broker));
        return admin.ask(admin.client()
                        .describeConfigs(List.of(resource))
                        .values()
                        .get(resource))
                .map(config -> (config.get(MARK) != null) == (change == AlterConfigOp.OpType.SET))
                .orElse(true);
    }
}
