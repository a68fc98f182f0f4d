package io.murmur.script.library;

import static io.murmur.script.lua.Values.NIL;

import io.murmur.script.lua.Arguments;
import io.murmur.script.lua.Callable;
import io.murmur.script.lua.Output;
import io.murmur.script.lua.ScriptError;
import io.murmur.script.lua.Table;
import io.murmur.script.lua.Values;
import java.util.Arrays;

/// Implements the Lua library `table`.
final class TableLibrary {
    private TableLibrary() {}

    static void addTo(Table library) {
        library.function("getn", in -> (double) in.table(0).length());
        library.function("setn", _ -> {
            throw new ScriptError("'setn' is obsolete");
        });
        library.function("maxn", TableLibrary::greatestIndex);
        library.function("concat", TableLibrary::concatenate);
        library.procedure("insert", TableLibrary::insert);
        library.procedure("remove", TableLibrary::remove);
        library.procedure("sort", TableLibrary::sort);
        library.procedure("foreach", TableLibrary::forEachKey);
        library.procedure("foreachi", TableLibrary::forEachIndex);
    }

    private static Object greatestIndex(Arguments in) {
        Table table = in.table(0);
        double greatest = 0;
        for (int at = table.seek(0); at >= 0; at = table.seek(at + 1)) {
            if (table.keyAt(at) instanceof Double index) {
                greatest = Math.max(greatest, index);
            }
        }
        return greatest;
    }

    private static Object concatenate(Arguments in) {
        Table table = in.table(0);
        String separator = in.has(1) ? in.text(1) : "";
        int last = in.integer(3, table.length());
        Output out = new Output(in.budget());
        for (long i = in.integer(2, 1); i <= last; i++) {
            Object value = table.get((int) i);
            String text = Values.asText(value, in.budget());
            if (text == null) {
                throw new ScriptError(
                        "invalid value (" + Values.typeOf(value) + ") at index " + i + " in table for 'concat'");
            }
            out.add(text).add(i < last ? separator : "");
        }
        return out.toString();
    }

    private static Object[] insert(Arguments in) {
        Table table = in.table(0);
        if (in.size() != 2 && in.size() != 3) {
            throw new ScriptError("wrong number of arguments to 'insert'");
        }
        int end = table.length() + 1;
        int position = in.size() == 2 ? end : in.integer(1);
        for (int i = end; i > position; i--) {
            in.budget().work(1);
            table.put(i, table.get(i - 1));
        }
        table.put(position, in.at(in.size() - 1));
        return Values.of();
    }

    private static Object[] remove(Arguments in) {
        Table table = in.table(0);
        int last = table.length();
        int position = in.integer(1, last);
        if (position < 1 || position > last) {
            return Values.of();
        }
        Object removed = table.get(position);
        in.budget().work(last - position);
        for (int i = position; i < last; i++) {
            table.put(i, table.get(i + 1));
        }
        table.put(last, NIL);
        return Values.of(removed);
    }

    private static Object[] sort(Arguments in) {
        Table table = in.table(0);
        int length = table.length();
        in.budget().allocate((long) Long.BYTES * length);
        Object[] values = new Object[length];
        Arrays.setAll(values, i -> table.get(i + 1));
        // This is a hand-written merge sort. The JDK's sort throws if the order is inconsistent, and a script may
        // supply such an order.
        Object[] merged = new Object[length];
        for (int width = 1; width < length; width *= 2) {
            for (int start = 0; start < length; start += 2 * width) {
                merge(in, values, merged, start, width);
            }
            System.arraycopy(merged, 0, values, 0, length);
        }
        for (int i = 0; i < length; i++) {
            table.put(i + 1, values[i]);
        }
        return Values.of();
    }

    /// Merges the two sorted runs of `width` values that begin at `start`.
    private static void merge(Arguments in, Object[] from, Object[] to, int start, int width) {
        int middle = Math.min(start + width, from.length);
        int end = Math.min(middle + width, from.length);
        int left = start;
        int right = middle;
        in.budget().work(2L * (end - start));
        for (int i = start; i < end; i++) {
            boolean takesRight = left == middle || (right < end && isBefore(in, from[right], from[left]));
            to[i] = takesRight ? from[right++] : from[left++];
        }
    }

    private static boolean isBefore(Arguments in, Object first, Object second) {
        return in.has(1)
                ? Values.isTrue(in.lua().apply(in.function(1), first, second))
                : in.lua().isLess(first, second, false);
    }

    private static Object[] forEachKey(Arguments in) {
        Table table = in.table(0);
        Callable visitor = in.function(1);
        for (int at = table.seek(0); at >= 0; at = table.seek(at + 1)) {
            Object result = in.lua().apply(visitor, table.keyAt(at), table.valueAt(at));
            if (!Values.isNil(result)) {
                return Values.of(result);
            }
        }
        return Values.of();
    }

    private static Object[] forEachIndex(Arguments in) {
        Table table = in.table(0);
        Callable visitor = in.function(1);
        int length = table.length();
        for (int i = 1; i <= length; i++) {
            Object result = in.lua().apply(visitor, (double) i, table.get(i));
            if (!Values.isNil(result)) {
                return Values.of(result);
            }
        }
        return Values.of();
    }
}
