package io.murmur.machine.dialogue;

import io.murmur.machine.Invariant;

/// Gives every dialogue of one asker correlation numbers of its own, so that a reply finds its question, and one to an
/// earlier start of the process finds none.
///
/// | bits of a correlation | |
/// |--:|---|
/// | 12 | who asks: seven random ones for each start of the process, and five for the part of the node |
/// | 24 | the dialogue; used again after so many others that no question of it is open |
/// | 28 | the question |
///
/// Other nodes send a correlation back as it is, so its form may change with any version. Mutable.
public final class DialogueTable {

    /// The highest bits of each correlation say who asks, also where the other ones are used in another way.
    public static final int ASKER_BITS = 12;

    private static final int ASKER_SHIFT = Long.SIZE - ASKER_BITS;
    private static final int PART_BITS = 5;
    private static final int DIALOGUE_BITS = 24;
    private static final int QUESTION_BITS = ASKER_SHIFT - DIALOGUE_BITS;
    private static final long DIALOGUES_MAX = 1L << DIALOGUE_BITS;

    static final long QUESTION_MASK = (1L << QUESTION_BITS) - 1;

    private final long asker;
    private long kept;
    private long opened;

    /// No dialogue yet.
    ///
    /// @param asker its lowest twelve bits stand highest in each correlation, see [#askerOf]
    public DialogueTable(long asker) {
        this.asker = prefixOf(asker);
    }

    /// What identifies a part of a node during one start of its process.
    ///
    /// @param boot random for each start
    /// @param part 0 to 31
    public static long askerOf(long boot, int part) {
        return boot << PART_BITS | part;
    }

    /// The part of the node that has asked.
    public static int partOf(long correlation) {
        return (int) (correlation >>> ASKER_SHIFT) & ((1 << PART_BITS) - 1);
    }

    /// What all correlations of an asker have in common.
    public static long prefixOf(long asker) {
        return asker << ASKER_SHIFT;
    }

    /// The numbers of a dialogue that lasts as long as the process. All such begin before any other.
    public Correlations keep() {
        Invariant.check(opened == 0, "what lasts begins first");
        return correlationsOf(kept++);
    }

    /// The numbers of a dialogue that ends.
    public Correlations open() {
        return correlationsOf(kept + opened++ % (DIALOGUES_MAX - kept));
    }

    private Correlations correlationsOf(long dialogue) {
        return new Correlations(asker | dialogue << QUESTION_BITS);
    }

    /// Whether a number is of this asker's start.
    public boolean isOwn(long correlation) {
        return prefixOf(correlation >>> ASKER_SHIFT) == asker;
    }

    /// What all its numbers have in common.
    public long asker() {
        return asker;
    }
}
