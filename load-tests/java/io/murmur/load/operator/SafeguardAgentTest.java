package io.murmur.load.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import org.junit.jupiter.api.Test;

/// The agent finds a private field by its name, which the compiler cannot check.
final class SafeguardAgentTest {

    @Test
    void disablesASafeguard() throws ReflectiveOperationException {
        Safeguards safeguards = Safeguards.without();

        SafeguardAgent.disable(safeguards, Safeguard.CONFIRM_START);

        assertEquals("all safeguards but [CONFIRM_START]", safeguards.toString());
    }
}
