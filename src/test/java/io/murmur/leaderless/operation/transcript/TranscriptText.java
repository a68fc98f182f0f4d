package io.murmur.leaderless.operation.transcript;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.RunningTotal;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.Totals;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.TypeChange;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.leaderless.value.type.collection.AddToElement;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.collection.RemoveElements;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAdd;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// Formats values for a transcript:
///
/// - A node is a letter.
/// - A dot is `a:1`, or `a~2:1` in a second incarnation.
/// - A context is `{a:1 b:3}`.
/// - An object is its siblings, its context and its superseded increments.
/// - `a:4+7` means that a has added 7 in total. `less a:4+7` means that this amount was superseded.
/// - `a:4.x` is the member x of a set, and `a:4.f=v` is a field of a hash.
final class TranscriptText {

    private TranscriptText() {}

    static String node(NodeId node) {
        return Long.toHexString(node.bits());
    }

    private static String actor(ActorId actor) {
        return node(actor.node()) + (actor.incarnation() == 1 ? "" : "~" + actor.incarnation());
    }

    private static String dot(Dot dot) {
        return actor(dot.actor()) + ":" + dot.counter();
    }

    static String context(VersionVector context) {
        List<String> entries = new ArrayList<>();
        for (int i = 0; i < context.size(); i++) {
            entries.add(actor(context.actorAt(i)) + ":" + context.counterAt(i));
        }
        return "{" + String.join(" ", entries) + "}";
    }

    static String object(StoredObject object) {
        if (!object.isKnown()) {
            return "nothing";
        }
        return object.siblings().stream().map(TranscriptText::sibling).collect(Collectors.joining(" "))
                + " "
                + context(object.context())
                + less(object.superseded());
    }

    private static String less(Totals totals) {
        return totals.entries().stream()
                .map(entry -> " less " + dot(entry.dot()) + signed(entry.total()))
                .collect(Collectors.joining());
    }

    private static String signed(long amount) {
        return (amount < 0 ? "" : "+") + amount;
    }

    private static String sibling(Sibling sibling) {
        RunningTotal amount = sibling.keyTotal();
        Expiry expiry = sibling.expiry();
        Element element = sibling.element();
        String what = amount != null
                ? signed(amount.total())
                : element != null && element.isRemoval()
                        ? " removed some"
                        : (element == null ? "" : "." + element.name())
                                + (sibling.value() != null
                                        ? "=" + sibling.value()
                                        : sibling.isDelete() ? " deleted" : "");
        return dot(sibling.dot()) + what + (expiry == null ? "" : end(expiry.atMillis()));
    }

    private static String entry(PutElements.Entry entry) {
        return "." + entry.name() + (entry.value() == null ? "" : "=" + entry.value());
    }

    private static String end(long millis) {
        return " ending at " + (millis - TranscriptCluster.WALL);
    }

    private static String mutation(Mutation mutation) {
        return switch (mutation) {
            case Mutation.Recorded recorded -> recorded.toString();
            case Mutation.Set(var value, _) -> "=" + value;
            case Mutation.Delete _ -> " deleted";
            case Mutation.Expire(var end) -> end(end);
            case CounterAdd(var amount) -> signed(amount);
            case HyperLogLogAdd(var seen) -> " unite about " + seen.estimate();
            case AddToElement add -> " " + add.name() + " +" + add.amount();
            case PutElements(_, var entries, _, _) ->
                " put " + entries.stream().map(TranscriptText::entry).collect(Collectors.joining(" "));
            case RemoveElements(_, var names) ->
                " remove " + names.stream().map(name -> "." + name).collect(Collectors.joining(" "));
            case TypeChange _, WriteContent _ -> " " + mutation;
        };
    }

    private static String words(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    static String message(Message message) {
        return switch (message) {
            case ReplicaRequest request -> request(request);
            case ReplicaReply reply -> reply(reply);
            case PeerMessage.Forward forward -> "forward " + operation(forward.operation());
            case PeerMessage.Forwarded forwarded -> "forwarded " + outcome(forwarded.outcome());
            default -> throw new AssertionError("transcripts have no words for " + message);
        };
    }

    private static String known(CausalPast past) {
        return context(past.context()) + less(past.totals());
    }

    private static String request(ReplicaRequest request) {
        return switch (request) {
            case ReplicaRequest.Compare _, ReplicaRequest.ReadElement _ ->
                throw new AssertionError("transcripts have no runs");
            case ReplicaRequest.Execute execute -> "execute on " + execute.keys();
            case ReplicaRequest.CreateEvent create ->
                "mint "
                        + create.key()
                        + mutation(create.mutation())
                        + (create.past() == null ? "" : " knowing " + known(create.past()));
            case ReplicaRequest.Recall recall -> "recall " + recall.key();
            case ReplicaRequest.Merge merge ->
                "merge " + merge.key() + " " + object(merge.object()) + applying(merge.applied());
            case ReplicaRequest.MergeChange merge ->
                "merge a change of " + merge.key() + " " + object(merge.change()) + applying(merge.applied());
            case ReplicaRequest.FillVoid(_, var actor, var from, var to) ->
                "void " + actor(actor) + ":" + from + ".." + to;
            case ReplicaRequest.PurgeVote vote -> "vouch for " + vote.key();
            case ReplicaRequest.VoidVote vote -> "vouch for the end of " + vote.actor();
            case ReplicaRequest.Purge purge -> "purge " + purge.key();
            case ReplicaRequest.PurgeBatchVote vote -> "vouch for " + vote.keys();
            case ReplicaRequest.PurgeBatch purge -> "purge " + purge.keys();
            case ReplicaRequest.Restore restore -> "restore " + restore.key() + " " + object(restore.object());
            case ReplicaRequest.Evict evict -> "evict " + evict.key();
            case ReplicaRequest.Release release -> "release " + release.key();
            case ReplicaRequest.RemovePurged weed -> "weed " + weed.key() + applying(weed.dots());
            case ReplicaRequest.Read read -> "read " + read.key();
            case ReplicaRequest.ReadAfter read -> "read " + read.key() + " after " + context(read.seen());
            case ReplicaRequest.ListRows list -> "rows, " + list.limit();
            case ReplicaRequest.ExecuteWrite write ->
                (write.firstRound() == null ? "execute " : "complete ") + write.key() + mutation(write.mutation());
            case ReplicaRequest.ReadRows _ -> "read rows";
            case ReplicaRequest.MergeRows _ -> "merge rows";
            case ReplicaRequest.SpoolRows _ -> "spool rows";
            case ReplicaRequest.SpoolHeld _ -> "spool held";
            case ReplicaRequest.MaintainRows _ -> "maintain rows";
            case ReplicaRequest.FallbackVote vote -> "vouch as a fallback node for " + vote.keys();
            case ReplicaRequest.Inherit _ -> "inherit operations";
            case ReplicaRequest.Joined _ -> "joined";
            case ReplicaRequest.Count _ -> "count";
            case ReplicaRequest.ReadClock _ -> "read clock";
        };
    }

    private static String applying(List<Dot> dots) {
        return dots.isEmpty()
                ? ""
                : " applying " + dots.stream().map(TranscriptText::dot).collect(Collectors.joining(" "));
    }

    private static String reply(ReplicaReply reply) {
        return switch (reply) {
            case ReplicaReply.OfRun _ -> throw new AssertionError("transcripts have no runs");
            case ReplicaReply.Executed _ -> "executed";
            case ReplicaReply.NeedsRows _ -> "needs rows";
            case ReplicaReply.NeedsQuorum _ -> "needs a quorum";
            case ReplicaReply.RowsHeld _ -> "held rows";
            case ReplicaReply.NeedsKeys(_, var keys) -> "needs keys " + keys;
            case ReplicaReply.ClockHeld(_, var clock) -> "has events " + clock;
            case ReplicaReply.NeedsTime _ -> "needs time";
            case ReplicaReply.Postponed _ -> "postponed";
            case ReplicaReply.EventCreated created ->
                "minted " + object(created.object()) + applying(created.applied());
            case ReplicaReply.Recalled recalled ->
                "recalled " + words(recalled.memory()) + ": " + object(recalled.object());
            case ReplicaReply.Repeated repeated -> "repeated " + object(repeated.object());
            case ReplicaReply.Stored(_, var beyond) ->
                beyond.isKnown() ? "stored, and beyond " + beyond(beyond) : "stored";
            case ReplicaReply.PurgeBatchVoted voted -> "voted " + voted.votes();
            case ReplicaReply.PurgeVoted(_, var holds, _) -> holds ? "vouched" : "does not vouch";
            case ReplicaReply.Held(_, var object) -> "held " + object(object);
            case ReplicaReply.HeldDigest _ -> "held a digest";
            case ReplicaReply.ElementHeld(_, var element, _) -> "held element " + object(element);
            case ReplicaReply.HeldBehind(_, var object) -> "is behind, held " + object(object);
            case ReplicaReply.RowsListed listed -> "rows " + listed.rows();
            case ReplicaReply.Counted(_, var living) -> "counted " + living;
            case ReplicaReply.StaleEpoch(_, _, var epoch) -> "stale epoch, here it is " + epoch;
            case ReplicaReply.Refused(_, var reason) -> "refused " + words(reason);
        };
    }

    private static String beyond(StoredObject beyond) {
        return beyond.siblings().isEmpty() ? known(beyond.past()) : object(beyond);
    }

    private static String operation(ClientOperation operation) {
        return switch (operation) {
            case ClientOperation.Execute execute -> "execute on " + execute.keys();
            case ClientOperation.Get get -> "get " + get.key();
            case ClientOperation.Put put -> verb(put.mutation()) + " " + put.key();
            case ClientOperation.InSession(var inner, var seen) -> operation(inner) + " after " + context(seen);
            case ClientOperation.Query query -> "query on " + query.keys();
            case ClientOperation.List _ -> "list";
            case ClientOperation.Count _ -> "count";
            case ClientOperation.Confirm confirm -> "confirm " + context(confirm.events());
        };
    }

    private static String verb(Mutation mutation) {
        return switch (mutation) {
            case Mutation.Recorded recorded -> recorded.toString();
            case Mutation.Set _ -> "set";
            case Mutation.Delete _ -> "del";
            case Mutation.Expire _ -> "expire";
            case CounterAdd _ -> "add";
            case HyperLogLogAdd _ -> "unite";
            case PutElements _ -> "put into";
            case AddToElement _ -> "add to element of";
            case RemoveElements _ -> "remove from";
            case TypeChange _, WriteContent _ -> "change";
        };
    }

    static String outcome(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Executed _ -> "executed";
            case Outcome.LookedUp(var element, _) -> "looked up " + object(element);
            case Outcome.Described described -> described.toString();
            case Outcome.Read(var object) -> "read " + object(object);
            case Outcome.Written(var past, _, var number) ->
                "written " + known(past) + (number == 0 ? "" : ", now " + number);
            case Outcome.Listed listed -> "listed " + listed.keys();
            case Outcome.Counted(var living) -> "counted " + living;
            case Outcome.Failed(var failure) -> "failed: " + words(failure);
        };
    }

    static String recorded(Recorded recorded) {
        RowChange row = recorded.row();
        String rows = row == null ? "" : row.key() + " becomes " + object(row.after());
        return switch (recorded.event()) {
            case ReplicaEvent.IncarnationBegun(_, var incarnation, _) -> "begins as " + incarnation;
            case ReplicaEvent.TreeCorrected(_, var segment, _) -> "corrects segment " + segment;
            case ReplicaEvent.WriterRenewed(_, var writer) -> "writes as " + writer;
            case ReplicaEvent.Voted _ -> "vouches";
            case ReplicaEvent.FloorRaised _ -> "raises its purge floor";
            case ReplicaEvent.OperationsInherited _ -> "inherits operations";
            case ReplicaEvent.EventsLost _ -> "forgets what it remembered";
            case ReplicaEvent.HandoffMarked(_, var hasHandedOff) -> hasHandedOff ? "lacks rows" : "has all rows";
            case ReplicaEvent.ClockCleared _ -> "clears its clock";
            case ReplicaEvent.Purged _ -> "purges " + (row == null ? "" : row.key());
            case ReplicaEvent.LeaseExtended(_, var ceiling) -> "lease up to " + ceiling;
            case ReplicaEvent.GapVoided(_, var actor, var from, var to) ->
                "void " + actor(actor) + ":" + from + ".." + to;
            case ReplicaEvent.ObjectChanged changed -> rows.isEmpty() ? "clock" + applying(changed.applied()) : rows;
        };
    }
}
