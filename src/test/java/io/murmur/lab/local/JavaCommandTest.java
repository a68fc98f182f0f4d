package io.murmur.lab.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

final class JavaCommandTest {

    private static final String ONLY_C1 = "-XX:TieredStopAtLevel=1";
    private static final String MARKER = "-Dmurmur.short-command=true";

    @Test
    void nodesInheritNeitherAgentsNorCompilerOfShortCommand() {
        assertEquals(
                List.of("-Xms1g", "-Xmx1g"),
                JavaCommand.inheritedFlags(List.of("-Xms1g", ONLY_C1, MARKER, "-Xmx1g", "-javaagent:a.jar")));
    }

    @Test
    void nodesInheritCompilerThatUserHasChosen() {
        assertEquals(List.of(ONLY_C1), JavaCommand.inheritedFlags(List.of(ONLY_C1)));
        assertEquals(List.of(ONLY_C1), JavaCommand.inheritedFlags(List.of(ONLY_C1, MARKER, ONLY_C1)));
    }
}
