package io.murmur.script.library;

import io.murmur.script.lua.Arguments;
import io.murmur.script.lua.Numbers;
import io.murmur.script.lua.Table;
import io.murmur.script.lua.Values;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// Implements the Lua library `cjson`. It holds the settings of the library, which last until the script ends.
final class JsonLibrary {
    private static final int INSTANCE_BYTES = 800;

    /// A setting with its default value and its range. A setting whose maximum is 1 is an on/off switch.
    enum Setting {
        SPARSE_AS_OBJECT(0, 0, 1),
        SPARSE_RATIO(2, 0, Integer.MAX_VALUE),
        SPARSE_SAFE_LENGTH(10, 0, Integer.MAX_VALUE),
        ENCODE_DEPTH(1_000, 1, Integer.MAX_VALUE),
        DECODE_DEPTH(1_000, 1, Integer.MAX_VALUE),
        PRECISION(Numbers.DIGITS, 1, Numbers.DIGITS),
        KEEP_BUFFER(1, 0, 1),
        ENCODE_INVALID_NUMBERS(0, 0, 1),
        DECODE_INVALID_NUMBERS(1, 0, 1);

        private final int defaultValue;
        private final int min;
        private final int max;

        Setting(int defaultValue, int min, int max) {
            this.defaultValue = defaultValue;
            this.min = min;
            this.max = max;
        }
    }

    /// The third value of [Setting#ENCODE_INVALID_NUMBERS], besides off and on. It encodes invalid numbers as
    /// `null`.
    static final int AS_NULL = 2;

    private final Map<Setting, Integer> overrides = new EnumMap<>(Setting.class);

    void reset() {
        overrides.clear();
    }

    int get(Setting setting) {
        Integer value = overrides.get(setting);
        return value == null ? setting.defaultValue : value;
    }

    void addTo(Table library) {
        library.define("null", Values.JSON_NULL);
        library.define("_NAME", "cjson");
        library.define("_VERSION", "2.1.0");
        library.function("encode", args -> {
            args.require(args.size() == 1, 0, "expected 1 argument");
            return new JsonEncoder(this, args.budget()).encode(args.at(0));
        });
        library.function("decode", args -> {
            args.require(args.size() == 1, 0, "expected 1 argument");
            return new JsonDecoder(args.text(0), this, args.budget()).decode();
        });
        library.function("new", args -> {
            args.budget().allocate(INSTANCE_BYTES);
            Table instance = new Table(args.budget());
            new JsonLibrary().addTo(instance);
            return instance;
        });
        library.multiResultFunction(
                "encode_sparse_array",
                args -> configure(args, Setting.SPARSE_AS_OBJECT, Setting.SPARSE_RATIO, Setting.SPARSE_SAFE_LENGTH));
        library.multiResultFunction("encode_max_depth", args -> configure(args, Setting.ENCODE_DEPTH));
        library.multiResultFunction("decode_max_depth", args -> configure(args, Setting.DECODE_DEPTH));
        library.multiResultFunction("encode_number_precision", args -> configure(args, Setting.PRECISION));
        library.multiResultFunction("encode_keep_buffer", args -> configure(args, Setting.KEEP_BUFFER));
        library.multiResultFunction("encode_invalid_numbers", args -> configure(args, Setting.ENCODE_INVALID_NUMBERS));
        library.multiResultFunction("decode_invalid_numbers", args -> configure(args, Setting.DECODE_INVALID_NUMBERS));
    }

    /// Changes each setting for which an argument was given, and returns the values of all `settings`.
    private Object[] configure(Arguments args, Setting... settings) {
        args.require(args.size() <= settings.length, settings.length, "found too many arguments");
        Object[] values = new Object[settings.length];
        for (int i = 0; i < settings.length; i++) {
            Setting setting = settings[i];
            if (args.has(i)) {
                overrides.put(setting, parse(args, i, setting));
            }
            int value = get(setting);
            if (setting.max > 1) {
                values[i] = (double) value;
            } else {
                values[i] = value == AS_NULL ? "null" : Boolean.valueOf(value == 1);
            }
        }
        return values;
    }

    private static int parse(Arguments args, int index, Setting setting) {
        if (setting.max > 1) {
            int value = args.integer(index);
            if (value < setting.min || value > setting.max) {
                throw args.badArgument(index, "expected integer between " + setting.min + " and " + setting.max);
            }
            return value;
        }
        if (args.at(index) instanceof Boolean isOn) {
            return isOn ? 1 : 0;
        }
        // The position in this list is the value of the setting: 0, 1 or AS_NULL.
        int position = List.of("off", "on", "null").indexOf(args.text(index));
        if (position < 0 || (position == AS_NULL && setting != Setting.ENCODE_INVALID_NUMBERS)) {
            throw args.badArgument(index, "invalid option '" + args.text(index) + "'");
        }
        return position;
    }
}
