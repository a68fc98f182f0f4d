package io.murmur.server.redis.connection;

import io.murmur.messaging.monitor.MonitorLines;
import io.murmur.messaging.monitor.Monitors;
import io.murmur.messaging.monitor.Secrets;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandHandler;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.command.CommandRegistry.Entry;
import io.murmur.server.redis.session.Session;
import io.murmur.server.redis.session.Transaction;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A handler that shows its command to the clients in `MONITOR`, and executes it. It exists only while there are such
/// clients.
///
/// As in Redis, rejected and administrative commands are not shown, and the commands of a transaction are shown at
/// `EXEC`.
record MonitoredCommand(CommandFacts facts, CommandHandler handler, CommandRegistry registry, Monitors monitors)
        implements CommandHandler {

    /// The commands that are executed at once between `MULTI` and `EXEC`.
    private static final List<String> NEVER_QUEUED = List.of("MULTI", "EXEC", "DISCARD", "WATCH", "QUIT", "RESET");

    /// The commands that are shown after they have run, with the database that they have selected.
    private static final List<String> SELECTING = List.of("SELECT", "RESET");

    /// The size at which the lines of a transaction are passed on before its end.
    private static final int TRANSACTION_BYTES_SOFT = 64 << 10;

    /// The text is that of Redis, in which a monitor is a kind of replica.
    private static final Reply NO_KEYSPACE = Reply.error("Replica can't interact with the keyspace");

    /// Returns the entry to use in place of `entry` while commands are monitored.
    static Entry wrap(Entry entry, Request request, Session session, CommandRegistry registry, Monitors monitors) {
        CommandFacts facts = entry.facts();
        // A wrapper is judged by its command, which could be ACL SETUSER, or a misspelled AUTH.
        int innerIndex = Secrets.indexOfInnerCommand(request);
        if (facts == null || innerIndex >= request.size()) {
            return entry;
        }
        CommandFacts innerFacts = innerIndex == 0 ? facts : registry.factsOf(request.subRequest(innerIndex));
        if (session.monitor() != null && innerFacts != null && usesKeyspace(innerFacts)) {
            return new Entry(null, entry.shownName(), call -> call.answer(session.refuse(NO_KEYSPACE)), false, false);
        } else if (!isShown(innerFacts) || (session.transaction() != null && !NEVER_QUEUED.contains(facts.name()))) {
            return entry;
        }
        CommandHandler handler = new MonitoredCommand(facts, entry.handler(), registry, monitors);
        return new Entry(facts, entry.shownName(), handler, entry.waitsForEarlier(), entry.isQueued());
    }

    private static boolean usesKeyspace(CommandFacts facts) {
        return facts.flags().contains("write")
                || facts.flags().contains("readonly")
                || CommandRegistry.isPublish(facts)
                || (facts.group().equals("scripting") && facts.keys().hasKeys());
    }

    private static boolean isShown(@Nullable CommandFacts facts) {
        return facts != null && facts.isServed() && !facts.flags().contains("admin");
    }

    @Override
    public void handle(Call call) {
        if (SELECTING.contains(facts.name())) {
            try {
                handler.handle(call);
            } finally {
                show(call.session(), List.of(), call.request());
            }
        } else {
            // The line comes first, so that a script precedes the lines of its commands.
            show(call.session(), commandsExecutedBy(call), call.request());
            handler.handle(call);
        }
    }

    /// Returns the queued commands if the call executes a transaction, or else an empty list.
    private List<Request> commandsExecutedBy(Call call) {
        Transaction transaction = call.session().transaction();
        Request request = call.request();
        // KV.ONCE has the facts of EXEC even if it wraps DISCARD.
        if (transaction == null
                || !facts.name().equals("EXEC")
                || !request.is(request.size() - 1, "EXEC")
                || transaction.refusal() != null) {
            return List.of();
        }
        List<Request> requests = new ArrayList<>();
        var keyCommands = transaction.commands().iterator();
        for (Transaction.NodeCommand nodeCommand : transaction.nodeCommands()) {
            while (requests.size() < nodeCommand.position()) {
                requests.add(keyCommands.next().request());
            }
            requests.add(nodeCommand.request());
        }
        keyCommands.forEachRemaining(command -> requests.add(command.request()));
        requests.removeIf(queued -> !isShown(registry.factsOf(queued)));
        return List.copyOf(requests);
    }

    private void show(Session session, List<Request> queuedCommands, Request request) {
        MonitorLines lines = monitors.newLines();
        int database = session.database();
        for (Request queued : queuedCommands) {
            // A transaction has checked the number when it queued the SELECT.
            database = queued.is(0, "SELECT") ? (int) queued.number(1) : database;
            lines.add(database, session.remoteAddress(), queued);
            if (lines.size() >= TRANSACTION_BYTES_SOFT) {
                monitors.show(lines);
                lines = monitors.newLines();
            }
        }
        monitors.show(lines.add(database, session.remoteAddress(), request));
    }
}
