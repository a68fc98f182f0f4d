package io.murmur.rules.format;

import com.palantir.javaformat.java.Formatter;
import com.palantir.javaformat.java.FormatterException;
import com.palantir.javaformat.java.JavaFormatterOptions;
import com.sun.source.tree.AnyPatternTree;
import com.sun.source.tree.BindingPatternTree;
import com.sun.source.tree.DeconstructionPatternTree;
import com.sun.source.tree.PatternTree;
import com.sun.source.util.TreeScanner;
import io.murmur.rules.tree.SourceTree;
import io.murmur.rules.tree.SourceTrees;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Formats our sources: palantir style, 4 spaces, 120 columns, imports sorted, unused imports removed.
///
/// The formatter does not support the unnamed pattern `_`, only the equivalent `var _`. So `_` is replaced by
/// `var _` before formatting, and back inside record patterns afterwards. A removed import first leaves an
/// empty line, so formatting is repeated until nothing changes. The formatter breaks long `///` lines in a way
/// that does not always compile, so such lines are rejected and their author must break them.
final class SourceFormatter {

    private static final int COLUMNS_MAX = 120;
    private static final int PASSES_MAX = 4;
    private static final Pattern UNNAMED = Pattern.compile("\\b_\\b");

    static {
        // The compiler first reads this property for a class path. Parsing needs no class path. With a class path,
        // the compiler would open all jars for each file.
        System.setProperty("env.class.path", "");
    }

    private final Formatter formatter = Formatter.createFormatter(JavaFormatterOptions.builder()
            .style(JavaFormatterOptions.Style.PALANTIR)
            .build());

    /// Returns the formatted text.
    ///
    /// @throws FormatterException if the text is not Java, or a comment has a line of more than 120 columns
    String format(String text) throws FormatterException {
        refuseLongComments(text);
        String current = text;
        for (int pass = 0; pass < PASSES_MAX; pass++) {
            String next = formatOnce(current);
            if (next.equals(current)) {
                return next;
            }
            current = next;
        }
        throw new FormatterException("the layout does not settle in " + PASSES_MAX + " passes");
    }

    private static void refuseLongComments(String text) throws FormatterException {
        int number = 0;
        String previous = "";
        for (String line : text.lines().toList()) {
            number++;
            String content = line.stripLeading();
            // In all lines of a `///` comment but the first, the formatter counts the indentation twice.
            boolean continues = content.startsWith("///") && previous.startsWith("///");
            int columns = COLUMNS_MAX - (continues ? line.length() - content.length() : 0);
            if (line.length() > columns && content.startsWith("//")) {
                throw new FormatterException("line " + number + ": break this comment at " + columns + " columns");
            }
            previous = content;
        }
    }

    private String formatOnce(String text) throws FormatterException {
        String named = replaceUnnamed(text, AnyPatternTree.class, "_", "var _");
        return replaceUnnamed(formatter.formatSourceAndFixImports(named), BindingPatternTree.class, "var _", "_");
    }

    private static String replaceUnnamed(
            String text, Class<? extends PatternTree> form, String written, String replacement) {
        // Parsing takes longer than a search, and few files have such a pattern.
        if (!UNNAMED.matcher(text).find()) {
            return text;
        }
        SourceTree source = SourceTrees.of("Unformatted.java", text);
        StringBuilder replaced = new StringBuilder(text);
        for (int found : startsOfComponents(source, form).reversed()) {
            // The compiler reports the token after `_` as its start.
            int start = form == AnyPatternTree.class ? text.lastIndexOf(written, found) : found;
            if (text.startsWith(written, start)) {
                replaced.replace(start, start + written.length(), replacement);
            }
        }
        return replaced.toString();
    }

    /// Returns the start offsets of all record pattern components of the given form, in source order.
    private static List<Integer> startsOfComponents(SourceTree source, Class<? extends PatternTree> form) {
        List<Integer> starts = new ArrayList<>();
        new TreeScanner<@Nullable Void, List<Integer>>() {
            @Override
            public @Nullable Void visitDeconstructionPattern(DeconstructionPatternTree node, List<Integer> sink) {
                for (PatternTree nested : node.getNestedPatterns()) {
                    if (form.isInstance(nested)) {
                        sink.add(source.startOf(nested));
                    }
                }
                return super.visitDeconstructionPattern(node, sink);
            }
        }.scan(source.unit(), starts);
        return starts.stream().sorted().toList();
    }
}
