package io.embeddedcluster.spring.internal.application;

import io.embeddedcluster.internal.source.TestCode;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.stereotype.Controller;
import org.springframework.util.ReflectionUtils;

/** The beans whose memory a test can read: through its fields and parameters, through a controller, or through the beans that these beans use. */
record HeldBeans(ApplicationBeans beans) {

    // Reference spring#limits-of-the-second-replica: The testkit does not try the fault if the test uses a
    // `MeterRegistry`, a `PollableChannel` or `ApplicationEvents`. The testkit cannot read these objects, so it would
    // miss the results that the second context puts there.
    /** These objects of libraries collect results, which {@link BeanState} cannot read. */
    private static final List<String> UNREADABLE = List.of(
            "io.micrometer.core.instrument.MeterRegistry",
            "org.springframework.messaging.PollableChannel",
            "org.springframework.test.context.event.ApplicationEvents");

    /** {@return whether {@link #memoryIn} shows all results that the test can read from its beans} */
    boolean areReadable() {
        return UNREADABLE.stream()
                .flatMap(name -> ClusterBeans.firstType(name).stream())
                .noneMatch(unreadable -> types().anyMatch(unreadable::isAssignableFrom));
    }

    /** {@return the memory of the same beans in a replica, without the beans that both contexts share} */
    Map<String, Object> memoryIn(ConfigurableListableBeanFactory replica) {
        return BeanState.of(replica, names(), beans.factory(), TestCode.of(beans.testClass()));
    }

    private List<String> names() {
        if (types().anyMatch(BeanFactory.class::isAssignableFrom)) {
            return Stream.of(beans.factory().getBeanDefinitionNames())
                    .filter(beans::isOfProject)
                    .toList();
        }
        List<String> names = new ArrayList<>(Stream.concat(
                        types().flatMap(beans::namesOf),
                        Stream.of(beans.factory().getBeanNamesForAnnotation(Controller.class)))
                .distinct()
                .toList());
        for (int index = 0; index < names.size(); index++) {
            if (beans.factory().containsBean(names.get(index)) && beans.isOfProject(names.get(index))) {
                Stream.of(beans.factory().getDependenciesForBean(names.get(index)))
                        .filter(name -> !names.contains(name))
                        .forEach(names::add);
            }
        }
        return List.copyOf(names);
    }

    private Stream<Class<?>> types() {
        List<Class<?>> types = new ArrayList<>();
        for (Class<?> test = beans.testClass(); test != null; test = test.getEnclosingClass()) {
            Class<?> owner = test;
            ReflectionUtils.doWithFields(
                    test,
                    field -> types.add(ResolvableType.forField(field, owner).toClass()));
            ReflectionUtils.doWithMethods(test, method -> types.addAll(List.of(method.getParameterTypes())));
        }
        return types.stream().distinct().filter(type -> !Objects.equals(type, Object.class));
    }
}
