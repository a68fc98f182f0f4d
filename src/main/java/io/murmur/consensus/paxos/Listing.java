package io.murmur.consensus.paxos;

import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.consensus.group.snapshot.KeyPages;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Lists or counts the keys of a group for one [GroupOperation.Walk], as `SCAN`, `KEYS` and `DBSIZE` require. It
/// reads pages of registers from a majority. A key is read through the proposer if that majority does not agree on
/// it, or if it has expired. Not thread-safe.
final class Listing implements GroupTask.Work {

    private static final int PAGE_ROWS_MIN = 250;

    private final ReplicaContext context;
    private final Proposer proposer;
    private final Execution execution;
    private final GroupTask task;
    private final boolean isList;
    private final long keysMax;
    private final int rowsMax;
    private final int databases;

    private final List<Reply> keys = new ArrayList<>();
    private final long[] counts = new long[Key.DATABASES];

    /// The registers of the current page. The value says whether the client's key exists in that register.
    private final NavigableMap<Key, Boolean> keyExistence = new TreeMap<>();

    private Key position;
    private int scannedRows;
    private int pendingReads;

    Listing(ReplicaContext context, Proposer proposer, Execution execution, GroupTask task, GroupOperation.Walk walk) {
        this.context = context;
        this.proposer = proposer;
        this.execution = execution;
        this.task = task;
        this.position = Key.beforeHash(walk.fromHash());
        switch (walk) {
            case GroupOperation.ListKeys(_, var limit, var database) -> {
                this.isList = true;
                this.keysMax = limit;
                this.rowsMax = KeyPages.ROWS_MAX;
                this.databases = (1 << (int) database) & Key.ALL_DATABASES;
            }
            case GroupOperation.CountKeys(_, var rows, var requestedDatabases) -> {
                this.isList = false;
                this.keysMax = Long.MAX_VALUE;
                this.rowsMax = (int) Math.min(rows, KeyPages.ROWS_MAX);
                this.databases = requestedDatabases;
            }
        }
    }

    /// Evaluates the page that the replicas have sent, adds its keys to the result, and then requests the next page
    /// or replies.
    @Override
    public void proceed() {
        Survey survey = task.survey;
        boolean needsMajority = context.safeguards.has(Safeguard.LIST_FROM_ENOUGH);
        if (survey != null && (needsMajority ? survey.hasMajority() : survey.hasReplied(context.self))) {
            task.survey = null;
            survey.registers()
                    .forEach((key, copies) -> addOrRead(
                            key,
                            needsMajority ? copies.agreedBy(context.replicas()) : copies.proposalAt(context.self)));
            if (keyExistence.isEmpty()) {
                // No replica has further registers, so this is the last page.
                sendReply(0, true);
            }
        }
        if (task.isDone() || task.survey != null || pendingReads > 0) {
            return;
        }
        while (!keyExistence.isEmpty() && isBelowLimits()) {
            addToResult(keyExistence.pollFirstEntry());
        }
        if (isBelowLimits()) {
            int rows = (int) Math.min(rowsMax - scannedRows, Math.max(keysMax, PAGE_ROWS_MIN));
            task.survey =
                    new Survey(context, PaxosMessage.Terms.NONE, new WantedRows(position, rows, databases), List.of());
        } else {
            sendReply(position.hash() + 1, false);
        }
    }

    private boolean isBelowLimits() {
        return scannedRows < rowsMax && keys.size() < keysMax;
    }

    private void addOrRead(Key key, @Nullable Proposal agreed) {
        boolean hasExpired = agreed != null
                && agreed.expiresAt() != 0
                && agreed.expiresAt() <= context.step.now().wallMillis();
        // An expiry time of 0 means that the client's key does not exist in the register.
        keyExistence.put(key, agreed != null && agreed.expiresAt() != 0);
        if (agreed == null || hasExpired) {
            pendingReads++;
            proposer.read(key, chosen -> {
                pendingReads--;
                if (chosen == null) {
                    task.decline();
                } else {
                    keyExistence.put(key, chosen.expiresAt() != 0);
                }
            });
        }
    }

    private void addToResult(Map.Entry<Key, Boolean> register) {
        position = register.getKey();
        scannedRows++;
        if (register.getValue() && execution.belongsToGroup(position)) {
            counts[position.database()]++;
            if (isList) {
                keys.add(Reply.bulk(position.bytes()));
            }
        }
    }

    private void sendReply(long nextHash, boolean isLast) {
        task.complete(KeyPages.answer(nextHash, isLast, isList, keys, counts));
    }
}
