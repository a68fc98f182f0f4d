<?php
// A Laravel queue with phpredis: this process enqueues, and two more run the worker of `artisan queue:work`.
// load-tests/README.md explains the notes.
error_reporting(E_ALL & ~E_DEPRECATED);
require 'Illuminate/autoload.php';

use Illuminate\Contracts\Debug\ExceptionHandler;
use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Foundation\Application;

function note(...$words): void {
  file_put_contents(getenv('EVIDENCE'), implode(' ', $words) . "\n", FILE_APPEND);
}

function noted(string $line): int {
  return count(array_keys(file(getenv('EVIDENCE'), FILE_IGNORE_NEW_LINES), $line, true));
}

function await(string $line, int $times = 1): void {
  for ($tries = 0; noted($line) !== $times; $tries++) {
    $tries < 600 || throw new LogicException("timed out waiting for $times times: $line");
    usleep(100_000);
  }
}

class Note implements ShouldQueue {
  use Illuminate\Bus\Queueable;

  public $tries = 4;

  public function __construct(public string $line, public int $failures = 0) {}

  public function handle(): void {
    note($this->line);
    if ($this->failures > 0 && noted($this->line) <= $this->failures) {
      throw new DomainException('fails on purpose');
    }
  }

  public function failed(): void {
    note('failed', $this->line);
  }
}

class Errors extends Illuminate\Foundation\Exceptions\Handler {
  public function report(Throwable $e) {
    $e instanceof DomainException || note('error', $e->getMessage());
  }
}

function check($queue, string $round): void {
  $due = time() + 2;
  $queue->later(2, new Note("delayed $round"));
  await("delayed $round");
  time() >= $due || throw new LogicException('the delayed job has not waited');
  $queue->bulk([new Note("flaky $round", 2), new Note("hopeless $round", 9)]);
  $queue->push((new Note("first $round"))->chain([new Note("chained $round")]));
  await("flaky $round", 3);
  await("failed hopeless $round");
  await("hopeless $round", 4);
  await("chained $round");
  $queue->pushOn('idle', new Note('never'));
  [$queue->size('idle'), $queue->clear('idle'), $queue->size('idle')] === [1, 1, 0]
    || throw new LogicException('clearing a queue has failed');
}

$app = new Application(dirname(getenv('EVIDENCE')));
$app->instance('config', new Illuminate\Config\Repository([
  'database' => ['redis' => ['client' => 'phpredis', 'default' => ['host' => '127.0.0.1', 'port' => getenv('PORT')]]],
  'queue' => ['connections' => ['redis' => [
    'driver' => 'redis', 'connection' => 'default', 'queue' => 'laravel', 'retry_after' => 15, 'block_for' => 1,
  ]], 'default' => 'redis'],
]));
$app->singleton(ExceptionHandler::class, Errors::class);
$app->register(Illuminate\Redis\RedisServiceProvider::class);
$app->register(Illuminate\Bus\BusServiceProvider::class);
$app->register(Illuminate\Queue\QueueServiceProvider::class);

if ($argc > 1) {
  exit($app['queue.worker']->daemon('redis', 'laravel', new Illuminate\Queue\WorkerOptions(sleep: 0)));
}

note('version Laravel', Application::VERSION);
// A worker ends after some errors of its connection, and expects to be started again.
$supervisor = ['sh', '-c', 'while :; do php "$0" work; sleep 1; done', __FILE__];
$workers = [proc_open($supervisor, [], $pipes), proc_open($supervisor, [], $pipes)];
$queue = $app['queue']->connection();
check($queue, 'before');
note('ready');
for ($turn = 0; !file_exists(getenv('EVIDENCE') . '.stop'); $turn++) {
  try {
    $job = new Note("done $turn");
    $turn % 5 === 0 ? $queue->later(1, $job) : $queue->push($job);
    note('accepted', $turn);
  } catch (RedisException $error) {
    note('error', $error->getMessage());
  }
  usleep(50_000);
}
check($queue, 'after');
note('finished');
array_map('proc_close', $workers);
