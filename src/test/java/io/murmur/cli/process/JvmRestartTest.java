package io.murmur.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Tests the options of the new JVM. `MemoryIT` tests the restart itself.
final class JvmRestartTest {

    private static final List<String> WANTED = List.of("-Xms1024m", "-Xmx1024m");

    @Test
    void replacesTheHeapOnce() {
        List<String> options =
                JvmRestart.commandLineOptions(List.of("-Xms192m", "-Xmx768m", "-Da=b"), Map.of(), WANTED);
        assertEquals(List.of("-Da=b", "-Xms1024m", "-Xmx1024m"), options);
        assertEquals(List.of(), JvmRestart.commandLineOptions(options, Map.of(), WANTED));
    }

    @Test
    void doesNotRepeatOptionsOfTheEnvironment() {
        assertEquals(
                List.of("-Dc=d", "-Xms1024m", "-Xmx1024m"),
                JvmRestart.commandLineOptions(
                        List.of("-javaagent:/a b/c.jar", "-Xms1024m", "-Xmx1024m", "-Dc=d", "-Xmx768m"),
                        Map.of(
                                "JAVA_TOOL_OPTIONS", "\"-javaagent:/a b/c.jar\"",
                                "JDK_JAVA_OPTIONS", " -Xms1024m  -Xmx1024m"),
                        WANTED));
    }
}
