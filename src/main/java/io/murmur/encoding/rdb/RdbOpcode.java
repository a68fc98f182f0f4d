package io.murmur.encoding.rdb;

/// The opcodes of a snapshot file. An opcode is the first byte of an entry that is not a key.
final class RdbOpcode {

    /// A hash template of Redis 8.10; see [HashTemplates].
    static final int HASH_TEMPLATE = 242;

    /// In Redis 8.6, data that modules have attached to the next key. In Valkey 9, slots that are being imported.
    static final int KEY_METADATA = 243;

    static final int SLOT_SIZES = 244;
    static final int FUNCTIONS = 245;
    static final int MODULE_DATA = 247;
    static final int IDLE_TIME = 248;
    static final int FREQUENCY = 249;
    static final int PROPERTY = 250;
    static final int TABLE_SIZES = 251;
    static final int EXPIRY_MILLIS = 252;
    static final int EXPIRY_SECONDS = 253;
    static final int SELECT = 254;
    static final int END = 255;

    private RdbOpcode() {}
}
