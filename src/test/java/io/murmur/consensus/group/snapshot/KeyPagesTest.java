        var request = new GroupOperation.CountKeys(0, KeyPages.ROWS_MAX);

        Reply reply = KeyPages.answer(request, new MemoryRows(rows), new Workspace(_ -> null, 0));

        // MemoryRows returns all rows as one page. Only a further page would have shown that it was the last one.
        long[] counts = new long[Key.DATABASES];
        counts[0] = 300;
        assertEquals(KeyPages.answer(rows.lastKey().hash() + 1, false, false, List.of(), counts), reply);
    }
}
