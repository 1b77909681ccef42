/* Single-decree Paxos (Lamport, "Paxos Made Simple"). Every node is a proposer, an acceptor and a learner. */
import { defineProtocol, type Node, type Request } from 'quorate';

type Proposal = { ballot: number; value: string };
type Message =
  | { type: 'Prepare'; ballot: number }
  | { type: 'Promise'; ballot: number; accepted: Proposal | null }
  | { type: 'Accept'; ballot: number; value: string }
  | { type: 'Accepted'; ballot: number; value: string }
  | { type: 'Nack'; ballot: number; promised: number }
  | { type: 'Decided'; value: string };

type Durable = {
  /** The highest ballot that this proposer has used. */
  lastTried: number;
  /** The highest ballot that this acceptor has promised or accepted. */
  promised: number;
  accepted: Proposal | null;
  decided: string | null;
};
/** The proposer's current ballot. `highestAccepted` is the highest ballot that its promises have reported. */
type Attempt = Proposal & { highestAccepted: number; promises: Set<string>; accepts: Set<string> };
type Volatile = { attempt: Attempt | null; highestNack: number };
type PaxosNode = Node<Durable, Volatile, Message>;

function isMajority(node: PaxosNode, acceptors: Set<string>): boolean {
  return acceptors.size > (node.peers.length + 1) / 2;
}

function sendToAll(node: PaxosNode, message: Message) {
  node.send(node.id, message);
  node.broadcast(message);
}

/** Returns one of this node's ballots that is higher than `ballot`. Node k of n owns k, k + n, k + 2n and so on. */
function nextBallot(node: PaxosNode, ballot: number): number {
  const n = node.peers.length + 1;
  return Math.ceil(ballot / n) * n + Number(node.id.slice(1));
}

/** Phase 1a. The timeout is random, so that competing proposers do not keep interrupting each other. */
function prepare(node: PaxosNode, value: string) {
  const { durable, volatile } = node;
  const ballot = nextBallot(node, Math.max(durable.lastTried, durable.promised, volatile.highestNack));
  durable.lastTried = ballot;
  volatile.attempt = { ballot, value, highestAccepted: 0, promises: new Set(), accepts: new Set() };
  sendToAll(node, { type: 'Prepare', ballot });
  node.setTimer('retry', node.random(150, 300));
}

/** Phase 1b. */
function onPrepare(node: PaxosNode, from: string, ballot: number) {
  const { promised, accepted } = node.durable;
  if (ballot < promised) return node.send(from, { type: 'Nack', ballot, promised });
  node.durable.promised = ballot;
  node.send(from, { type: 'Promise', ballot, accepted });
}

/** Phase 2a. Once a majority has promised, the ballot's value is fixed. */
function onPromise(node: PaxosNode, from: string, ballot: number, accepted: Proposal | null) {
  const { attempt } = node.volatile;
  if (attempt?.ballot !== ballot || isMajority(node, attempt.promises)) return;
  attempt.promises.add(from);
  if (accepted !== null && accepted.ballot > attempt.highestAccepted) {
    attempt.highestAccepted = accepted.ballot;
    attempt.value = accepted.value;
  }
  if (isMajority(node, attempt.promises))
    sendToAll(node, { type: 'Accept', ballot: attempt.ballot, value: attempt.value });
}

/** Phase 2b. */
function onAccept(node: PaxosNode, from: string, { ballot, value }: Proposal) {
  const { promised } = node.durable;
  if (ballot < promised) return node.send(from, { type: 'Nack', ballot, promised });
  node.durable.promised = ballot;
  node.durable.accepted = { ballot, value };
  node.send(from, { type: 'Accepted', ballot, value });
}

/** A value is chosen once a majority has accepted it in one ballot. */
function onAccepted(node: PaxosNode, from: string, { ballot, value }: Proposal) {
  const { attempt } = node.volatile;
  if (attempt?.ballot !== ballot) return;
  attempt.accepts.add(from);
  if (!isMajority(node, attempt.accepts)) return;
  node.broadcast({ type: 'Decided', value });
  decide(node, value);
}

function decide(node: PaxosNode, value: string) {
  if (node.durable.decided !== null) return;
  node.durable.decided = value;
  node.volatile.attempt = null;
  node.output({ type: 'decide', value });
}

export default defineProtocol({
  name: 'paxos',
  durable: (): Durable => ({ lastTried: 0, promised: 0, accepted: null, decided: null }),
  volatile: (): Volatile => ({ attempt: null, highestNack: 0 }),
  onRequest(node: PaxosNode, request: Request<{ type: 'propose'; value: string }>) {
    if (node.durable.decided === null && node.volatile.attempt === null) prepare(node, request.value);
    node.reply(request.id);
  },
  onTimer(node) {
    if (node.volatile.attempt !== null) prepare(node, node.volatile.attempt.value);
  },
  onMessage(node, from, message) {
    switch (message.type) {
      case 'Prepare':
        return onPrepare(node, from, message.ballot);
      case 'Promise':
        return onPromise(node, from, message.ballot, message.accepted);
      case 'Accept':
        return onAccept(node, from, message);
      case 'Accepted':
        return onAccepted(node, from, message);
      case 'Decided':
        return decide(node, message.value);
      case 'Nack':
        node.volatile.highestNack = Math.max(node.volatile.highestNack, message.promised);
    }
  },
  display: ({ durable, volatile }) => ({
    role: volatile.attempt === null ? 'acceptor' : 'proposer',
    epoch: durable.promised,
  }),
});
