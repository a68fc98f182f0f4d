# Helpers for all Ruby programs. load-tests/README.md explains the notes.
require "socket"

URL = "redis://127.0.0.1:#{ENV.fetch("PORT")}/0"
EVIDENCE = ENV.fetch("EVIDENCE")

def note(*words) = File.write(EVIDENCE, "#{words.join(" ")}\n", mode: "a")

def noted(*words) = File.readlines(EVIDENCE, chomp: true).count(words.join(" "))

def expect(what, wanted, found)
  raise "#{what}: #{found.inspect} instead of #{wanted.inspect}" unless wanted == found
end

def await(what)
  600.times { yield ? return : sleep(0.1) }
  raise "timed out waiting for #{what}"
end

# Checks the features, runs the loop until the drill stops it, and checks the features again.
def run(check)
  check.call("before")
  note "ready"
  (1..).each do |turn|
    break if File.exist?("#{EVIDENCE}.stop")
    begin
      yield turn
    rescue Redis::BaseError => e
      note "error", e.inspect
    end
    sleep 0.05
  end
  check.call("after")
  note "finished"
  sleep
end

# Executes the requests of the drill, which load/programs/LibraryClient describes.
def serve(title, calls, stores)
  drill = TCPSocket.new("127.0.0.1", ENV.fetch("DRILL"))
  drill.write("#{title}\n#{calls.keys.join(" ")}\n#{stores.keys.join(" ")}\n")
  drill.each_line do |line|
    store, verb, *words = line.split
    result = (store == "call" ? calls : stores.fetch(store.to_sym)).fetch(verb.to_sym).call(*words)
    drill.write("ok #{[result].flatten.map { |word| word.nil? ? "-" : word }.join(" ")}\n")
  rescue => e
    drill.write("error #{e.message.inspect}\n")
  end
end
