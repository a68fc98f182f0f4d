package io.murmur.script;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Value;
import io.murmur.script.lua.Values;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.DeflaterInputStream;
import java.util.zip.InflaterInputStream;

/// Encodes and decodes a [Catalog] (`src/main/java/io/murmur/cluster/FORMATS.md`, "Epochs"). The functions are stored
/// beside the code, so that a node runs a library only when one of its functions is called.
final class CatalogFormat {

    private CatalogFormat() {}

    static Value encode(Catalog catalog) {
        if (catalog.libraries().isEmpty()) {
            return Value.EMPTY;
        }
        BytesWriter out = new BytesWriter(4096).varint(catalog.libraries().size());
        for (Library library : catalog.libraries()) {
            out.bytes(Values.bytes(library.name())).bytes(library.source().bytes());
            out.varint(library.memoryBytes()).varint(library.functions().size());
            library.functions().forEach(function -> write(function, out));
        }
        try (InputStream compressed = new DeflaterInputStream(new ByteArrayInputStream(out.toByteArray()))) {
            return Value.ofOwned(compressed.readAllBytes());
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private static void write(Library.Function function, BytesWriter out) {
        Value description = function.description();
        out.bytes(Values.bytes(function.name())).u8(description == null ? 0 : 1);
        if (description != null) {
            out.bytes(description.bytes());
        }
        out.varint(function.flags().size());
        function.flags().forEach(flag -> out.bytes(Values.bytes(flag)));
    }

    static Catalog decode(Value encoded) {
        if (encoded.length() == 0) {
            return Catalog.EMPTY;
        }
        BytesReader in = new BytesReader(inflate(encoded));
        List<Library> libraries = new ArrayList<>();
        for (int remaining = in.count(in.remaining()); remaining > 0; remaining--) {
            String name = Values.text(in.bytes());
            Value source = Value.ofOwned(in.bytes());
            long memoryBytes = in.varint();
            List<Library.Function> functions = new ArrayList<>();
            for (int count = in.count(in.remaining()); count > 0; count--) {
                functions.add(readFunction(in));
            }
            libraries.add(new Library(name, source, functions, memoryBytes));
        }
        in.expectEnd();
        return new Catalog(libraries);
    }

    private static byte[] inflate(Value encoded) {
        try (InputStream plain = new InflaterInputStream(new ByteArrayInputStream(encoded.bytes()))) {
            return plain.readAllBytes();
        } catch (IOException damaged) {
            throw new MalformedBytes("the libraries cannot be decompressed: " + damaged.getMessage());
        }
    }

    private static Library.Function readFunction(BytesReader in) {
        String name = Values.text(in.bytes());
        Value description = in.count(1) == 0 ? null : Value.ofOwned(in.bytes());
        List<String> flags = new ArrayList<>();
        for (int remaining = in.count(in.remaining()); remaining > 0; remaining--) {
            flags.add(Values.text(in.bytes()));
        }
        return new Library.Function(name, description, flags);
    }
}
