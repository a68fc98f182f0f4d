package io.murmur.sim.raft;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.rows.Row;
import io.murmur.engine.CommandDefect;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Pages;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.lab.linear.Operation.Outcome;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// Pushes unique elements to lists that have pages, and moves elements and whole lists between groups. Every read of
/// all lists must have each acknowledged element exactly once. At the end each page must belong to one list.
final class CommitLists {

    static final String ELEMENTS = "elements found once";
    static final String PAGES = "pages of lists";

    private static final List<String> LISTS = IntStream.range(0, 9)
            .mapToObj(number -> CommitCalls.key("list", number))
            .toList();

    /// The number of lists that receive single elements. The other lists are often empty, so that a list can be
    /// renamed to one of them.
    private static final int FILLED = 6;

    /// The padding that makes two elements fill a page.
    private static final String PADDING = ".".repeat(400);

    private static final int PUSHES_MAX = 30;

    private final ShardSimulation simulation;
    private final CommitCalls calls;
    private final SplittableRandom random;
    private final Set<String> acknowledged = new TreeSet<>();

    /// The elements that were sent and not refused.
    private final Set<String> possible = new TreeSet<>();

    private int pushes;

    CommitLists(ShardSimulation simulation, CommitCalls calls) {
        this.simulation = simulation;
        this.calls = calls;
        this.random = simulation.world.stream();
    }

    void use(Runnable then) {
        String from = LISTS.get(random.nextInt(LISTS.size()));
        int choice = random.nextInt(10);
        if (choice < 5 && pushes < PUSHES_MAX) {
            push(1 + random.nextInt(2), then);
        } else if (choice == 7 && random.nextBoolean()) {
            move(Request.of("BLMOVE", from, LISTS.get(random.nextInt(FILLED)), "LEFT", "RIGHT", "0.1"), then);
        } else if (choice < 8) {
            move(Request.of("LMOVE", from, LISTS.get(random.nextInt(FILLED)), "LEFT", "RIGHT"), then);
        } else if (choice < 9) {
            move(Request.of("RENAMENX", from, LISTS.get(random.nextInt(LISTS.size()))), then);
        } else {
            Set<String> required = new TreeSet<>(acknowledged);
            calls.send(LISTS.stream().map(CommitLists::read).toList(), List.of(), outcome -> {
                if (outcome instanceof Outcome.Answered(_, var reply) && isIntact(reply)) {
                    judgeElements(((Reply.Array) reply).elements(), required);
                }
                then.run();
            });
        }
    }

    private static Request read(String list) {
        return Request.of("LRANGE", list, "0", "-1");
    }

    private void push(int lists, Runnable then) {
        pushes++;
        List<String> names =
                IntStream.range(0, lists).mapToObj(at -> pushes + "-" + at).toList();
        possible.addAll(names);
        List<Request> commands = names.stream()
                .map(name -> Request.of("RPUSH", LISTS.get(random.nextInt(FILLED)), name + PADDING))
                .toList();
        calls.send(commands, List.of(), outcome -> {
            if (outcome instanceof Outcome.Answered(_, var reply) && isIntact(reply)) {
                acknowledged.addAll(names);
            } else if (outcome instanceof Outcome.Refused) {
                names.forEach(possible::remove);
            }
            then.run();
        });
    }

    private void move(Request command, Runnable then) {
        calls.send(command, outcome -> {
            if (outcome instanceof Outcome.Answered(_, var reply) && !reply.equals(Reply.error("no such key"))) {
                var _ = isIntact(reply);
            }
            then.run();
        });
    }

    /// Checks a reply. An error in the reply is a violation.
    private boolean isIntact(Reply reply) {
        if (reply instanceof Reply.Failure failure) {
            simulation.violations.add("a command on a list has failed: " + failure.text());
            return false;
        }
        return !(reply instanceof Reply.Array(var elements))
                || elements.stream().allMatch(this::isIntact);
    }

    private void judgeElements(List<Reply> lists, Set<String> required) {
        List<String> found = lists.stream()
                .flatMap(list -> ((Reply.Array) list).elements().stream())
                .map(element -> element.toString().replace(PADDING, ""))
                .sorted()
                .toList();
        Set<String> distinct = new TreeSet<>(found);
        simulation.verdicts.add(ELEMENTS, found.size());
        if (distinct.size() < found.size() || !distinct.containsAll(required) || !possible.containsAll(distinct)) {
            simulation.violations.add("the lists have " + found + ", and acknowledged were " + required);
        }
    }

    /// @param rows the final rows of each group
    void judge(SortedMap<GroupId, NavigableMap<Key, Row>> rows) {
        List<Reply> lists = new ArrayList<>();
        try {
            rows.forEach((group, own) -> lists.addAll(readAll(group, own)));
        } catch (IllegalArgumentException | CommandDefect broken) {
            simulation.violations.add("a list is broken: " + broken);
            return;
        }
        if (isIntact(new Reply.Array(lists))) {
            judgeElements(lists, acknowledged);
        }
    }

    private List<Reply> readAll(GroupId group, NavigableMap<Key, Row> rows) {
        Workspace keys =
                new Workspace(key -> rows.containsKey(key) ? rows.get(key).item() : null, 0);
        List<Reply> lists = new ArrayList<>();
        List<Key> owned = new ArrayList<>();
        for (String list : LISTS) {
            Key key = Key.of(list);
            Item head = keys.find(key);
            if (head != null) {
                owned.addAll(new Pages(keys, key)
                        .all(head, Integer.MAX_VALUE, Long.MAX_VALUE)
                        .keySet());
                lists.add(RaftNode.ENGINE.run(read(list), keys, Client.forDatabase(0)));
            }
        }
        Item feed = keys.find(HiddenKeys.FEED);
        if (feed != null) {
            owned.addAll(new Pages(keys, HiddenKeys.FEED)
                    .all(feed, Integer.MAX_VALUE, Long.MAX_VALUE)
                    .keySet());
        }
        List<Key> stored = rows.keySet().stream().filter(HiddenKeys::isPage).toList();
        simulation.verdicts.add(PAGES, stored.size());
        if (!stored.equals(owned.stream().sorted().toList())) {
            simulation.violations.add(
                    "group " + group + " has " + stored.size() + " pages, and its lists have " + owned.size());
        }
        return lists;
    }
}
