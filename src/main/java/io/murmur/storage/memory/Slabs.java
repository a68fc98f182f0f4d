package io.murmur.storage.memory;

import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/// Hands out zeroed native memory in pieces of one size. They are cut from large allocations, for which the kernel can
/// use huge pages. Not thread-safe.
public final class Slabs implements AutoCloseable {

    private static final int CACHE_LINE_BYTES = 64;

    private final int pieceBytes;
    private final int slabBytesMax;
    private final @Nullable Arena arena;

    /// The latest allocation. Its remaining bytes are not in use yet.
    private ByteBuffer slab = ByteBuffer.allocate(0);

    private long unallocatedBytes;

    /// @param slabBytesMax a multiple of `pieceBytes`
    /// @param usesArena whether [#close] frees the memory. Otherwise it consists of direct buffers, which the JVM
    ///     limits to the size of the heap
    @SuppressWarnings("MustBeClosedChecker") // The method close() closes the arena.
    public Slabs(long pieces, int pieceBytes, int slabBytesMax, boolean usesArena) {
        this.pieceBytes = pieceBytes;
        this.slabBytesMax = slabBytesMax;
        this.arena = usesArena ? Arena.ofShared() : null;
        this.unallocatedBytes = pieces * pieceBytes;
    }

    public boolean hasNext() {
        return slab.hasRemaining() || unallocatedBytes > 0;
    }

    /// Returns the next piece, which starts at a line of the CPU's cache.
    public ByteBuffer next() {
        if (!slab.hasRemaining()) {
            int bytes = (int) Math.min(slabBytesMax, unallocatedBytes);
            slab = arena == null
                    ? ByteBuffer.allocateDirect(bytes + CACHE_LINE_BYTES - 1).alignedSlice(CACHE_LINE_BYTES)
                    : arena.allocate(bytes, CACHE_LINE_BYTES).asByteBuffer();
            unallocatedBytes -= bytes;
        }
        int offset = slab.position();
        return slab.position(offset + pieceBytes).slice(offset, pieceBytes).order(ByteOrder.nativeOrder());
    }

    @Override
    public void close() {
        if (arena != null && arena.scope().isAlive()) {
            arena.close();
        }
    }
}
