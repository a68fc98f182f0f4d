package io.murmur.server.redis.connection;

import io.murmur.capacity.Capacities;
import io.murmur.capacity.NamespaceCapacity;
import io.murmur.capacity.PullLag;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.ReplicationProtocol;
import io.murmur.engine.WriteKind;
import io.murmur.machine.Key;
import io.murmur.resp.CommandError;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandState;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.connection.LimitedWrite.Target;
import io.murmur.server.redis.session.Session;
import io.murmur.server.redis.session.Transaction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Finds the commands that may add data under a size limit, in any protocol. Their connection holds them back while
/// eviction is behind, before they count against any limit that all connections share. Thread-safe.
public final class WriteGate {

    /// The position of the first option in `COPY source destination ...`.
    private static final int COPY_OPTIONS_INDEX = 3;

    /// The targets for one set of namespaces.
    ///
    /// @param targets the target of each database of each namespace. Empty if the cluster has no limit
    private record Table(Namespaces namespaces, List<Target> targets) {}

    private final NamespaceSource namespaces;
    private final Capacities capacities;
    private volatile @Nullable Table table;

    public WriteGate(NamespaceSource namespaces, Capacities capacities) {
        this.namespaces = namespaces;
        this.capacities = capacities;
    }

    /// Returns null unless the request may add data under a limit when it starts now.
    @Nullable
    LimitedWrite examine(@Nullable CommandFacts facts, Request request, Session session, CommandRegistry registry) {
        if (facts == null) {
            return null;
        }
        Table current = currentTable();
        if (current.targets().isEmpty() || facts.flags().contains("readonly")) {
            return null;
        }
        try {
            Transaction transaction = session.transaction();
            if (transaction != null) {
                return facts.name().equals("EXEC") ? examineExec(current, transaction, session) : null;
            }
            Request command = facts.keys().hasKeys() ? request : WriteKind.unwrap(request);
            CommandFacts commandFacts = command.size() == request.size() ? facts : registry.factsOf(command);
            if (commandFacts == null || !commandFacts.acceptsArgumentCount(command.size())) {
                return null;
            }
            List<Target> targets = new ArrayList<>(1);
            addTargets(current, commandFacts, command, session.database(), targets);
            return targets.isEmpty() ? null : new LimitedWrite(command, command.weight(), targets);
        } catch (CommandError _) {
            // The command reports its invalid argument when it is executed.
            return null;
        }
    }

    private static @Nullable LimitedWrite examineExec(Table table, Transaction transaction, Session session) {
        List<Target> targets = new ArrayList<>(1);
        int database = session.database();
        for (Transaction.Queued queued : transaction.commands()) {
            if (queued.facts().name().equals("SELECT")) {
                database = databaseAt(queued.request(), 1);
            }
            addTargets(table, queued.facts(), queued.request(), database, targets);
        }
        if (targets.isEmpty()) {
            return null;
        }
        Request largest = transaction.commands().stream()
                .map(Transaction.Queued::request)
                .max(Comparator.comparingLong(Request::weight))
                .orElseThrow();
        return new LimitedWrite(largest, transaction.bytes(), targets);
    }

    private static void addTargets(Table table, CommandFacts facts, Request command, int database, List<Target> found) {
        WriteKind kind = WriteKind.of(command);
        if (kind == WriteKind.REMOVAL
                || (kind == WriteKind.MOVE && !renamesAcrossNamespaces(table, command))
                || (kind != WriteKind.SCRIPT && !facts.flags().contains("write"))) {
            return;
        }
        int targetDatabase = targetDatabaseOf(facts, command, database);
        List<Integer> positions = facts.keys().positionsIn(command);
        if (positions.isEmpty() && kind == WriteKind.SCRIPT) {
            int namespace = table.namespaces().indexOfFirstRaft();
            if (namespace < 0) {
                // Only in a raft namespace can a script without keys use any.
                return;
            }
            Target target = table.targets().get(namespace * Key.DATABASES + targetDatabase);
            if (isLimited(target, facts) && !found.contains(target)) {
                found.add(target);
            }
        }
        // The first key of a rename is only removed.
        for (int i = kind == WriteKind.MOVE ? 1 : 0; i < positions.size(); i++) {
            int namespace = namespaceAt(table, command, positions.get(i));
            Target target = table.targets().get(namespace * Key.DATABASES + targetDatabase);
            if (isLimited(target, facts)
                    && !found.contains(target)
                    && facts.useOfKey(i, command).writes()) {
                found.add(target);
            }
        }
    }

    /// Returns whether a limit applies to a command. It does not if the namespace rejects the command anyway.
    private static boolean isLimited(Target target, CommandFacts facts) {
        return (target.capacity().limitedDatabases() >>> target.database() & 1) != 0
                && !(target.isLeaderless() && facts.state() == CommandState.RAFT);
    }

    private static boolean renamesAcrossNamespaces(Table table, Request command) {
        return command.is(0, "RENAME") && namespaceAt(table, command, 1) != namespaceAt(table, command, 2);
    }

    private static int namespaceAt(Table table, Request command, int position) {
        return table.namespaces().indexOf(Key.ofOwned(command.bytesAt(position)));
    }

    /// Returns the database that a command writes to. Only `MOVE` and `COPY` can name another one.
    private static int targetDatabaseOf(CommandFacts facts, Request command, int selectedDatabase) {
        if (facts.name().equals("MOVE")) {
            return databaseAt(command, 2);
        }
        int database = selectedDatabase;
        for (int index = COPY_OPTIONS_INDEX; facts.name().equals("COPY") && index + 1 < command.size(); index++) {
            database = command.is(index, "DB") ? databaseAt(command, index + 1) : database;
        }
        return database;
    }

    private static int databaseAt(Request command, int index) {
        return command.number(index, 0, Key.DATABASES - 1);
    }

    @SuppressWarnings("ReferenceEquality") // Each change of the namespaces makes a new object.
    private Table currentTable() {
        Namespaces current = namespaces.current();
        Table known = table;
        if (known == null || known.namespaces() != current) {
            // If two threads race here, a few writes are paced by a window of their own.
            known = new Table(current, hasLimits(current) ? targetsOf(current) : List.of());
            table = known;
        }
        return known;
    }

    private static boolean hasLimits(Namespaces namespaces) {
        return namespaces.all().stream().anyMatch(namespace -> namespace.limit().isSet())
                || IntStream.range(0, Key.DATABASES)
                        .anyMatch(
                                database -> namespaces.limitOfDatabase(database).isSet());
    }

    private List<Target> targetsOf(Namespaces current) {
        List<Target> targets = new ArrayList<>();
        for (Namespace namespace : current.all()) {
            NamespaceCapacity capacity = capacities.of(namespace.name());
            PullLag lag = namespace.protocol() == ReplicationProtocol.PASSIVE ? capacities.pullLag() : null;
            for (int database = 0; database < Key.DATABASES; database++) {
                var window = new WriteWindow(capacity, database, lag, System::nanoTime);
                targets.add(new Target(capacity, database, namespace.isLeaderless(), window));
            }
        }
        return targets;
    }
}
