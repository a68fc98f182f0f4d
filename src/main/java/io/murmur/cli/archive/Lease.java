package io.murmur.cli.archive;

import io.murmur.cli.archive.store.Store;
import io.murmur.cli.process.Pause;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/// A file that tells other processes that a backup or a prune is running. It is renewed until it is closed.
///
/// A backup and a prune each write their own lease first, and then look for the other kind. So at least one of them
/// sees the other. The age of a lease is judged by the clock of the store alone.
final class Lease implements AutoCloseable {

    static final String BACKUP = "running/backup-";
    static final String PRUNE = "running/prune-";

    /// A lease that was not renewed for this long belongs to a process that has died.
    static final Duration LIFETIME = Duration.ofMinutes(5);

    private static final String DIRECTORY = "running/";
    private static final Duration RENEWAL = Duration.ofSeconds(30);

    private final Store store;
    private final String name;
    private final Thread renewer;
    private volatile Instant renewed = Instant.now();

    /// @param kind [#BACKUP] or [#PRUNE]
    Lease(Store store, String kind) throws IOException {
        this.store = store;
        this.name = kind + UUID.randomUUID();
        write();
        this.renewer = Thread.ofVirtual().name("backup-lease").start(this::renewUntilClosed);
    }

    /// The file is empty, so that a full disk can still be pruned.
    private void write() throws IOException {
        store.write(name, new byte[0]);
    }

    private void renewUntilClosed() {
        try {
            while (true) {
                Pause.millis(RENEWAL.toMillis());
                renew();
            }
        } catch (InterruptedException closed) {
            // The lease ends.
        }
    }

    private void renew() {
        Instant began = Instant.now();
        try {
            write();
            if (isUnbroken()) {
                renewed = began;
            }
        } catch (IOException failure) {
            // The next renewal may succeed. If none does, the lease is no longer unbroken.
        }
    }

    /// Whether no other process can have taken this lease for expired, with a margin for a slow request.
    boolean isUnbroken() {
        return Instant.now().isBefore(renewed.plus(LIFETIME.dividedBy(2)));
    }

    /// Whether a process holds a lease of this kind.
    boolean sees(String kind) throws IOException {
        return leases(false).stream().anyMatch(other -> other.startsWith(kind));
    }

    void deleteExpired() throws IOException {
        for (String expired : leases(true)) {
            store.delete(expired);
        }
    }

    private List<String> leases(boolean expired) throws IOException {
        List<Store.Listed> all = new ArrayList<>();
        store.list(DIRECTORY, all::add);
        Instant oldest = all.stream()
                .filter(file -> file.name().equals(name))
                .findAny()
                .orElseThrow(() ->
                        new IOException(store.locate(name) + " was just written, but the target does not list it"))
                .modified()
                .minus(LIFETIME);
        return all.stream()
                .filter(file -> file.modified().isBefore(oldest) == expired)
                .map(Store.Listed::name)
                .toList();
    }

    @Override
    public void close() {
        renewer.interrupt();
        try {
            store.delete(name);
        } catch (IOException failure) {
            // The lease expires by itself.
        }
    }
}
