package io.embeddedcluster.internal.source;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Reads the dependencies from the POMs of a project. It leaves out profiles, properties, and POMs outside of the project.
 *
 * @spec https://maven.apache.org/pom.html Maven's POM Reference
 */
final class MavenBuild {
    static final String FILE = "pom.xml";

    private static final Set<String> SCOPES = Set.of("compile", "provided", "runtime", "test");
    private static final int MOST_PARENTS = 20;

    /** By the folder of the module. */
    private final Map<Path, Element> poms = new LinkedHashMap<>();

    private final Map<String, Path> modules = new HashMap<>();

    /** Reads the POMs in the folders around this module, and the POMs of their modules. */
    MavenBuild(Path module) {
        Stream.iterate(module, Objects::nonNull, Path::getParent).forEach(this::add);
    }

    private void add(Path module) {
        if (!poms.containsKey(module)) {
            parse(module.resolve(FILE)).ifPresent(pom -> {
                poms.put(module, pom);
                text(pom, "artifactId").ifPresent(name -> modules.putIfAbsent(name, module));
                Stream.concat(below(pom, "modules/module"), below(pom, "profiles/profile/modules/module"))
                        .flatMap(name -> resolve(module, name.getTextContent().strip()).stream())
                        .forEach(this::add);
                parentFolder(module, pom).ifPresent(this::add);
            });
        }
    }

    private static Optional<Path> parentFolder(Path module, Element pom) {
        return text(pom, "parent/relativePath").flatMap(path -> resolve(module, path));
    }

    /** A POM can name a folder, or the file in it. */
    private static Optional<Path> resolve(Path module, String path) {
        try {
            Path named = module.resolve(path).normalize();
            return Optional.ofNullable(named.endsWith(FILE) ? named.getParent() : named);
        } catch (InvalidPathException ofOtherSystem) {
            return Optional.empty();
        }
    }

    /** The nearest POM decides, as in Maven. A jar with a classifier has no main classes. */
    List<Dependency> dependenciesOf(Path module) {
        List<Element> lineage = lineageOf(module);
        Map<String, String> scopes = new LinkedHashMap<>();
        ofMainJars(lineage, "dependencies/dependency")
                .forEach(dependency -> scopes.putIfAbsent(
                        nameOf(dependency),
                        text(dependency, "scope").orElseGet(() -> managedScope(lineage, nameOf(dependency)))));
        return scopes.entrySet().stream()
                .filter(each -> SCOPES.contains(each.getValue()))
                .map(each -> new Dependency(
                        each.getKey(),
                        Optional.ofNullable(modules.get(each.getKey())),
                        each.getValue().equals("test")))
                .toList();
    }

    private List<Element> lineageOf(Path module) {
        List<Element> lineage = new ArrayList<>();
        Optional<Element> next = Optional.ofNullable(poms.get(module));
        while (next.isPresent() && lineage.size() < MOST_PARENTS) {
            lineage.add(next.get());
            next = text(next.get(), "parent/artifactId").map(modules::get).map(poms::get);
        }
        return lineage;
    }

    private static String managedScope(List<Element> lineage, String name) {
        return ofMainJars(lineage, "dependencyManagement/dependencies/dependency")
                .filter(managed -> nameOf(managed).equals(name))
                .findFirst()
                .flatMap(managed -> text(managed, "scope"))
                .orElse("compile");
    }

    private static Stream<Element> ofMainJars(List<Element> lineage, String path) {
        return lineage.stream()
                .flatMap(pom -> below(pom, path))
                .filter(dependency -> text(dependency, "classifier").isEmpty()
                        && !text(dependency, "type").equals(Optional.of("test-jar")));
    }

    private static String nameOf(Element dependency) {
        return text(dependency, "artifactId").orElse("");
    }

    private static Optional<String> text(Element parent, String path) {
        return below(parent, path)
                .findFirst()
                .map(element -> element.getTextContent().strip());
    }

    private static Stream<Element> below(Element parent, String path) {
        Stream<Element> elements = Stream.of(parent);
        for (String name : path.split("/", -1)) {
            elements = elements.flatMap(MavenBuild::children)
                    .filter(child -> child.getTagName().equals(name));
        }
        return elements;
    }

    private static Stream<Element> children(Element parent) {
        NodeList nodes = parent.getChildNodes();
        return IntStream.range(0, nodes.getLength())
                .mapToObj(nodes::item)
                .filter(Element.class::isInstance)
                .map(Element.class::cast);
    }

    /** The parser must open no other file or address, and print nothing. */
    private static Optional<Element> parse(Path file) {
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setAttribute(XMLConstants.ACCESS_EXTERNAL_DTD, "");
            DocumentBuilder parser = factory.newDocumentBuilder();
            parser.setErrorHandler(new DefaultHandler());
            return Optional.of(parser.parse(file.toFile()).getDocumentElement());
        } catch (IOException | SAXException | ParserConfigurationException unreadable) {
            return Optional.empty();
        }
    }
}
