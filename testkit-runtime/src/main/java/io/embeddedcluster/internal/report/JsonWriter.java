package io.embeddedcluster.internal.report;

import io.embeddedcluster.internal.text.Secrets;
import java.io.IOException;
import java.io.Writer;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Writes a {@link Run} as JSON, without secrets. Gson cannot do this, because the class path of a test may lack it. */
final class JsonWriter {

    /** Longer texts are cut. The limit leaves room for the message of a failed check. */
    private static final int MAX_TEXT_CHARS = 20_000;

    private final Writer out;
    private final Map<Class<?>, RecordComponent[]> components = new HashMap<>();

    JsonWriter(Writer out) {
        this.out = out;
    }

    /** Writes a record as an object with the names of its components. */
    void write(Object value) throws IOException {
        if (value instanceof Record object) {
            object(object);
        } else if (value instanceof List<?> list) {
            array(list);
        } else if (value instanceof Number || value instanceof Boolean) {
            out.write(value.toString());
        } else {
            text(cut(Secrets.hide(value.toString()), MAX_TEXT_CHARS));
        }
    }

    private void array(List<?> values) throws IOException {
        out.write('[');
        String separator = "";
        for (Object value : values) {
            out.write(separator);
            write(value);
            separator = ",";
        }
        out.write(']');
    }

    private void object(Record object) throws IOException {
        char separator = '{';
        for (RecordComponent component : components.computeIfAbsent(object.getClass(), Class::getRecordComponents)) {
            out.write(separator);
            text(component.getName());
            out.write(':');
            try {
                write(component.getAccessor().invoke(object));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(component + " cannot be read", e);
            }
            separator = ',';
        }
        out.write('}');
    }

    private void text(String text) throws IOException {
        out.write('"');
        int written = 0;
        for (int index = 0; index < text.length(); index++) {
            char next = text.charAt(index);
            if (next < ' ' || next == '"' || next == '\\') {
                out.write(text, written, index - written);
                out.write(String.format(Locale.ROOT, "\\u%04x", (int) next));
                written = index + 1;
            }
        }
        out.write(text, written, text.length() - written);
        out.write('"');
    }

    static String cut(String text, int maxChars) {
        return text.length() <= maxChars ? text : text.substring(0, maxChars) + "…";
    }
}
