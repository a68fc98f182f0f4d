package io.murmur.config;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The JVM options that the operator has chosen with environment variables. They win over the options that follow
/// `murmur.node.memory`. The JVM's actual options cannot tell this, because they include the defaults of `bin/murmur`
/// and of the image.
///
/// @param initialHeap the initial heap, or null if it is not chosen. The same holds for the maximum
/// @param hasCollector whether a garbage collector is chosen
record JvmChoices(@Nullable Size initialHeap, @Nullable Size heapMax, boolean hasCollector) {

    /// A size, and the environment variable that sets it.
    record Size(long bytes, String variable) {}

    /// The variables in the order in which their options reach the JVM. The last option wins.
    private static final List<String> VARIABLES = List.of(
            "JAVA_TOOL_OPTIONS",
            "JDK_JAVA_OPTIONS",
            "MURMUR_HEAP",
            "MURMUR_HEAP_MAX",
            "MURMUR_JVM_OPTS",
            "_JAVA_OPTIONS");

    private static final String SIZE = "(\\d{1,15})([kKmMgG]?)\\b";
    private static final Pattern INITIAL_HEAP = Pattern.compile("(?:-Xms|-XX:InitialHeapSize=)" + SIZE);
    private static final Pattern HEAP_MAX = Pattern.compile("(?:-Xmx|-XX:MaxHeapSize=)" + SIZE);
    private static final Pattern COLLECTOR = Pattern.compile("-XX:\\+Use(?:Serial|Parallel|G1|Z|Shenandoah)GC");

    static JvmChoices of(Map<String, String> environment) {
        return new JvmChoices(
                lastSize(INITIAL_HEAP, environment),
                lastSize(HEAP_MAX, environment),
                VARIABLES.stream()
                        .anyMatch(variable -> COLLECTOR
                                .matcher(optionsOf(variable, environment))
                                .find()));
    }

    private static @Nullable Size lastSize(Pattern option, Map<String, String> environment) {
        Size last = null;
        for (String variable : VARIABLES) {
            Matcher matcher = option.matcher(optionsOf(variable, environment));
            while (matcher.find()) {
                String unit = matcher.group(2).toLowerCase(Locale.ROOT);
                int shift = unit.isEmpty() ? 0 : 10 * ("kmg".indexOf(unit) + 1);
                last = new Size(Long.parseLong(matcher.group(1)) << shift, variable);
            }
        }
        return last;
    }

    /// Returns the JVM options that a variable stands for.
    private static String optionsOf(String variable, Map<String, String> environment) {
        String value = environment.getOrDefault(variable, "").strip();
        return switch (variable) {
            case "MURMUR_HEAP" -> "-Xms" + value + " -Xmx" + value;
            case "MURMUR_HEAP_MAX" -> "-Xmx" + value;
            default -> value;
        };
    }
}
