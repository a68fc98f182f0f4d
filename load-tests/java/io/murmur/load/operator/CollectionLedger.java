package io.murmur.load.operator;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Records what one collection must contain, and judges what a read shows. At most one command may be in flight. Not
/// thread-safe.
///
/// | state | a read must show |
/// |---|---|
/// | settled | the content after the last acknowledged command |
/// | a command has an unknown outcome | the content before or after that command |
/// | a majority of the disks has lost data | any content that the collection had since [#forgetOlderContents] |
///
/// The methods that judge return a description of the violation, or an empty string.
final class CollectionLedger {

    private static final long STILL_POSSIBLE = Long.MAX_VALUE;
    private static final long MIXER = 0x9E3779B97F4A7C15L;

    /// The digest of each recent content, with the time at which the ledger learned that it had been replaced.
    private final Map<Long, Long> replacedNanos = new HashMap<>();

    private List<String> content = List.of();
    private @Nullable List<String> attempted;
    private boolean isLost;

    CollectionLedger() {
        forgetOlderContents();
    }

    List<String> content() {
        return content;
    }

    /// Returns whether the content is known. If it is not, the next step must be a read for [#settle].
    boolean isSettled() {
        return attempted == null && !isLost;
    }

    boolean isLost() {
        return isLost;
    }

    /// Records a command before it is sent. Its outcome is unknown until [#end] or [#settle].
    void begin(List<String> after) {
        attempted = after;
        replacedNanos.put(digest(after), STILL_POSSIBLE);
    }

    /// Records the reply to the command in flight.
    void end(boolean isExecuted, long nowNanos) {
        adopt(isExecuted && attempted != null ? attempted : content, nowNanos);
    }

    void acceptLoss() {
        isLost = true;
    }

    /// Judges a read after which no earlier command can take effect, and continues from the content that it showed.
    String settle(List<String> shown, long nowNanos) {
        String violation = "";
        if (isLost) {
            violation = replacedNanos.containsKey(digest(shown))
                    ? ""
                    : "after a loss it has a content that it never had since the last checkpoint; " + compare(shown);
        } else if (!shown.equals(content) && !shown.equals(attempted)) {
            violation = (replacedNanos.containsKey(digest(shown)) ? "an older content has returned; " : "")
                    + compare(shown);
        }
        isLost = false;
        adopt(shown, nowNanos);
        return violation;
    }

    /// Judges a copy, which must have all commands that were acknowledged before `beganNanos`.
    String judgeCopy(List<String> shown, long beganNanos) {
        Long replaced = replacedNanos.get(digest(shown));
        if (replaced == null) {
            return "its copy has a content that it never had since the last checkpoint; " + compare(shown);
        }
        return replaced < beganNanos ? "its copy lacks a write that was acknowledged before the backup" : "";
    }

    /// Declares that no loss and no copy may go back behind the current content, which must be settled.
    void forgetOlderContents() {
        replacedNanos.clear();
        replacedNanos.put(digest(content), STILL_POSSIBLE);
    }

    private void adopt(List<String> next, long nowNanos) {
        replacedNanos.put(digest(content), nowNanos);
        if (attempted != null) {
            replacedNanos.put(digest(attempted), nowNanos);
        }
        replacedNanos.put(digest(next), STILL_POSSIBLE);
        content = next;
        attempted = null;
    }

    private String compare(List<String> shown) {
        int index = 0;
        while (index < shown.size()
                && index < content.size()
                && shown.get(index).equals(content.get(index))) {
            index++;
        }
        return "the reply has " + shown.size() + " words and the ledger " + content.size() + ", and word " + index
                + " is " + wordAt(shown, index) + " instead of " + wordAt(content, index);
    }

    private static String wordAt(List<String> words, int index) {
        return index < words.size() ? words.get(index) : "the end";
    }

    private static long digest(List<String> words) {
        long digest = words.size();
        for (String word : words) {
            digest = Long.rotateLeft((digest ^ word.hashCode()) * MIXER, Integer.SIZE - 1);
        }
        return digest;
    }
}
