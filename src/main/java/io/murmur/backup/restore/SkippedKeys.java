package io.murmur.backup.restore;

import io.murmur.backup.fit.Findings;
import io.murmur.backup.load.ExistingKeys;
import io.murmur.backup.load.KeyNames;
import io.murmur.machine.Key;
import java.util.function.Consumer;

/// Counts the keys of a restore that already exist in the cluster, and names those that differ from the backup.
/// Thread-safe.
final class SkippedKeys {

    private final RestoreSettings settings;
    private final Consumer<String> out;
    private final Findings differing = new Findings();
    private long existingCount;
    private long unfinishedCount;

    /// @param out prints one line of the report
    SkippedKeys(RestoreSettings settings, Consumer<String> out) {
        this.settings = settings;
        this.out = out;
    }

    synchronized void add(Key key, ExistingKeys.State state) {
        switch (state) {
            case EQUAL -> existingCount++;
            case UNFINISHED -> unfinishedCount++;
            // The key existed when the restore tried to write it, but was gone at the comparison.
            case ABSENT -> addDiffering(key, "deleted or expired during the restore");
            case OTHER_VALUE -> addDiffering(key, "another value");
            case OTHER_EXPIRY -> addDiffering(key, "another expiry time");
            case UNFINISHED_AND_CHANGED -> addDiffering(key, "a part from an interrupted run, and other data");
        }
    }

    private void addDiffering(Key key, String reason) {
        existingCount++;
        differing.add(reason, key.toString());
        if (settings.fit().listsAllNames()) {
            out.accept("Differs: " + KeyNames.maskControlCharacters(key.toString()) + ": " + reason);
        }
    }

    synchronized void print() {
        if (unfinishedCount > 0) {
            out.accept("Left unfinished by an interrupted run, and would be completed: "
                    + KeyNames.count(unfinishedCount) + ".");
        }
        String countPhrase = existingCount == 1 ? "1 key exists" : existingCount + " keys exist";
        if (settings.isDryRun()) {
            out.accept(countPhrase + ", and would be " + (settings.replaces() ? "overwritten." : "left unchanged."));
        } else if (existingCount > 0) {
            out.accept(countPhrase + " and stayed unchanged; --replace overwrites existing keys.");
        }
        if (existingCount > 0 && differing.isEmpty()) {
            out.accept("None of them differs from the backup.");
        }
        Findings.print("These differ from the backup:", differing.all(), out);
        if (!settings.fit().listsAllNames()
                && differing.all().stream().anyMatch(Findings.Finding::hasOmittedExamples)) {
            out.accept("Add --all-names to list every key.");
        }
    }
}
