import type { DiskOp, Effect } from '../src/core/index.js';

/**
 * Formats each effect as one line, so that a test can assert a whole step.
 *
 * - `b <- prepare, ballot 1 (write 1)`: a message that waits for write 1.
 * - `write 1: proposer = 1`: that write.
 * - `ballot in 300 ms`, `no ballot`: a timer that is set, and one that is cancelled.
 */
export function formatEffects<Message extends { readonly type: string }>(
  effects: readonly Effect<Message>[],
): string[] {
  return effects.map(formatEffect);
}

function formatEffect<Message extends { readonly type: string }>(effect: Effect<Message>): string {
  switch (effect.type) {
    case 'send': {
      const { to, message, instance, after } = effect;
      const { type, ...fields } = message;
      const where = instance === undefined ? to : `${to}/${instance}`;
      return `${where} <- ${[type, ...formatFields(fields)].join(', ')}${after === undefined ? '' : ` (write ${after})`}`;
    }
    case 'persist':
      return `write ${effect.write}: ${effect.ops.map(formatDiskOp).join('; ')}`;
    case 'setTimer':
      return `${effect.timer} in ${effect.afterMs} ms`;
    case 'cancelTimer':
      return `no ${effect.timer}`;
    case 'note':
      return [effect.code, ...formatFields(effect.data)].join(', ');
    default: {
      const { type, ...rest } = effect;
      return [type, ...formatFields(rest)].join(', ');
    }
  }
}

function formatDiskOp(op: DiskOp): string {
  if (op.kind === 'set') return `${op.key} = ${formatValue(op.value)}`;
  return op.kind === 'append' ? `${op.index} = ${formatValue(op.value)}` : `${op.kind} ${op.index}`;
}

function formatFields(value: object): string[] {
  return Object.entries(value).map(([name, part]) => `${name} ${formatValue(part)}`);
}

/** Formats a value. Bytes are shown as text, since tests use ASCII payloads. */
function formatValue(value: unknown): string {
  if (value instanceof Uint8Array) return JSON.stringify(String.fromCharCode(...value));
  if (Array.isArray(value)) return `[${value.map(formatValue).join(' ')}]`;
  return typeof value === 'object' && value !== null ? `{${formatFields(value).join(', ')}}` : String(value);
}
