/**
 * The annotations of JUnit Jupiter that work for every system.
 *
 * <p>The following rules apply to the annotation of each system, such as {@code @EmbeddedCluster} or
 * {@code @EmbeddedRedis}. An annotation on a class also applies to nested classes, subclasses and each run of a
 * {@code @ParameterizedClass}. You can put it on an annotation of your own.
 *
 * <p><b>Inherited attributes.</b> If an annotation does not set an attribute, it inherits the value from an annotation
 * of the same system around it. For example, a subclass can add a topic, and keep the {@code brokers = 3} of its base
 * class. The testkit looks for such annotations in this order: on your own composed annotations, on interfaces, on base
 * classes, and on enclosing classes.
 *
 * <ul>
 *   <li>For a single value, such as {@code brokers}, the nearest annotation that sets the attribute decides. So a
 *       subclass can override its base class, even with the default value.
 *   <li>For a list, such as {@code topics}, the test gets the entries of all annotations, beginning with the nearest
 *       annotation. If a subclass and its base class declare the same topic or config, the entry of the subclass wins.
 *   <li>An empty list, such as {@code topics = {}}, inherits no entries. So you can drop the topics of a base class in
 *       this way.
 *   <li>An annotation on a method does not inherit the {@code lifetime} of the annotation on its class.
 * </ul>
 *
 * <p><b>Parameters.</b> The testkit does not inject its own client into a parameter that belongs to another extension,
 * such as Mockito's {@code @Mock Admin}. Older versions of JUnit have two limits:
 *
 * <ul>
 *   <li>Before 5.13, JUnit does not say how many parameters the source of a {@code @ParameterizedTest} fills. So the
 *       testkit assumes that the source fills only the first parameter.
 *   <li>Before 5.12, the testkit cannot inject the cluster into a constructor or a field if each test method has its
 *       own cluster. Use a parameter of the method.
 * </ul>
 *
 * <p><b>The end of a test.</b> If a test leaves a node stopped, the testkit starts the node again for the next test. It
 * does not do so if {@code @BeforeAll} has stopped the node. Nor does it do so if the class orders its tests with
 * {@code @TestMethodOrder}, because such tests may build on one another. A bug in the testkit's own server fails the
 * running test, so it cannot stay hidden. Your client then gets an error, or all clients of the cluster lose their
 * connections.
 *
 * <p><b>Parallel tests.</b> If JUnit runs tests in parallel, the fault of one test must not hit another test. So the
 * testkit finds out which classes inject faults. It reads the class files of each test, and of the classes in the test
 * sources that the test calls. It looks for calls such as {@code faults()} or {@code kill()}, and for {@code DropIn},
 * Toxiproxy's client, {@code @PlantedBug}, {@code @ChaosTest} and {@code @ExploreTest}.
 *
 * <ul>
 *   <li>The tests of classes that inject no faults use a shared cluster at the same time.
 *   <li>A class that injects faults and has {@code lifetime = SHARED} gets a cluster that no other running class uses.
 *       The testkit starts one more cluster if necessary.
 *   <li>The methods of a class that injects faults run one after another, because they share the cluster of their class
 *       or Spring context. With {@code lifetime = METHOD}, each method has its own cluster, so they run side by side.
 *   <li>A fault from a {@code @BeforeAll} or {@code @AfterAll} method lasts until the class ends. So if a Spring test
 *       class injects faults and has such a method, other classes with the same Spring context wait. They wait from the
 *       call of this method until the class has ended.
 *   <li>In a project with {@code testkit-drop-in}, no other test runs beside a test whose class injects faults, because
 *       the testkit cannot see which containers a test uses.
 *   <li>The testkit cannot foresee a fault that a test injects through reflection or through a library. So it refuses
 *       such a fault if another test is using the cluster. Add {@code @Isolated} to the class.
 * </ul>
 */
@NullMarked
package io.embeddedcluster.world.junit;

import org.jspecify.annotations.NullMarked;
