package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.internal.engine.Capability;
import java.util.List;

/** A kind of fault in a schedule. */
sealed interface ScheduledKind {

    /** {@return the capabilities that a cluster needs for this kind; empty if its system does not have the kind} */
    List<Capability> needs(ChaosTarget target);

    /** {@return whether a schedule may inject this kind into a cluster} */
    boolean isSupportedBy(ChaosTarget target);

    /** {@return all kinds of the same enum} */
    List<ScheduledKind> siblings();

    /** Lets a nemesis inject a fault of this kind, and returns false if the fault must come again at the next turn. */
    boolean injectWith(Nemesis nemesis, Choices.Choice choice);

    /** A fault of a node, of its disk or of its links. */
    record OfServers(FaultKind kind) implements ScheduledKind {

        static List<ScheduledKind> of(List<FaultKind> kinds) {
            return kinds.stream().<ScheduledKind>map(OfServers::new).toList();
        }

        @Override
        public List<Capability> needs(ChaosTarget target) {
            return target.has(kind) ? target.needs(kind) : List.of();
        }

        @Override
        public boolean isSupportedBy(ChaosTarget target) {
            return target.supports(kind);
        }

        @Override
        public List<ScheduledKind> siblings() {
            return of(List.of(FaultKind.values()));
        }

        @Override
        public boolean injectWith(Nemesis nemesis, Choices.Choice choice) {
            return nemesis.inject(kind, choice);
        }

        @Override
        public String toString() {
            return kind.name();
        }
    }

    /** A fault that reaches the application. */
    record OfApplication(ApplicationFault kind) implements ScheduledKind {

        static List<ScheduledKind> of(List<ApplicationFault> kinds) {
            return kinds.stream().<ScheduledKind>map(OfApplication::new).toList();
        }

        @Override
        public List<Capability> needs(ChaosTarget target) {
            return target.needs(kind);
        }

        @Override
        public boolean isSupportedBy(ChaosTarget target) {
            return !target.supported(kind).isEmpty();
        }

        @Override
        public List<ScheduledKind> siblings() {
            return of(List.of(ApplicationFault.values()));
        }

        @Override
        public boolean injectWith(Nemesis nemesis, Choices.Choice choice) {
            nemesis.injectForApplication(kind, choice);
            return true;
        }

        @Override
        public String toString() {
            return kind.name();
        }
    }
}
