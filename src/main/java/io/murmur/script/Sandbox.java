package io.murmur.script;

import static io.murmur.script.lua.Values.NIL;

import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.WorkLimits;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.script.library.Libraries;
import io.murmur.script.lua.Budget;
import io.murmur.script.lua.Interpreter;
import io.murmur.script.lua.ScriptError;
import io.murmur.script.lua.Table;
import io.murmur.script.lua.Values;
import java.lang.ref.WeakReference;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Runs scripts for [ScriptCommands], one at a time. All scripts share one interpreter, whose globals are read-only.
final class Sandbox {
    /// The index of the first key in the arguments of `EVAL`.
    static final int FIRST_KEY_INDEX = 3;
    private static final int START_STEPS = 50;

    private final CommandTable commandTable;
    private final Interpreter lua;
    private final Libraries libraries;
    private final Conversions conversions;
    /// The workspace whose scripts are being charged to the budget. The reference is weak, because a workspace
    /// holds all its changes in memory.
    private WeakReference<Workspace> chargedWorkspace = new WeakReference<>(null);
    private @Nullable ScriptClient runningClient;

    Sandbox(CommandTable commandTable, WorkLimits limits) {
        this.commandTable = commandTable;
        this.lua = new Interpreter(new Budget(limits, this::checkTime));
        this.libraries = new Libraries(lua);
        this.conversions = new Conversions(lua.budget());
        libraries.add("redis", new RedisLibrary(() -> Objects.requireNonNull(runningClient), conversions)::addTo);
    }

    private void checkTime() {
        Workspace workspace = chargedWorkspace.get();
        if (workspace != null) {
            workspace.checkTime();
        }
    }

    /// Prepares and returns the budget for the next script. Scripts of the same transaction share one budget.
    Budget budgetFor(Workspace workspace) {
        if (!chargedWorkspace.refersTo(workspace)) {
            chargedWorkspace = new WeakReference<>(workspace);
            lua.budget().startBatch();
        }
        lua.budget().startScript();
        return lua.budget();
    }

    Reply run(Script script, int keyCount, boolean isReadOnly, Invocation call, Engine engine) {
        if (isReadOnly && script.writes() == Script.Writes.DECLARED) {
            return Reply.error("Can not execute a script with write flag using *_ro command.");
        }
        Budget budget = budgetFor(call.workspace());
        budget.chargeSteps(START_STEPS);
        if (script.allowsOom()) {
            call.workspace().permitHeadroom();
        }
        // Seed `math.random` from the workspace, so that the script behaves the same on every node.
        libraries.reset(call.workspace().random().nextLong());
        ScriptClient client = new ScriptClient(
                commandTable, engine, call, isReadOnly || script.writes() == Script.Writes.NEVER, budget);
        try {
            runningClient = client;
            lua.globals().define("KEYS", arguments(call.request(), FIRST_KEY_INDEX, FIRST_KEY_INDEX + keyCount));
            lua.globals()
                    .define(
                            "ARGV",
                            arguments(
                                    call.request(),
                                    FIRST_KEY_INDEX + keyCount,
                                    call.request().size()));
            Object result = lua.apply(lua.load(script.code()));
            return conversions.toReply(result, client.isResp3());
        } catch (ScriptError error) {
            return conversions.toFailure(
                    messageOf(error.value()), " script: " + script.digest() + ", on @" + error.position() + ".");
        } catch (StackOverflowError _) {
            // The budget's depth limit is normally reached first. This happens only if the JVM was started with small
            // stacks.
            throw new Aborted("TOOLARGE", "a script has used up the stack of its thread; nothing was done");
        } finally {
            runningClient = null;
            lua.globals().define("KEYS", NIL);
            lua.globals().define("ARGV", NIL);
        }
    }

    private Table arguments(Request request, int from, int to) {
        Table values = new Table(lua.budget(), to - from, 0);
        for (int i = from; i < to; i++) {
            values.put(i - from + 1, lua.budget().chargeString(Values.text(request.bytesAt(i))));
        }
        return values;
    }

    private String messageOf(Object error) {
        if (error instanceof Table fields) {
            return fields.get("err") instanceof String message ? message : "ERR unknown error";
        }
        String text = error instanceof Boolean flag ? flag.toString() : Values.asText(error, lua.budget());
        return "ERR " + (text == null ? Values.typeOf(error) : text);
    }
}
