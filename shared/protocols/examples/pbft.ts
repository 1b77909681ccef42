// PBFT, without checkpoints.
//
// Read this file beside §4.2 and §4.4 of "Practical Byzantine Fault
// Tolerance" (Castro and Liskov, OSDI 1999). It follows their order. The
// paper's v, n, d, m and i are view, seq, digest, request and signer here.
//
// Every replica is also a client, which signs its user's requests. A
// pre-prepare contains its request, so no replica ever has to fetch one.
import { defineProtocol, type Node, type Signed } from 'quorate';

// ---- State ----

/** H in the paper. Without checkpoints, it never advances. */
const highWatermark = 50;
const initialTimeoutMs = 1000;

/** What a replica has logged for one sequence number in its current view. */
type Slot = {
  prePrepare: PrePrepare | null;
  /** The votes, by signer. They may arrive before the pre-prepare. */
  prepares: Map<string, Vote>;
  commits: Map<string, Vote>;
};

const createState = () => ({
  view: 0,
  /** True from sending a view-change until accepting a new-view. */
  isChangingView: false,
  /** The current view's slots, by sequence number. */
  log: new Map<number, Slot>(),
  /** Messages for views that this replica has not entered yet. */
  early: [] as (PrePrepare | Vote)[],
  /** The latest certificate for each sequence number, from any view. */
  prepared: new Map<number, Certificate>(),
  committed: new Map<number, PrePrepare>(),
  lastExecuted: 0,
  /** The digests of the executed requests. */
  executed: new Set<string>(),
  /** The other known requests by digest, oldest first. */
  waiting: new Map<string, Request>(),
  /** Each replica's view-change for the highest view. */
  viewChanges: new Map<string, ViewChange>(),
  timeoutMs: initialTimeoutMs,
  isTimerRunning: false,
});

type Message = Request | PrePrepare | Vote | ViewChange | NewView;
type Replica = Node<object, ReturnType<typeof createState>, Message>;

export default defineProtocol({
  name: 'pbft',
  volatile: createState,
  onRequest(node: Replica, { id, operation }: Submit) {
    multicast(node, node.sign({ type: 'Request', id, operation }));
  },
  // Anyone can relay a signed message, so only its signer matters.
  onMessage(node, _from, message) {
    if (node.verify(message)) handle(node, message);
  },
  onTimer: (node) => startViewChange(node, node.volatile.view + 1),
  display: (node) => ({
    role: isPrimary(node) ? 'leader' : 'backup',
    epoch: node.volatile.view,
  }),
});

function handle(node: Replica, message: Message): void {
  if (message.type === 'Request') onRequest(node, message);
  else if (message.type === 'ViewChange') onViewChange(node, message);
  else if (message.type === 'NewView') onNewView(node, message);
  else if (isAhead(node, message.view)) node.volatile.early.push(message);
  else if (message.view < node.volatile.view) return;
  else if (message.type === 'PrePrepare') onPrePrepare(node, message);
  else onVote(node, message);
}

/** Sends a message to the other replicas, and handles it here as well. */
function multicast(node: Replica, message: Message) {
  node.broadcast(message);
  handle(node, message);
}

/** Returns f, the number of faulty replicas that the cluster tolerates. */
function maxFaulty(node: Replica): number {
  return Math.floor(node.peers.length / 3);
}

/** Any two quorums share a correct replica. Of 3f + 1, a quorum is 2f + 1. */
function quorum(node: Replica): number {
  return Math.floor((node.peers.length + 1 + maxFaulty(node)) / 2) + 1;
}

function primaryOf(node: Replica, view: number): string {
  return `n${(view % (node.peers.length + 1)) + 1}`;
}

function isPrimary(node: Replica): boolean {
  return node.id === primaryOf(node, node.volatile.view);
}

/** Returns whether this replica can still enter a view. */
function isAhead({ volatile: state }: Replica, view: number): boolean {
  return view > state.view || (view === state.view && state.isChangingView);
}

// ---- §4.2 Normal-case operation ----

type Submit = { type: 'submit'; id: string; operation: string };
type Request = Signed<{ type: 'Request'; id: string; operation: string }>;

/** The claim that a request has a sequence number in a view. */
type Order = { view: number; seq: number; digest: string };
type PrePrepare = Signed<
  Order & { type: 'PrePrepare'; request: Request | null }
>;
type Vote = Signed<Order & { type: 'Prepare' | 'Commit' }>;

function onRequest(node: Replica, request: Request) {
  const { executed, waiting, isChangingView } = node.volatile;
  const digest = node.digest(request);
  if (executed.has(digest) || waiting.has(digest)) return;
  waiting.set(digest, request);
  if (!isChangingView) requestOrder(node, request);
}

function requestOrder(node: Replica, request: Request) {
  if (isPrimary(node)) return assignNumber(node, request);
  // A faulty client may have left the primary out, to get it replaced (§4.1).
  node.send(primaryOf(node, node.volatile.view), request);
  startTimer(node);
}

/** The pre-prepare phase: the primary gives a request the next number. */
function assignNumber(node: Replica, request: Request) {
  const { view, log } = node.volatile;
  const assigned = [...log.values()].flatMap(
    ({ prePrepare }) => prePrepare?.digest ?? [],
  );
  const seq = assigned.length + 1;
  if (seq > highWatermark || assigned.includes(node.digest(request))) return;
  multicast(node, signPrePrepare(node, view, seq, request));
}

function signPrePrepare(
  node: Replica,
  view: number,
  seq: number,
  request: Request | null,
): PrePrepare {
  const digest = node.digest(request);
  return node.sign({ type: 'PrePrepare', view, seq, digest, request });
}

function isValidPrePrepare(node: Replica, prePrepare: PrePrepare): boolean {
  const { view, seq, digest, request, signer } = prePrepare;
  return (
    node.verify(prePrepare) &&
    signer === primaryOf(node, view) &&
    (request === null || node.verify(request)) &&
    digest === node.digest(request) &&
    seq >= 1 &&
    seq <= highWatermark
  );
}

/** The prepare phase: a backup votes for one request per view and number. */
function onPrePrepare(node: Replica, prePrepare: PrePrepare) {
  if (!isValidPrePrepare(node, prePrepare)) return;
  const { view, seq, digest } = prePrepare;
  const slot = slotAt(node, seq);
  if (slot.prePrepare !== null) return;
  slot.prePrepare = prePrepare;
  if (isPrimary(node)) return;
  multicast(node, node.sign({ type: 'Prepare', view, seq, digest }));
}

function onVote(node: Replica, vote: Vote) {
  const slot = slotAt(node, vote.seq);
  if (vote.type === 'Commit') slot.commits.set(vote.signer, vote);
  // The pre-prepare is the primary's vote, so its prepare would count twice.
  else if (vote.signer !== primaryOf(node, vote.view))
    slot.prepares.set(vote.signer, vote);
  advance(node, slot);
}

/** The commit phase. */
function advance(node: Replica, slot: Slot) {
  const { prepared, committed } = node.volatile;
  const { prePrepare } = slot;
  if (prePrepare === null) return;
  const { view, seq, digest } = prePrepare;
  const matching = (votes: Map<string, Vote>) =>
    [...votes.values()].filter((vote) => matches(vote, prePrepare));

  // prepared(m, v, n, i): no other request can get this number in this view.
  if (prepared.get(seq)?.prePrepare.view !== view) {
    const prepares = matching(slot.prepares);
    if (prepares.length < quorum(node) - 1) return;
    prepared.set(seq, { prePrepare, prepares });
    multicast(node, node.sign({ type: 'Commit', view, seq, digest }));
  }

  // committed-local(m, v, n, i): every quorum now has a correct replica that
  // is prepared, so the request keeps this number in all later views.
  if (matching(slot.commits).length < quorum(node)) return;
  committed.set(seq, prePrepare);
  executeCommitted(node);
}

/** Requests can commit in any order, but they execute in sequence. */
function executeCommitted(node: Replica) {
  const state = node.volatile;
  const next = state.committed.get(state.lastExecuted + 1);
  if (next === undefined) return;
  const { seq, digest, request } = next;
  state.lastExecuted = seq;
  // A faulty primary or a view change can give one request two numbers.
  if (request === null || state.executed.has(digest)) {
    node.output({ type: 'executed', seq, operation: null });
  } else {
    state.executed.add(digest);
    node.output({ type: 'executed', seq, operation: request.operation });
    if (request.signer === node.id) node.reply(request.id, { seq });
    stopWaiting(node, digest);
  }
  executeCommitted(node);
}

function slotAt({ volatile: { log } }: Replica, seq: number): Slot {
  const slot = log.get(seq) ?? {
    prePrepare: null,
    prepares: new Map(),
    commits: new Map(),
  };
  log.set(seq, slot);
  return slot;
}

function matches(a: Order, b: Order): boolean {
  return a.view === b.view && a.seq === b.seq && a.digest === b.digest;
}

// ---- §4.4 View changes ----

/** Proves that a request was prepared. It is Pm in the paper. */
type Certificate = { prePrepare: PrePrepare; prepares: Vote[] };

type ViewChange = Signed<{
  type: 'ViewChange';
  view: number;
  /** P in the paper. */
  prepared: Certificate[];
}>;

type NewView = Signed<{
  type: 'NewView';
  view: number;
  /** V in the paper. */
  viewChanges: ViewChange[];
  /** O in the paper. */
  prePrepares: PrePrepare[];
}>;

function startTimer(node: Replica) {
  if (node.volatile.isTimerRunning) return;
  node.volatile.isTimerRunning = true;
  node.setTimer('viewChange', node.volatile.timeoutMs);
}

function stopTimer(node: Replica) {
  node.volatile.isTimerRunning = false;
  node.clearTimer('viewChange');
}

function stopWaiting(node: Replica, digest: string) {
  const { waiting } = node.volatile;
  // If any request stopped the timer, a primary could ignore one forever.
  const [oldest] = waiting.keys();
  if (digest === oldest) stopTimer(node);
  waiting.delete(digest);
  node.volatile.timeoutMs = initialTimeoutMs;
  if (waiting.size > 0 && !isPrimary(node)) startTimer(node);
}

function startViewChange(node: Replica, view: number) {
  const state = node.volatile;
  state.view = view;
  state.isChangingView = true;
  // Sooner or later, the timeout exceeds the network's delay (§4.5.2).
  state.timeoutMs *= 2;
  stopTimer(node);
  const prepared = [...state.prepared.values()];
  multicast(node, node.sign({ type: 'ViewChange', view, prepared }));
}

function isValidViewChange(node: Replica, viewChange: ViewChange): boolean {
  const isValid = ({ prePrepare, prepares }: Certificate) =>
    prePrepare.view < viewChange.view &&
    isValidPrePrepare(node, prePrepare) &&
    isQuorum(node, [prePrepare, ...prepares]) &&
    prepares.every((vote) => node.verify(vote) && matches(vote, prePrepare));
  return node.verify(viewChange) && viewChange.prepared.every(isValid);
}

/** Returns whether these messages come from a quorum, one from each member. */
function isQuorum(node: Replica, messages: Message[]): boolean {
  const signers = new Set(messages.map(({ signer }) => signer));
  return signers.size === messages.length && signers.size >= quorum(node);
}

function onViewChange(node: Replica, viewChange: ViewChange) {
  const state = node.volatile;
  const known = state.viewChanges.get(viewChange.signer);
  if (known !== undefined && known.view >= viewChange.view) return;
  if (!isValidViewChange(node, viewChange)) return;
  state.viewChanges.set(viewChange.signer, viewChange);
  const all = [...state.viewChanges.values()];
  const current = all.filter(({ view }) => view === state.view);
  const later = all.filter(({ view }) => view > state.view);

  // One of f + 1 replicas is correct, so join them without waiting (§4.5.2).
  if (later.length > maxFaulty(node))
    return startViewChange(node, Math.min(...later.map(({ view }) => view)));
  if (!state.isChangingView) return;
  // Waiting for a quorum keeps a lone replica from running ahead (§4.5.2).
  if (isQuorum(node, [...current, ...later])) startTimer(node);
  if (isPrimary(node) && isQuorum(node, current)) sendNewView(node, current);
}

function sendNewView(node: Replica, viewChanges: ViewChange[]) {
  const { view } = node.volatile;
  const prePrepares = selectRequests(viewChanges).map((request, i) =>
    signPrePrepare(node, view, i + 1, request),
  );
  const newView = { view, viewChanges, prePrepares };
  multicast(node, node.sign({ type: 'NewView', ...newView }));
}

/**
 * Returns the requests for the numbers from 1 to max-s. If a request has
 * committed, it is the one that was prepared in the highest view. A number
 * without a certificate cannot have committed, and gets the null request.
 */
function selectRequests(viewChanges: ViewChange[]): (Request | null)[] {
  const latestFirst = viewChanges
    .flatMap(({ prepared }) => prepared.map(({ prePrepare }) => prePrepare))
    .sort((a, b) => b.view - a.view);
  const maxSeq = Math.max(0, ...latestFirst.map(({ seq }) => seq));
  return Array.from(
    { length: maxSeq },
    (_, i) => latestFirst.find(({ seq }) => seq === i + 1)?.request ?? null,
  );
}

/** The new primary may be faulty too, so a backup repeats its computation. */
function isValidNewView(node: Replica, newView: NewView): boolean {
  const { view, viewChanges, prePrepares } = newView;
  const isJustified =
    newView.signer === primaryOf(node, view) &&
    isQuorum(node, viewChanges) &&
    viewChanges.every((each) => each.view === view) &&
    viewChanges.every((each) => isValidViewChange(node, each));
  if (!isJustified) return false;
  const requests = selectRequests(viewChanges);
  return (
    prePrepares.length === requests.length &&
    prePrepares.every((each) => isValidPrePrepare(node, each)) &&
    prePrepares.every((each, i) =>
      matches(each, { view, seq: i + 1, digest: node.digest(requests[i]) }),
    )
  );
}

function onNewView(node: Replica, newView: NewView) {
  const state = node.volatile;
  if (!isAhead(node, newView.view) || !isValidNewView(node, newView)) return;
  state.view = newView.view;
  state.isChangingView = false;
  state.log.clear();
  stopTimer(node);
  // Other replicas may need votes for numbers that this one has executed.
  for (const prePrepare of newView.prePrepares) onPrePrepare(node, prePrepare);
  for (const message of state.early.splice(0)) handle(node, message);
  for (const request of state.waiting.values()) requestOrder(node, request);
}
