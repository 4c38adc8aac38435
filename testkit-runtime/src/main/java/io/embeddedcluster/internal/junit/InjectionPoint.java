package io.embeddedcluster.internal.junit;

import io.embeddedcluster.world.World;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Type;
import java.util.function.Supplier;

/**
 * A parameter or field into which the extension injects something.
 *
 * @param element the parameter or field, with its annotations
 * @param type its type
 * @param genericType its type with type arguments
 * @param world returns the world of this test or class
 */
public record InjectionPoint(AnnotatedElement element, Class<?> type, Type genericType, Supplier<World> world) {}
