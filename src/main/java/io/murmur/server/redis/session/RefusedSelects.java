package io.murmur.server.redis.session;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Records the programs that tried to select a numbered database while the cluster has only database 0. Most client
/// libraries ignore the error and continue in database 0, where their keys mix with those of all other programs.
/// Thread-safe.
public final class RefusedSelects {

    private static final Logger LOG = LoggerFactory.getLogger(RefusedSelects.class);
    private static final int PROGRAMS_MAX = 100;

    /// Identifies a program and the database that it asked for. All connections of one program have equal values.
    ///
    /// @param host the address that the program connects from
    /// @param client the name of the connection, or else of the client library; empty if the client has sent
    ///     neither
    public record Program(String host, String user, String client, int database) {}

    /// A program, with the number of its rejected `SELECT` commands and the time of the last one.
    public record Refused(Program program, long count, long lastMillis) {}

    private final Map<Program, Refused> byProgram = new ConcurrentHashMap<>();

    /// Records a rejected `SELECT`, and logs a warning the first time for each program.
    public void add(Session session, int database, long nowMillis) {
        Program program = new Program(session.remoteHost(), session.user().name(), session.clientName(), database);
        // Bounds the memory. Programs that are already recorded are still counted.
        if (byProgram.size() >= PROGRAMS_MAX && !byProgram.containsKey(program)) {
            return;
        }
        Refused updated = byProgram.merge(
                program,
                new Refused(program, 1, nowMillis),
                (previous, _) -> new Refused(program, previous.count() + 1, nowMillis));
        if (updated.count() == 1) {
            LOG.warn(
                    "A program at {} (user {}{}) has selected database {}, which is not enabled. The program"
                            + " is probably using database 0 instead. Run \"murmur databases\" for advice",
                    program.host(),
                    program.user(),
                    program.client().isEmpty() ? "" : ", " + program.client(),
                    database);
        }
    }

    /// Returns all recorded programs, the most recently rejected first.
    public List<Refused> all() {
        List<Refused> all = new ArrayList<>(byProgram.values());
        all.sort(Comparator.comparingLong(Refused::lastMillis).reversed());
        return all;
    }
}
