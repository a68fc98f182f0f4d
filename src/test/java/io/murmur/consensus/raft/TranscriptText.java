package io.murmur.consensus.raft;

import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// Formats nodes, entries, messages and records for a [Transcript]. A node is one letter. `2@1=x` is the entry with
/// index 2, term 1 and payload x.
final class TranscriptText {

    private TranscriptText() {}

    static NodeId node(String name) {
        if (!name.matches("[a-z]")) {
            throw new IllegalArgumentException("a node's name is one letter, not " + name);
        }
        return new NodeId(name.charAt(0));
    }

    static String of(NodeId node) {
        return Character.toString((int) node.bits());
    }

    static String of(RaftRole role) {
        return role.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static String of(RaftMessage message) {
        String term = ", term " + message.term();
        return switch (message) {
            case RaftMessage.AskVote(_, var lastIndex, var lastTerm, var isPreVote) ->
                "request " + vote(isPreVote) + term + ", last entry " + position(lastIndex, lastTerm);
            case RaftMessage.Vote(_, var isGranted, var isPreVote, _) ->
                (isGranted ? "grant " : "refuse ") + vote(isPreVote) + term;
            case RaftMessage.Append append ->
                "append " + of(append.entries()) + " after " + position(append.previousIndex(), append.previousTerm())
                        + term + ", commit " + append.commitIndex();
            case RaftMessage.Appended(_, var isMatch, var index, _, _) ->
                isMatch ? "acknowledge " + index + term : "reject append" + term + ", retry after " + index;
            case RaftMessage.Compacted(_, var index, var indexTerm) ->
                "log is compacted up to " + position(index, indexTerm) + term;
            case RaftMessage.Acknowledged(_, var index, var indexTerm) ->
                "you have acknowledged " + position(index, indexTerm) + term;
            case RaftMessage.Probe _ -> "probe" + term;
            case RaftMessage.AskCaughtUp _ -> "ask whether caught up" + term;
            case RaftMessage.CaughtUp _ -> "caught up" + term;
            case RaftMessage.TakeOver _ -> "take over" + term;
            case RaftMessage.InEpoch(var epoch, var inner) -> of(inner) + ", epoch " + epoch;
        };
    }

    static String of(RaftRecord record) {
        return switch (record) {
            case RaftRecord.Ballot(var term, var vote) ->
                "term " + term + (vote == null ? "" : ", vote for " + of(vote));
            case RaftRecord.Entries(var entries) -> of(entries);
            case RaftRecord.SnapshotInstalled(var index, var term, _) -> "snapshot at " + position(index, term);
            case RaftRecord.Suspended _, RaftRecord.Reinstated _, RaftRecord.EarlySnapshot _ -> record.toString();
        };
    }

    /// The role, term, commit index and log of a replica.
    static String of(RaftReplica raft) {
        String role = raft.isLeader()
                ? "leader"
                : raft.isCampaigning() ? "campaigning" : raft.isMember() ? "follower" : "learner";
        long base = raft.baseIndex();
        String snapshot = base == 0 ? "" : "snapshot at " + position(base, raft.termAt(base)) + ", ";
        List<LogEntry> log = LongStream.rangeClosed(base + 1, raft.lastIndex())
                .mapToObj(raft::entry)
                .toList();
        return role + ", term " + raft.term() + ", commit " + raft.commitIndex() + ", " + snapshot + "log " + of(log);
    }

    private static String of(List<LogEntry> entries) {
        return entries.stream()
                .map(entry -> position(entry.index(), entry.term())
                        + (entry.payload().length() == 0 ? "" : "=" + entry.payload()))
                .collect(Collectors.joining(" ", "[", "]"));
    }

    private static String position(long index, long term) {
        return index + "@" + term;
    }

    private static String vote(boolean isPreVote) {
        return isPreVote ? "pre-vote" : "vote";
    }
}
