package io.murmur.client.internal.typed;

import io.murmur.client.data.ScanPage;
import java.util.Collections;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.Function;

/// Iterates over the elements of a scan, and fetches each page when it is needed. Not thread-safe.
///
/// If fetching a page throws, the position stays unchanged, so the iteration can continue later.
///
/// @param <T> the type of the elements
public final class ScanIterator<T> implements Iterator<T> {
    private final Function<String, ScanPage<T>> pageAtCursor;
    private String cursor = ScanPage.START;
    private boolean hasMorePages = true;
    private Iterator<T> elements = Collections.emptyIterator();

    public ScanIterator(Function<String, ScanPage<T>> pageAtCursor) {
        this.pageAtCursor = pageAtCursor;
    }

    @Override
    public boolean hasNext() {
        while (!elements.hasNext() && hasMorePages) {
            ScanPage<T> page = pageAtCursor.apply(cursor);
            cursor = page.cursor();
            hasMorePages = !page.isLast();
            elements = page.elements().iterator();
        }
        return elements.hasNext();
    }

    @Override
    public T next() {
        if (!hasNext()) {
            throw new NoSuchElementException("the scan is complete");
        }
        return elements.next();
    }
}
