package io.murmur.server.redis.command;

import io.murmur.access.Audit;
import io.murmur.access.rules.Refusal;
import io.murmur.access.rules.User;
import io.murmur.bytes.MalformedBytes;
import io.murmur.resp.CommandError;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandState;
import io.murmur.resp.CommandTable;
import io.murmur.resp.NameTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.session.Session;
import io.murmur.server.redis.session.Transaction;
import io.murmur.server.redis.session.UserUsage;
import io.murmur.server.redis.session.WatchedKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Finds the handler for each request, and checks its number of arguments and the user's permissions. Each connection
/// calls [#entryOf(Request, Session)] for every request that it decodes.
///
/// A request is first offered to the [CommandRoute], which takes the commands on keys of `raft` and `paxos`
/// namespaces. All other requests go to the handler that is registered under the command's name. An invalid or
/// forbidden request gets a handler that replies with the error.
///
/// Each port has its own registry. It is filled once when the server starts, and may then be read by any thread.
public final class CommandRegistry {

    /// The name under which a request is shown if it is not a known command.
    public static final String UNKNOWN = "unknown";

    /// Commands that are exempt from a user's permissions and limits. They change nothing by themselves, and the
    /// cluster client of phpredis does not read their errors to the end. It would take the rest of an error as the
    /// reply to its next command, and then return the value of one key for another.
    private static final List<String> NEVER_REFUSED = List.of("MULTI", "EXEC", "DISCARD", "READONLY", "ASKING");

    /// The only commands that a subscribed RESP2 connection may send. In RESP2, a client could not distinguish the
    /// replies to other commands from published messages.
    private static final List<String> SUBSCRIBER_COMMANDS = List.of(
            "SUBSCRIBE",
            "PSUBSCRIBE",
            "SSUBSCRIBE",
            "UNSUBSCRIBE",
            "PUNSUBSCRIBE",
            "SUNSUBSCRIBE",
            "PING",
            "QUIT",
            "RESET");

    /// Matches the commands about the server or the connection that a transaction may contain. They change nothing
    /// that other clients rely on, so they need not be atomic with the rest of the transaction.
    private static final Pattern NODE_LOCAL_COMMANDS =
            Pattern.compile("INFO|ROLE|LOLWUT|CONFIG GET|MODULE LIST|(COMMAND|PUBSUB|SLOWLOG|LATENCY).*"
                    + "|CLIENT (ID|INFO|LIST|GETNAME|SETNAME|SETINFO|GETREDIR|TRACKINGINFO|NO-EVICT|NO-TOUCH)"
                    + "|ACL (CAT|DRYRUN|GENPASS|GETUSER|LIST|USERS|WHOAMI)|CLUSTER (?!.*KEYSINSLOT).*"
                    + "|FUNCTION (LIST|DUMP|STATS|KILL)");

    private static final Reply NOT_LOGGED_IN = new Reply.Failure("NOAUTH", "Authentication required.");
    private static final Request EXEC = Request.of("EXEC");
    private static final int QUOTED_LENGTH_MAX = 64;
    private static final int QUOTED_ARGUMENTS_MAX = 4;

    /// Describes how a connection must handle a request.
    ///
    /// @param facts the command's row of `commands.txt`; null if there is no command to execute, as for an invalid
    ///     request
    /// @param shownName the command name for `CLIENT LIST`
    /// @param waitsForEarlier whether all earlier commands of the connection must have their replies before this
    ///     one starts
    /// @param isQueued whether, in an open transaction, the command gets the reply `QUEUED` and is not executed
    ///     before `EXEC`
    public record Entry(
            @Nullable CommandFacts facts,
            String shownName,
            CommandHandler handler,
            boolean waitsForEarlier,
            boolean isQueued) {

        private Entry alone() {
            return new Entry(facts, shownName, handler.whenAlone(), true, isQueued);
        }

        /// Returns the entry to use for this request between `MULTI` and `EXEC`.
        public Entry asQueued() {
            return isQueued ? new Entry(facts, shownName, this::queue, false, true) : this;
        }

        private void queue(Call call) {
            Transaction transaction = call.session().transaction();
            // HELP is the only queued command without facts.
            if (transaction != null && (facts == null || isNodeLocal(facts.name()))) {
                transaction.addNodeCommand(call.request());
            } else if (transaction != null && facts != null) {
                transaction.addLeaderless(
                        new Transaction.Queued(facts, call.request()), CommandKeys.positionsOf(facts, call.request()));
            }
            call.answer(Replies.QUEUED);
        }
    }

    /// Learns of each valid command that its user may send.
    @FunctionalInterface
    public interface Observer {
        void onCommand(CommandFacts facts, Request request, Session session);
    }

    private static final Entry CLOSE_WITHOUT_REPLY = new Entry(null, UNKNOWN, Call::closeWithoutReply, false, false);

    /// A registered command.
    ///
    /// @param isContainer whether the command has subcommands, like `CLIENT`
    /// @param runsAlone selects the requests that must run alone, or null if that does not depend on the request
    private record Registration(
            CommandFacts facts,
            Entry entry,
            boolean isContainer,
            @Nullable Predicate<Request> runsAlone) {

        Entry entryFor(Request request) {
            return runsAlone != null && runsAlone.test(request) ? entry.alone() : entry;
        }
    }

    private final CommandTable table;
    private final AccessLog accessLog;
    private final ReadRecorder reads;
    private final Observer observer;
    private final int argumentsMax;
    private final NameTable<Registration> registrations;
    private @Nullable CommandRoute route;
    private @Nullable Function<CommandFacts, @Nullable Reply> restriction;

    /// @param accessLog records the commands that users were denied
    /// @param argumentsMax the maximum number of arguments for commands that the [CommandRoute] does not take
    public CommandRegistry(
            CommandTable table, AccessLog accessLog, ReadRecorder reads, Observer observer, int argumentsMax) {
        this.observer = observer;
        this.reads = reads;
        this.argumentsMax = argumentsMax;
        this.table = table;
        this.accessLog = accessLog;
        this.registrations = new NameTable<>(table.all().size());
    }

    /// Restricts the port to some commands. This must precede all registrations. A restricted port has no route.
    ///
    /// @param refusalOf returns the error that replaces a command's handler, or null if the port serves the command
    public void restrict(Function<CommandFacts, @Nullable Reply> refusalOf) {
        restriction = refusalOf;
    }

    /// Registers the handler of a command or subcommand.
    public CommandRegistry serve(String name, CommandHandler handler) {
        return serve(name, handler, false, true);
    }

    /// Registers a command whose request decides whether it runs alone; see [#serveExclusively].
    public CommandRegistry serve(String name, CommandHandler handler, Predicate<Request> runsAlone) {
        return serve(name, handler, false, true, runsAlone);
    }

    public boolean hasHandler(String name) {
        return registrations.get(name) != null;
    }

    /// Registers a command like [#serveUnqueued] that also runs alone.
    public CommandRegistry serveUnqueuedExclusively(String name, CommandHandler handler) {
        return serve(name, handler, true, false);
    }

    /// Registers a command that is executed at once even between `MULTI` and `EXEC`, instead of being queued.
    public CommandRegistry serveUnqueued(String name, CommandHandler handler) {
        return serve(name, handler, false, false);
    }

    /// Registers a command that runs alone on its connection, typically because it has several steps. It starts when
    /// all earlier commands have their replies, and later commands wait for its reply.
    public CommandRegistry serveExclusively(String name, CommandHandler handler) {
        return serve(name, handler, true, true);
    }

    private CommandRegistry serve(String name, CommandHandler handler, boolean waitsForEarlier, boolean isQueued) {
        return serve(name, handler, waitsForEarlier, isQueued, null);
    }

    private CommandRegistry serve(
            String name,
            CommandHandler handler,
            boolean waitsForEarlier,
            boolean isQueued,
            @Nullable Predicate<Request> runsAlone) {
        CommandFacts facts = table.find(name);
        if (facts == null || !facts.isServed()) {
            throw new IllegalArgumentException("commands.txt does not list " + name + " as served");
        }
        Reply error = restriction == null ? null : restriction.apply(facts);
        Entry entry = error == null
                ? new Entry(facts, facts.displayName(), handler, waitsForEarlier, isQueued)
                : refusal(facts.displayName(), error);
        registrations.put(
                name,
                new Registration(facts, entry, !table.servedSubcommandsOf(facts).isEmpty(), runsAlone));
        return this;
    }

    /// Sets the route that is offered each command before the registered handlers.
    public void route(CommandRoute commandRoute) {
        route = restriction == null ? commandRoute : null;
    }

    /// Finishes the registration. Throws if `commands.txt` lists a command as served, but the command has no handler.
    ///
    /// @param consensusOnlyError builds the error for a command that needs a `raft` or `paxos` namespace, but was
    ///     sent for other keys
    public CommandRegistry finishRegistration(BiFunction<CommandFacts, Call, Reply> consensusOnlyError) {
        for (CommandFacts facts : table.all()) {
            if (facts.state() == CommandState.RAFT) {
                // This handler runs only if the route does not take the command, so it always replies with the error.
                serve(
                        facts.name(),
                        call -> call.answer(call.session().refuse(consensusOnlyError.apply(facts, call))),
                        false,
                        false);
            } else if (facts.isServed()
                    && registrations.get(facts.name()) == null
                    && table.servedSubcommandsOf(facts).isEmpty()) {
                throw new IllegalStateException("no handler is registered for " + facts.name());
            }
        }
        return this;
    }

    /// Returns the entry that handles `request`. If the request is invalid or the session's user lacks permission,
    /// the entry's handler replies with the error. Otherwise the request's keys count as used.
    public Entry entryOf(Request request, Session session) {
        Transaction transaction = session.transaction();
        boolean isOnceExecOrDiscard = transaction != null && isOnceExecOrDiscard(request);
        Entry entry = isOnceExecOrDiscard ? entryOf(EXEC) : uncheckedEntryOf(request, session);
        if (transaction != null
                && (transaction.database() != session.database()
                        || !transaction.nodeCommands().isEmpty()
                        || transaction.mayFlush()
                        || transaction.hasSeveralSteps()
                        || !session.watched().leaderless().isEmpty())
                && (isOnceExecOrDiscard || request.is(0, "EXEC"))) {
            // This EXEC must run alone. Later commands depend on how it changes the connection, for example by
            // selecting a database. Also, a transaction with a flush may be sent to its leader twice, and the
            // connection orders a leaderless operation only by its first key.
            entry = entry.alone();
        }
        // `restrictedUser` is null if the user may do everything, so that the checks can be skipped.
        User user = session.restrictedUser();
        entry = user == null ? entry : checkAccess(entry, request, session, user);
        entry = session.isInSubscriberMode() ? checkSubscriberMode(entry) : entry;
        CommandFacts facts = entry.facts();
        if (facts != null) {
            reads.record(facts, request, session);
            observer.onCommand(facts, request, session);
        }
        return entry;
    }

    /// Returns the entry that handles `request`, whatever the user's permissions. A handler calls this for a step of
    /// its own command.
    public Entry uncheckedEntryOf(Request request, Session session) {
        Entry entry = offerToRoute(request, session);
        return entry == null ? entryOf(request) : entry;
    }

    /// Returns whether a request is `KV.ONCE id [SEQ n] EXEC` or `KV.ONCE id [SEQ n] DISCARD`. The handler of `EXEC`
    /// handles both.
    private static boolean isOnceExecOrDiscard(Request request) {
        int lastIndex = request.size() - 1;
        return request.is(0, "KV.ONCE")
                && (lastIndex == 2 || (lastIndex == 4 && request.is(2, "SEQ")))
                && (request.is(lastIndex, "EXEC") || request.is(lastIndex, "DISCARD"));
    }

    private static boolean isNodeLocal(String name) {
        return NODE_LOCAL_COMMANDS.matcher(name).matches();
    }

    /// Returns `entry` if a subscribed RESP2 connection may send the command, or else an entry that rejects it.
    private static Entry checkSubscriberMode(Entry entry) {
        CommandFacts facts = entry.facts();
        return facts == null || SUBSCRIBER_COMMANDS.contains(facts.name())
                ? entry
                : errorEntry(
                        facts.displayName(),
                        "Can't execute '" + facts.displayName()
                                + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed"
                                + " in this context");
    }

    /// Returns whether a command is `PUBLISH` or `SPUBLISH`.
    public static boolean isPublish(@Nullable CommandFacts facts) {
        return facts != null && facts.name().endsWith("PUBLISH");
    }

    /// Offers a request to the route. Returns null if the route does not take it.
    private @Nullable Entry offerToRoute(Request request, Session session) {
        CommandRoute commandRoute = route;
        boolean isRouteActive = commandRoute != null && (commandRoute.isActive() || session.transaction() != null);
        CommandFacts facts = isRouteActive ? factsOf(request) : null;
        if (commandRoute == null || facts == null || !facts.acceptsArgumentCount(request.size())) {
            return null;
        }
        // The command table lists shard channels as keys, but they belong to no namespace. So pub/sub commands are
        // not routed, except that a message in a transaction goes to the group with that transaction.
        if (facts.group().equals("pubsub") && !(isPublish(facts) && session.transaction() != null)) {
            return null;
        }
        try {
            return commandRoute.entryOf(facts, request, session);
        } catch (CommandError | MalformedBytes error) {
            return refusal(facts.displayName(), Reply.error(String.valueOf(error.getMessage())));
        }
    }

    /// Returns the facts about the command of a request. Returns null if the command or subcommand is unknown, or if
    /// the command is not supported.
    public @Nullable CommandFacts factsOf(Request request) {
        Registration registration = registrations.get(request.bytesAt(0));
        return registration == null || registration.isContainer()
                ? table.findSubcommand(request)
                : registration.facts();
    }

    /// Returns `entry` if the user's permissions and limits allow the command, or else an entry that rejects it.
    private Entry checkAccess(Entry entry, Request request, Session session, User user) {
        CommandFacts facts = entry.facts();
        if (facts == null || facts.needsNoAuth()) {
            return entry;
        }
        if (session.hasLoggedIn() && NEVER_REFUSED.contains(facts.name())) {
            return entry;
        }
        Reply refusal;
        try {
            UserUsage usage = session.usage();
            refusal = refusal(session, user, facts, request);
            refusal = refusal == null && usage != null ? usage.refusal() : refusal;
        } catch (CommandError | MalformedBytes error) {
            refusal = Reply.error(String.valueOf(error.getMessage()));
        }
        return refusal == null ? entry : refusal(facts.displayName(), refusal);
    }

    /// Checks that the client has logged in and that its user may execute a command. Returns the error, or null if
    /// the command is allowed.
    public @Nullable Reply refusal(Session session, User user, CommandFacts command, Request request) {
        if (!session.hasLoggedIn()) {
            accessLog.recordDenial(Audit.Reason.LOGIN, session, user.name(), command.displayName());
            return NOT_LOGGED_IN;
        }
        return recordDenial(session, user, user.refusal(command, request));
    }

    /// Records a denial in the access log and returns its `NOPERM` error. Returns null if `refusal` is null.
    public @Nullable Reply recordDenial(Session session, User user, @Nullable Refusal refusal) {
        if (refusal == null) {
            return null;
        }
        Audit.Reason reason = switch (refusal.reason()) {
            case COMMAND -> Audit.Reason.COMMAND;
            case KEY -> Audit.Reason.KEY;
            case CHANNEL -> Audit.Reason.CHANNEL;
        };
        accessLog.recordDenial(reason, session, user.name(), refusal.object());
        return new Reply.Failure("NOPERM", refusal.message());
    }

    /// Looks up the registered handler by the command's name, and checks the number of arguments.
    private Entry entryOf(Request request) {
        // For KV.ONCE, KV.FENCE and KV.DELAYS, the limit is checked when the wrapped command is looked up.
        if (request.size() > argumentsMax
                && !request.is(0, "KV.ONCE")
                && !request.is(0, "KV.FENCE")
                && !request.is(0, "KV.DELAYS")) {
            return refusal(
                    UNKNOWN,
                    Reply.error("a request of " + request.size() + " arguments is too large, at most " + argumentsMax
                            + " are allowed outside namespaces with protocol = raft or paxos: send it in parts"));
        }
        Registration registration = registrations.get(request.bytesAt(0));
        // A command with subcommands uses its own handler only if it comes without arguments, like `COMMAND`.
        if (registration != null && !(registration.isContainer() && request.size() > 1)) {
            return registration.facts().acceptsArgumentCount(request.size())
                    ? registration.entryFor(request)
                    : arityErrorEntry(registration.facts());
        }
        CommandFacts facts = table.find(request.bytesAt(0));
        if (facts == null) {
            return isHttp(request) ? CLOSE_WITHOUT_REPLY : refusal(UNKNOWN, unknownCommandError(request));
        }
        return facts.isServed() ? subcommandEntry(facts, request) : refusal(facts.displayName(), facts.refusal());
    }

    /// Returns whether a request looks like a line of HTTP. A web page can make a browser send an HTTP request to a
    /// port on the user's machine. The first line would only be an unknown command, but the body might contain
    /// valid commands. So such a connection is closed.
    private static boolean isHttp(Request request) {
        return request.is(0, "POST") || request.is(0, "Host:");
    }

    private Entry subcommandEntry(CommandFacts container, Request request) {
        if (request.size() < 2) {
            return arityErrorEntry(container);
        }
        CommandFacts facts = table.findSubcommand(request);
        if (facts == null && request.is(1, "HELP")) {
            String name = container.displayName() + "|help";
            return request.size() == 2
                    ? new Entry(null, name, call -> call.answer(help(container)), false, true)
                    : arityErrorEntry(name);
        } else if (facts == null) {
            return refusal(
                    container.displayName(),
                    Reply.error("unknown subcommand '" + truncatedArgument(request, 1) + "'. Try " + container.name()
                            + " HELP."));
        }
        if (!facts.isServed()) {
            return refusal(facts.displayName(), facts.refusal());
        }
        Registration registration = registrations.get(facts.name());
        return registration != null && facts.acceptsArgumentCount(request.size())
                ? registration.entry()
                : arityErrorEntry(facts);
    }

    private Reply help(CommandFacts container) {
        List<String> lines = new ArrayList<>();
        for (CommandFacts facts : table.servedSubcommandsOf(container)) {
            lines.add(facts.name());
            // For a command that needs a raft or paxos namespace, meaning() is the text of its error and is not
            // suitable as help.
            String details = facts.state() == CommandState.RAFT ? "Needs protocol = raft or paxos." : facts.meaning();
            lines.add("    " + (facts.summary() + " " + details).strip());
        }
        return Reply.texts(lines);
    }

    /// Returns an entry that replies with an error. Inside `MULTI`, the error also makes the later `EXEC` fail.
    private static Entry refusal(String shownName, Reply reply) {
        return new Entry(null, shownName, call -> call.answer(call.session().refuse(reply)), false, false);
    }

    private static Entry arityErrorEntry(CommandFacts facts) {
        return arityErrorEntry(facts.displayName());
    }

    private static Entry arityErrorEntry(String shownName) {
        return errorEntry(shownName, "wrong number of arguments for '" + shownName + "' command");
    }

    private static Entry errorEntry(String shownName, String message) {
        if (!shownName.equals("exec")) {
            return refusal(shownName, Reply.error(message));
        }
        // As in Redis, even an invalid EXEC ends the transaction.
        CommandHandler abort = call -> {
            call.session().endTransaction(false);
            call.session().watch(WatchedKeys.NONE);
            call.answer(new Reply.Failure("EXECABORT", "Transaction discarded because of: " + message));
        };
        return new Entry(null, shownName, abort, false, false);
    }

    /// Returns the error for an unknown command. It begins with the same text as in Redis, because clients match on
    /// that text.
    private static Reply unknownCommandError(Request request) {
        StringBuilder text = new StringBuilder("unknown command '")
                .append(truncatedArgument(request, 0))
                .append("', with args");
        text.append(" beginning with: ");
        for (int i = 1; i < Math.min(request.size(), 1 + QUOTED_ARGUMENTS_MAX); i++) {
            text.append('\'').append(truncatedArgument(request, i)).append("' ");
        }
        return Reply.error(text.append("(COMMAND LIST shows the commands that Murmur supports)")
                .toString());
    }

    private static String truncatedArgument(Request request, int index) {
        String text = request.text(index);
        return text.length() <= QUOTED_LENGTH_MAX ? text : text.substring(0, QUOTED_LENGTH_MAX) + "...";
    }
}
