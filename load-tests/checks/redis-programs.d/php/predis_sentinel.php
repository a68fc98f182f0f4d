<?php
// Predis in Sentinel mode, with its default options: every acknowledged write must be readable, whichever node is the
// master. Like a web request, each turn has a new client and starts with a read, which Predis sends to a replica.
// load-tests/README.md explains the notes.
error_reporting(E_ALL & ~E_DEPRECATED);
require 'Predis/Autoloader.php';
Predis\Autoloader::register();

function note(...$words): void {
  file_put_contents(getenv('EVIDENCE'), implode(' ', $words) . "\n", FILE_APPEND);
}

function connect(): Predis\Client {
  $sentinels = array_map(fn($port) => "tcp://127.0.0.1:$port", explode(',', getenv('SENTINELS')));
  return new Predis\Client($sentinels, ['replication' => 'sentinel', 'service' => 'mymaster']);
}

function check(Predis\Client $db, array $acknowledged): void {
  $lost = array_diff($acknowledged, $db->smembers('predis'));
  $lost === [] || throw new LogicException('lost writes: ' . implode(' ', $lost));
}

note('version Predis', Predis\Client::VERSION);
$acknowledged = [];
check(connect(), $acknowledged);
note('ready');
for ($turn = 0; !file_exists(getenv('EVIDENCE') . '.stop'); $turn++) {
  try {
    $db = connect();
    check($db, $acknowledged);
    $db->sadd('predis', [$turn]);
    $acknowledged[] = $turn;
    note('done', $turn);
    note('gap', isset($last) ? intdiv(hrtime(true) - $last, 1_000_000) : 0);
    $last = hrtime(true);
  } catch (Predis\PredisException $e) {
    note('error', $e->getMessage());
  }
  usleep(50_000);
}
check(connect(), $acknowledged);
note('finished');
