package io.murmur.backup.fit;

import io.murmur.backup.load.KeyNames;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.tool.CommandFailed;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Checks keys with [Fit], and reports those that will not work as they did in the source. Each key counts in exactly
/// one category: expired, unfit, or to be loaded. Not thread-safe.
public final class FitReport {

    private final Fit fit;
    private final SizeCheck sizes;
    private final FitSettings settings;
    private final Consumer<String> out;
    private final Findings unfit = new Findings();
    private final Findings different = new Findings();
    private long expiredCount;

    /// @param out prints one line of the report
    public FitReport(Fit fit, SizeCheck sizes, FitSettings settings, Consumer<String> out) {
        this.fit = fit;
        this.sizes = sizes;
        this.settings = settings;
        this.out = out;
    }

    /// Checks a key, and returns whether it would be loaded.
    ///
    /// @param source the protocol of the key's original namespace, or [Fit#SOURCE_REDIS]
    public boolean check(DumpedKey key, String source) throws CommandFailed, InterruptedException {
        if (fit.hasExpired(key)) {
            expiredCount++;
            return false;
        }
        String reason = fit.misfitReason(key, source);
        if (reason != null) {
            addUnfit(reason, key.key().toString());
            return false;
        }
        fit.differences(key, source)
                .forEach(difference -> addDifferent(difference, key.key().toString()));
        sizes.add(key);
        return true;
    }

    /// Records a key or another item that cannot be loaded.
    public void addUnfit(String reason, String name) {
        unfit.add(reason, name);
        printName("Does not fit: ", reason, name);
    }

    /// Records a key or another item that will work differently. This does not stop the command.
    public void addDifferent(String reason, String name) {
        different.add(reason, name);
        printName("Works differently: ", reason, name);
    }

    /// Prints a name at once if the user has asked for all names. The full list may not fit into memory, so it
    /// cannot wait for the end of the check.
    private void printName(String label, String reason, String name) {
        if (settings.listsAllNames() && !name.isEmpty()) {
            out.accept(label + KeyNames.maskControlCharacters(name) + ": " + reason);
        }
    }

    /// Returns whether a key that was already [checked][#check] fits. The key is decoded again only if the check
    /// found any unfit key. Returns true for an expired key, so that the loader skips and counts it.
    public boolean fits(DumpedKey key, String source) throws CommandFailed, InterruptedException {
        // The order of the conditions matters: only the last one decodes the value.
        return unfit.isEmpty() || fit.hasExpired(key) || fit.misfitReason(key, source) == null;
    }

    /// See [SizeCheck#requireRoom].
    public void requireRoom(boolean replaces) throws CommandFailed {
        sizes.requireRoom(replaces);
    }

    public long expiredCount() {
        return expiredCount;
    }

    public Findings unfit() {
        return unfit;
    }

    public Findings different() {
        return different;
    }

    public void print() {
        if (expiredCount > 0) {
            out.accept("Left out as expired: " + KeyNames.count(expiredCount) + ".");
        }
        Findings.print("This does not fit:", unfit.all(), out);
        Findings.print("This will work differently:", different.all(), out);
        if (!settings.listsAllNames()
                && Stream.concat(unfit.all().stream(), different.all().stream())
                        .anyMatch(Findings.Finding::hasOmittedExamples)) {
            out.accept("Add --all-names to list every key.");
        }
        sizes.warnings().forEach(out);
    }
}
