package io.murmur.leaderless.antientropy;

import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.Budget;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import org.jspecify.annotations.Nullable;

/// One phase of an exchange. It ends by itself, or it fails, which ends the exchange.
public sealed interface ExchangePhase permits Comparison, ClockCatchUp, KeyCatchUp, PurgedKeyCleanup {

    /// What all phases of an exchange share.
    ///
    /// @param sourcesNeeded number of peers with which a node that lost data must catch up; 0 if it lost none
    record Kit(
            NodeId self,
            NodeId peer,
            ExchangeSettings settings,
            RequestSender requests,
            FetchedObjects stores,
            Budget budget,
            SyncTimes agreements,
            PurgeEvidence denials,
            int sourcesNeeded) {

        /// For a phase that runs alone, without comparison and cleanup.
        ///
        /// @param requests with correlations of its own
        public static Kit ofOne(
                NodeId self, NodeId peer, ExchangeSettings settings, RequestSender requests, Budget budget) {
            FetchedObjects stores = new FetchedObjects(self, requests);
            SyncTimes agreements = new SyncTimes(settings.compareAllMillis());
            return new Kit(self, peer, settings, requests, stores, budget, agreements, new PurgeEvidence(), 0);
        }

        /// A replica of this node has answered.
        ///
        /// @return whether that was the answer to a request of this exchange
        public boolean stored(ReplicaReply reply) {
            return stores.on(reply);
        }

        /// Why the exchange cannot continue: an answer did not come, or an object was not stored. Null if all is well.
        public @Nullable String failure(Now now) {
            String failure = requests.failure(now);
            return failure == null ? stores.failure(now) : failure;
        }

        /// Whether this node has lost no data.
        boolean isWhole() {
            return sourcesNeeded == 0;
        }
    }

    /// Starts the phase.
    void begin(Now now, Outputs<ExchangeNotice> out);

    /// The pending request was answered.
    void answered(SyncReply reply, Now now, Outputs<ExchangeNotice> out);

    /// An object was stored, or time has passed.
    void advance(Now now, Outputs<ExchangeNotice> out);

    /// Whether the phase has ended.
    boolean isDone();
}
