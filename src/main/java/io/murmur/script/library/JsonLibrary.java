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

        private final int initial;
        private final int min;
        private final int max;

        Setting(int initial, int min, int max) {
            this.initial = initial;
            this.min = min;
            this.max = max;
        }
    }

    /// The third value of [Setting#ENCODE_INVALID_NUMBERS], besides off and on. It encodes invalid numbers as
    /// `null`.
    static final int AS_NULL = 2;

    private final Map<Setting, Integer> changed = new EnumMap<>(Setting.class);

    void reset() {
        changed.clear();
    }

    int get(Setting setting) {
        Integer value = changed.get(setting);
        return value == null ? setting.initial : value;
    }

    void addTo(Table library) {
        library.define("null", Values.JSON_NULL);
        library.define("_NAME", "cjson");
        library.define("_VERSION", "2.1.0");
        library.function("encode", in -> {
            in.require(in.size() == 1, 0, "expected 1 argument");
            return new JsonEncoder(this, in.budget()).encode(in.at(0));
        });
        library.function("decode", in -> {
            in.require(in.size() == 1, 0, "expected 1 argument");
            return new JsonDecoder(in.text(0), this, in.budget()).decode();
        });
        library.function("new", in -> {
            in.budget().allocate(INSTANCE_BYTES);
            Table instance = new Table(in.budget());
            new JsonLibrary().addTo(instance);
            return instance;
        });
        library.procedure(
                "encode_sparse_array",
                in -> configure(in, Setting.SPARSE_AS_OBJECT, Setting.SPARSE_RATIO, Setting.SPARSE_SAFE_LENGTH));
        library.procedure("encode_max_depth", in -> configure(in, Setting.ENCODE_DEPTH));
        library.procedure("decode_max_depth", in -> configure(in, Setting.DECODE_DEPTH));
        library.procedure("encode_number_precision", in -> configure(in, Setting.PRECISION));
        library.procedure("encode_keep_buffer", in -> configure(in, Setting.KEEP_BUFFER));
        library.procedure("encode_invalid_numbers", in -> configure(in, Setting.ENCODE_INVALID_NUMBERS));
        library.procedure("decode_invalid_numbers", in -> configure(in, Setting.DECODE_INVALID_NUMBERS));
    }

    /// Changes each setting for which an argument was given, and returns the values of all `settings`.
    private Object[] configure(Arguments in, Setting... settings) {
        in.require(in.size() <= settings.length, settings.length, "found too many arguments");
        Object[] values = new Object[settings.length];
        for (int i = 0; i < settings.length; i++) {
            Setting setting = settings[i];
            if (in.has(i)) {
                changed.put(setting, parse(in, i, setting));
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

    private static int parse(Arguments in, int index, Setting setting) {
        if (setting.max > 1) {
            int value = in.integer(index);
            if (value < setting.min || value > setting.max) {
                throw in.badArgument(index, "expected integer between " + setting.min + " and " + setting.max);
            }
            return value;
        }
        if (in.at(index) instanceof Boolean isOn) {
            return isOn ? 1 : 0;
        }
        // The position in this list is the value of the setting: 0, 1 or AS_NULL.
        int position = List.of("off", "on", "null").indexOf(in.text(index));
        if (position < 0 || (position == AS_NULL && setting != Setting.ENCODE_INVALID_NUMBERS)) {
            throw in.badArgument(index, "invalid option '" + in.text(index) + "'");
        }
        return position;
    }
}
