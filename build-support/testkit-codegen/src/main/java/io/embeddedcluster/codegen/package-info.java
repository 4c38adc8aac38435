/**
 * Build steps that generate the message classes of testkit-core from Kafka's schemas, link lambdas, relocate libraries, collect their licenses, and make the stand-alone jar a program.
 *
 * <p>Start at {@link io.embeddedcluster.codegen.GenerateMessages}: {@link io.embeddedcluster.codegen.SchemaReader} reads a schema
 * into {@link io.embeddedcluster.codegen.MessageSchema}, {@link io.embeddedcluster.codegen.MessageEmitter} writes its class.
 * {@link io.embeddedcluster.codegen.LinkClasses} prepares the classes of the published jars for a quick start.
 * {@link io.embeddedcluster.codegen.RelocateLibraries} makes the classes of testkit-libraries.
 * {@link io.embeddedcluster.codegen.ModuleLicenses} and {@link io.embeddedcluster.codegen.ProgramLicenses} give a jar the licenses of its libraries.
 * {@link io.embeddedcluster.codegen.ProgramJar} puts the start script in front of the stand-alone jar.
 * Nothing of this package is in a published jar.
 *
 * <p>Threading: one thread, from {@code main} to its end.
 */
@NullMarked
package io.embeddedcluster.codegen;

import org.jspecify.annotations.NullMarked;
