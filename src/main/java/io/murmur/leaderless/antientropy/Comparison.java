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

    static final int INITIAL_SYMBOLS = 8;

    /// The factor by which the number of symbols grows if a sketch gives no estimate of the difference.
    private static final int GROWTH_FACTOR = 8;

    private static final int SYMBOLS_MAX = 8192;

    private final Context context;
    private final Scope localScope;
    private final Scope peerScope;
    private ItemList localItems = new ItemList();
    private boolean hasLocalItems;
    private int requestedSymbols;
    private boolean isTooLarge;
    private @Nullable ItemList difference;

    /// @param localScope the scope for the request to this node
    /// @param peerScope the scope for the request to the peer
    Comparison(Context context, Scope localScope, Scope peerScope) {
        this.context = context;
        this.localScope = localScope;
        this.peerScope = peerScope;
    }

    @Override
    public void begin(Now now, Outputs<ExchangeNotice> out) {
        requestItems(true, SyncRequest.LIST_WHOLE, now, out);
    }

    private void requestItems(boolean isLocal, int symbolCount, Now now, Outputs<ExchangeNotice> out) {
        var request = new SyncRequest.DescribeHoldings(
                context.requests().nextCorrelation(), isLocal ? localScope : peerScope, symbolCount);
        context.requests().send(isLocal ? context.self() : context.peer(), request, now, out);
    }

    @Override
    public void onReply(SyncReply reply, Now now, Outputs<ExchangeNotice> out) {
        if (reply instanceof SyncReply.HoldingsListed(_, var items, _)) {
            // The first list is this node's. A second list comes from the peer.
            if (hasLocalItems) {
                difference = ItemList.difference(localItems, items);
            } else {
                localItems = items;
                hasLocalItems = true;
                requestPeerItems(INITIAL_SYMBOLS, now, out);
            }
        } else if (reply instanceof SyncReply.HoldingsSketched(_, var peerSketch)) {
            compare(peerSketch, now, out);
        } else if (reply instanceof SyncReply.Declined(_, var reason) && reason == Refusal.OVERLOADED) {
            isTooLarge = true;
        } else {
            context.requests().failOnUnexpectedReply(reply);
        }
    }

    private void requestPeerItems(int symbolCount, Now now, Outputs<ExchangeNotice> out) {
        boolean listIsShorter = symbolCount * (long) Sketch.SYMBOL_BYTES >= localItems.size() * (long) Long.BYTES;
        boolean shouldRequestList = symbolCount > INITIAL_SYMBOLS && (listIsShorter || symbolCount > SYMBOLS_MAX);
        if (shouldRequestList && localItems.size() > Responder.ITEMS_MAX) {
            isTooLarge = true;
        } else {
            // A request for 0 symbols asks for the plain list.
            requestedSymbols = shouldRequestList ? 0 : symbolCount;
            requestItems(false, requestedSymbols, now, out);
        }
    }

    private void compare(Sketch peerSketch, Now now, Outputs<ExchangeNotice> out) {
        if (peerSketch.symbols() != requestedSymbols) {
            context.requests().fail("a sketch has " + peerSketch.symbols() + " symbols, not " + requestedSymbols);
            return;
        }
        Sketch.Difference decoded =
                Sketch.of(localItems.toArray(), peerSketch.symbols()).minus(peerSketch);
        if (decoded.complete()) {
            difference = decoded.items();
        } else {
            // Decoding needs 1.4 to 1.7 symbols for each item. Add a few more, because the estimate is not exact.
            int symbolsNeeded = decoded.estimate() == 0
                    ? requestedSymbols * GROWTH_FACTOR
                    : decoded.estimate() * 8 / 5 + INITIAL_SYMBOLS;
            requestPeerItems(Math.max(symbolsNeeded, requestedSymbols + requestedSymbols / 2), now, out);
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
    ItemList localItems() {
        return localItems;
    }
}
