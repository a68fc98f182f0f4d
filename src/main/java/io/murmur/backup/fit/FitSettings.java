package io.murmur.backup.fit;

/// The user's choices for the check that a restore or an import makes before it writes.
///
/// @param skipsUnfit whether to leave out the keys that do not fit and load the rest
/// @param listsAllNames whether reports name every affected key instead of a few examples
public record FitSettings(boolean skipsUnfit, boolean listsAllNames) {}
