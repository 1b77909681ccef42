import type { Observation } from '@quorate/protocols/core';
import type { Turn } from './scripted-run.js';

/** The turns of a step, and each node's state afterwards. A node that is down has none. */
export type Scene = {
  readonly turns: readonly Turn[];
  readonly nodes: readonly { readonly after?: Observation | undefined }[];
};

/** The fields whose values repeat within a scene. Each value is stored once, because the facts are limited in size. */
const sharedFields = ['before', 'after', 'info'];
/** The fields of an observation that neither a figure nor a script reads. */
const unusedFields = ['voters', 'incoming', 'learners', 'lastEntryDigest'];

export function encodeScene(scene: Scene): string {
  const shared: string[] = [];
  const body = JSON.stringify(scene, (field, value: unknown) => {
    if (value === undefined || !sharedFields.includes(field)) return value;
    const json = JSON.stringify(value, (name, part: unknown) =>
      unusedFields.includes(name) ? undefined : part,
    );
    return shared.includes(json) ? shared.indexOf(json) : shared.push(json) - 1;
  });
  return `[${shared.join()}]\n${body}`;
}

/** Reverses `encodeScene`. It checks nothing, so a view that draws the result may throw. */
export function decodeScene(encoded: string): Scene {
  const [table = '', body = ''] = encoded.split('\n');
  const shared: readonly unknown[] = JSON.parse(table);
  return JSON.parse(body, (field, value: unknown) =>
    sharedFields.includes(field) ? shared[Number(value)] : value,
  );
}
