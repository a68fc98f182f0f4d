package io.murmur.server.redis.command;

import io.murmur.access.Audit;
import io.murmur.access.rules.Refusal;
import io.murmur.access.rules.User;
import io.murmur.bytes.MalformedBytes;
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
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Maps command names to handlers. Filled once when the server starts, then read by any thread.
public final class CommandRegistry {

    /// The shown name of a request that is no known command.
    public static final String UNKNOWN = "unknown";

    /// Commands that change nothing by themselves, and whose errors the cluster client of phpredis does not read.
    /// It takes the rest of one for the answer to its next command, and then returns the value of one key for
    /// another. So no rules or limits of users concern them.
    private static final List<String> NEVER_REFUSED = List.of("MULTI", "EXEC", "DISCARD", "READONLY", "ASKING");

    /// In RESP2 a client could not tell the answers of other commands from messages.
    private static final List<String> FOR_SUBSCRIBERS = List.of(
            "SUBSCRIBE",
            "PSUBSCRIBE",
            "SSUBSCRIBE",
            "UNSUBSCRIBE",
            "PUNSUBSCRIBE",
            "SUNSUBSCRIBE",
            "PING",
            "QUIT",
            "RESET");

    /// Commands without keys that a transaction can have. They change nothing that other clients rely on, so they
    /// need not be atomic with the rest.
    private static final Pattern ABOUT_NODE =
            Pattern.compile("INFO|ROLE|LOLWUT|CONFIG GET|MODULE LIST|(COMMAND|PUBSUB|SLOWLOG|LATENCY).*"
                    + "|CLIENT (ID|INFO|LIST|GETNAME|SETNAME|SETINFO|GETREDIR|TRACKINGINFO|NO-EVICT|NO-TOUCH)"
                    + "|ACL (CAT|DRYRUN|GENPASS|GETUSER|LIST|USERS|WHOAMI)|CLUSTER (?!.*KEYSINSLOT).*");

    private static final Reply NOT_LOGGED_IN = new Reply.Failure("NOAUTH", "Authentication required.");
    private static final Request EXEC = Request.of("EXEC");
    private static final int QUOTED_MAX = 64;
    private static final int QUOTED_ARGUMENTS_MAX = 4;

    /// How to handle a request.
    ///
    /// @param facts about the command; null if there is nothing to carry out
    /// @param shownName for `CLIENT LIST`
    /// @param waitsForEarlier whether all earlier commands of the connection must be answered first
    /// @param isQueued whether it is answered `QUEUED` in an open transaction, and is not executed before `EXEC`
    public record Entry(
            @Nullable CommandFacts facts,
            String shownName,
            CommandHandler handler,
            boolean waitsForEarlier,
            boolean isQueued) {

        /// How to handle the request between `MULTI` and `EXEC`.
        public Entry asQueued() {
            return isQueued ? new Entry(facts, shownName, this::queue, false, true) : this;
        }

        private void queue(Call call) {
            Transaction open = call.session().transaction();
            // Only HELP has no facts.
            if (open != null && (facts == null || isAboutNode(facts.name()))) {
                open.addForNode(call.request());
                call.answer(Replies.QUEUED);
            } else {
                call.answer(call.session().queue(facts));
            }
        }
    }

    private static final Entry HANG_UP = new Entry(null, UNKNOWN, Call::hangUp, false, false);

    private record Served(CommandFacts facts, Entry entry, boolean isContainer) {}

    private final CommandTable table;
    private final AccessLog accessLog;
    private final int argumentsMax;
    private final NameTable<Served> served;
    private @Nullable CommandRoute route;

    /// @param accessLog receives what users may not do
    /// @param argumentsMax the limit for commands that no [CommandRoute] takes
    public CommandRegistry(CommandTable table, AccessLog accessLog, int argumentsMax) {
        this.argumentsMax = argumentsMax;
        this.table = table;
        this.accessLog = accessLog;
        this.served = new NameTable<>(table.all().size());
    }

    /// Registers the handler of a command or subcommand.
    public CommandRegistry serve(String name, CommandHandler handler) {
        return serve(name, handler, false, true);
    }

    /// Registers a command that is carried out at once between `MULTI` and `EXEC`, not queued.
    public CommandRegistry serveInTransaction(String name, CommandHandler handler) {
        return serve(name, handler, false, false);
    }

    /// Registers a command of several steps. It starts when all earlier commands are answered, and later ones
    /// wait until it is.
    public CommandRegistry serveAfterEarlier(String name, CommandHandler handler) {
        return serve(name, handler, true, true);
    }

    private CommandRegistry serve(String name, CommandHandler handler, boolean waitsForEarlier, boolean isQueued) {
        CommandFacts facts = table.find(name);
        if (facts == null || !facts.isServed()) {
            throw new IllegalArgumentException("the facts do not say that " + name + " is served");
        }
        Entry entry = new Entry(facts, facts.shownName(), handler, waitsForEarlier, isQueued);
        served.put(name, new Served(facts, entry, !table.servedUnder(facts).isEmpty()));
        return this;
    }

    /// Asks `elsewhere` first how to handle a command.
    public void route(CommandRoute elsewhere) {
        route = elsewhere;
    }

    /// Throws if `commands.txt` calls a command served that has no handler.
    ///
    /// @param needsLeader the error for a command that only `raft` namespaces serve, on other keys
    public CommandRegistry complete(BiFunction<CommandFacts, Call, Reply> needsLeader) {
        for (CommandFacts facts : table.all()) {
            if (facts.state() == CommandState.RAFT) {
                // What other namespaces say to it.
                serve(
                        facts.name(),
                        call -> call.answer(call.session().refuse(needsLeader.apply(facts, call))),
                        false,
                        false);
            } else if (facts.isServed()
                    && served.get(facts.name()) == null
                    && table.servedUnder(facts).isEmpty()) {
                throw new IllegalStateException("nobody serves " + facts.name());
            }
        }
        return this;
    }

    /// The handler for `request`, or one that answers with the error in it, or that the user of the session has
    /// no permission.
    public Entry entryOf(Request request, Session session) {
        Transaction open = session.transaction();
        boolean endsOnce = open != null && endsOnce(request);
        Entry entry = endsOnce ? entryOf(EXEC) : routed(request, session);
        entry = entry == null ? entryOf(request) : entry;
        if (open != null
                && (open.database() != session.database()
                        || !open.nodeCommands().isEmpty()
                        || open.mayFlush())
                && (endsOnce || request.is(0, "EXEC"))) {
            // Later commands depend on what it does to the connection, such as selecting a database. A flush may be
            // sent to its leader twice.
            entry = new Entry(entry.facts(), entry.shownName(), entry.handler(), true, false);
        }
        User user = session.checked();
        entry = user == null ? entry : guarded(entry, request, session, user);
        return session.isInSubscriberMode() ? forSubscriber(entry) : entry;
    }

    /// Whether a request is `KV.ONCE id [SEQ n] EXEC` or `DISCARD`, which the handler of `EXEC` takes.
    private static boolean endsOnce(Request request) {
        int last = request.size() - 1;
        return request.is(0, "KV.ONCE")
                && (last == 2 || (last == 4 && request.is(2, "SEQ")))
                && (request.is(last, "EXEC") || request.is(last, "DISCARD"));
    }

    private static boolean isAboutNode(String name) {
        return ABOUT_NODE.matcher(name).matches();
    }

    private static Entry forSubscriber(Entry entry) {
        CommandFacts facts = entry.facts();
        return facts == null || FOR_SUBSCRIBERS.contains(facts.name())
                ? entry
                : refusal(
                        facts.shownName(),
                        Reply.error("Can't execute '" + facts.shownName()
                                + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed"
                                + " in this context"));
    }

    /// Whether a command is `PUBLISH` or `SPUBLISH`.
    public static boolean publishes(@Nullable CommandFacts facts) {
        return facts != null && facts.name().endsWith("PUBLISH");
    }

    private @Nullable Entry routed(Request request, Session session) {
        CommandRoute elsewhere = route;
        boolean asks = elsewhere != null && (elsewhere.isOpen() || session.transaction() != null);
        CommandFacts facts = asks ? factsOf(request) : null;
        if (elsewhere == null || facts == null || !facts.accepts(request.size())) {
            return null;
        }
        // Shard channels stand where keys do, but no namespace has them. A transaction takes its messages along.
        if (facts.group().equals("pubsub") && !(publishes(facts) && session.transaction() != null)) {
            return null;
        }
        try {
            return elsewhere.entryOf(facts, request, session);
        } catch (MalformedBytes fault) {
            return refusal(facts.shownName(), Reply.error(String.valueOf(fault.getMessage())));
        }
    }

    /// Null for an unknown command or subcommand, and for a command that is not served.
    public @Nullable CommandFacts factsOf(Request request) {
        Served known = served.get(request.at(0));
        return known == null || known.isContainer() ? table.findSubcommand(request) : known.facts();
    }

    private Entry guarded(Entry entry, Request request, Session session, User user) {
        CommandFacts facts = entry.facts();
        if (facts == null || facts.isForEveryone()) {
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
        } catch (MalformedBytes fault) {
            refusal = Reply.error(String.valueOf(fault.getMessage()));
        }
        return refusal == null ? entry : refusal(facts.shownName(), refusal);
    }

    /// The error for a command that the user may not carry out; null if it may.
    public @Nullable Reply refusal(Session session, User user, CommandFacts command, Request request) {
        if (!session.hasLoggedIn()) {
            accessLog.refused(Audit.Reason.LOGIN, session, user.name(), command.shownName());
            return NOT_LOGGED_IN;
        }
        return denial(session, user, user.refusal(command, request));
    }

    /// Logs a refusal and returns its error; null if there is no refusal.
    public @Nullable Reply denial(Session session, User user, @Nullable Refusal refusal) {
        if (refusal == null) {
            return null;
        }
        Audit.Reason reason = switch (refusal.reason()) {
            case COMMAND -> Audit.Reason.COMMAND;
            case KEY -> Audit.Reason.KEY;
            case CHANNEL -> Audit.Reason.CHANNEL;
        };
        accessLog.refused(reason, session, user.name(), refusal.object());
        return new Reply.Failure("NOPERM", refusal.sentence());
    }

    private Entry entryOf(Request request) {
        // These are limited by the command that they run.
        if (request.size() > argumentsMax
                && !request.is(0, "KV.ONCE")
                && !request.is(0, "KV.FENCE")
                && !request.is(0, "KV.DELAYS")) {
            return refusal(
                    UNKNOWN,
                    Reply.error("a request of " + request.size() + " arguments is too large, at most " + argumentsMax
                            + " are allowed outside namespaces with protocol = raft or paxos: send it in parts"));
        }
        Served known = served.get(request.at(0));
        if (known != null && !(known.isContainer() && request.size() > 1)) {
            return known.facts().accepts(request.size()) ? known.entry() : badArity(known.facts());
        }
        CommandFacts facts = table.find(request.at(0));
        if (facts == null) {
            return isHttp(request) ? HANG_UP : refusal(UNKNOWN, unknown(request));
        }
        return facts.isServed() ? subcommand(facts, request) : refusal(facts.shownName(), facts.refusal());
    }

    /// A web page can make a browser send an HTTP request to a port of its user's machine. Its first line would
    /// be an unknown command, but its body might contain valid ones, so such a connection is closed.
    private static boolean isHttp(Request request) {
        return request.is(0, "POST") || request.is(0, "Host:");
    }

    private Entry subcommand(CommandFacts container, Request request) {
        if (request.size() < 2) {
            return badArity(container);
        }
        CommandFacts facts = table.findSubcommand(request);
        if (facts == null && request.is(1, "HELP")) {
            String name = container.shownName() + "|help";
            return request.size() == 2
                    ? new Entry(null, name, call -> call.answer(help(container)), false, true)
                    : badArity(name);
        } else if (facts == null) {
            return refusal(
                    container.shownName(),
                    Reply.error("unknown subcommand '" + quoted(request, 1) + "'. Try " + container.name() + " HELP."));
        }
        if (!facts.isServed()) {
            return refusal(facts.shownName(), facts.refusal());
        }
        Served known = served.get(facts.name());
        return known != null && facts.accepts(request.size()) ? known.entry() : badArity(facts);
    }

    private Reply help(CommandFacts container) {
        List<String> lines = new ArrayList<>();
        for (CommandFacts facts : table.servedUnder(container)) {
            lines.add(facts.name());
            // For a command of raft namespaces, the meaning is what other namespaces answer when they refuse it.
            String details = facts.state() == CommandState.RAFT ? "Needs protocol = raft or paxos." : facts.meaning();
            lines.add("    " + (facts.summary() + " " + details).strip());
        }
        return Reply.texts(lines);
    }

    private static Entry refusal(String shownName, Reply reply) {
        return new Entry(null, shownName, call -> call.answer(call.session().refuse(reply)), false, false);
    }

    private static Entry badArity(CommandFacts facts) {
        return badArity(facts.shownName());
    }

    private static Entry badArity(String shownName) {
        String sentence = "wrong number of arguments for '" + shownName + "' command";
        if (!shownName.equals("exec")) {
            return refusal(shownName, Reply.error(sentence));
        }
        // As in Redis, a client that has sent EXEC is never left in its transaction.
        CommandHandler abort = call -> {
            call.session().endTransaction(false);
            call.session().watch(WatchedKeys.NONE);
            call.answer(new Reply.Failure("EXECABORT", "Transaction discarded because of: " + sentence));
        };
        return new Entry(null, shownName, abort, false, false);
    }

    /// The error begins as in Redis, because clients look for that text.
    private static Reply unknown(Request request) {
        StringBuilder text = new StringBuilder("unknown command '")
                .append(quoted(request, 0))
                .append("', with args");
        text.append(" beginning with: ");
        for (int i = 1; i < Math.min(request.size(), 1 + QUOTED_ARGUMENTS_MAX); i++) {
            text.append('\'').append(quoted(request, i)).append("' ");
        }
        return Reply.error(text.append("(nothing Murmur has heard of: COMMAND LIST names what is served)")
                .toString());
    }

    private static String quoted(Request request, int index) {
        String text = request.text(index);
        return text.length() <= QUOTED_MAX ? text : text.substring(0, QUOTED_MAX) + "...";
    }
}
