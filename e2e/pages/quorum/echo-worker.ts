import {
  frameHeaderBytes,
  frameKinds,
  type MessageFromEchoWorker,
  type MessageToEchoWorker,
  type OutgoingFrame,
  type RoundTripJob,
  type RoundTripJobResult,
} from './protocol.js';
import { ThreePhaseReplica } from './three-phases.js';

/*
 * The bare replication loop: sends a frame to every peer and waits for a number of responses. It has no
 * protocol, and only `store` and three-phase frames are written to disk. As in the node worker, outgoing frames of one turn
 * are posted to the page together, and incoming ones arrive individually.
 */
const scope = globalThis as unknown as {
  onmessage: ((event: MessageEvent<MessageToEchoWorker>) => void) | null;
  postMessage(message: MessageFromEchoWorker): void;
};

let outbox: OutgoingFrame[] = [];

function send(to: string, frame: Uint8Array): void {
  if (outbox.length === 0) {
    queueMicrotask(() => {
      const frames = outbox;
      outbox = [];
      scope.postMessage({ type: 'frames', frames });
    });
  }
  outbox.push({ to, frame });
}

function frameOf(kind: number, serial: number, bytes: number): Uint8Array {
  const frame = new Uint8Array(bytes);
  const view = new DataView(frame.buffer);
  view.setUint8(0, kind);
  view.setUint32(1, serial);
  return frame;
}

class Rounds {
  readonly #job: RoundTripJob;
  readonly #open = new Map<number, { readonly beganMs: number; answers: number }>();
  readonly #tookMs: number[] = [];
  readonly #beganMs = performance.now();
  #begun = 0;

  constructor(job: RoundTripJob) {
    this.#job = job;
    for (let i = 0; i < job.inFlight; i += 1) this.#begin();
  }

  answered(serial: number): void {
    const round = this.#open.get(serial);
    if (round === undefined) return;
    round.answers += 1;
    if (round.answers < this.#job.answers) return;
    this.#open.delete(serial);
    const nowMs = performance.now();
    this.#tookMs.push(nowMs - round.beganMs);
    if (this.#tookMs.length < this.#job.rounds) return this.#beginWhenDue();
    scope.postMessage({ type: 'done', result: { tookMs: this.#tookMs, allMs: nowMs - this.#beganMs } });
  }

  #beginWhenDue(): void {
    const { intervalMs } = this.#job;
    if (intervalMs === undefined) this.#begin();
    else setTimeout(() => this.#begin(), this.#beganMs + this.#begun * intervalMs - performance.now());
  }

  #begin(): void {
    const { peers, kind, rounds, frameBytes } = this.#job;
    if (this.#begun === rounds) return;
    this.#begun += 1;
    const serial = this.#begun;
    this.#open.set(serial, { beganMs: performance.now(), answers: 0 });
    // Frames that are already queued must not wait for the next disk write.
    if (kind === frameKinds.prePrepare) return queueMicrotask(() => replica?.propose(serial));
    for (const peer of peers) send(peer, frameOf(kind, serial, frameBytes));
    if (kind !== frameKinds.store) return;
    // The microtask that sends the frames was queued first, so the peers write concurrently with this node.
    queueMicrotask(() => {
      store(frameOf(kind, serial, frameBytes));
      this.answered(serial);
    });
  }
}

/**
 * The part of the OPFS file handle API that gives synchronous access. It is declared here because
 * TypeScript's worker library cannot be combined with its DOM library.
 */
type SyncFile = {
  createSyncAccessHandle(): Promise<{
    write(bytes: Uint8Array, options: { readonly at: number }): number;
    flush(): void;
    getSize(): number;
  }>;
};

/** Opens a new file, because only one worker can hold a synchronous access handle to a file. */
async function openDisk() {
  const folder = await navigator.storage.getDirectory();
  const file = await folder.getFileHandle(crypto.randomUUID(), { create: true });
  return (file as unknown as SyncFile).createSyncAccessHandle();
}

let disk: Awaited<ReturnType<typeof openDisk>> | null = null;

/** Appends a record and flushes it. */
function store(record: Uint8Array): void {
  if (disk === null) throw new Error('No disk is open. Call flushes first.');
  disk.write(record, { at: disk.getSize() });
  disk.flush();
}

async function flushes(count: number, bytes: number): Promise<RoundTripJobResult> {
  disk ??= await openDisk();
  const record = new Uint8Array(bytes);
  const tookMs: number[] = [];
  const beganMs = performance.now();
  for (let i = 0; i < count; i += 1) {
    const startMs = performance.now();
    store(record);
    tookMs.push(performance.now() - startMs);
  }
  return { tookMs, allMs: performance.now() - beganMs };
}

let rounds: Rounds | null = null;
let replica: ThreePhaseReplica | null = null;

function createReplica(peers: readonly string[], frameBytes: number): ThreePhaseReplica {
  return new ThreePhaseReplica({
    broadcast: (kind, serial) => {
      for (const peer of peers) send(peer, frameOf(kind, serial, frameBytes));
    },
    writeToDisk: () => store(new Uint8Array(frameBytes)),
    reply: (primary, serial) =>
      primary === null
        ? rounds?.answered(serial)
        : send(primary, frameOf(frameKinds.answer, serial, frameBytes)),
  });
}

scope.onmessage = ({ data }) => {
  if (data.type === 'replica') {
    replica = createReplica(data.peers, data.frameBytes);
    return;
  }
  if (data.type === 'job') {
    rounds = new Rounds(data.job);
    return;
  }
  if (data.type === 'flushes') {
    flushes(data.count, data.bytes).then(
      (result) => scope.postMessage({ type: 'done', result }),
      (error: unknown) => scope.postMessage({ type: 'failed', why: String(error) }),
    );
    return;
  }
  const { from, frame } = data;
  const view = new DataView(frame.buffer, frame.byteOffset, frame.byteLength);
  const [kind, serial] = [view.getUint8(0), view.getUint32(1)];
  if (kind === frameKinds.echo) send(from, frameOf(frameKinds.answer, serial, frame.length));
  else if (kind === frameKinds.store) {
    store(frame);
    send(from, frameOf(frameKinds.answer, serial, frameHeaderBytes));
  } else if (kind === frameKinds.answer) rounds?.answered(serial);
  else replica?.receive(from, kind, serial);
};
