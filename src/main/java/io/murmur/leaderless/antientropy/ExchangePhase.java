package io.murmur.leaderless.antientropy;

import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.Budget;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import org.jspecify.annotations.Nullable;

/// One phase of an [Exchange]. A phase either completes or fails, and a failure ends the exchange.
public sealed interface ExchangePhase permits OperationCopy, Comparison, ClockCatchUp, KeyCatchUp, KeySweep {

    /// The context that all phases of an exchange share.
    ///
    /// @param sourcesNeeded the number of peers with which this node must catch up because it lost data, or 0 if it
    ///     lost none
    /// @param spooler null unless the peer belongs to a linked cluster
    record Context(
            NodeId self,
            NodeId peer,
            ExchangeSettings settings,
            RequestSender requests,
            FetchedObjects stores,
            Budget budget,
            SyncTimes agreements,
            PurgeEvidence purgeEvidence,
            int sourcesNeeded,
            @Nullable Spooler spooler) {

        /// Creates the context for a `Pull`, which neither searches for differing partitions nor removes purged
        /// keys. If a partition moves meanwhile, it counts as incomplete, and the other partitions continue.
        ///
        /// @param requests a sender with its own correlation ids
        public static Context forSinglePhase(
                NodeId self, NodeId peer, ExchangeSettings settings, RequestSender requests, Budget budget) {
            FetchedObjects stores = new FetchedObjects(self, requests, true);
            SyncTimes agreements = new SyncTimes(settings.compareAllMillis());
            return new Context(
                    self, peer, settings, requests, stores, budget, agreements, new PurgeEvidence(), 0, null);
        }

        /// Returns this context for a pull over a link.
        public Context spooling(Spooler with) {
            return settings.safeguards().has(Safeguard.SPOOL_UNTIL_WHOLE)
                    ? new Context(
                            self,
                            peer,
                            settings,
                            requests,
                            stores,
                            budget,
                            agreements,
                            purgeEvidence,
                            sourcesNeeded,
                            with)
                    : this;
        }

        /// Handles a reply from a replica of this node.
        ///
        /// @return whether the reply belongs to a request of this exchange
        public boolean onStored(ReplicaReply reply, Now now, Outputs<?> out) {
            return stores.onReply(reply, now, out);
        }

        /// Retries the requests that are due.
        public void tick(Now now, Outputs<?> out) {
            requests.tick(now, out);
            stores.tick(out);
        }

        /// Returns why the exchange cannot continue, for example because a request timed out or an object was
        /// not stored. Returns null if it can continue.
        public @Nullable String failure(Now now) {
            String failure = requests.failure(now);
            return failure == null ? stores.failure(now) : failure;
        }

        /// Returns whether this node has lost no data.
        boolean hasLostNoData() {
            return sourcesNeeded == 0;
        }
    }

    /// Starts the phase.
    void begin(Now now, Outputs<ExchangeNotice> out);

    /// Handles the reply to the pending request.
    void onReply(SyncReply reply, Now now, Outputs<ExchangeNotice> out);

    /// Continues the phase after an object was stored or time has passed.
    void advance(Now now, Outputs<ExchangeNotice> out);

    /// Returns whether the phase has ended.
    boolean isDone();
}
