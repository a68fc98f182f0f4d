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
        library.function("getn", args -> (double) args.table(0).length());
        library.function("setn", _ -> {
            throw new ScriptError("'setn' is obsolete");
        });
        library.function("maxn", TableLibrary::greatestIndex);
        library.function("concat", TableLibrary::concatenate);
        library.multiResultFunction("insert", TableLibrary::insert);
        library.multiResultFunction("remove", TableLibrary::remove);
        library.multiResultFunction("sort", TableLibrary::sort);
        library.multiResultFunction("foreach", TableLibrary::forEachKey);
        library.multiResultFunction("foreachi", TableLibrary::forEachIndex);
    }

    private static Object greatestIndex(Arguments args) {
        Table table = args.table(0);
        double maxIndex = 0;
        for (int position = table.nextPosition(0); position >= 0; position = table.nextPosition(position + 1)) {
            if (table.keyAt(position) instanceof Double index) {
                maxIndex = Math.max(maxIndex, index);
            }
        }
        return maxIndex;
    }

    private static Object concatenate(Arguments args) {
        Table table = args.table(0);
        String separator = args.has(1) ? args.text(1) : "";
        int last = args.integer(3, table.length());
        Output out = new Output(args.budget());
        for (long i = args.integer(2, 1); i <= last; i++) {
            Object value = table.get((int) i);
            String text = Values.asText(value, args.budget());
            if (text == null) {
                throw new ScriptError(
                        "invalid value (" + Values.typeOf(value) + ") at index " + i + " in table for 'concat'");
            }
            out.add(text).add(i < last ? separator : "");
        }
        return out.toString();
    }

    private static Object[] insert(Arguments args) {
        Table table = args.table(0);
        if (args.size() != 2 && args.size() != 3) {
            throw new ScriptError("wrong number of arguments to 'insert'");
        }
        int end = table.length() + 1;
        int position = args.size() == 2 ? end : args.integer(1);
        for (int i = end; i > position; i--) {
            args.budget().chargeSteps(1);
            table.put(i, table.get(i - 1));
        }
        table.put(position, args.at(args.size() - 1));
        return Values.of();
    }

    private static Object[] remove(Arguments args) {
        Table table = args.table(0);
        int last = table.length();
        int position = args.integer(1, last);
        if (position < 1 || position > last) {
            return Values.of();
        }
        Object removed = table.get(position);
        args.budget().chargeSteps(last - position);
        for (int i = position; i < last; i++) {
            table.put(i, table.get(i + 1));
        }
        table.put(last, NIL);
        return Values.of(removed);
    }

    private static Object[] sort(Arguments args) {
        Table table = args.table(0);
        int length = table.length();
        args.budget().allocate((long) Long.BYTES * length);
        Object[] values = new Object[length];
        Arrays.setAll(values, i -> table.get(i + 1));
        // This is a hand-written merge sort. The JDK's sort throws if the order is inconsistent, and a script may
        // supply such an order.
        Object[] merged = new Object[length];
        for (int width = 1; width < length; width *= 2) {
            for (int start = 0; start < length; start += 2 * width) {
                merge(args, values, merged, start, width);
            }
            System.arraycopy(merged, 0, values, 0, length);
        }
        for (int i = 0; i < length; i++) {
            table.put(i + 1, values[i]);
        }
        return Values.of();
    }

    /// Merges the two sorted runs of `width` values that begin at `start`.
    private static void merge(Arguments args, Object[] source, Object[] target, int start, int width) {
        int middle = Math.min(start + width, source.length);
        int end = Math.min(middle + width, source.length);
        int left = start;
        int right = middle;
        args.budget().chargeSteps(2L * (end - start));
        for (int i = start; i < end; i++) {
            boolean takesRight = left == middle || (right < end && isBefore(args, source[right], source[left]));
            target[i] = takesRight ? source[right++] : source[left++];
        }
    }

    private static boolean isBefore(Arguments args, Object first, Object second) {
        return args.has(1)
                ? Values.isTrue(args.lua().apply(args.function(1), first, second))
                : args.lua().isLess(first, second, false);
    }

    private static Object[] forEachKey(Arguments args) {
        Table table = args.table(0);
        Callable visitor = args.function(1);
        for (int position = table.nextPosition(0); position >= 0; position = table.nextPosition(position + 1)) {
            Object result = args.lua().apply(visitor, table.keyAt(position), table.valueAt(position));
            if (!Values.isNil(result)) {
                return Values.of(result);
            }
        }
        return Values.of();
    }

    private static Object[] forEachIndex(Arguments args) {
        Table table = args.table(0);
        Callable visitor = args.function(1);
        int length = table.length();
        for (int i = 1; i <= length; i++) {
            Object result = args.lua().apply(visitor, (double) i, table.get(i));
            if (!Values.isNil(result)) {
                return Values.of(result);
            }
        }
        return Values.of();
    }
}
