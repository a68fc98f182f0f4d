package io.murmur.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class MetersTest {

    @Test
    void callEndsIfTheRegistryRejectsItsTimer() throws Exception {
        var registry = new SimpleMeterRegistry();
        try (ScriptedNode node = new ScriptedNode(_ -> null);
                MurmurClient db = MurmurClient.connect(ClientSettings.builder()
                        .url("murmur://" + node.address() + ScriptedNode.LONG_TIMEOUTS)
                        .meterRegistry(registry)
                        .build())) {
            registry.config().onMeterAdded(_ -> {
                throw new IllegalStateException("too many meters");
            });

            assertEquals("OK", db.async().get("key").get(1, TimeUnit.MINUTES));
        }
    }
}
