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
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks on a real node that [Samples] detects each kind of wrong restore, and a [Client] each wrong field.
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

    @Test
    void clientFindsPartialIncrementsAndWrongExpiryTimes(@TempDir Path folder) throws Exception {
        Ledgers ledgers = new Ledgers();
        Ledger ledger = ledgers.of(Kind.ACTIVE);
        try (OperatedNodes node = Targets.start(folder, "murmur.namespaces.active.conditions = best-effort");
                Caller caller = new Caller(Ports.loopback(node.plainPort(1)), 60_000);
                Client client =
                        new Client(new Caller(Ports.loopback(node.plainPort(1)), 60_000), 0, Kind.ACTIVE, ledgers)) {
            // On a busy machine, a command can exceed its time limit, and then has no effect.
            while (ledger.acknowledged() < 40) {
                client.increment();
                assertEquals(Map.of(), ledgers.errors());
            }
            ledger.pagesChangedAfter(0).forEach(page -> assertEquals("", client.read(page)));
            assertEquals(List.of(), ledger.violations());

            assertTrue(caller.connect());
            caller.call("HPEXPIREAT", "active:page-0", "4000000000000", "FIELDS", "1", "0");
            caller.call("HSET", "active:page-0", "8", "0.1");
            client.read(0);
            String violations = ledger.violations().toString();
            assertTrue(violations.contains("write 0 of page 0 has the expiry time 4000000000000"), violations);
            assertTrue(violations.contains("write 8 of page 0 took effect in part"), violations);
        }
    }
}
