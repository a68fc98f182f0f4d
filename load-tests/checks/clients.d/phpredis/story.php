<?php
// Tests phpredis for load-tests/run clients. Arguments: a key prefix, and the addresses of nodes.

const KEYS = 300;
$prefix = $argv[1];
$addresses = array_slice($argv, 2);

function passed(string $step): void {
  echo "passed $step\n";
}

function expect(mixed $expected, mixed $was): void {
  if ($expected !== $was) {
    throw new Exception("expected " . json_encode($expected) . " but was " . json_encode($was));
  }
}

function sorted(array $list): array {
  sort($list);
  return $list;
}

// Retries commands that were in flight on a lost connection, with a new connection that has the current slot map.
function patiently(callable $command): mixed {
  global $db, $addresses;
  while (true) {
    try {
      $db ??= new RedisCluster(null, $addresses, 1.0, 1.0);
      return $command($db);
    } catch (RedisClusterException | RedisException $lost) {
      fwrite(STDERR, $lost->getMessage() . "\n");
      $db = null;
    }
  }
}

$db = new RedisCluster(null, $addresses, 1.0, 2.0);
echo "client phpredis ", phpversion("redis"), "\n";
expect(0, $db->exists($prefix . "nosuch"));
expect(3, count($db->_masters()));
passed("connect");

$keys = array_map(fn($i) => "{$prefix}key:$i", range(0, KEYS - 1));
foreach ($keys as $key) {
  expect(true, $db->set($key, "value of $key"));
}
foreach ($keys as $key) {
  expect("value of $key", $db->get($key));
}
passed("keys");

// RedisCluster does not support pipelines, so this step connects to a single node.
[$host, $port] = explode(":", $addresses[0]);
$node = new Redis();
$node->connect($host, (int) $port);
$pipeline = $node->pipeline();
foreach ($keys as $key) {
  $pipeline->get($key);
}
expect(array_map(fn($key) => "value of $key", $keys), $pipeline->exec());
passed("pipeline");

[$a, $b, $c] = ["{$prefix}a", "{$prefix}b", "{$prefix}c"];
expect(true, $db->mset([$a => "1", $b => "2"]));
expect(["1", "2", false], $db->mget([$a, $b, $c]));
expect(2, $db->del($a, $b, $c));
passed("several");

$db->set($prefix . "brief", "v", ["px" => 200]);
expect(true, (bool) $db->expire($keys[0], 100));
expect(true, $db->ttl($keys[0]) >= 98);
while ($db->exists($prefix . "brief"));
passed("expiry");

$n = $prefix . "n";
expect([1, 11, 10], [$db->incr($n), $db->incrBy($n, 10), $db->decr($n)]);
passed("counters");

expect(true, $db->hMSet($prefix . "hash", ["x" => "1", "y" => "2"]));
expect(["x" => "1", "y" => "2"], $db->hGetAll($prefix . "hash"));
expect(2, $db->sAdd($prefix . "set", "x", "y"));
expect(["x", "y"], sorted($db->sMembers($prefix . "set")));
expect(2, $db->zAdd($prefix . "scores", 2, "x", 1.5, "y"));
expect(["y", "x"], $db->zRange($prefix . "scores", 0, -1));
passed("collections");

// Scans all keys that match a pattern, node by node and page by page.
function found(string $pattern): array {
  global $db;
  $db->setOption(Redis::OPT_SCAN, Redis::SCAN_RETRY);
  $found = [];
  foreach ($db->_masters() as $master) {
    $cursor = null;
    while ($page = $db->scan($cursor, $master, $pattern, 100)) {
      array_push($found, ...$page);
    }
  }
  return sorted($found);
}
expect(sorted($keys), found($prefix . "key:*"));
passed("scan");

expect(false, $db->lSet($prefix . "list", 0, "x"));
expect(true, str_contains($db->getLastError(), "protocol = raft"));
expect("value of $keys[1]", $db->get($keys[1]));
passed("refusal");

// Stores a session like phpredis's session handler: as an expiring string that is read and written whole.
$session = $prefix . "PHPREDIS_SESSION:1";
expect(true, $db->setex($session, 1440, serialize(["user" => "ada"])));
$data = unserialize($db->get($session));
$data["cart"] = "3 things";
expect(true, $db->setex($session, 1440, serialize($data)));
expect(["user" => "ada", "cart" => "3 things"], unserialize($db->get($session)));
expect(1, $db->del($session));
passed("session");

$let = 0;
for ($i = 0; $i < 5; $i++) {
  $call = $db->incr($prefix . "limit");
  if ($call === 1) {
    $db->expire($prefix . "limit", 60);
  }
  $let += $call <= 3 ? 1 : 0;
}
expect(3, $let);
passed("limiter");

for ($i = 0; $i < 20; $i++) {
  $db->set("{$prefix}cache:$i", "v");
}
expect(20, $db->del(found($prefix . "cache:*")));
expect([], found($prefix . "cache:*"));
passed("cache");

// A node is killed and restarted during this loop.
for ($turn = 0; !patiently(fn($db) => $db->exists($prefix . "end")); $turn++) {
  $key = $keys[$turn % KEYS];
  expect(true, patiently(fn($db) => $db->set($key, "$turn")));
  expect("$turn", patiently(fn($db) => $db->get($key)));
  echo "turn\n";
}
passed("outage");
