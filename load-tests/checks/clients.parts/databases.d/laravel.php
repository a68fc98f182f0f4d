<?php
// Uses Laravel's default setup, with the cache in database 1 and the sessions in database 0. Clearing the cache must
// keep the sessions, even after a rejected transaction (putMany) has made phpredis treat its connection as broken.
foreach (['Cache', 'Redis', 'Session', 'Support', 'Container'] as $part) {
  $loader = "/usr/share/php/Illuminate/$part/autoload.php";
  if (is_file($loader)) {
    require_once $loader;
  }
}
error_reporting(E_ALL & ~E_DEPRECATED & ~E_WARNING);

$server = ['host' => '127.0.0.1', 'port' => (int) $argv[1], 'timeout' => 5, 'read_timeout' => 10];
$redis = new Illuminate\Redis\RedisManager(new Illuminate\Container\Container(), 'phpredis', [
  'default' => $server + ['database' => 0],
  'cache' => $server + ['database' => 1],
]);
$cache = new Illuminate\Cache\Repository(new Illuminate\Cache\RedisStore($redis, 'cache:', 'cache'));
$sessions = new Illuminate\Session\CacheBasedSessionHandler(
  new Illuminate\Cache\Repository(new Illuminate\Cache\RedisStore($redis, 'session:', 'default')), 120);

function expect(string $what, $wanted, $found): void {
  if ($wanted !== $found) {
    fwrite(STDERR, "$what: " . json_encode($found) . ' instead of ' . json_encode($wanted) . "\n");
    exit(1);
  }
}

$sessions->write('ann', 'user=1');
$cache->put('price', 'low', 60);
expect('a cached value', 'low', $cache->get('price'));
try {
  $cache->putMany(['a' => 1, 'b' => 2], 60);
} catch (RedisException $refused) {
  // There are no transactions.
}
expect('a cached value after a refused transaction', 'low', $cache->get('price'));
$cache->clear();
expect('a cached value after clearing', null, $cache->get('price'));
expect('the session after clearing the cache', 'user=1', $sessions->read('ann'));
