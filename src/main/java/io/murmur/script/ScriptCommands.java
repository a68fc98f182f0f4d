package io.murmur.script;

import io.murmur.engine.Engine;
import io.murmur.engine.keys.ListingCommands;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Command;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.WorkLimits;
import io.murmur.machine.Safeguards;
import io.murmur.resp.CommandError;
import io.murmur.resp.CommandTable;
import io.murmur.resp.NameTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Implements `EVAL`, `EVALSHA`, their read-only variants, and `SCRIPT`.
///
/// This class is not thread-safe. The engines of one thread share an instance, and therefore share its cache of
/// compiled scripts.
public final class ScriptCommands implements Engine.Extension {
    private static final Reply.Failure NO_SCRIPT =
            new Reply.Failure("NOSCRIPT", "No matching script. Please use EVAL.");
    public static final Reply NOT_BUSY = new Reply.Failure("NOTBUSY", "No scripts in execution right now.");
    private static final int CACHED_SCRIPTS_MAX = 1_000;
    private static final long CACHED_SOURCE_BYTES_MAX = 2 << 20;
    private static final int QUOTED_NAME_BYTES_MAX = 128;

    private final Sandbox sandbox;
    /// The cache of compiled scripts by digest, least recently used first. Only [StoredScripts] decides whether a
    /// script exists.
    private final LinkedHashMap<String, Script> compiledScripts = new LinkedHashMap<>(16, 0.75f, true);
    private long cachedSourceBytes;

    public ScriptCommands(CommandTable table, WorkLimits limits) {
        this.sandbox = new Sandbox(table, limits);
    }

    /// Returns the extension that adds `FCALL`. Its functions share the interpreter and the budget with these scripts.
    ///
    /// @param known returns this node's copy of the libraries
    public Engine.Extension functions(Supplier<Catalog.Versioned> known, Safeguards safeguards) {
        return new FunctionCalls(sandbox, known, safeguards);
    }

    @Override
    public void addTo(NameTable<Command> commands, Engine engine) {
        commands.put("EVAL", call -> runSource(call, engine, false));
        commands.put("EVAL_RO", call -> runSource(call, engine, true));
        commands.put("EVALSHA", call -> runStored(call, engine, false));
        commands.put("EVALSHA_RO", call -> runStored(call, engine, true));
        commands.put("SCRIPT", this::runSubcommand);
        commands.put(ListingCommands.LOADED_SCRIPTS, ScriptCommands::listSources);
    }

    /// Lists the sources of all loaded scripts. With a digest as its argument, it lists only that script.
    private static Reply listSources(Invocation call) {
        StoredScripts stored = new StoredScripts(call.workspace());
        Stream<byte[]> sources = call.request().size() == 1
                ? stored.loaded().stream()
                : Stream.ofNullable(ScriptSource.parseDigest(call.request(), 1))
                        .flatMap(digest -> Stream.ofNullable(stored.fetch(digest)));
        return new Reply.Array(sources.map(Reply::bulk).toList());
    }

    private Reply runSource(Invocation call, Engine engine, boolean isReadOnly) {
        int keyCount = keyCount(call.request());
        byte[] source = call.request().bytesAt(1);
        Script script = getOrCompile(Script.digestOf(source), source, call);
        StoredScripts stored = new StoredScripts(call.workspace());
        // EVAL also stores the script, so that a later EVALSHA finds it.
        if (stored.fetch(script.digest()) == null) {
            stored.storeTemporarily(script.digest(), source);
        }
        return sandbox.run(script, keyCount, isReadOnly, call, engine);
    }

    private Reply runStored(Invocation call, Engine engine, boolean isReadOnly) {
        String digest = ScriptSource.parseDigest(call.request(), 1);
        if (digest == null) {
            return NO_SCRIPT;
        }
        int keyCount = keyCount(call.request());
        byte[] source = new StoredScripts(call.workspace()).fetch(digest);
        if (source == null && call.workspace().environment().commitsAcrossGroups()) {
            // EVAL may have stored the script in another group.
            call.workspace().refuseTransaction(new Aborted(NO_SCRIPT.code(), NO_SCRIPT.message()));
        }
        return source == null
                ? NO_SCRIPT
                : sandbox.run(getOrCompile(digest, source, call), keyCount, isReadOnly, call, engine);
    }

    private static int keyCount(Request request) {
        return Sandbox.checkKeyCount(request.number(2), request);
    }

    private Script getOrCompile(String digest, byte[] source, Invocation call) {
        Script script = compiledScripts.get(digest);
        if (script == null) {
            script = Script.compile(digest, source, sandbox.budgetFor(call.workspace()));
            compiledScripts.put(digest, script);
            cachedSourceBytes += script.sourceBytes();
            while (compiledScripts.size() > CACHED_SCRIPTS_MAX || cachedSourceBytes > CACHED_SOURCE_BYTES_MAX) {
                cachedSourceBytes -= compiledScripts.pollFirstEntry().getValue().sourceBytes();
            }
        }
        return script;
    }

    private Reply runSubcommand(Invocation call) {
        Request request = call.request();
        String name = request.text(1, QUOTED_NAME_BYTES_MAX);
        return switch (name.toUpperCase(Locale.ROOT)) {
            case "LOAD" -> request.size() == 3 ? load(call) : wrongArity("load");
            case "EXISTS" -> request.size() > 2 ? exists(call) : wrongArity("exists");
            case "FLUSH" -> flush(call);
            case "KILL" -> request.size() == 2 ? NOT_BUSY : wrongArity("kill");
            default -> Reply.error("unknown subcommand '" + name + "'. Try SCRIPT HELP.");
        };
    }

    private static Reply wrongArity(String subcommand) {
        return Reply.error("wrong number of arguments for 'script|" + subcommand + "' command");
    }

    private Reply load(Invocation call) {
        byte[] source = call.request().bytesAt(2);
        String digest = getOrCompile(Script.digestOf(source), source, call).digest();
        new StoredScripts(call.workspace()).store(digest, source);
        return Reply.bulk(digest);
    }

    private static Reply exists(Invocation call) {
        StoredScripts stored = new StoredScripts(call.workspace());
        List<Reply> replies = new ArrayList<>();
        for (int i = 2; i < call.request().size(); i++) {
            String digest = ScriptSource.parseDigest(call.request(), i);
            replies.add(Reply.number(digest != null && stored.fetch(digest) != null ? 1 : 0));
        }
        return new Reply.Array(replies);
    }

    private static Reply flush(Invocation call) {
        checkFlushOptions(call.request());
        new StoredScripts(call.workspace()).clear();
        return Replies.OK;
    }

    /// Throws a [CommandError] if `SCRIPT FLUSH` has an invalid option.
    public static void checkFlushOptions(Request request) {
        if (request.size() > 3 || (request.size() == 3 && !request.is(2, "SYNC") && !request.is(2, "ASYNC"))) {
            throw new CommandError("SCRIPT FLUSH only support SYNC|ASYNC option");
        }
    }
}
