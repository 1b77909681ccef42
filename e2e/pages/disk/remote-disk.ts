import { type Disk, type DiskAreaContents, DiskError, type EncodedDiskOp } from '@quorate/runtime';
import type {
  DiskBackendKind,
  DiskRequest,
  DiskResponse,
  MessageFromDiskWorker,
  MessageToDiskWorker,
} from './protocol.js';

/** A proxy for a disk that runs in its own worker, so that tests can kill it. */
export class RemoteDisk implements Disk {
  readonly #worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
  readonly #answers = new Map<number, (answer: DiskResponse) => void>();
  #nextId = 0;

  constructor() {
    this.#worker.onmessage = ({ data: { id, answer } }: MessageEvent<MessageFromDiskWorker>) => {
      const onResponse = this.#answers.get(id);
      this.#answers.delete(id);
      onResponse?.(answer);
    };
  }

  start(
    kind: DiskBackendKind,
    nodeId: string,
    generation: number | null = null,
    mustExist = false,
  ): Promise<DiskResponse> {
    return this.ask({ call: 'start', kind, nodeId, generation, mustExist });
  }

  kill(): void {
    this.#worker.terminate();
  }

  async ask(request: DiskRequest): Promise<DiskResponse> {
    const answer = await new Promise<DiskResponse>((resolve) => this.#post(request, resolve));
    const error = errorOf(answer);
    if (error !== null) throw error;
    return answer;
  }

  open(area: string, done: (error: Error | null, image: DiskAreaContents) => void): void {
    const nothing = { values: new Map(), log: [], snapshot: null };
    this.#post({ call: 'open', area }, (answer) => done(errorOf(answer), answer.image ?? nothing));
  }

  write(area: string, ops: readonly EncodedDiskOp[], done: (error: Error | null) => void): void {
    this.#post({ call: 'write', area, ops }, (answer) => done(errorOf(answer)));
  }

  remove(area: string, done: (error: Error | null) => void): void {
    this.#post({ call: 'remove', area }, (answer) => done(errorOf(answer)));
  }

  list(done: (error: Error | null, areas: readonly string[]) => void): void {
    this.#post({ call: 'list' }, (answer) => done(errorOf(answer), answer.areas ?? []));
  }

  close(done: () => void): void {
    this.#post({ call: 'close' }, done);
  }

  #post(request: DiskRequest, onResponse: (answer: DiskResponse) => void): void {
    const id = this.#nextId++;
    this.#answers.set(id, onResponse);
    this.#worker.postMessage({ id, request } satisfies MessageToDiskWorker);
  }
}

function errorOf({ error }: DiskResponse): Error | null {
  if (error === null) return null;
  return error.code === null ? new Error(error.message) : new DiskError(error.code, error.message);
}
