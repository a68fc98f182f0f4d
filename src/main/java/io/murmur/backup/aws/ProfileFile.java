package io.murmur.backup.aws;

import io.murmur.bytes.ByteOrderMark;
import io.murmur.storage.failure.FileErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A file in the format of `~/.aws/credentials` and `~/.aws/config`. Thread-safe.
///
/// Other programs share these files, so lines that this class does not understand are ignored. Names of settings are
/// in lower case. A setting that is indented below `s3 =` is named `s3.setting`.
final class ProfileFile {

    /// The name of the section that holds the lines before the first header.
    static final String NO_SECTION = "";

    private static final Pattern HEADER = Pattern.compile("\\[([^\\]]*)].*");
    private static final Pattern SETTING = Pattern.compile("([\\w.-]+)\\s*=\\s*(.*)");
    /// Matches any value. Group 1 or 2 is the value without its quotes and its comment.
    private static final Pattern VALUE = Pattern.compile("(?:\"([^\"]*)\"|(.*?))(?:(?:^|\\s+)[#;].*)?");
    private static final Pattern AMAZON_SECRET = Pattern.compile("[A-Za-z0-9/+]{40}");

    private final Path path;
    private @Nullable Map<String, Map<String, String>> sections;
    private @Nullable String problem;

    ProfileFile(Path path) {
        this.path = path;
    }

    /// Returns the sections by name. A regular file is read anew. A pipe can be read only once, so it keeps its first
    /// content. A file that cannot be read keeps its last content, or has no sections.
    synchronized Map<String, Map<String, String>> read() {
        try {
            if (sections == null || Files.isRegularFile(path)) {
                sections = parse(decode(Files.readAllBytes(path)));
                problem = null;
            }
        } catch (IOException failure) {
            problem = (failure instanceof FileSystemException ? "" : path + ": ") + FileErrors.describe(failure);
        }
        return sections == null ? Map.of() : sections;
    }

    /// Returns why the file could not be read, or null if it was read.
    synchronized @Nullable String problem() {
        return problem;
    }

    private static String decode(byte[] bytes) {
        // Windows PowerShell writes UTF-16. Its byte order mark consists of two bytes that UTF-8 never has.
        boolean isUtf16 = bytes.length > 0 && Byte.toUnsignedInt(bytes[0]) >= 0xFE;
        return ByteOrderMark.removeAll(new String(bytes, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8));
    }

    private static Map<String, Map<String, String>> parse(String text) {
        Map<String, Map<String, String>> sections = new TreeMap<>();
        String section = NO_SECTION;
        // The last setting without a value. Lines that are indented further belong to it.
        String parent = "";
        int parentIndent = Integer.MAX_VALUE;
        for (String line : text.lines().toList()) {
            int indent = line.length() - line.stripLeading().length();
            Matcher header = HEADER.matcher(line.strip());
            Matcher setting = SETTING.matcher(line.strip());
            if (header.matches()) {
                section = header.group(1).replaceAll("[\"']", "").strip().replaceAll("\\s+", " ");
                sections.putIfAbsent(section, new TreeMap<>());
                parentIndent = Integer.MAX_VALUE;
            } else if (setting.matches()) {
                String name = setting.group(1).toLowerCase(Locale.ROOT);
                String value = valueOf(name, setting.group(2));
                boolean isNested = indent > parentIndent;
                sections.computeIfAbsent(section, _ -> new TreeMap<>())
                        .put(isNested ? parent + "." + name : name, value);
                if (!isNested) {
                    parent = name;
                    parentIndent = value.isEmpty() ? indent : Integer.MAX_VALUE;
                }
            }
        }
        return sections;
    }

    private static String valueOf(String name, String text) {
        Matcher parts = VALUE.matcher(text);
        if (name.equals("credential_process") || !parts.matches()) {
            return text;
        }
        String value = parts.group(1) == null ? parts.group(2) : parts.group(1);
        // The secret of a store other than Amazon's is any password, so quotes and `#` may be part of it.
        return name.equals(Profile.SECRET) && !AMAZON_SECRET.matcher(value).matches() ? text : value;
    }

    @Override
    public String toString() {
        String reason = problem();
        return reason == null ? path.toString() : reason;
    }
}
