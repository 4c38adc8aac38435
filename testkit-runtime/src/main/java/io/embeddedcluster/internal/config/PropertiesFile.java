package io.embeddedcluster.internal.config;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a properties file of a user. The file can be in UTF-8, in UTF-16 or in Latin-1, and can begin with a byte order mark. Spaces after a
 * value do not count.
 */
public final class PropertiesFile {

    /** A value such as {@code C:\temp}, which the format would turn into {@code C:}, a tab and {@code emp}. The group is the key. */
    private static final Pattern WINDOWS_PATH =
            Pattern.compile("\\s*([^=:\\s]+)[=:\\s]+\"?[A-Za-z]\\\\?:\\\\[^\\\\].*");

    /** An odd number of backslashes and the letter u, without four hexadecimal digits after them. */
    private static final Pattern BROKEN_ESCAPE = Pattern.compile("(?<!\\\\)(\\\\\\\\)*\\\\u(?!\\p{XDigit}{4})");

    private static final Pattern COMMENT = Pattern.compile("\\s*[#!].*", Pattern.DOTALL);

    private PropertiesFile() {}

    // Reference settings#settings: The testkit reads properties files in UTF-8, in Latin-1, or in UTF-16 with a byte
    // order mark. If `junit-platform.properties` begins with a byte order mark, JUnit itself misses the first line of
    // the file, and the testkit warns you of this.
    /**
     * Returns the values by their keys.
     *
     * @param name of the file, for messages
     * @param isUsed whether the testkit uses the value of a key; other programs may read the other values in their own way
     * @throws IllegalArgumentException if a backslash would spoil a value; the message names the file and the line
     */
    public static Map<String, String> parse(String name, byte[] content, Predicate<String> isUsed) {
        try {
            Map<String, String> values = parse(name, decode(content, StandardCharsets.UTF_8), isUsed);
            boolean isUtf8 = values.toString().indexOf(SavedText.UNREADABLE) < 0;
            return isUtf8 ? values : parse(name, decode(content, StandardCharsets.ISO_8859_1), isUsed);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String decode(byte[] content, Charset withoutMark) throws IOException {
        StringWriter text = new StringWriter();
        SavedText.reader(new ByteArrayInputStream(content), withoutMark).transferTo(text);
        return text.toString();
    }

    private static Map<String, String> parse(String name, String text, Predicate<String> isUsed) throws IOException {
        List<String> lines = text.lines().toList();
        for (int index = 0; index < lines.size(); index++) {
            if (hasStrayBackslash(lines.get(index), isUsed)) {
                // The message leaves out the value, which can be a password.
                throw new IllegalArgumentException(name + ", line " + (index + 1)
                        + ": a single backslash begins an escape in a properties file"
                        + " (expected: a path such as C:/users/ann or C:\\\\users\\\\ann)");
            }
        }
        Properties properties = new Properties();
        properties.load(new StringReader(text));
        Map<String, String> values = new TreeMap<>();
        properties
                .stringPropertyNames()
                .forEach(key -> values.put(key, properties.getProperty(key).strip()));
        return values;
    }

    // Reference settings#settings: In a properties file, write a Windows path as `C:/kafka`. The testkit refuses
    // `C:\kafka`.
    private static boolean hasStrayBackslash(String line, Predicate<String> isUsed) {
        Matcher path = WINDOWS_PATH.matcher(line);
        return !COMMENT.matcher(line).matches()
                && (BROKEN_ESCAPE.matcher(line).find() || (path.matches() && isUsed.test(path.group(1))));
    }
}
