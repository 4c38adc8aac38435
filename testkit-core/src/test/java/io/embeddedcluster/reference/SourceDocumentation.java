package io.embeddedcluster.reference;

import static java.util.stream.Collectors.joining;

import com.sun.source.doctree.DocCommentTree;
import com.sun.source.doctree.DocTree;
import com.sun.source.doctree.LinkTree;
import com.sun.source.doctree.LiteralTree;
import com.sun.source.doctree.ReturnTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Converts the Javadoc of one type to Markdown. The JDK's compiler parses the source. */
final class SourceDocumentation {

    private static final List<Path> SOURCES =
            List.of(Path.of("src/main/java"), Path.of("../testkit-runtime/src/main/java"));

    private final DocTrees docs;
    private final CompilationUnitTree unit;
    private final ClassTree type;

    private SourceDocumentation(DocTrees docs, CompilationUnitTree unit) {
        this.docs = docs;
        this.unit = unit;
        this.type = (ClassTree) unit.getTypeDecls().get(0);
    }

    static SourceDocumentation of(Class<?> type) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            Path source = SOURCES.stream()
                    .map(folder -> folder.resolve(type.getName().replace('.', '/') + ".java"))
                    .filter(Files::exists)
                    .findFirst()
                    .orElseThrow();
            JavacTask task = (JavacTask)
                    compiler.getTask(null, files, null, List.of("-proc:none"), null, files.getJavaFileObjects(source));
            CompilationUnitTree unit = task.parse().iterator().next();
            return new SourceDocumentation(DocTrees.instance(task), unit);
        }
    }

    /** {@return the whole comment of the type in one line, not converted} */
    String text() {
        return inOneLine(
                comment(type).getFullBody().stream().map(DocTree::toString).collect(joining()));
    }

    /** {@return the first sentence of the type's comment} */
    String summary() {
        return summary(type).orElseThrow();
    }

    /** {@return the first sentence for each method, constant and nested type that the Javadoc shows, by name} */
    Map<String, String> members() {
        Map<String, String> members = new LinkedHashMap<>();
        for (Tree member : type.getMembers()) {
            summary(member)
                    .ifPresent(sentence -> members.merge(name(member), sentence, (one, other) -> one + " " + other));
        }
        return members;
    }

    /** {@return the whole comment of each member that has a comment, without its tags, by name} */
    Map<String, String> membersInFull() {
        Map<String, String> members = new LinkedHashMap<>();
        for (Tree member : type.getMembers()) {
            DocCommentTree comment = comment(member);
            if (comment != null) {
                members.put(name(member), markdown(comment.getFullBody()));
            }
        }
        return members;
    }

    private static String name(Tree member) {
        if (member instanceof MethodTree method) {
            return method.getParameters().stream()
                    .map(parameter -> parameter.getName().toString())
                    .collect(joining(", ", method.getName() + "(", ")"));
        }
        return member instanceof ClassTree nested
                ? nested.getSimpleName().toString()
                : ((VariableTree) member).getName().toString();
    }

    private Optional<String> summary(Tree tree) {
        return Optional.ofNullable(comment(tree))
                .filter(comment ->
                        comment.getBlockTags().stream().noneMatch(tag -> tag.getKind() == DocTree.Kind.HIDDEN))
                .map(comment -> markdown(comment.getFirstSentence()));
    }

    private DocCommentTree comment(Tree tree) {
        return docs.getDocCommentTree(TreePath.getPath(unit, tree));
    }

    static String markdown(List<? extends DocTree> trees) {
        return inOneLine(trees.stream().map(SourceDocumentation::markdown).collect(joining()));
    }

    private static String markdown(DocTree tree) {
        if (tree instanceof LiteralTree code) {
            return "`" + code.getBody().getBody().strip() + "`";
        }
        if (tree instanceof LinkTree link) {
            return "`"
                    + link.getReference().getSignature().replaceFirst("^#", "").replace('#', '.') + "`";
        }
        if (tree instanceof ReturnTree result) {
            return sentence(markdown(result.getDescription()));
        }
        return tree.toString();
    }

    /** {@return the text with a capital letter at the start and a full stop at the end} */
    static String sentence(String words) {
        return Character.toUpperCase(words.charAt(0)) + words.substring(1) + ".";
    }

    private static String inOneLine(String text) {
        return text.strip().replaceAll("\\s+", " ");
    }
}
