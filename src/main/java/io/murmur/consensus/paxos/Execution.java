package io.murmur.consensus.paxos;

import io.murmur.consensus.group.caller.BlockedCalls;
import io.murmur.consensus.group.leader.GroupSettings;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.engine.CommandDefect;
import io.murmur.engine.Engine;
import io.murmur.engine.Sequenced;
import io.murmur.engine.StoredReply;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Blocked;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.FunctionsVersion;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Lookups;
import io.murmur.engine.keyspace.Notice;
import io.murmur.engine.keyspace.Pages;
import io.murmur.engine.keyspace.StoredKeys;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.engine.lock.Eviction;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Runs Redis commands with the [Engine] on the private keyspace of one [Register]. Not thread-safe.
///
/// Scripts and the version of the functions are the only data that a command reads outside its register. Scripts from
/// `SCRIPT LOAD` are stored in the register [HiddenKeys#KEYLESS]. Scripts from `EVAL` are kept in the memory of the
/// node. The version is stored in the register [HiddenKeys#FUNCTIONS_REGISTER].
final class Execution {

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final String ONE_KEY_MESSAGE = "with protocol = paxos a command works on one declared key";

    /// The result of executing a command.
    ///
    /// @param hasEffect whether the command has changed or published something, and therefore must not run again
    /// @param blocked the keys that the command waits for, if it is a blocking command that has found nothing
    record Outcome(Reply reply, boolean hasEffect, @Nullable Blocked blocked) {}

    /// The side effects of the commands in one proposal. They are published or counted only when the proposal is
    /// chosen.
    record Effects(List<Notice> notices, List<Lookups> lookups) {
        Effects() {
            this(new ArrayList<>(), new ArrayList<>());
        }
    }

    private final Engine engine;
    private final GroupSettings settings;
    private final RandomGenerator random;
    private final PaxosNode node;
    private final Registers registers;
    private final PaxosStep step;

    /// The highest version of the functions that this replica has read from a majority.
    private long functionsVersion;

    Execution(PaxosDependencies dependencies, Registers registers, PaxosStep step) {
        this.engine = dependencies.engine();
        this.settings = dependencies.settings();
        this.random = dependencies.random();
        this.node = dependencies.node();
        this.registers = registers;
        this.step = step;
    }

    /// Returns whether clients may currently use a key. They may not while the key's namespace is being changed.
    boolean isKeyUsable(Key key) {
        return HiddenKeys.isHidden(key) || settings.environment().ownsKey(key);
    }

    /// Returns whether a key belongs to this group, rather than to a namespace that was added later.
    boolean belongsToGroup(Key key) {
        return isKeyUsable(key) || settings.environment().isReserved(key);
    }

    /// Runs an operation, and applies its changes to the register unless the operation is aborted.
    ///
    /// @param lastToken the last fencing token of the group. The register's own last token is used if it is higher
    Outcome run(GroupMessage.Submit submit, Register register, long lastToken, Effects effects) {
        Workspace workspace = openWorkspace(register, lastToken);
        try {
            Reply reply = submit.operation() instanceof GroupOperation.Command(var command)
                    ? engine.runOrAbortIfUnknown(command, workspace, submit.client())
                    : engine.runAll(submit.operation().commands(), workspace, submit.client());
            workspace.checkChangeLimit(Replies.estimateBytes(reply));
            Map<Key, @Nullable Item> changes = changesOf(workspace, register.key());
            boolean isOverLimit = !register.fits(changes);
            if (isOverLimit && !fitsWithoutGarbage(submit.operation(), changes, register)) {
                throw new Aborted(
                        "TOOLARGE",
                        "with protocol = paxos a key holds at most " + Register.BYTES_MAX
                                + " bytes, including overhead and the replies that KV.ONCE keeps; nothing was done");
            }
            if (isScriptFlush(submit.operation()) && reply.equals(Replies.OK)) {
                node.forgetScripts();
            }
            applyChanges(changes, workspace, register, effects);
            if (isOverLimit) {
                // The changes fit only without the unused pages, so remove those now.
                expire(register, effects);
            }
            Blocked blocked = submit.waiter() == null ? null : workspace.takeBlocked();
            return new Outcome(
                    blocked == null ? reply : BlockedCalls.noDataReply(blocked),
                    !changes.isEmpty() || !workspace.notices().isEmpty(),
                    blocked);
        } catch (CommandDefect defect) {
            return new Outcome(defect.reply(), false, null);
        } catch (Aborted aborted) {
            return new Outcome(aborted.reply(), false, null);
        }
    }

    /// Returns whether the changes fit into the register once unused pages are removed. Deleting or replacing a
    /// collection only marks its pages as expired.
    private boolean fitsWithoutGarbage(GroupOperation operation, Map<Key, @Nullable Item> changes, Register register) {
        Register scratchRegister = register.copyOfRows();
        changes.forEach(scratchRegister::put);
        expire(scratchRegister, new Effects());
        boolean storesSequencedError =
                operation instanceof GroupOperation.Command(var command) && command.is(0, Sequenced.SETTLE);
        return scratchRegister.bytes() <= (storesSequencedError ? Register.SETTLED_BYTES_MAX : Register.BYTES_MAX);
    }

    private static boolean isScriptFlush(GroupOperation operation) {
        return operation instanceof GroupOperation.Command(var command)
                && command.is(0, "SCRIPT")
                && command.size() > 1
                && command.is(1, "FLUSH");
    }

    /// Returns the changes that belong in the register of `key`. Changes to scripts go to the node's memory instead.
    private Map<Key, @Nullable Item> changesOf(Workspace workspace, Key key) {
        Map<Key, @Nullable Item> changes = new LinkedHashMap<>();
        workspace.changes().forEach((row, item) -> {
            requireRowOfKey(key, row);
            if (isStoredOutsideRegister(key, row)) {
                node.putScript(row, item);
            } else {
                changes.put(row, item);
            }
        });
        return changes;
    }

    private static boolean isStoredOutsideRegister(Key key, Key row) {
        return HiddenKeys.isScript(row)
                && !key.equals(HiddenKeys.KEYLESS)
                && !key.equals(HiddenKeys.FUNCTIONS_REGISTER);
    }

    /// Deletes the expired rows of a register. This also deletes the pages of deleted collections, one level at a
    /// time.
    void expire(Register register, Effects effects) {
        long millis = step.now().wallMillis();
        for (List<Key> expired = register.expiredBy(millis); !expired.isEmpty(); expired = register.expiredBy(millis)) {
            Workspace workspace = openUnlimitedWorkspace(register);
            // Looking up an expired row deletes it.
            expired.forEach(workspace::has);
            applyChanges(workspace.changes(), workspace, register, effects);
        }
    }

    /// Deletes the key of a register if the current limits allow that. Its fence and its counters stay.
    ///
    /// @return whether the key was evicted
    boolean evict(Register register, Effects effects) {
        Key key = register.key();
        Item item = register.find(key);
        Eviction eviction = new Eviction(settings.safeguards());
        if (item == null
                || !isKeyUsable(key)
                || !eviction.allows(key, item, settings.environment().capacity().evictable(key.database()))) {
            return false;
        }
        Workspace workspace = openUnlimitedWorkspace(register);
        boolean isEvicted = eviction.evict(workspace, key);
        applyChanges(workspace.changes(), workspace, register, effects);
        return isEvicted;
    }

    private Workspace openUnlimitedWorkspace(Register register) {
        return new Workspace(register::find, step.now().wallMillis(), settings.environment(), random, Long.MAX_VALUE);
    }

    private static void applyChanges(
            Map<Key, @Nullable Item> changes, Workspace workspace, Register register, Effects effects) {
        changes.forEach(register::put);
        effects.notices().addAll(workspace.notices());
        effects.lookups().add(workspace.lookups());
    }

    private static void requireRowOfKey(Key key, Key row) {
        if (!row.equals(key) && !HiddenKeys.isHidden(row)) {
            throw new Aborted("CROSSSLOT", ONE_KEY_MESSAGE + "; nothing was done");
        }
    }

    /// Returns whether an operation refers to a script that this replica does not have.
    boolean lacksScript(GroupOperation operation) {
        Request command = Target.unwrappedCommandOf(operation);
        return (command.is(0, "EVALSHA") || command.is(0, "EVALSHA_RO"))
                && command.size() > 1
                && findScript(HiddenKeys.script(Value.of(command.text(1).toLowerCase(Locale.ROOT))
                                .bytes()))
                        == null;
    }

    /// Returns whether an operation calls a function, so that the group's version of the functions must be read first.
    boolean needsFunctionsVersion(GroupOperation operation) {
        return FunctionsVersion.isReadBy(Target.unwrappedCommandOf(operation))
                && settings.safeguards().has(Safeguard.PROPOSER_READS_FUNCTIONS_VERSION);
    }

    /// Records the chosen value of the register [HiddenKeys#FUNCTIONS_REGISTER].
    void recordFunctionsVersion(Proposal chosen) {
        Item row = new Register(HiddenKeys.FUNCTIONS_REGISTER, chosen).find(HiddenKeys.FUNCTIONS_VERSION);
        functionsVersion = Math.max(functionsVersion, Pages.decodeCounter(row));
    }

    private @Nullable Item findScript(Key row) {
        if (row.equals(HiddenKeys.FUNCTIONS_VERSION)) {
            return Pages.encodeCounter(functionsVersion);
        }
        Item item = node.findScript(row);
        if (item != null) {
            return item;
        }
        item = new Register(HiddenKeys.KEYLESS, registers.find(HiddenKeys.KEYLESS)).find(row);
        if (item != null) {
            node.putScript(row, item);
        }
        return item;
    }

    /// Returns a workspace for a dry run on the value that this replica has accepted. Changes to it are discarded.
    Workspace openDryRun(Key key) {
        return openWorkspace(new Register(key, registers.find(key)), 0);
    }

    /// Runs a command whose only argument is the key of a register, and discards its changes.
    Reply inspect(String command, Register register) {
        Key key = register.key();
        try {
            return engine.runOrAbortIfUnknown(
                    Request.ofBytes(Value.of(command).bytes(), key.name()),
                    openUnlimitedWorkspace(register),
                    Client.forDatabase(key.database()));
        } catch (CommandDefect defect) {
            return defect.reply();
        } catch (Aborted aborted) {
            return aborted.reply();
        }
    }

    long tokenFloor() {
        return settings.environment().tokenFloor();
    }

    private Workspace openWorkspace(Register register, long lastToken) {
        StoredKeys stored = new StoredKeys() {
            private boolean hasStartTime;
            private long startNanos;

            @Override
            public @Nullable Item find(Key row) {
                requireRowOfKey(register.key(), row);
                Item item = isStoredOutsideRegister(register.key(), row) ? findScript(row) : register.find(row);
                // Fencing tokens must grow across the group, so the counter is at least the group's last token.
                return row.equals(HiddenKeys.LAST_TOKEN)
                        ? Pages.encodeCounter(Math.max(lastToken, Pages.decodeCounter(item)))
                        : item;
            }

            @Override
            public List<Key> replyRows() {
                return register.onceReplies().stream().map(StoredReply::row).toList();
            }

            // A script gets the same error for every other key, whether or not that key is in this group.
            @Override
            public boolean mayAccess(Key key, CommandEnvironment environment) {
                if (!key.equals(register.key())) {
                    throw new CommandError("CROSSSLOT", ONE_KEY_MESSAGE);
                }
                return environment.ownsKey(key);
            }

            @Override
            public String protocol() {
                return "paxos";
            }

            @Override
            public void checkTime() {
                // The running time counts from the first call, so that short commands never read the clock.
                startNanos = hasStartTime ? startNanos : step.runningNanos();
                hasStartTime = true;
                if ((step.runningNanos() - startNanos) / NANOS_PER_MILLI > settings.runMillisMax()) {
                    throw Aborted.timeLimitExceeded(settings.runMillisMax());
                }
            }
        };
        return new Workspace(
                stored, step.now().wallMillis(), settings.environment(), random, settings.changeBytesMax());
    }
}
