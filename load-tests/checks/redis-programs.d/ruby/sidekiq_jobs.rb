# Sidekiq: this process enqueues, and the command `sidekiq` works with the same file.
require "sidekiq"
require "sidekiq/api"
require_relative "evidence"

Redis.silence_deprecations = true
sentinels = ENV["SENTINELS"]&.split(",")&.map { |port| {host: "127.0.0.1", port: port.to_i} }
SERVER = sentinels ? {url: "redis://mymaster/0", sentinels: sentinels, role: :master} : {url: URL}
Sidekiq.configure_client { |config| config.redis = SERVER.dup }
Sidekiq.configure_server do |config|
  config.redis = SERVER.dup
  config.options[:poll_interval_average] = 0.5
end

class Note
  include Sidekiq::Worker

  def perform(*words) = note(*words)
end

class Flaky
  include Sidekiq::Worker
  sidekiq_options retry: 1
  sidekiq_retry_in { 1 }

  def perform(name, failures)
    note "tried", name
    raise "fails on purpose" if noted("tried", name) <= failures
  end
end

def check(round)
  due = Time.now + 2
  Note.perform_at(due, "delayed", round)
  Flaky.perform_async("flaky-#{round}", 1)
  hopeless = Flaky.perform_async("hopeless-#{round}", 2)
  await("the delayed job") { noted("delayed", round) == 1 }
  expect "the delayed job has waited", true, Time.now >= due

  Sidekiq::Client.push_bulk("class" => Note, "args" => [["bulk", round]] * 20)
  await("the jobs of a bulk") { noted("bulk", round) == 20 }
  Sidekiq::ScheduledSet.new.find_job(Note.perform_in(3600, "never")).delete
  expect "scheduled jobs", 0, Sidekiq::ScheduledSet.new.size

  await("the retry") { noted("tried", "flaky-#{round}") == 2 }
  await("the dead job") { Sidekiq::DeadSet.new.find_job(hopeless) }
  await("the statistics") { Sidekiq::Stats.new.processed >= 20 }
  expect "workers with a heartbeat", [3], Sidekiq::ProcessSet.new.map { |process| process["concurrency"] }
end

unless Sidekiq.server?
  note "version Sidekiq", Sidekiq::VERSION
  spawn "sidekiq", "--require", File.expand_path(__FILE__), "--concurrency", "3"
  run(method(:check)) do |turn|
    Note.perform_async("done", "job-#{turn}")
    note "accepted", "job-#{turn}"
  end
end
