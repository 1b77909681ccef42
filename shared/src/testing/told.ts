import type { DiskOp, Effect } from '../core/index.js';

/**
 * Formats each effect as one line, so that a test can assert a whole step.
 *
 * - `b <- prepare, ballot 1 (write 1)`: a message that waits for write 1.
 * - `write 1: proposer = 1`: that write.
 * - `ballot in 300 ms`, `no ballot`: a timer that is set, and one that is cancelled.
 */
export function told<Message extends { readonly type: string }>(
  effects: readonly Effect<Message>[],
): string[] {
  return effects.map(lineOf);
}

function lineOf<Message extends { readonly type: string }>(effect: Effect<Message>): string {
  switch (effect.type) {
    case 'send': {
      const { to, message, instance, after } = effect;
      const { type, ...said } = message;
      const where = instance === undefined ? to : `${to}/${instance}`;
      return `${where} <- ${[type, ...partsOf(said)].join(', ')}${after === undefined ? '' : ` (write ${after})`}`;
    }
    case 'persist':
      return `write ${effect.write}: ${effect.ops.map(opOf).join('; ')}`;
    case 'setTimer':
      return `${effect.timer} in ${effect.afterMs} ms`;
    case 'cancelTimer':
      return `no ${effect.timer}`;
    case 'note':
      return [effect.code, ...partsOf(effect.data)].join(', ');
    default: {
      const { type, ...rest } = effect;
      return [type, ...partsOf(rest)].join(', ');
    }
  }
}

function opOf(op: DiskOp): string {
  if (op.kind === 'set') return `${op.key} = ${textOf(op.value)}`;
  return op.kind === 'append' ? `${op.index} = ${textOf(op.value)}` : `${op.kind} ${op.index}`;
}

function partsOf(value: object): string[] {
  return Object.entries(value).map(([name, part]) => `${name} ${textOf(part)}`);
}

/** Formats a value. Bytes are shown as text, since tests use ASCII payloads. */
function textOf(value: unknown): string {
  if (value instanceof Uint8Array) return JSON.stringify(String.fromCharCode(...value));
  if (Array.isArray(value)) return `[${value.map(textOf).join(' ')}]`;
  return typeof value === 'object' && value !== null ? `{${partsOf(value).join(', ')}}` : String(value);
}
