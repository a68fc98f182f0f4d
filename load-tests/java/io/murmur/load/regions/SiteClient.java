package io.murmur.load.regions;

import io.murmur.lab.Testbed;
import io.murmur.lab.probe.Client;
import io.murmur.lab.probe.Item;
import io.murmur.lab.probe.Recorded;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// One client of the failover drill. It stays with the node of its site, and retries each command until it succeeds.
///
/// It cycles through its own keys, one in each partition, and reads each key before it overwrites it. So every
/// acknowledged write is checked by a later read. Not thread-safe.
final class SiteClient {

    private static final int KEYS = 16;
    private static final long SPACING_NANOS = TimeUnit.MILLISECONDS.toNanos(25);
    private static final long RETRY_MILLIS = 10;
    private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(5);

    /// The time from the first attempt of a command until its success.
    record Wait(long startNanos, long endNanos) {}

    private final Testbed testbed;
    private final GroupKind kind;
    private final int site;
    private final List<Item> items;
    private final List<Recorded> attempts = new ArrayList<>();
    private final List<Wait> waits = new ArrayList<>();

    /// @param number a number that no other client of this kind has
    SiteClient(Testbed testbed, GroupKind kind, int site, int number) {
        this.testbed = testbed;
        this.kind = kind;
        this.site = site;
        // Each client starts in another partition.
        this.items = IntStream.range(0, KEYS)
                .mapToObj(index -> kind.item(testbed, number * KEYS + (number + index) % KEYS))
                .toList();
    }

    void run(BooleanSupplier isStopped) throws IOException, InterruptedException {
        try (Client client = testbed.client(site)) {
            for (int turn = 0; !isStopped.getAsBoolean(); turn++) {
                Item item = items.get(turn / 2 % KEYS);
                Wait wait =
                        retry(turn % 2 == 0 ? () -> client.read(item) : () -> client.write(item, testbed.nextValue()));
                waits.add(wait);
                Pause.until(wait.startNanos() + SPACING_NANOS);
            }
        }
    }

    /// Reads every key through every site.
    void readBack() throws IOException, InterruptedException {
        for (int reader = 0; reader < testbed.network().size(); reader++) {
            try (Client client = testbed.client(reader)) {
                for (Item item : items) {
                    var _ = retry(() -> client.read(item));
                }
            }
        }
    }

    private Wait retry(Supplier<Recorded> command) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        attempts.add(command.get());
        while (!attempts.getLast().isAcknowledged()) {
            if (System.nanoTime() - startNanos > TIMEOUT_NANOS) {
                throw new IOException("a command has failed for five minutes: "
                        + attempts.getLast().error());
            }
            Pause.millis(RETRY_MILLIS);
            attempts.add(command.get());
        }
        return new Wait(startNanos, attempts.getLast().endNanos());
    }

    GroupKind kind() {
        return kind;
    }

    int site() {
        return site;
    }

    List<Recorded> attempts() {
        return attempts;
    }

    List<Wait> waits() {
        return waits;
    }
}
