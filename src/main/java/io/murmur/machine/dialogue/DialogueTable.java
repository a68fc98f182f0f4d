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
    public static final int ASKER_BITS = 12;

    private static final int ASKER_SHIFT = Long.SIZE - ASKER_BITS;
    private static final int PART_BITS = 5;
    private static final int DIALOGUE_BITS = 24;
    private static final int REQUEST_BITS = ASKER_SHIFT - DIALOGUE_BITS;
    private static final long DIALOGUES_MAX = 1L << DIALOGUE_BITS;

    static final long REQUEST_MASK = (1L << REQUEST_BITS) - 1;

    private final long asker;
    private long permanent;
    private long opened;

    /// Creates a table without dialogues.
    ///
    /// @param asker the requester's id from [#askerOf]; its lowest 12 bits become the highest bits of each
    ///     correlation
    public DialogueTable(long asker) {
        this.asker = prefixOf(asker);
    }

    /// Returns the id of one component of a node during one run of its process.
    ///
    /// @param boot a random number for each start of the process
    /// @param part the number of the component, 0 to 31
    public static long askerOf(long boot, int part) {
        return boot << PART_BITS | part;
    }

    /// Returns the number of the component that sent the request with this correlation.
    public static int partOf(long correlation) {
        return (int) (correlation >>> ASKER_SHIFT) & ((1 << PART_BITS) - 1);
    }

    /// Returns the high bits that all correlations of a requester share.
    public static long prefixOf(long asker) {
        return asker << ASKER_SHIFT;
    }

    /// Returns the numbers for a dialogue that lasts as long as the process. Must not be called after [#open].
    public Correlations openPermanent() {
        Invariant.check(opened == 0, "permanent dialogues must be opened before all others");
        return correlationsOf(permanent++);
    }

    /// Returns the numbers for a temporary dialogue.
    public Correlations open() {
        // Temporary dialogues cycle through the numbers above the permanent ones.
        return correlationsOf(permanent + opened++ % (DIALOGUES_MAX - permanent));
    }

    private Correlations correlationsOf(long dialogue) {
        return new Correlations(asker | dialogue << REQUEST_BITS);
    }

    /// Returns whether a correlation belongs to this requester in this run of the process.
    public boolean isOwn(long correlation) {
        return prefixOf(correlation >>> ASKER_SHIFT) == asker;
    }

    /// Returns the high bits that all correlations of this table share.
    public long asker() {
        return asker;
    }
}
