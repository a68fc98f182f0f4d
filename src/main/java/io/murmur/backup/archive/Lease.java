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

/// A file in the target that shows other processes that a backup or a prune is running. It keeps a prune from
/// deleting chunks that a running backup needs. A background thread renews the lease until it is closed.
///
/// A backup and a prune each write their own lease first, and then look for leases of the other kind. So if both
/// start at the same time, at least one of them sees the other. The age of a lease is measured only with the store's
/// clock.
///
/// SIGINT and SIGTERM release the lease while other threads are still running. Every change that requires the lease
/// must therefore go through [#whileHeld].
final class Lease implements AutoCloseable {

    static final String BACKUP_PREFIX = "running/backup-";
    static final String PRUNE_PREFIX = "running/prune-";

    /// The time after which a lease that was not renewed expires. Its process is then assumed to be dead.
    static final Duration LIFETIME = Duration.ofMinutes(5);

    static final String DIRECTORY = "running/";
    private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(30);

    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(10);

    /// An action that sends requests to the store.
    interface StoreAction {
        void run() throws IOException;
    }

    private final Store store;
    private final String fileName;
    private final Thread renewer;
    private final Thread shutdownHook = new Thread(this::releaseWithTimeout, "backup-lease-release");
    /// Actions hold the read lock, and the release takes the write lock. The lock also guards [#isReleased].
    private final ReadWriteLock releaseLock = new ReentrantReadWriteLock();
    private boolean isReleased;
    private volatile Instant renewedAt = Instant.now();

    /// Acquires a lease.
    ///
    /// @param kind [#BACKUP_PREFIX] or [#PRUNE_PREFIX]
    Lease(Store store, String kind) throws IOException {
        this.store = store;
        this.fileName = kind + UUID.randomUUID() + LeaseHolder.currentProcessSuffix();
        this.renewer = Thread.ofVirtual().name("backup-lease").unstarted(this::renewUntilClosed);
        Runtime.getRuntime().addShutdownHook(shutdownHook);
        try {
            writeFile();
        } catch (IOException failure) {
            removeShutdownHook();
            throw failure;
        }
        renewer.start();
    }

    /// Runs `action`, and delays any release of the lease until they have completed. Fails if the lease is
    /// already released.
    void whileHeld(StoreAction action) throws IOException {
        releaseLock.readLock().lock();
        try {
            if (isReleased) {
                throw new InterruptedIOException("the command was interrupted; run it again");
            }
            action.run();
        } finally {
            releaseLock.readLock().unlock();
        }
    }

    /// Creates or renews the lease file. The file is empty, so that a prune also works on a full disk.
    private void writeFile() throws IOException {
        whileHeld(() -> store.write(fileName, new byte[0]));
    }

    private void renewUntilClosed() {
        try {
            while (true) {
                Pause.millis(RENEWAL_INTERVAL.toMillis());
                renew();
            }
        } catch (InterruptedException closed) {
            // The lease was released, so renewal stops.
        }
    }

    private void renew() {
        Instant startedAt = Instant.now();
        try {
            writeFile();
            // A late renewal does not count, because a prune may have run in the gap.
            if (wasRenewedInTime()) {
                renewedAt = startedAt;
            }
        } catch (IOException failure) {
            // The next renewal may succeed. If all renewals fail, `wasRenewedInTime` starts to return false.
        }
    }

    /// Returns whether the lease was always renewed in time, so that no other process can have considered it
    /// expired. The check includes a margin for a slow request.
    boolean wasRenewedInTime() {
        return Instant.now().isBefore(renewedAt.plus(LIFETIME.dividedBy(2)));
    }

    /// Returns whether any process holds an unexpired lease of the given kind.
    boolean isAnyHeld(String kind) throws IOException {
        return listLeases(false).stream().anyMatch(other -> other.startsWith(kind));
    }

    void deleteExpired() throws IOException {
        for (String expired : listLeases(true)) {
            store.delete(expired);
        }
    }

    /// Returns the names of either the expired or the unexpired leases. The modification time of this process's own
    /// lease serves as the store's current time.
    private List<String> listLeases(boolean expired) throws IOException {
        List<Store.FileInfo> leaseFiles = new ArrayList<>();
        whileHeld(() -> store.list(DIRECTORY, leaseFiles::add));
        Instant expiryCutoff = leaseFiles.stream()
                .filter(file -> file.name().equals(fileName))
                .findAny()
                .orElseThrow(() ->
                        new IOException(store.locate(fileName) + " was just written, but the target does not list it"))
                .modified()
                .minus(LIFETIME);
        return leaseFiles.stream()
                // A lease has expired if it is too old, or if its process is known to have exited.
                .filter(file ->
                        (file.modified().isBefore(expiryCutoff) || LeaseHolder.hasExited(file.name())) == expired)
                .map(Store.FileInfo::name)
                .toList();
    }

    @Override
    public void close() {
        release();
        removeShutdownHook();
    }

    private void removeShutdownHook() {
        try {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        } catch (IllegalStateException shuttingDown) {
            // The JVM is shutting down, and the hook is already running.
        }
    }

    /// Releases the lease with a timeout, so that an unresponsive store cannot keep the process from exiting.
    private void releaseWithTimeout() {
        try {
            Thread.startVirtualThread(this::release).join(RELEASE_TIMEOUT);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void release() {
        releaseLock.writeLock().lock();
        try {
            if (!isReleased) {
                isReleased = true;
                renewer.interrupt();
                store.delete(fileName);
            }
        } catch (IOException failure) {
            // The lease will expire even though its file remains.
        } finally {
            releaseLock.writeLock().unlock();
        }
    }
}
