package io.murmur.consensus.paxos;

import io.murmur.consensus.group.rows.WantedRows;
import java.util.List;
import java.util.function.Consumer;

/// Reads pages of this replica's own registers in the background, one at a time. Not thread-safe.
final class PageReader {

    /// The size that is charged for each register in addition to its bytes. It limits the number of registers that the
    /// replicas of a node examine in one batch of the shard.
    private static final int REGISTER_BYTES = 512;

    private static final int FIRST_PAGE_BYTES = 64 << 10;

    private final ReplicaContext context;
    private final Registers registers;
    private final ByteBudget budget;
    private final Consumer<Runnable> runInMemory;

    /// The size of the last page, which is the best guess for the next one.
    private long pageBytes = FIRST_PAGE_BYTES;

    private boolean isReading;

    /// @param runInMemory runs work, and runs it again if its rows had to be read from disk
    PageReader(ReplicaContext context, Registers registers, ByteBudget budget, Consumer<Runnable> runInMemory) {
        this.context = context;
        this.registers = registers;
        this.budget = budget;
        this.runInMemory = runInMemory;
    }

    /// Starts to read a page, unless a read is running or the node's budget is used up.
    ///
    /// @param receiver gets the registers as they are when it is called, possibly before this method returns
    void tryRead(WantedRows wanted, Consumer<List<PaxosMessage.Listed>> receiver) {
        if (isReading || !budget.hasRoom(context.step.now())) {
            return;
        }
        isReading = true;
        long requestId = context.nextRequestId();
        budget.reserve(requestId, pageBytes, context.step.now());
        runInMemory.accept(() -> {
            List<PaxosMessage.Listed> page = registers.page(wanted, true);
            isReading = false;
            budget.release(requestId);
            if (!page.isEmpty()) {
                pageBytes = page.stream()
                        .mapToLong(listed -> (long) REGISTER_BYTES
                                + listed.key().length()
                                + listed.proposal().state().length())
                        .sum();
            }
            receiver.accept(page);
        });
    }
}
