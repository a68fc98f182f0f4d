package io.murmur.cli.restore;

import io.murmur.backup.fit.Findings;
import io.murmur.backup.fit.FitSettings;
import picocli.CommandLine.Option;

/// The options for the check whether keys *fit*, which means that the cluster can store them. `murmur restore` and
/// `murmur import` share these options.
public final class FitOptions {

    @Option(
            names = {"--skip-unfit", "--skip-unsupported"},
            description = "Skip the data that the cluster cannot store, and load the rest.")
    private boolean skipsUnfit;

    @Option(
            names = "--all-names",
            description = "Name all keys that do not fit or that differ. Default: " + Findings.EXAMPLES_MAX
                    + " for each reason.")
    private boolean listsAllNames;

    public FitSettings settings() {
        return new FitSettings(skipsUnfit, listsAllNames);
    }
}
