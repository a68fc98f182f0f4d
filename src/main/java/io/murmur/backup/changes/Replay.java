package io.murmur.backup.changes;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.DamagedFile;
import io.murmur.backup.archive.EntryPosition;
import io.murmur.backup.archive.FeedPosition;
import io.murmur.backup.archive.KeyReader;
import io.murmur.backup.archive.Route;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.engine.lock.LockCommands;
import io.murmur.engine.stream.FeedEntry;
import io.murmur.resp.Request;
import io.murmur.tool.CommandFailed;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Applies the changes of several [Route]s to the keys of their backups. It reads each route twice, and so needs no
/// copy of the changes: first to learn which keys they use, and then to apply them. Not thread-safe.
final class Replay {

    /// Selects the entries up to the moment of a restore.
    interface Filter {
        boolean includes(FeedPosition cut, EntryPosition id, FeedEntry entry);
    }

    /// Thrown if the files of a route do not have the changes that their names promise.
    static final class Incomplete extends Exception {
        private static final long serialVersionUID = 1;

        private final transient Route route;
        private final transient List<DamagedFile> damage;

        Incomplete(Route route, List<DamagedFile> damage) {
            this.route = route;
            this.damage = damage;
        }

        Route route() {
            return route;
        }

        List<DamagedFile> damage() {
            return damage;
        }
    }

    private final Archive archive;
    private final ReplayedKeys keys;
    private final Map<String, Long> tokens = new TreeMap<>();

    Replay(Archive archive, Scratch scratch) {
        this.archive = archive;
        this.keys = new ReplayedKeys(scratch);
    }

    ReplayedKeys keys() {
        return keys;
    }

    /// Returns the highest fencing token of each namespace. Entries after the moment of the restore count too.
    Map<String, Long> tokens() {
        return tokens;
    }

    /// Brings one namespace to a moment.
    ///
    /// @param millis the moment. The changes must be complete up to it
    /// @param readMillis how far to read, if `filter` also selects later entries
    RestorePoint.Source apply(Route route, long millis, long readMillis, Filter filter)
            throws Incomplete, IOException, CommandFailed {
        String namespace = route.namespace();
        keys.begin(namespace, millis);
        RouteReader first = new RouteReader(route).read(readMillis, (cut, id, entry) -> {
            Request command = entry.effect().command();
            if (command.is(0, LockCommands.RAISE_TOKEN)) {
                tokens.merge(namespace, command.number(1), Math::max);
            }
            if (filter.includes(cut, id, entry)) {
                keys.note(namespace, entry.effect());
            }
        });
        requireComplete(route, first, millis);
        KeyReader stored = archive.read(route.backup(), namespace);
        for (DumpedKey key = stored.next(); key != null; key = stored.next()) {
            keys.load(namespace, key);
        }
        long countBefore = keys.count();
        RouteReader second = new RouteReader(route).read(readMillis, (cut, id, entry) -> {
            if (filter.includes(cut, id, entry)) {
                keys.apply(entry);
            }
        });
        requireComplete(route, second, millis);
        return new RestorePoint.Source(route.backup(), millis, true, keys.count() - countBefore);
    }

    private static void requireComplete(Route route, RouteReader reader, long millis) throws Incomplete {
        if (reader.completeMillis() < millis || !reader.damage(false).isEmpty()) {
            throw new Incomplete(route, reader.damage(false));
        }
    }
}
