package io.murmur.backup.archive;

import io.murmur.backup.archive.store.Store;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/// A file that tells other processes that a backup or a prune is running. It is renewed until it is closed.
///
/// A backup and a prune each write their own lease first, and then look for the other kind. So at least one of them
/// sees the other. The age of a lease is judged by the clock of the store alone.
///
/// SIGINT and SIGTERM close the lease while the other threads still run. So each change that needs the lease goes
/// through [#whileHeld].
final class Lease implements AutoCloseable {

    static final String BACKUP = "running/backup-";
    static final String PRUNE = "running/prune-";

    /// A lease that was not renewed for this long belongs to a process that has died.
    static final Duration LIFETIME = Duration.ofMinutes(5);

    private static final String DIRECTORY = "running/";
    private static final Duration RENEWAL = Duration.ofSeconds(30);

    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(10);

    /// Requests to the store.
    interface Requests {
        void run() throws IOException;
    }

    private final Store store;
    private final String name;
    private final Thread renewer;
    private final Thread shutdownHook = new Thread(this::releaseInTime, "backup-lease-release");
    private final ReadWriteLock use = new ReentrantReadWriteLock();
    private boolean isReleased;
    private volatile Instant renewed = Instant.now();

    /// @param kind [#BACKUP] or [#PRUNE]
    Lease(Store store, String kind) throws IOException {
        this.store = store;
        this.name = kind + UUID.randomUUID() + LeaseHolder.own();
        this.renewer = Thread.ofVirtual().name("backup-lease").unstarted(this::renewUntilClosed);
        Runtime.getRuntime().addShutdownHook(shutdownHook);
        try {
            write();
        } catch (IOException failure) {
            removeHook();
            throw failure;
        }
        renewer.start();
    }

    /// Runs requests that must end before the lease does.
    void whileHeld(Requests requests) throws IOException {
        use.readLock().lock();
        try {
            if (isReleased) {
                throw new InterruptedIOException("the command was interrupted; run it again");
            }
            requests.run();
        } finally {
            use.readLock().unlock();
        }
    }

    /// The file is empty, so that a full disk can still be pruned.
    private void write() throws IOException {
        whileHeld(() -> store.write(name, new byte[0]));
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
        whileHeld(() -> store.list(DIRECTORY, all::add));
        Instant oldest = all.stream()
                .filter(file -> file.name().equals(name))
                .findAny()
                .orElseThrow(() ->
                        new IOException(store.locate(name) + " was just written, but the target does not list it"))
                .modified()
                .minus(LIFETIME);
        return all.stream()
                .filter(file -> (file.modified().isBefore(oldest) || LeaseHolder.hasEnded(file.name())) == expired)
                .map(Store.Listed::name)
                .toList();
    }

    @Override
    public void close() {
        release();
        removeHook();
    }

    private void removeHook() {
        try {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        } catch (IllegalStateException shuttingDown) {
            // The hook is running.
        }
    }

    /// A store that hangs must not keep the process from ending.
    private void releaseInTime() {
        try {
            Thread.startVirtualThread(this::release).join(RELEASE_TIMEOUT);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void release() {
        use.writeLock().lock();
        try {
            if (!isReleased) {
                isReleased = true;
                renewer.interrupt();
                store.delete(name);
            }
        } catch (IOException failure) {
            // The lease expires by itself.
        } finally {
            use.writeLock().unlock();
        }
    }
}
