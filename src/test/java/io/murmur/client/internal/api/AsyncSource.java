package io.murmur.client.internal.api;

import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Generates an interface with futures from the source of a blocking one.
///
/// The method `T name(...) { return convert(call(words)); }` becomes `CompletableFuture<T> name(...) { return
/// call(words).thenApply(reply -> convert(reply)); }`. Comments are copied. The result is not formatted.
final class AsyncSource {

    private static final String PACKAGE = "package io.murmur.client.commands";
    private static final Pattern INTERFACE_NAME = Pattern.compile("\\b(?:[A-Z]\\w+Commands|CommandSender)\\b");
    private static final Pattern METHOD = Pattern.compile("(?<head>(?: {4}(?:///|@).*\\n)+) {4}default (?<type>[^(]+?)"
            + "\\s(?<signature>\\w+\\([^)]*\\)) \\{\\s+(?:return )?(?<body>[^;]+);\\n {4}}\\n");
    private static final Pattern CALL = Pattern.compile("\\bcall\\(");
    private static final Map<String, String> BOXES =
            Map.of("void", "Void", "boolean", "Boolean", "long", "Long", "double", "Double");

    private AsyncSource() {}

    static String of(String fileName, String blocking) {
        String renamed = INTERFACE_NAME
                .matcher(blocking)
                .replaceAll("Async$0")
                .replace("    Reply call(", "    CompletableFuture<Reply> call(")
                .replace(PACKAGE + ";\n", PACKAGE + ".async;\n\nimport java.util.concurrent.CompletableFuture;");
        return "// Generated from ../" + fileName + " by AsyncSourcesTest. Do not edit.\n"
                + METHOD.matcher(renamed).replaceAll(method -> Matcher.quoteReplacement(methodOf(method)));
    }

    private static String methodOf(MatchResult method) {
        String type = method.group("type");
        if (type.startsWith("Iterable<")) {
            return "";
        }
        String body = method.group("body");
        String call = callIn(body);
        String conversion = type.equals("void")
                ? ".thenAccept(reply -> {})"
                : body.equals(call) ? "" : ".thenApply(reply -> " + body.replace(call, "reply") + ")";
        return method.group("head") + "    default CompletableFuture<" + BOXES.getOrDefault(type, type) + "> "
                + method.group("signature") + " {\n        return " + call + conversion + ";\n    }\n";
    }

    /// Returns the invocation of `call` in a statement, up to its closing parenthesis.
    private static String callIn(String body) {
        Matcher call = CALL.matcher(body);
        if (!call.find()) {
            throw new IllegalArgumentException("this method does not use call(): " + body);
        }
        int end = call.end();
        for (int depth = 1; depth > 0; end++) {
            depth += body.charAt(end) == '(' ? 1 : body.charAt(end) == ')' ? -1 : 0;
        }
        return body.substring(call.start(), end);
    }
}
