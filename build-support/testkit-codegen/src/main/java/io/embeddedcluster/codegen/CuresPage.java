package io.embeddedcluster.codegen;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.Link;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/** Turns the page of the cures into HTML, which a find can link to from any project. The other pages are missing there, so their links become text. */
public final class CuresPage {

    private static final String FRAME = """
            <!DOCTYPE html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta name="color-scheme" content="light dark">
            <title>Mistakes and their cures</title>
            <style>
            body { max-width: 52rem; margin: 0 auto; padding: 0 1rem 90vh; font: 16px/1.5 system-ui, sans-serif; }
            pre { padding: 0.75rem; overflow-x: auto; background: #8882; }
            th, td { padding-right: 1rem; text-align: left; vertical-align: top; }
            </style>
            """;

    private CuresPage() {}

    /**
     * Runs the build step.
     *
     * @param arguments the page in Markdown; the folder for the result; the path of the result in this folder
     */
    public static void main(String[] arguments) throws IOException {
        Path output = Path.of(arguments[1]);
        byte[] page = html(Files.readString(Path.of(arguments[0]))).getBytes(StandardCharsets.UTF_8);
        OutputFolder.update(output, Map.of(output.resolve(arguments[2]), page));
    }

    private static String html(String markdown) {
        List<Extension> extensions = List.of(TablesExtension.create(), HeadingAnchorExtension.create());
        return FRAME
                + HtmlRenderer.builder()
                        .extensions(extensions)
                        .attributeProviderFactory(context -> (node, tag, attributes) -> {
                            if (node instanceof Link link
                                    && !link.getDestination().matches("(#|https:).*")) {
                                attributes.remove("href");
                            }
                        })
                        .build()
                        .render(Parser.builder().extensions(extensions).build().parse(markdown));
    }
}
