package io.murmur.capacity;

/// The values of the setting `when-full`.
public enum WhenFull {
    /// The setting was omitted. With a `size-max`, this is the same as [#REFUSE]. A namespace without a `size-max`
    /// follows the limit of each database.
    AUTO("auto"),

    /// Commands that add data fail. No limit evicts the keys, not even that of a database.
    REFUSE("refuse"),

    /// The least recently used keys are evicted.
    EVICT("evict"),

    /// The least recently used keys that have an expiry time are evicted.
    EVICT_EXPIRING("evict-expiring");

    private final String settingName;

    WhenFull(String settingName) {
        this.settingName = settingName;
    }

    public String settingName() {
        return settingName;
    }
}
