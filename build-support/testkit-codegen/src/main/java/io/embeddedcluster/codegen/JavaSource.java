package io.embeddedcluster.codegen;

/** Builds a Java file. The braces in the lines determine the indentation. */
final class JavaSource {

    private final StringBuilder text = new StringBuilder();
    private int depth;

    /** Adds one line. A closing brace at its start ends a block, and an opening brace at its end starts one. */
    JavaSource line(String line) {
        if (line.startsWith("}")) {
            depth--;
        }
        if (!line.isEmpty()) {
            text.append("    ".repeat(depth)).append(line);
        }
        text.append('\n');
        if (line.endsWith("{")) {
            depth++;
        }
        return this;
    }

    JavaSource blank() {
        return line("");
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
