package io.murmur.server.redis.backup;

import io.murmur.bytes.MalformedBytes;
import io.murmur.capacity.SizeLimit;
import io.murmur.capacity.WhenFull;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceKind;
import io.murmur.cluster.namespace.Retention;
import io.murmur.consensus.group.message.CutStep;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.paxos.FenceListing;
import io.murmur.consensus.paxos.RegisterDump;
import io.murmur.engine.StoredReply;
import io.murmur.engine.keys.ListingCommands;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.lock.LockCommands;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.admin.ServerFacts;
import io.murmur.server.redis.cluster.Topology;
import io.murmur.server.redis.command.AccessLog;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandHandler;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.command.InnerCall;
import io.murmur.server.redis.leaderless.data.DataDependencies;
import io.murmur.shard.GroupPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Handles the subcommands of `KV.BACKUP`, which `bin/murmur` sends to back up, export or restore a cluster.
public final class BackupCommands {

    private static final int CONCURRENT_READS_MAX = 256;
    private static final int CUT_STEP_INDEX = 3;
    private static final List<String> TASKS = List.of("backup", "export", "restore", "import");
    private static final Reply NEEDS_ALL_KEYS =
            new Reply.Failure("NOPERM", "a backup reads all keys, so its user needs the rule allkeys");

    private final DataDependencies dependencies;
    private final ServerFacts server;
    private final AccessLog accessLog;
    private final @Nullable GroupQueries queries;
    private final BackupListener listener;

    /// @param queries null if the node runs no Raft or Paxos groups
    public BackupCommands(
            DataDependencies dependencies,
            ServerFacts server,
            AccessLog accessLog,
            @Nullable GroupQueries queries,
            BackupListener listener) {
        this.dependencies = dependencies;
        this.server = server;
        this.accessLog = accessLog;
        this.queries = queries;
        this.listener = listener;
    }

    /// Registers the handlers of the subcommands.
    public void registerIn(CommandRegistry registry) {
        registry.serve("KV.BACKUP LAYOUT", requireAllKeys(this::layout))
                .serve("KV.BACKUP BEGIN", this::begin)
                .serve("KV.BACKUP CUT", requireAllKeys(this::cut))
                .serveExclusively("KV.BACKUP KEYS", requireAllKeys(this::keys))
                .serve("KV.BACKUP ELEMENTS", requireAllKeys(this::elements))
                .serveExclusively("KV.BACKUP REGISTERS", requireAllKeys(call -> paxosPage(call, RegisterDump.COMMAND)))
                .serve("KV.BACKUP FENCES", requireAllKeys(call -> paxosPage(call, FenceListing.COMMAND)))
                .serve("KV.BACKUP TOKEN", requireAllKeys(this::token))
                .serve("KV.BACKUP RAISE", requireAllKeys(this::raise))
                .serve("KV.BACKUP REPLIES", requireAllKeys(this::replies))
                .serve("KV.BACKUP SCRIPTS", requireAllKeys(this::scripts))
                .serveExclusively("KV.BACKUP FUNCTIONS", requireAllKeys(call -> functions(call, registry)))
                .serve("KV.BACKUP COVERS", requireAllKeys(call -> {
                    listener.onRestorable(
                            call.request().number(2), call.request().number(3));
                    call.answer(Replies.OK);
                }))
                .serve("KV.BACKUP UNFOLLOW", requireAllKeys(call -> {
                    accessLog.recordAction(call.session(), "continuous backup is retired");
                    listener.onFollowerRetired();
                    call.answer(Replies.OK);
                }))
                .serve("KV.BACKUP REHEARSED", requireAllKeys(call -> {
                    listener.onRehearsed(call.request().number(2));
                    call.answer(Replies.OK);
                }))
                .serve("KV.BACKUP DONE", requireAllKeys(call -> {
                    accessLog.recordAction(call.session(), "backup is complete");
                    listener.onBackupComplete();
                    call.answer(Replies.OK);
                }));
    }

    private static CommandHandler requireAllKeys(CommandHandler handler) {
        return CommandHandler.needingAllKeys(NEEDS_ALL_KEYS, handler);
    }

    /// Handles `BEGIN task detail`, with which a command announces itself for the audit log. The node could not
    /// otherwise tell a backup from an export, or a restore from ordinary writes.
    private void begin(Call call) {
        Request request = call.request();
        // Only these tasks are accepted, so that a client cannot make the line look like another action.
        if (!TASKS.contains(request.text(2))) {
            throw new CommandError("the task must be one of " + String.join(", ", TASKS));
        }
        accessLog.recordAction(call.session(), request.text(2) + " begins: " + request.text(3));
        call.answer(Replies.OK);
    }

    /// Handles `LAYOUT`. The reply has these fields:
    ///
    /// 1. the id of the cluster,
    /// 2. the number of partitions,
    /// 3. the number of replicas per partition,
    /// 4. the name, settings, groups and size limit of each namespace, and
    /// 5. the number 1 if all members support `FENCES`, `TOKEN` and `RAISE`, or else 0.
    private void layout(Call call) {
        Topology topology = server.topology().topology();
        int replicas = topology.replicas().stream().mapToInt(List::size).max().orElse(1);
        call.answer(Reply.array(
                Reply.bulk(topology.clusterId()),
                Reply.number(topology.replicas().size()),
                Reply.number(replicas),
                new Reply.Array(dependencies.namespaces().current().all().stream()
                        .map(namespace -> Reply.array(
                                Reply.bulk(namespace.name()),
                                Reply.texts(settingsOf(namespace)),
                                new Reply.Array(groupsOf(namespace).stream()
                                        .map(group -> Reply.number(group.number()))
                                        .toList()),
                                Reply.texts(limitSettingsOf(namespace.limit(), namespace.changes()))))
                        .toList()),
                Reply.number(server.cluster().hasFenceBackups() ? 1 : 0)));
    }

    /// Returns the settings of a namespace in the syntax of `bin/murmur plan namespace`.
    private static List<String> settingsOf(Namespace namespace) {
        List<String> settings = new ArrayList<>(storageSettingsOf(namespace));
        // The preferred leaders are left out, because a cluster that restores the backup may have other nodes.
        if (namespace.readsStale()) {
            settings.add("reads=stale");
        }
        if (namespace.maxStalenessMillis() > 0) {
            settings.add("max-staleness=" + namespace.maxStalenessMillis() + "ms");
        }
        if (namespace.hasBestEffortConditions()) {
            settings.add("conditions=best-effort");
        }
        return settings;
    }

    private static List<String> limitSettingsOf(SizeLimit limit, Retention changes) {
        List<String> settings = new ArrayList<>();
        if (changes.isOn()) {
            settings.add("changes=" + changes.durationWord());
            settings.add("changes-max=" + changes.bytesMax());
        }
        if (limit.isSet()) {
            settings.add("size-max=" + limit.bytesMax());
        }
        if (limit.whenFull() != WhenFull.AUTO) {
            settings.add("when-full=" + limit.whenFull().settingName());
        }
        return settings;
    }

    private static List<String> storageSettingsOf(Namespace namespace) {
        String protocol = "protocol=" + namespace.protocol().settingName();
        return switch (namespace.kind()) {
            case NamespaceKind.Raft(var together) ->
                List.of(
                        protocol,
                        "together=" + (together ? "on" : "off"),
                        "commit=" + namespace.commit().settingName());
            case NamespaceKind.Paxos _ -> List.of(protocol);
            case NamespaceKind.Leaderless _ ->
                List.of(
                        protocol,
                        "write-quorum=" + namespace.writeQuorum(),
                        "read-quorum=" + namespace.readQuorum(),
                        "conflict=" + enumName(namespace.conflict()),
                        "durability=" + (namespace.synced() ? "fsync" : "os"),
                        "read-repair=" + enumName(namespace.repair()),
                        "sloppy=" + (namespace.sloppy() ? "on" : "off"));
        };
    }

    private static String enumName(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private List<GroupId> groupsOf(Namespace namespace) {
        if (namespace.isLeaderless()) {
            return List.of();
        }
        GroupPlan plan = queries().plan();
        return plan.replicas().keySet().stream()
                .filter(group -> plan.namespaceOf(group).name().equals(namespace.name()))
                .toList();
    }

    private GroupQueries queries() {
        if (queries == null) {
            throw new CommandError("this node has no raft or paxos namespace");
        }
        return queries;
    }

    private GroupId group(String number) {
        GroupId group = new GroupId(Request.of(number).number(0, 0, Integer.MAX_VALUE));
        if (!queries().plan().replicas().containsKey(group)) {
            throw new CommandError("there is no group " + group);
        }
        return group;
    }

    /// Handles `CUT group,... step id [argument]`. A consistent cut is a state of several Raft groups that contains
    /// each transaction completely or not at all. It is taken in several steps ([CutStep]). This method sends one
    /// step to the leaders of the groups, and replies with an array of their replies.
    private void cut(Call call) {
        Request request = call.request();
        Stream<byte[]> arguments = Stream.concat(
                Stream.of(Value.of(CutStep.COMMAND).bytes()),
                IntStream.range(CUT_STEP_INDEX, request.size()).mapToObj(request::bytesAt));
        var step = new GroupOperation.Cut(Request.ofBytes(arguments.toArray(byte[][]::new)));
        List<GroupId> groups = Stream.of(request.text(2).split(",", -1))
                .map(this::group)
                .distinct()
                .toList();
        if (groups.stream()
                .anyMatch(group -> queries().plan().namespaceOf(group).isPaxos())) {
            throw new CommandError("only the groups of raft namespaces have cuts");
        }
        call.await(
                GroupQueries.allOf(groups.stream()
                        .map(group -> queries().send(group, 0, step))
                        .toList()),
                call::answer);
    }

    /// Handles `KEYS namespace part hash unasked reads-at-once`, which reads one page of keys from `hash` on. `part`
    /// is a partition of a leaderless namespace or a group of a `paxos` namespace. `unasked` is the number of
    /// leaderless replicas that each read may leave out.
    private void keys(Call call) {
        Request request = call.request();
        String name = request.text(2);
        Namespace namespace = dependencies.namespaces().current().all().stream()
                .filter(candidate -> candidate.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new CommandError("there is no such namespace"));
        KeyPage.Source source = switch (namespace.kind()) {
            case NamespaceKind.Leaderless _ -> leaderlessKeys(call, name);
            case NamespaceKind.Paxos _ -> new PaxosKeys(call, queries(), group(request.text(3)));
            case NamespaceKind.Raft _ -> throw new CommandError("a raft namespace must be read with KV.BACKUP CUT");
        };
        // Argument 6 is `reads-at-once`, and argument 4 is `hash`.
        new KeyPage(call, source, request.number(6, 1, CONCURRENT_READS_MAX))
                .readAndReply(server.cluster().databases(), request.number(4));
    }

    /// Handles `ELEMENTS key part cursor unasked`. The reply has the next cursor, the page as an entry of `KEYS`,
    /// and the identity of the collection (`ContentPage`).
    private void elements(Call call) {
        Key key = Key.ofOwned(call.request().bytesAt(2));
        Namespace namespace = dependencies.namespaces().of(key);
        if (HiddenKeys.isHidden(key) || !namespace.isLeaderless()) {
            throw new CommandError("the key is not in a leaderless namespace");
        }
        leaderlessKeys(call, namespace.name()).readElements(key, call.request().number(4));
    }

    private LeaderlessKeys leaderlessKeys(Call call, String namespace) {
        List<List<NodeId>> replicas = server.cluster().current().snapshot().replicas();
        // Argument 3 is `part`, and argument 5 is `unasked`.
        int partition = call.request().number(3, 0, replicas.size() - 1);
        int readQuorum = replicas.get(partition).size() - call.request().number(5, 0, Byte.MAX_VALUE);
        return new LeaderlessKeys(call, dependencies, namespace, partition, Math.max(1, readQuorum));
    }

    /// Handles `FENCES group [key]` and `REGISTERS group [key]`, which read a page of a Paxos group. See
    /// [FenceListing#COMMAND] and [RegisterDump#COMMAND].
    private void paxosPage(Call call, String command) {
        Request request = call.request();
        if (!isPaxos(call)) {
            throw new CommandError("a raft namespace must be read with KV.BACKUP CUT");
        }
        byte[] name = Value.of(command).bytes();
        sendToGroup(call, request.size() > 3 ? Request.ofBytes(name, request.bytesAt(3)) : Request.ofBytes(name));
    }

    /// Handles `TOKEN group`, which returns the last fencing token of a Raft group.
    private void token(Call call) {
        if (isPaxos(call)) {
            throw new CommandError("the tokens of a paxos namespace are read with its fences");
        }
        // Raising the token to 0 changes nothing, and replies with the current token.
        sendToGroup(call, Request.of(LockCommands.RAISE_TOKEN, "0"));
    }

    /// Handles `RAISE group token`, which raises the last fencing token of a group to at least `token`.
    private void raise(Call call) {
        long token = call.request().number(3);
        if (token < 1 || token > LockCommands.TOKEN_MAX) {
            throw new CommandError("a fencing token is an integer from 1 to " + LockCommands.TOKEN_MAX);
        }
        sendToGroup(call, Request.of(LockCommands.RAISE_TOKEN, Long.toString(token)));
    }

    /// Handles `REPLIES group key replies`, which restores replies of `KV.ONCE`. A Paxos group keeps them with the key.
    private void replies(Call call) {
        GroupId group = group(call.request().text(2));
        byte[] replies = call.request().bytesAt(4);
        Key key = Key.ofOwned(call.request().bytesAt(3));
        if (HiddenKeys.isHidden(key)
                || (isPaxos(call) && !group.equals(queries().plan().groupOf(key)))) {
            throw new CommandError("the key is not in this group");
        }
        try {
            var _ = StoredReply.decode(replies);
        } catch (MalformedBytes _) {
            throw new CommandError("the replies are damaged");
        }
        var command = Request.ofBytes(Value.of(StoredReply.RESTORE).bytes(), key.name(), replies);
        call.await(queries().send(group, key.database(), new GroupOperation.Command(command)), call::answer);
    }

    private boolean isPaxos(Call call) {
        return queries().plan().namespaceOf(group(call.request().text(2))).isPaxos();
    }

    /// Sends a command to the group that the request names. A member that runs an older release replies with
    /// `NOTSUPPORTED`.
    private void sendToGroup(Call call, Request command) {
        call.await(queries().send(group(call.request().text(2)), 0, new GroupOperation.Command(command)), call::answer);
    }

    /// Handles `SCRIPTS group`, which lists the source code of the scripts that were loaded with `SCRIPT LOAD`.
    private void scripts(Call call) {
        var command = new GroupOperation.Command(Request.of(ListingCommands.LOADED_SCRIPTS));
        call.await(queries().send(group(call.request().text(2)), 0, command), call::answer);
    }

    /// Handles `FUNCTIONS`, which is `FUNCTION LIST WITHCODE` for a user that has only the permissions of a backup.
    private static void functions(Call call, CommandRegistry registry) {
        Request list = Request.of("FUNCTION", "LIST", "WITHCODE");
        registry.uncheckedEntryOf(list, call.session())
                .handler()
                .handle(new InnerCall(call, list, list, (reply, _) -> reply));
    }
}
