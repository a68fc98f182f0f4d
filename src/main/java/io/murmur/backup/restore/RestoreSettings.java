package io.murmur.backup.restore;

import io.murmur.backup.fit.FitSettings;

/// The user's choices for a [Restore].
///
/// @param replaces whether to overwrite keys and users that the cluster already has
/// @param isDryRun whether to check the backup and the cluster without writing
/// @param forcesUsers whether to restore users even into the cluster that the backup was taken from
/// @param skipsUsers whether to restore no users at all
/// @param allowsDefaultNamespace whether keys go to the default namespace if the cluster lacks their own namespace
/// @param allowsLowerTokens whether new fencing tokens may be lower than the tokens in the backup
public record RestoreSettings(
        boolean replaces,
        boolean isDryRun,
        boolean forcesUsers,
        boolean skipsUsers,
        FitSettings fit,
        boolean allowsDefaultNamespace,
        boolean allowsLowerTokens) {}
