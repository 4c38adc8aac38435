package io.embeddedcluster.internal.moment;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.StepName;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.source.Caller;
import io.embeddedcluster.world.Instance;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

// Reference faults-by-name#moments: Each kind of request is a moment, such as a send to the topic `orders`, or `INSERT
// into shipments`. This includes each call with which your application creates, changes, deletes or describes something
// through Kafka's `Admin`.
// Reference faults-by-name#moments: A delivery of a message to a client is a moment, and so is an
// [effect](../checks.md#effects) that your application reports, such as a shipment.
// Reference faults-by-name#moments: The start of the application is the moment `START`. Half a second in which the
// application has nothing to do is the moment `IDLE_TIME`.
// Reference faults-by-name#moments: A moment can occur several times in a run. If your application inserts five
// shipments, `INSERT into shipments` occurs five times, and reports name these occurrences *call 1* to *call 5*.
// Reference faults-by-name#moments: The testkit injects a fault into a request as a whole. So one request is one
// moment, even if it names several keys or topics.
/**
 * One request, response, message or effect, on one side of its moment.
 *
 * @param member the cluster or link of the node; for an effect, the first cluster
 * @param node empty for an effect, and for a call that no server has seen yet
 * @param request for an effect, its subject is the list
 * @param methods of the application that make the request, innermost first, as in {@code Worker.book}; empty if they are unknown
 */
public record Occurrence(
        ClusterParts member,
        String node,
        EdgeRequest request,
        RequestRole role,
        FaultType.Side side,
        Optional<Instance> instance,
        Caller caller,
        List<String> methods) {

    private static final int MOST_SUBJECTS = 8;
    private static final Set<String> KINDS_OF_DATA = Set.of("key", "znode", "lock");
    static final String ANY_CLIENT = " by any client";

    /** Makes an occurrence whose caller is not known. */
    public Occurrence(
            ClusterParts member,
            String node,
            EdgeRequest request,
            RequestRole role,
            FaultType.Side side,
            Optional<Instance> instance) {
        this(member, node, request, role, side, instance, Caller.UNKNOWN, List.of());
    }

    Occurrence by(Caller known, List<String> knownMethods) {
        return new Occurrence(member, node, request, role, side, instance, known, knownMethods);
    }

    /** {@return one occurrence for each of the {@link #subjects}, or this occurrence if it has none} */
    public Stream<Occurrence> eachSubject() {
        return subjects().size() < 2
                ? Stream.of(this)
                : subjects().stream()
                        .map(subject -> new Occurrence(
                                member, node, request.about(subject), role, side, instance, caller, methods));
    }

    /** {@return the id of the client, or else its connection} */
    public String client() {
        return request.clientId().isEmpty() ? request.peer() : request.clientId();
    }

    /** {@return whether the application has an effect, which no server sees} */
    public boolean isEffect() {
        return request.api().equals(FaultType.EFFECT);
    }

    /** {@return false for an effect, for the start of an application, and for a call that no server has seen yet} */
    public boolean hasNode() {
        return !node.isEmpty();
    }

    /** {@return the node of the request} */
    ClusterNode server() {
        return member.nodes().stream()
                .filter(each -> each.name().equals(node))
                .findFirst()
                .orElseThrow();
    }

    /** {@return this occurrence as plain data} */
    public SeenCall seen() {
        SeenCall.Target ofNode = member.systemFaults().hasServers() ? SeenCall.Target.SERVER : SeenCall.Target.PEER;
        return new SeenCall(
                stepNames(),
                subjects(),
                role,
                side,
                caller,
                hasNode() ? ofNode : SeenCall.Target.NO_NODE,
                member.name(),
                client(),
                request.peer(),
                application().orElse(""),
                instance.map(Instance::name).orElse(""));
    }

    /** {@return whether this side of the request is a step} The message of a server has only one side. A link without servers shows both sides. */
    public boolean isStep(RequestRole meaning) {
        return side == FaultType.Side.AFTER
                ? !request.isUnprepared()
                : meaning == RequestRole.DELIVERS && member.systemFaults().hasServers();
    }

    /** {@return false for a start, and for a state between calls} */
    public boolean isWork() {
        return role.isWork();
    }

    /** {@return a state of the client that has made this request last} */
    Occurrence in(ClientState state) {
        EdgeRequest none = new EdgeRequest(
                state.name(),
                request.peer(),
                request.clientId(),
                request.session(),
                new TreeSet<>(Set.of(new RequestSubject("a client of", node))),
                false);
        return new Occurrence(member, node, none, RequestRole.BETWEEN_CALLS, FaultType.Side.BEFORE, instance);
    }

    /** {@return whether a client gets messages of a topic or queue} */
    public boolean isReceipt() {
        return role.isReceipt();
    }

    /** {@return the subjects that give the moment its name} A fetch of a share group has the name of its topic, as all receipts have. */
    public List<RequestSubject> subjects() {
        return request.subjects().stream()
                .filter(subject -> subject.kind()
                        .equals((role == RequestRole.RECEIVES
                                        ? request.subjects().last()
                                        : request.subjects().first())
                                .kind()))
                .limit(MOST_SUBJECTS)
                .toList();
    }

    /** {@return the name of the moment with one subject} */
    public String name(RequestSubject subject) {
        return withSubject(subject) + actor();
    }

    /** {@return the name of the moment with one subject and any client id} */
    public String nameForAnyClient(RequestSubject subject) {
        return instance.isPresent() ? name(subject) : withSubject(subject) + ANY_CLIENT;
    }

    /** {@return one of the two names of the moment with this subject, but with the numbers of the subject} */
    public String withNumbers(String name, RequestSubject subject) {
        return withSubject(subject, text -> MomentNames.exact(text, KINDS_OF_DATA.contains(subject.kind())))
                + name.substring(withSubject(subject).length());
    }

    /** {@return the name of the step with one subject} */
    public StepName stepName(RequestSubject subject) {
        return new StepName(request.api(), isEffect() ? subject : subject.renamed(MomentNames::general));
    }

    private String withSubject(RequestSubject subject) {
        return withSubject(subject, MomentNames::general);
    }

    private String withSubject(RequestSubject subject, UnaryOperator<String> form) {
        return new StepName(
                        request.api(),
                        isEffect() ? subject : new RequestSubject(subject.kind(), form.apply(subject.name())))
                .toString();
    }

    /** {@return a name for each subject, without the client} */
    public List<StepName> stepNames() {
        return request.subjects().isEmpty()
                ? List.of(new StepName(request.api(), null))
                : subjects().stream().map(this::stepName).distinct().toList();
    }

    // Reference faults-by-name#names-of-moments: If the name of a topic, key or client changes from run to run even
    // after its ids are replaced, the testkit leaves it out of the moment's name. For example, the moment `PRODUCE`,
    // without a topic, stands for the writes to all topics.
    /** {@return the name of the moment with any subject} */
    public String wideName() {
        return request.api() + actor();
    }

    /** {@return the name of the moment with any subject and any client id} */
    public String widestName() {
        return instance.isPresent() ? wideName() : request.api();
    }

    /** {@return whether a moment stands for this request with any subject} */
    public boolean hasWideName(String moment) {
        return moment.equals(widestName()) || isName(moment, wideName());
    }

    // Reference faults-by-name#moments: Several methods of your application can make the same kind of write, and each
    // method can handle an error differently. So if two to six methods make this write, an exploration tries its faults
    // on each method separately. The name of the moment then ends with the method, as in `UPDATE jobs in Worker.book`.
    // This does not work for sends to Kafka, because a producer joins the records of all methods in one request.
    // Reference faults-by-name#moments: The name of a moment can end with the calling method, as in `UPDATE jobs in
    // Worker.book`. If you inject a fault at just `UPDATE jobs`, it matches this request from any method. The short
    // name also works in [`accepted-finds.txt`](formats.md#accepted-findstxt).
    /** {@return whether a moment with this name stands for this occurrence} */
    public boolean isOf(String moment) {
        return moment.startsWith(request.api())
                && (hasName(moment)
                        || (MomentNames.methodOf(moment)
                                        .filter(methods::contains)
                                        .isPresent()
                                && hasName(MomentNames.withoutMethod(moment))));
    }

    private boolean hasName(String moment) {
        return hasWideName(moment)
                || subjects().stream()
                        .anyMatch(subject -> Stream.of(name(subject), nameForAnyClient(subject))
                                .anyMatch(name -> isName(moment, name) || isName(moment, withNumbers(name, subject))));
    }

    private static boolean isName(String moment, String name) {
        return moment.equals(name) || moment.equals(MomentNames.withMaskedClient(name));
    }

    /** Each run can give the work to another instance, so the name has only the application. */
    private String actor() {
        return application()
                .map(name -> " by " + name)
                .orElseGet(() -> request.clientId().isEmpty()
                        ? ""
                        : MomentNames.BY_CLIENT + MomentNames.exact(request.clientId(), true));
    }

    /** {@return a name without the parts that differ between two runs} */
    public static String general(String name) {
        return MomentNames.general(name);
    }

    /** {@return this occurrence in words, as in {@code OFFSET_COMMIT of group shipping by shipper-1 (call 2)}} */
    String describe(ArmedFault.Aim aim) {
        String call = "call " + aim.call();
        return describeWithoutActor() + who().map(name -> " by " + name).orElse("") + " ("
                + MomentNames.methodOf(aim.moment())
                        .map(method -> MomentNames.inMethod(call, method))
                        .orElse(call) + ")";
    }

    /** {@return this occurrence in words, without its client and its number} */
    public String describeWithoutActor() {
        return subjects().stream()
                .map(subject -> withSubject(subject, MomentNames::readable))
                .findFirst()
                .orElse(request.api());
    }

    /** {@return the name of the application, if an instance has made this step} */
    public Optional<String> application() {
        return instance.map(known -> known.application().name());
    }

    /** {@return the name of the instance, or else the id of the client} */
    public Optional<String> who() {
        return instance.map(Instance::name)
                .or(() -> Optional.of(request.clientId()).filter(id -> !id.isEmpty()));
    }

    /** {@return the first of these faults with each name, if it can come at this moment} A fault of a system stands before the common fault. */
    Stream<FaultType> suitable(List<FaultType> faultTypes) {
        return faultTypes.stream()
                .filter(faultType -> (role == RequestRole.BETWEEN_CALLS
                                ? faultType.has(FaultType.Trait.NEEDS_NO_REQUEST)
                                : faultType.apis().test(request.api()))
                        && faultType.requests().test(request)
                        && (role != RequestRole.STARTS || faultType.has(FaultType.Trait.SUITS_START)))
                .collect(Collectors.toMap(
                        FaultType::name, faultType -> faultType, (first, next) -> first, LinkedHashMap::new))
                .values()
                .stream()
                .filter(faultType ->
                        instance.isPresent() || !faultType.traits().contains(FaultType.Trait.NEEDS_INSTANCE));
    }
}
