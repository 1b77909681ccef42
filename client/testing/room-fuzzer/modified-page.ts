import { concatBytes } from '@noble/hashes/utils.js';
import { maxCounter, nextBoolean, nextInt, pickRandom, type RandomState } from '@quorate/protocols/core';
import { decodeValue, encodeValue } from '@quorate/protocols/encoding';
import { createFakeSignature } from '../net/virtual-identity.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';

type Lane = Parameters<VirtualTab['mesh']['send']>[1];
type Frame = { readonly lane: Lane; readonly bytes: Uint8Array };
type Container = Record<string, unknown>;
/** A place in a decoded message. The items of a list have the name of the list. */
type Field = { readonly parent: Container; readonly key: string; readonly name: string };
type Signed = { body: Uint8Array; key: Uint8Array; signature: Uint8Array };

const maxFramesPerKind = 16;
const maxValuesPerField = 16;
/** The fields that say what a message is. A frame's outer list has no name. */
const labelFields = ['', 'type', 'kind'];
/** The counters by which a newer statement replaces an older one. */
const orderingFields = /^(version|sequence|revision)$/;

/**
 * What one person's modified pages have seen, and what they can do with it. It knows no message's meaning: it records
 * frames, and sends them again with fields changed and with its own signature wherever it has seen one made.
 */
export class ModifiedPages {
  readonly #random: RandomState;
  /** The latest frames of each kind, oldest first. */
  readonly #frames = new Map<string, Frame[]>();
  /** The latest values seen under each field name. */
  readonly #values = new Map<string, unknown[]>();
  /** The first lines of what the pages have signed, which say what kind of statement follows. */
  readonly #tags = new Set<string>();
  /** For each tab that is withholding frames, the functions that send them. */
  readonly #withheld = new Map<VirtualTab, (() => void)[]>();
  /** How often to choose each kind for `inflate`: the more fields, the more often, and most if it can be signed. */
  readonly #weights = new Map<string, number>();
  readonly #ownKeys = new Set<string>();
  /** The frames that `inflate` has made. They are not recorded, because most would hide a valid one. */
  readonly #forgeries = new WeakSet<Uint8Array>();
  readonly #modified = new WeakSet<VirtualTab['mesh']>();

  constructor(random: RandomState) {
    this.#random = random;
  }

  /** Modifies a tab's current page, unless that has been done. */
  modify(tab: VirtualTab): void {
    const { mesh } = tab;
    if (this.#modified.has(mesh)) return;
    this.#modified.add(mesh);
    this.#ownKeys.add(tab.id);
    this.#withheld.delete(tab);
    mesh.on({
      onFrame: (peer, lane, bytes) => this.#ownKeys.has(peer) || this.#record({ lane, bytes: bytes.slice() }),
    });
    const send = mesh.send.bind(mesh);
    mesh.send = (peer, lane, frame) => {
      const bytes = frame.slice();
      if (!this.#forgeries.has(frame)) this.#record({ lane, bytes });
      const withheld = this.#withheld.get(tab);
      withheld?.push(() => send(peer, lane, bytes));
      return withheld === undefined ? send(peer, lane, frame) : 'sent';
    };
  }

  /** Call this with whatever one of the pages signs. */
  recordSigned(bytes: Uint8Array): void {
    this.#tags.add(new TextDecoder().decode(bytes.subarray(0, bytes.indexOf(0x0a) + 1)));
  }

  /** Returns a value that has been seen under this field name, or `fallback` if there is none of the same type. */
  recall<Value>(name: string, fallback: Value): Value {
    const seen = this.#values.get(name)?.filter((value): value is Value => typeof value === typeof fallback);
    return seen?.length ? structuredClone(pickRandom(this.#random, seen)) : fallback;
  }

  /** Starts withholding a tab's frames, or sends a random part of the withheld ones in reverse order. */
  toggleWithholding(tab: VirtualTab): string {
    const withheld = this.#withheld.get(tab);
    if (withheld === undefined) this.#withheld.set(tab, []);
    else this.#withheld.delete(tab);
    for (const send of withheld?.toReversed() ?? []) if (nextBoolean(this.#random, 0.7)) send();
    return withheld === undefined ? 'withholds its frames' : 'releases some withheld frames';
  }

  /** Sends any recorded frame to every linked tab. */
  replay(tab: VirtualTab): string {
    if (this.#frames.size === 0) return 'has seen nothing';
    const [kind, frames] = pickRandom(this.#random, [...this.#frames]);
    this.#send(tab, pickRandom(this.#random, frames));
    return `replays ${kind}`;
  }

  /** Sends a control message to every linked tab, with some fields changed. */
  inflate(tab: VirtualTab): string {
    const kinds = [...this.#weights].flatMap(([kind, weight]) => Array<string>(weight).fill(kind));
    if (kinds.length === 0) return 'has seen nothing';
    const kind = pickRandom(this.#random, kinds);
    const message = decodeValue(this.#frames.get(kind)?.at(-1)?.bytes ?? encodeValue(null));
    const signed = listSigned(listFields(message));
    const statement =
      signed.length > 0 && nextBoolean(this.#random, 0.8) ? pickRandom(this.#random, signed) : null;
    const changes = statement === null ? this.#mutate(message) : this.#forge(tab, statement);
    const bytes = encodeValue(message);
    this.#forgeries.add(bytes);
    this.#send(tab, { lane: 'control', bytes });
    return `inflates ${changes} in ${kind}`;
  }

  #findTag({ key, body, signature }: Signed): string | undefined {
    return [...this.#tags].find((tag) => sign(key, tag, body).join() === signature.join());
  }

  #forge({ signer: { publicKey } }: VirtualTab, signed: Signed): string {
    const tag = this.#findTag(signed);
    const body = decodeValue(signed.body);
    const changes = this.#mutate(body);
    signed.body = encodeValue(body);
    if (tag !== undefined)
      Object.assign(signed, { key: publicKey, signature: sign(publicKey, tag, signed.body) });
    return `${changes} (${tag === undefined ? 'not signed' : 'signed'})`;
  }

  #mutate(root: unknown): string {
    const fields = listFields(root);
    for (const { parent, key, name } of fields) {
      const value = parent[key];
      if (typeof value === 'number' && orderingFields.test(name))
        parent[key] = Math.min(maxCounter, value + 1);
    }
    // Choosing a name first keeps long lists from taking every change.
    const names = [
      ...new Set(
        fields.flatMap(({ parent, key, name }) =>
          parent[key] instanceof Uint8Array || labelFields.includes(name) ? [] : name,
        ),
      ),
    ];
    if (names.length === 0) return 'nothing';
    const chosen = Array.from({ length: nextInt(this.#random, 1, 3) }, () => pickRandom(this.#random, names));
    for (const name of chosen) {
      const { parent, key } = pickRandom(
        this.#random,
        fields.filter((field) => field.name === name),
      );
      parent[key] = this.#change(name, parent[key]);
    }
    return chosen.join();
  }

  #change(name: string, value: unknown): unknown {
    const pick = (...choices: unknown[]): unknown => pickRandom(this.#random, choices);
    const seen = this.recall(name, value);
    if (typeof value === 'boolean') return !value;
    if (typeof value === 'number')
      return pick(seen, seen, 0, value + 1, Math.min(maxCounter, value * 1_000), maxCounter);
    if (typeof value === 'string')
      return pick(
        seen,
        seen,
        this.recall('members', value),
        '__proto__',
        '\0'.repeat(pickRandom(this.#random, [80, 4_000])),
      );
    if (Array.isArray(value)) return pick(seen, [], [...value, ...value]);
    return value === null ? this.recall<object>(name, {}) : pick(seen, seen, null);
  }

  #send({ mesh }: VirtualTab, { lane, bytes }: Frame): void {
    for (const peer of mesh.links().keys()) mesh.send(peer, lane, bytes);
  }

  #record(frame: Frame): void {
    const message = frame.lane === 'control' ? decodeValue(frame.bytes) : null;
    const fields = listFields(message);
    const signed = listSigned(fields);
    const bodies = signed.map(({ body }) => body);
    const labels = fields.flatMap(({ parent, key }) =>
      key === 'type' || key === 'kind' ? String(parent[key]).slice(0, 20) : [],
    );
    const kind = [frame.lane, ...labels.slice(0, 3), ...(bodies.length > 0 ? ['signed'] : [])].join('/');
    const frames = this.#frames.get(kind) ?? [];
    // The same frame is sent to several tabs.
    if (frames.at(-1)?.bytes.join() === frame.bytes.join()) return;
    this.#frames.set(kind, [...frames, frame].slice(-maxFramesPerKind));
    const canSign = signed.some((statement) => this.#findTag(statement) !== undefined);
    this.#weights.set(kind, canSign ? 100 : new Set(fields.map(({ name }) => name)).size);
    for (const { parent, key, name } of [
      ...fields,
      ...bodies.flatMap((body) => listFields(decodeValue(body))),
    ]) {
      const [value, known] = [parent[key], this.#values.get(name) ?? []];
      if (value !== null && !known.includes(value))
        this.#values.set(name, [...known, value].slice(-maxValuesPerField));
    }
  }
}

function isContainer(value: unknown): value is Container {
  return typeof value === 'object' && value !== null && !(value instanceof Uint8Array);
}

function isSigned(value: unknown): value is Signed {
  return (
    isContainer(value) && ['body', 'key', 'signature'].every((part) => value[part] instanceof Uint8Array)
  );
}

function listSigned(fields: readonly Field[]): Signed[] {
  return fields.map(({ parent, key }) => parent[key]).filter(isSigned);
}

function sign(key: Uint8Array, tag: string, body: Uint8Array): Uint8Array {
  return createFakeSignature(key, concatBytes(new TextEncoder().encode(tag), body));
}

function listFields(parent: unknown, parentName = ''): Field[] {
  if (!isContainer(parent)) return [];
  return Object.keys(parent).flatMap((key) => {
    const name = Array.isArray(parent) ? parentName : key;
    return [{ parent, key, name }, ...listFields(parent[key], name)];
  });
}
