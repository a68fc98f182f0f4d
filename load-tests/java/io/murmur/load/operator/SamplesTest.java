package io.murmur.load.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.backup.load.Targets;
import io.murmur.load.target.Caller;
import io.murmur.load.target.Ports;
import io.murmur.node.OperatedNodes;
import io.murmur.testing.Full;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks on a real node that [Samples] detects each kind of wrong restore.
@Full
final class SamplesTest {

    @Test
    void findsWrongFieldsExpiryTimesAndFences(@TempDir Path folder) throws Exception {
        Samples samples = new Samples(List.of(Kind.TOGETHER), 7, 1);
        try (OperatedNodes node = Targets.start(folder);
                Caller caller = new Caller(Ports.loopback(node.plainPort(1)), 60_000)) {
            assertTrue(caller.connect());
            samples.write(caller);
            assertEquals(List.of(), samples.faults(caller));

            caller.call("HDEL", "together:sample-7-0", "f9");
            caller.call("HSET", "together:sample-7-1", "f9", "other");
            caller.call("PERSIST", "together:sample-7-2");
            caller.call("HPERSIST", "together:sample-7-3", "FIELDS", "1", "f1");
            caller.call("EXPIRE", "together:sample-7-5", "100000");
            caller.call("KV.FENCE", "9999", "EXISTS", "together:sample-7-6");
            caller.call("KV.UNFENCE", "together:sample-7-60");
            assertEquals(
                    List.of(
                            "the fields of together:sample-7-0",
                            "the fields of together:sample-7-1",
                            "the expiry time of together:sample-7-2",
                            "the expiry times of the fields of together:sample-7-3",
                            "the expiry time of together:sample-7-5",
                            "the fence of together:sample-7-6",
                            "the fence of together:sample-7-60"),
                    samples.faults(caller));
        }
    }
}
