package io.murmur.cli.restore;

import io.murmur.backup.restore.RestoreSettings;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options that control what `murmur restore` may write. They are converted to [RestoreSettings].
final class RestoreOptions {

    @Option(
            names = "--replace",
            description = "Overwrite keys that exist, and users if they are restored. Nothing else is deleted.")
    private boolean replaces;

    @Option(
            names = "--exact",
            description =
                    "Overwrite keys, and delete those that did not exist then. Needs --namespace, --prefix or --key.")
    private boolean isExact;

    @Option(names = "--dry-run", description = "Check the backup and the cluster, and write nothing.")
    private boolean isDryRun;

    @Option(
            names = "--users",
            description = "Restore users even into the cluster that the backup was made from."
                    + " This recreates deleted users.")
    private boolean forcesUsers;

    @Option(names = "--skip-users", description = "Do not restore users.")
    private boolean skipsUsers;

    @Mixin
    private final FitOptions fitOptions = new FitOptions();

    @Option(
            names = "--into-default",
            description = "Put the keys of namespaces that the cluster lacks into its default namespace.")
    private boolean allowsDefaultNamespace;

    @Option(
            names = "--allow-lower-tokens",
            description = "Do not make sure that new fencing tokens exceed those in the backup.")
    private boolean allowsLowerTokens;

    boolean isExact() {
        return isExact;
    }

    RestoreSettings settings() {
        return new RestoreSettings(
                replaces || isExact,
                isDryRun,
                forcesUsers,
                skipsUsers,
                fitOptions.settings(),
                allowsDefaultNamespace,
                allowsLowerTokens);
    }
}
