package io.murmur.cli.restore;

import io.murmur.backup.fit.Findings;
import io.murmur.backup.fit.FitSettings;
import picocli.CommandLine.Option;

/// The options of the check, for `murmur restore` and `murmur import`.
public final class FitOptions {

    @Option(
            names = {"--skip-unfit", "--skip-unsupported"},
            description = "Leave out what does not fit, and load the rest.")
    private boolean skipsUnfit;

    @Option(
            names = "--all-names",
            description = "Name all keys that do not fit or that differ. Default: " + Findings.EXAMPLES_MAX
                    + " for each reason.")
    private boolean namesAll;

    public FitSettings settings() {
        return new FitSettings(skipsUnfit, namesAll);
    }
}
