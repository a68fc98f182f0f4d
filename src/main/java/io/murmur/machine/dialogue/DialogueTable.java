package io.murmur.machine.dialogue;

import io.murmur.machine.Invariant;

/// Gives each *dialogue* its own range of correlation numbers. A dialogue is a series of related requests, such as
/// those of one client operation. The number routes a reply to its request, and a reply to an earlier process of this
/// node matches no request.
///
/// | bits of a correlation | content |
/// |--:|---|
/// | 12 | the requester: 7 random bits for each start of the process, and 5 for the component of the node |
/// | 24 | the dialogue; a number is reused only long after its requests have ended |
/// | 28 | the request |
///
/// Other nodes return a correlation unchanged, so its layout may change in any version. Mutable.
public final class DialogueTable {

    /// The number of high bits that identify the requester. Correlations that use the remaining bits differently
    /// also have them.
    public static final int REQUESTER_BITS = 12;

    private static final int REQUESTER_SHIFT = Long.SIZE - REQUESTER_BITS;
    private static final int COMPONENT_BITS = 5;
    private static final int DIALOGUE_BITS = 24;
    private static final int REQUEST_BITS = REQUESTER_SHIFT - DIALOGUE_BITS;
    private static final long DIALOGUES_MAX = 1L << DIALOGUE_BITS;

    static final long REQUEST_MASK = (1L << REQUEST_BITS) - 1;

    private final long requester;
    private long permanentCount;
    private long openedCount;

    /// Creates a table without dialogues.
    ///
    /// @param requester the requester's id from [#requesterOf]; its lowest 12 bits become the highest bits of each
    ///     correlation
    public DialogueTable(long requester) {
        this.requester = prefixOf(requester);
    }

    /// Returns the id of one component of a node during one run of its process.
    ///
    /// @param boot a random number for each start of the process
    /// @param component the number of the component, 0 to 31
    public static long requesterOf(long boot, int component) {
        return boot << COMPONENT_BITS | component;
    }

    /// Returns the number of the component that sent the request with this correlation.
    public static int componentOf(long correlation) {
        return (int) (correlation >>> REQUESTER_SHIFT) & ((1 << COMPONENT_BITS) - 1);
    }

    /// Returns the high bits that all correlations of a requester share.
    public static long prefixOf(long requester) {
        return requester << REQUESTER_SHIFT;
    }

    /// Returns the numbers for a dialogue that lasts as long as the process. Must not be called after [#open].
    public Correlations openPermanent() {
        Invariant.check(openedCount == 0, "permanent dialogues must be opened before all others");
        return correlationsOf(permanentCount++);
    }

    /// Returns the numbers for a temporary dialogue.
    public Correlations open() {
        // Temporary dialogues cycle through the numbers above the permanent ones.
        return correlationsOf(permanentCount + openedCount++ % (DIALOGUES_MAX - permanentCount));
    }

    private Correlations correlationsOf(long dialogue) {
        return new Correlations(requester | dialogue << REQUEST_BITS);
    }

    /// Returns whether a correlation belongs to this requester in this run of the process.
    public boolean isOwn(long correlation) {
        return prefixOf(correlation >>> REQUESTER_SHIFT) == requester;
    }

    /// Returns the high bits that all correlations of this table share.
    public long requester() {
        return requester;
    }
}
