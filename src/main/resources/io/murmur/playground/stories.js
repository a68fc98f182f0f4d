// The guided stories. Each step has the text of its button, and a function that executes it and describes what
// happened. The description is built from the cluster's replies, so a story never claims what did not happen.

import { isAgreed } from "./replicas.js";

const NODES = [0, 1, 2];

const rowOf = (state, protocol) => state.rows.find((row) => row.protocol === protocol);
const isReady = (state) => state.nodes.every((node) => node.state === "ready");
const isSettled = (state) => isReady(state) && state.rows.every(isAgreed);

/** Describes the outcome of a command, such as "acknowledged (tea-3)" or "refused (CLUSTERDOWN)". */
function outcome({ outcome: kind, reply }) {
  const code = reply.match(/^[A-Z]{4,}/)?.[0];
  if (kind === "acknowledged") return "acknowledged";
  return `${kind === "refused" ? "refused" : "left with an unknown outcome"}${code ? ` (${code})` : ""}`;
}

async function write(stage, node, protocol) {
  return (await stage.act("write", { node, protocol })).command;
}

/** Retries a write while it is refused, which can happen just after the cluster has healed. */
async function insist(stage, node, protocol) {
  await stage.until(async () => (await write(stage, node, protocol)).outcome === "acknowledged");
}

function prepare(...protocols) {
  return {
    action: "Write a first value",
    async run(stage) {
      await stage.act("heal");
      const { counters } = await stage.until(isReady);
      await stage.act("set-up");
      // Replace a passive write that was lost earlier, so that this story reports only its own losses.
      if (counters.lost > 0) await insist(stage, 0, "passive");
      for (const protocol of protocols) await insist(stage, 0, protocol);
      await stage.until(isSettled);
      return `All three replicas have the same value in ${protocols.join(" and ")}.`;
    },
  };
}

/** Waits until the node detects the cut. Until then, its writes would be unknown instead of refused. */
async function isolate(stage, node) {
  await stage.act("isolate", { node });
  await stage.until((state) => state.nodes[node].reaches === 1);
}

async function heal(stage) {
  await stage.act("heal");
  return stage.until((state) => isSettled(state) && state.recovery.finished);
}

const bothSides = {
  title: "Both sides write",
  summary:
    "passive stays writable on both sides of a partition, and active does not. Then the replicas repair themselves.",
  steps: [
    prepare("active", "passive"),
    {
      action: "Cut off murmur-3",
      async run(stage) {
        await isolate(stage, 2);
        return "murmur-3 is alone. The other two nodes are a majority.";
      },
    },
    {
      action: "Write passive on both sides",
      async run(stage) {
        const [many, alone] = [await write(stage, 0, "passive"), await write(stage, 2, "passive")];
        return `passive needs one replica. The write at murmur-1 was ${outcome(many)}, and the one at murmur-3 was ${outcome(alone)}. Compare the cells.`;
      },
    },
    {
      action: "Write active on both sides",
      async run(stage) {
        const [many, alone] = [await write(stage, 0, "active"), await write(stage, 2, "active")];
        return `active needs two replicas. The write at murmur-1 was ${outcome(many)}, and the one at murmur-3 was ${outcome(alone)}.`;
      },
    },
    {
      action: "Heal, and replay the repair",
      async run(stage) {
        const state = await heal(stage);
        stage.replay();
        const { values } = rowOf(state, "passive").cells[0];
        return `The replicas agree again. passive keeps ${values.join(" and ")} as concurrent values: GET returns the newest, and the next write replaces them. Lost writes: ${state.counters.lost}.`;
      },
    },
  ],
};

const leaderCutOff = {
  title: "The leader is cut off",
  summary: "A minority refuses raft and paxos, and the majority elects a new leader.",
  steps: [
    prepare("raft", "paxos"),
    {
      action: "Cut off the leader",
      async run(stage, memory) {
        const leaderIn = (state) =>
          NODES.find((node) => rowOf(state, "raft").cells[node]?.leader === state.nodes[node].name);
        memory.leader = leaderIn(await stage.until((state) => leaderIn(state) !== undefined));
        await isolate(stage, memory.leader);
        return `${stage.nameOf(memory.leader)} was the raft leader, and is now alone. An idle group holds no election until a command needs a leader.`;
      },
    },
    {
      action: "Write at the old leader",
      async run(stage, { leader }) {
        const [raft, paxos] = [await write(stage, leader, "raft"), await write(stage, leader, "paxos")];
        return `${stage.nameOf(leader)} has no majority. Its raft write was ${outcome(raft)}, and its paxos write was ${outcome(paxos)}.`;
      },
    },
    {
      action: "Write at another node",
      async run(stage, { leader }) {
        const other = (leader + 1) % NODES.length;
        await insist(stage, other, "raft");
        await insist(stage, other, "paxos");
        const state = await stage.until((now) => rowOf(now, "raft").cells[other]?.leader);
        return `Both writes were acknowledged. raft has elected ${rowOf(state, "raft").cells[other].leader}, and paxos needed no election.`;
      },
    },
    {
      action: "Heal",
      async run(stage, { leader }) {
        const state = await heal(stage);
        return `${stage.nameOf(leader)} has caught up, and has ${rowOf(state, "raft").cells[leader].values[0]} in raft. Lost writes: ${state.counters.lost}.`;
      },
    },
  ],
};

const coordinatorDies = {
  title: "The coordinator dies",
  summary: "two-phase blocks its keys until the node returns. three-phase ends the transaction without it.",
  steps: [
    prepare("two-phase", "three-phase"),
    {
      action: "Kill a node during two commits",
      async run(stage, memory) {
        memory.dead = (await stage.act("kill-coordinator")).node;
        memory.other = (memory.dead + 1) % NODES.length;
        return `${stage.nameOf(memory.dead)} asked the leaders to prepare a transaction in each protocol, and died before it decided. Its clients do not know the outcome.`;
      },
    },
    {
      action: "Write three-phase at another node",
      async run(stage, { other }) {
        await insist(stage, other, "three-phase");
        return "The write was acknowledged. A majority stores each decision, so the other nodes could end the open transaction.";
      },
    },
    {
      action: "Write two-phase at another node",
      async run(stage, { other }) {
        const command = await write(stage, other, "two-phase");
        return command.outcome === "acknowledged"
          ? "The write was acknowledged. The node died before both leaders had prepared, so nothing was blocked this time."
          : `The write waited for the lock, and was ${outcome(command)}. Only the dead node knows whether it had committed, so the keys stay locked.`;
      },
    },
    {
      action: "Start the node again",
      async run(stage, { dead, other }) {
        await stage.act("start", { node: dead });
        await stage.until(isReady);
        await insist(stage, other, "two-phase");
        const state = await stage.until(isSettled);
        return `${stage.nameOf(dead)} is back, and has ended its open transaction. two-phase accepts writes again. Lost writes: ${state.counters.lost}.`;
      },
    },
  ],
};

const diskIsLost = {
  title: "A disk is lost",
  summary: "passive acknowledges a write that only one disk has. active waits for a second disk.",
  steps: [
    prepare("active", "passive"),
    {
      action: "Write active at murmur-3",
      async run(stage) {
        await insist(stage, 2, "active");
        const { values } = rowOf(await stage.until(isSettled), "active").cells[2];
        return `active acknowledged ${values.join(" and ")} only when a second node had stored it.`;
      },
    },
    {
      action: "Cut off murmur-3",
      async run(stage) {
        await isolate(stage, 2);
        return "Other nodes usually fetch a passive write within milliseconds. The cut makes that time long enough to click.";
      },
    },
    {
      action: "Write both at murmur-3",
      async run(stage) {
        const [passive, active] = [await write(stage, 2, "passive"), await write(stage, 2, "active")];
        return `The passive write was ${outcome(passive)}, and the active write was ${outcome(active)}. Compare the cells.`;
      },
    },
    {
      action: "Destroy the disk of murmur-3",
      async run(stage) {
        await stage.act("lose-disk", { node: 2 });
        const state = await stage.until(isSettled);
        const valueIn = (protocol) => rowOf(state, protocol).cells[2].values.join(" and ");
        return `The other nodes have filled the new disk. active has ${valueIn("active")}, and passive has ${valueIn("passive")}. Lost writes: ${state.counters.lost}.`;
      },
    },
  ],
};

export const STORIES = [bothSides, leaderCutOff, coordinatorDies, diskIsLost];
