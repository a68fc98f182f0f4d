package io.murmur.storage.tables;

import io.murmur.machine.Safeguards;
import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.Committer;
import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.Keys;
import io.murmur.storage.rocks.StorageSettings;
import io.murmur.storage.rocks.WriteOperations;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/// [Tables] on a real database, which a test can crash and recover. Writes get chain numbers as from the committer.
public final class OpenTables implements AutoCloseable {
    private final Path directory;
    private final StorageSettings settings;
    private final Safeguards safeguards;
    private volatile boolean hasSpace = true;
    private Database database;
    private Tables tables;
    private long chain;

    public OpenTables(Path directory, StorageSettings settings, Safeguards safeguards) throws IOException {
        this.directory = directory;
        this.settings = settings;
        this.safeguards = safeguards;
        this.database = recover();
        this.tables = newTables();
    }

    private Database recover() throws IOException {
        Database opened = Database.open(directory, settings);
        try (Replay replay = Replay.of(opened, false, safeguards)) {
            if (replay.hole() != null) {
                throw new StorageFailure(String.valueOf(replay.hole()));
            }
            replay.finish(settings);
            chain = replay.chain();
            return opened;
        } catch (IOException failure) {
            opened.close();
            throw failure;
        }
    }

    private Tables newTables() {
        Tables created =
                new Tables(database, settings, new Tables.Disk(_ -> hasSpace, _ -> hasSpace), _ -> {}, safeguards);
        created.allowLog();
        return created;
    }

    /// Forgets all that is only in memory, and recovers.
    void crash() throws IOException {
        tables.close();
        database = recover();
        tables = newTables();
    }

    public void write(Consumer<WriteOperations> change) throws IOException {
        WriteOperations operations = new WriteOperations(64);
        change.accept(operations);
        operations.put(Family.META, Keys.chain(), Committer.chainRow(chain + 1, chain));
        tables.write(operations.toBatch(), false);
        chain++;
    }

    void setSpace(boolean isFree) {
        hasSpace = isFree;
    }

    public Database database() {
        return database;
    }

    public Tables tables() {
        return tables;
    }

    WriteBackCache cache() {
        return tables.cache();
    }

    @Override
    public void close() throws IOException {
        tables.close();
    }
}
