package io.murmur.replication;

import io.murmur.bytes.SlotHash;
import io.murmur.capacity.Capacities;
import io.murmur.capacity.NamespaceCapacity;
import io.murmur.capacity.Room;
import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.FeedSettings;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Notice;
import io.murmur.engine.keyspace.WorkLimits;
import io.murmur.engine.lock.LockCommands;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.messaging.monitor.Monitors;
import io.murmur.messaging.pubsub.Broker;
import io.murmur.messaging.tracking.Tracking;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.script.Catalog;
import io.murmur.script.ScriptCommands;
import io.murmur.server.redis.admin.ScriptInfo;
import io.murmur.server.redis.command.ReadOnlyErrors;
import io.murmur.server.redis.statistics.KeyStatistics;
import io.murmur.server.redis.statistics.LookupCommands;
import io.murmur.shard.GroupPlan;
import io.murmur.shard.context.ShardContext;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Gives the shard access to the rest of the node while it executes commands of `raft` and `paxos` namespaces. This
/// covers scripts, locks, subscribers, client tracking, feature levels, and the mapping of keys to groups.
///
/// @param changedKeys receives each row that changes outside a hidden copy
/// @param functions returns this node's copy of the function libraries
/// @param hasDatabases whether numbered databases are switched on
/// @param mayTurnTimeBack see [CommandEnvironment#mayTurnTimeBack]
/// @param lookups the commands whose hits and misses are added to `keyStatistics`
public record ConsensusContext(
        Supplier<GroupPlan> plan,
        Broker broker,
        Tracking tracking,
        Consumer<Key> changedKeys,
        Monitors monitors,
        CommandTable commandTable,
        WorkLimits limits,
        Supplier<Catalog.Versioned> functions,
        BooleanSupplier hasDatabases,
        BooleanSupplier mayTurnTimeBack,
        CommonFeatures features,
        ScriptInfo scriptInfo,
        LookupCommands lookups,
        KeyStatistics keyStatistics,
        Capacities capacities)
        implements ShardContext {
    @Override
    public Engine.Extension extension() {
        ScriptCommands scripts = new ScriptCommands(commandTable, limits);
        Engine.Extension functionCalls = scripts.functions(functions, Safeguards.ALL);
        return (commands, engine) -> {
            scripts.addTo(commands, engine);
            functionCalls.addTo(commands, engine);
            new LockCommands(commandTable, Safeguards.ALL).addTo(commands, engine);
        };
    }

    @Override
    public boolean hasAuditScopes() {
        return features.has(Feature.AUDIT_SCOPES);
    }

    @Override
    public boolean leadersCheckDiskRoom() {
        return features.has(Feature.SIZE_LIMITS);
    }

    @Override
    public CommandEnvironment environmentOf(GroupId group) {
        return environmentOf(group, () -> Room.FREE);
    }

    @Override
    public CommandEnvironment environmentOf(GroupId group, Supplier<Room> diskRoom) {
        return new CommandEnvironment() {
            private boolean isHidden() {
                return plan.get().namespaceOf(group).isHidden();
            }

            @Override
            public boolean ownsKey(Key key) {
                return group.equals(plan.get().seenBy(group).groupOf(key))
                        && !plan.get().isReserved(key);
            }

            @Override
            public boolean commitsAcrossGroups() {
                return plan.get().namespaceOf(group).commit() != CommitProtocol.OFF;
            }

            @Override
            public boolean canCommitAcrossGroupsWith(Key key) {
                return commitsAcrossGroups()
                        && plan.get()
                                .namespaceOf(group)
                                .equals(plan.get().seenBy(group).namespaceOf(key));
            }

            @Override
            public @Nullable Reply refusalOf(Request command) {
                // A flush names no key, so nothing else checks it.
                return readOnlyError(command);
            }

            @Override
            public Reply.@Nullable Failure readOnlyError(Request command) {
                return plan.get().namespaceOf(group).isReadOnly()
                        ? ReadOnlyErrors.of(plan.get().settings(), commandTable, command)
                        : null;
            }

            @Override
            public boolean isReserved(Key key) {
                return plan.get().isReserved(key);
            }

            @Override
            public String namespaceOf(Key key) {
                return plan.get().namespaceOf(key).name();
            }

            @Override
            public boolean ownsAllKeysWithPrefix(Key prefix) {
                // All keys with this prefix are in one group if the namespace has only one group, or if the prefix
                // contains a hash tag.
                return ownsKey(prefix) && (plan.get().isTogether(group) || SlotHash.hasTag(prefix.bytes()));
            }

            @Override
            public boolean hasOtherNamespaces() {
                return plan.get().hasNamedNamespaces();
            }

            @Override
            public int databases() {
                return hasDatabases.getAsBoolean() ? Key.DATABASES : 1;
            }

            @Override
            public boolean wantsEvents(char kind) {
                return broker.wantsEvents(kind) && !isHidden();
            }

            @Override
            public void onKeyChanged(Key key, long writer) {
                if (isHidden()) {
                    return;
                }
                // The name of a fence or a reply does not tell its namespace, so it needs its group.
                boolean needsGroup = key.isInAnyOf(HiddenKeys.FENCE_DATABASES | HiddenKeys.REPLY_DATABASES)
                        && plan.get().settings().isMoving(plan.get().namespaceOf(group));
                changedKeys.accept(needsGroup ? HiddenKeys.foreign(group.number(), key) : key);
                FeedSettings feed = key.equals(HiddenKeys.FEED) ? feed() : null;
                tracking.changed(feed == null ? key : Key.of(feed.stream()), writer);
            }

            @Override
            public @Nullable FeedSettings feed() {
                return plan.get().feedOf(group);
            }

            @Override
            public @Nullable FeedSettings suspendedFeed() {
                return plan.get().suspendedFeedOf(group);
            }

            @Override
            public boolean isMonitored() {
                return monitors.isActive();
            }

            @Override
            public void onScriptCommand(int database, Request command) {
                monitors.showScriptCommand(database, command);
            }

            @Override
            public boolean countsLookups(Request command) {
                return lookups.includes(command);
            }

            @Override
            public void recordLookups(int hits, int misses, int expired) {
                keyStatistics.add(hits, misses, expired);
            }

            @Override
            public boolean mayTurnTimeBack() {
                return mayTurnTimeBack.getAsBoolean();
            }

            @Override
            public boolean maySplitStrings() {
                return features.has(Feature.SPLIT_STRINGS);
            }

            @Override
            public boolean mayBufferElements() {
                return features.has(Feature.BUFFERED_ELEMENTS);
            }

            @Override
            public boolean mayCorrectCounts() {
                return features.has(Feature.COUNT_CORRECTIONS);
            }

            @Override
            public boolean reportsQueueTime() {
                return features.has(Feature.QUEUE_TIME);
            }

            @Override
            public boolean mayExpireFields() {
                return features.has(Feature.FIELD_EXPIRY);
            }

            @Override
            public boolean hasTransactionTime() {
                return features.has(Feature.TRANSACTION_TIME);
            }

            @Override
            public boolean mayPatchRows() {
                return features.has(Feature.ROW_PATCHES);
            }

            @Override
            public boolean mayCheckRows() {
                return features.has(Feature.ROW_CHECKS);
            }

            @Override
            public boolean hasReadIndex() {
                return features.has(Feature.READ_INDEX);
            }

            @Override
            public boolean hasQuorumShortcuts() {
                return features.has(Feature.QUORUM_SHORTCUTS);
            }

            @Override
            public boolean reportsLogIndex() {
                return features.has(Feature.LOCAL_READS);
            }

            @Override
            public boolean hasLocks() {
                return features.has(Feature.LOCKS);
            }

            @Override
            public long tokenFloor() {
                return plan.get().tokenFloor();
            }

            @Override
            public boolean hasConditionalCommands() {
                return features.has(Feature.CONDITIONAL_COMMANDS);
            }

            @Override
            public boolean mayLoadManyScripts() {
                return features.has(Feature.MANY_SCRIPTS);
            }

            @Override
            public boolean mayMarkPlainStrings() {
                return features.has(Feature.PLAIN_MARKS);
            }

            @Override
            public boolean mayShareTransactions() {
                return !plan.get().isTogether(group);
            }

            @Override
            public int partition() {
                return plan.get().homeOf(group);
            }

            @Override
            public boolean hasSizeLimits() {
                return features.has(Feature.SIZE_LIMITS);
            }

            @Override
            public Room diskRoom() {
                return diskRoom.get();
            }

            @Override
            public NamespaceCapacity capacity() {
                return isHidden()
                        ? NamespaceCapacity.UNLIMITED
                        : capacities.of(plan.get().namespaceOf(group).name());
            }

            @Override
            public String describeNode(Request info, int database) {
                return scriptInfo.describe(info, database);
            }

            @Override
            public long countSubscribers(byte[] channel, boolean isSharded) {
                return broker.receivers(channel, isSharded);
            }
        };
    }

    @Override
    public List<NodeId> nodes() {
        return plan.get().nodes();
    }

    @Override
    public void deliver(Notice notice) {
        switch (notice) {
            case Notice.Published(var channel, var payload, var isSharded) ->
                broker.deliverLocally(channel.bytes(), payload.bytes(), isSharded);
            case Notice.KeyEvent(var kind, var event, var key) -> broker.publishKeyEventLocally(kind, event, key);
        }
    }
}
