package io.murmur.leaderless.antientropy;

import io.murmur.leaderless.antientropy.answer.Responder;
import io.murmur.leaderless.antientropy.message.Scope;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.merkle.ItemList;
import io.murmur.leaderless.merkle.Sketch;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import org.jspecify.annotations.Nullable;

/// The phase of an exchange that finds the items of a [Scope] in which this node and its peer differ. It uses set
/// reconciliation ([io.murmur.leaderless.merkle.Sketch]).
///
/// It first lists this node's items. Then it requests a sketch of the peer's items, with more symbols each time,
/// until the difference can be decoded. If a sketch would be longer than the plain list, it requests the list
/// instead. Each request starts from the first symbol, because the peer keeps no state and its items may have
/// changed.
final class Comparison implements ExchangePhase {

    static final int SYMBOLS_FIRST = 8;

    /// The factor by which the number of symbols grows if a sketch gives no estimate of the difference.
    private static final int GROWTH = 8;

    private static final int SYMBOLS_MAX = 8192;

    private final Context context;
    private final Scope ownScope;
    private final Scope peerScope;
    private ItemList mine = new ItemList();
    private boolean isListed;
    private int symbols;
    private boolean isTooLarge;
    private @Nullable ItemList difference;

    /// @param ownScope the scope for the request to this node
    /// @param peerScope the scope for the request to the peer
    Comparison(Context context, Scope ownScope, Scope peerScope) {
        this.context = context;
        this.ownScope = ownScope;
        this.peerScope = peerScope;
    }

    @Override
    public void begin(Now now, Outputs<ExchangeNotice> out) {
        ask(true, SyncRequest.LIST_WHOLE, now, out);
    }

    private void ask(boolean self, int wanted, Now now, Outputs<ExchangeNotice> out) {
        var request =
                new SyncRequest.DescribeHoldings(context.requests().correlation(), self ? ownScope : peerScope, wanted);
        context.requests().ask(self ? context.self() : context.peer(), request, now, out);
    }

    @Override
    public void answered(SyncReply reply, Now now, Outputs<ExchangeNotice> out) {
        if (reply instanceof SyncReply.HoldingsListed(_, var items, _)) {
            // The first list is this node's. A second list comes from the peer.
            if (isListed) {
                difference = ItemList.difference(mine, items);
            } else {
                mine = items;
                isListed = true;
                askPeer(SYMBOLS_FIRST, now, out);
            }
        } else if (reply instanceof SyncReply.HoldingsSketched(_, var theirs)) {
            compare(theirs, now, out);
        } else if (reply instanceof SyncReply.Declined(_, var reason) && reason == Refusal.OVERLOADED) {
            isTooLarge = true;
        } else {
            context.requests().reject(reply);
        }
    }

    private void askPeer(int wanted, Now now, Outputs<ExchangeNotice> out) {
        boolean listIsShorter = wanted * (long) Sketch.SYMBOL_BYTES >= mine.size() * (long) Long.BYTES;
        boolean lists = wanted > SYMBOLS_FIRST && (listIsShorter || wanted > SYMBOLS_MAX);
        if (lists && mine.size() > Responder.ITEMS_MAX) {
            isTooLarge = true;
        } else {
            // A request for 0 symbols asks for the plain list.
            symbols = lists ? 0 : wanted;
            ask(false, symbols, now, out);
        }
    }

    private void compare(Sketch theirs, Now now, Outputs<ExchangeNotice> out) {
        if (theirs.symbols() != symbols) {
            context.requests().fail("a sketch has " + theirs.symbols() + " symbols, not " + symbols);
            return;
        }
        Sketch.Difference found = Sketch.of(mine.toArray(), theirs.symbols()).minus(theirs);
        if (found.complete()) {
            difference = found.items();
        } else {
            // Decoding needs 1.4 to 1.7 symbols for each item. Add a few more, because the estimate is not exact.
            int needed = found.estimate() == 0 ? symbols * GROWTH : found.estimate() * 8 / 5 + SYMBOLS_FIRST;
            askPeer(Math.max(needed, symbols + symbols / 2), now, out);
        }
    }

    @Override
    public void advance(Now now, Outputs<ExchangeNotice> out) {
        // Nothing to do: this phase only waits for replies.
    }

    @Override
    public boolean isDone() {
        return difference != null || isTooLarge;
    }

    /// Returns whether the difference is too large to be found. The caller must then compare a smaller scope.
    boolean isTooLarge() {
        return isTooLarge;
    }

    /// Returns the items that only one of the two nodes has.
    ItemList difference() {
        return difference == null ? new ItemList() : difference;
    }

    /// Returns the items of this node.
    ItemList mine() {
        return mine;
    }
}
