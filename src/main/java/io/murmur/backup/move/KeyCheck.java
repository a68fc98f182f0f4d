package io.murmur.backup.move;

import io.murmur.backup.export.Layout;
import io.murmur.backup.fit.Findings;
import io.murmur.backup.fit.Fit;
import io.murmur.backup.load.KeyNames;
import io.murmur.backup.load.TargetNamespace;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Key;
import io.murmur.server.http.status.Texts;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Finds the keys and fences that would not arrive whole in the target. Not thread-safe.
final class KeyCheck {

    private static final String FENCE = "a fence, without which a key accepts an earlier holder of its lock";

    private final Fit fit;
    private final TargetNamespace target;
    private final Layout.Namespace source;
    private final Set<Loss> allowed;
    private final Findings unfit = new Findings();
    private final Findings dropped = new Findings();
    private final Set<Loss> missingFlags = EnumSet.noneOf(Loss.class);
    private long keys;
    private long bytes;

    KeyCheck(Fit fit, TargetNamespace target, Layout.Namespace source, Set<Loss> allowed) {
        this.fit = fit;
        this.target = target;
        this.source = source;
        this.allowed = allowed;
        if (source.hasFeed()) {
            drop(Loss.FEED, "the change feed, with its entries and the positions of its readers", "");
        }
    }

    void check(DumpedKey key) throws CommandFailed, InterruptedException {
        keys++;
        bytes += (long) key.key().length() + key.payload().length();
        String reason = fit.misfitReason(key, source.setting("protocol"));
        if (reason != null) {
            unfit.add(reason, key.key().toString());
        } else if (!target.isLeaderless() && !key.siblings().isEmpty()) {
            drop(
                    Loss.SIBLINGS,
                    "a key with siblings, which keeps only the value that GET returns",
                    key.key().toString());
        }
    }

    void checkFence(Key key) {
        if (target.isLeaderless()) {
            drop(Loss.FENCES, FENCE, key.toString());
        }
    }

    long keys() {
        return keys;
    }

    long bytes() {
        return bytes;
    }

    /// Returns the number and the size of the keys that were checked.
    String describeKeys() {
        return KeyNames.count(keys) + " (" + Texts.bytes(bytes) + ")";
    }

    private void drop(Loss loss, String description, String name) {
        dropped.add(description, name);
        if (!allowed.contains(loss)) {
            missingFlags.add(loss);
        }
    }

    void printDropped(Consumer<String> out) {
        Findings.print("This is dropped:", dropped.all(), out);
    }

    /// Prints the findings and throws, if a key does not fit or the operator has not allowed a loss.
    void requireWhole(Consumer<String> out) throws CommandFailed {
        if (unfit.isEmpty() && missingFlags.isEmpty()) {
            return;
        }
        Findings.print("This does not fit:", unfit.all(), out);
        printDropped(out);
        throw new CommandFailed(
                ExitCode.FAILURE,
                unfit.isEmpty()
                        ? "the move would drop data; to allow that, add --drop "
                                + missingFlags.stream().map(Loss::word).collect(Collectors.joining(","))
                        : "some keys do not fit into the new protocol; delete or change them, and run the command"
                                + " again");
    }
}
