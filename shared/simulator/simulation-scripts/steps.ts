import type { Command, Json } from '@quorate/protocols/commands';

type NonEmpty<T> = readonly [T, ...T[]];

/** Maximum number of nodes in a script. They are written `1` to `9`, or `n1` to `n9`. */
export const maxScriptNodes = 9;

/** Keywords that select nodes by their role or state at the time a step runs. */
export const nodeSelectorKeywords = [
  'leader',
  'follower',
  'followers',
  'all',
  'up',
  'down',
  'majority',
  'minority',
] as const;
export type NodeSelectorKeyword = (typeof nodeSelectorKeywords)[number];

export type NodeRef =
  | { readonly kind: 'node'; readonly number: number }
  | { readonly kind: 'role'; readonly role: NodeSelectorKeyword }
  /** Refers to a node by the name that an earlier `call` step gave it. */
  | { readonly kind: 'name'; readonly name: string };

/** Selects the nodes in `of`, except those in `but`. */
export type NodeSelector = { readonly of: NonEmpty<NodeRef>; readonly but: readonly NodeRef[] };

/**
 * Selects messages by kind, sender and receiver. Empty `kinds` matches any kind, and null matches any node.
 */
export type MessageSelector = {
  readonly kinds: readonly string[];
  readonly from: NodeSelector | null;
  readonly to: NodeSelector | null;
};

/** A condition on the cluster's state that can be evaluated at any time. */
export type ScriptCondition =
  | { readonly type: 'not'; readonly condition: ScriptCondition }
  /** One of the nodes in `among` is the leader. */
  | { readonly type: 'leads'; readonly among: NodeSelector | null }
  /** Each node has this protocol-specific role, or is `up` or `down`. */
  | { readonly type: 'is'; readonly nodes: NodeSelector; readonly role: string }
  /** Each node regards `leader` as the leader. */
  | { readonly type: 'follows'; readonly nodes: NodeSelector; readonly leader: NodeSelector }
  /**
   * A condition that holds if, on each selected node, the named field of the node's reported state has the
   * given value.
   */
  | {
      readonly type: 'has';
      readonly nodes: NodeSelector;
      readonly field: string;
      readonly value: string | number | boolean | null;
    }
  /** Each node's store has this value at the path. Without `nodes`, applies to all running nodes. */
  | {
      readonly type: 'holds';
      readonly path: string;
      readonly value: Json;
      readonly version: number | null;
      readonly nodes: NodeSelector | null;
    }
  | { readonly type: 'lacks'; readonly path: string; readonly nodes: NodeSelector | null }
  | { readonly type: 'same'; readonly what: 'log' | 'store'; readonly nodes: NodeSelector | null }
  /** The named request has been answered. If `expected` is null, any result matches. */
  | { readonly type: 'answered'; readonly request: string; readonly expected: ExpectedAnswer | null }
  | { readonly type: 'refused'; readonly request: string };

export type ExpectedAnswer =
  | { readonly kind: 'value'; readonly value: Json }
  | { readonly kind: 'version'; readonly version: number };

/** One step of a script. `quietly` omits the step's events from the transcript. */
export type ScriptStep = BasicScriptStep | { readonly type: 'quietly'; readonly step: BasicScriptStep };

/** A script action or assertion. Times are in ms. */
export type BasicScriptStep =
  | {
      readonly type: 'cluster';
      readonly nodes: number;
      readonly protocol: string;
      readonly seed: number;
      readonly options: Json;
    }
  /** Binds `name` to this node for the rest of the script, even if its role changes. */
  | { readonly type: 'call'; readonly node: NodeSelector; readonly name: string }
  | { readonly type: 'run'; readonly forMs: number; readonly while: ScriptCondition | null }
  | { readonly type: 'runUntil'; readonly condition: ScriptCondition; readonly withinMs: number }
  /** Runs until no message or write is pending, ignoring held messages. */
  | { readonly type: 'settle' }
  | { readonly type: 'expect'; readonly condition: ScriptCondition }
  /**
   * Crashes the nodes. Of each node's pending disk writes, the first `survivingWrites` still reach the disk
   * and the rest are lost.
   */
  | { readonly type: 'crash'; readonly nodes: NodeSelector; readonly survivingWrites: number }
  | { readonly type: 'restart'; readonly nodes: NodeSelector }
  | {
      readonly type: 'cut';
      readonly from: NodeSelector;
      readonly to: NodeSelector;
      readonly bothWays: boolean;
    }
  /** Cuts all links between the sides. Nodes that are not listed form one more side. */
  | { readonly type: 'partition'; readonly sides: NonEmpty<NodeSelector> }
  | { readonly type: 'isolate'; readonly nodes: NodeSelector }
  | { readonly type: 'heal' }
  /** Holds matching messages sent from now on until they are delivered, dropped or released. */
  | { readonly type: 'hold'; readonly messages: MessageSelector }
  | { readonly type: 'release'; readonly messages: MessageSelector }
  /**
   * Delivers, duplicates (`copy`) or drops messages that an earlier `hold` step held back. If `first` is set,
   * only the oldest matching message is affected.
   */
  | {
      readonly type: 'deliver' | 'copy' | 'drop';
      readonly first: boolean;
      readonly messages: MessageSelector;
    }
  | { readonly type: 'fire'; readonly timer: string; readonly nodes: NodeSelector }
  | { readonly type: 'slowDisk'; readonly nodes: NodeSelector; readonly writeMs: number }
  | { readonly type: 'slowClock'; readonly nodes: NodeSelector; readonly percent: number }
  | { readonly type: 'failWrite'; readonly nodes: NodeSelector }
  | {
      readonly type: 'request';
      readonly command: Command;
      readonly at: NodeSelector;
      readonly name: string | null;
    }
  /** Gives a node a value to broadcast or propose. */
  | {
      readonly type: 'broadcast' | 'propose';
      readonly value: Json;
      readonly at: NodeSelector;
      readonly name: string | null;
    }
  /** Chooses the kinds of message that appear in the script's output from now on. */
  | { readonly type: 'show'; readonly kinds: readonly string[] };

/** The timeout of a `run until` step that has no `within` clause, in ms. */
export const defaultRunUntilTimeoutMs = 10_000;
/** Maximum duration of a step: one hour of virtual time. */
export const maxStepDurationMs = 3_600_000;

/** Returns the step without its `quietly` wrapper. */
export function stripQuietlyModifier(step: ScriptStep): BasicScriptStep {
  return step.type === 'quietly' ? step.step : step;
}

/**
 * Builds a node selector from numbers, roles or names, as in `selectNodes('leader', 3)`. Throws a
 * `RangeError` for an invalid number.
 */
export function selectNodes(first: number | string, ...others: readonly (number | string)[]): NodeSelector {
  return { of: [target(first), ...others.map(target)], but: [] };
}

/** Builds a selector for the nodes of `of` that are not in `but`. */
export function excludeNodes(of: NodeSelector, but: NodeSelector): NodeSelector {
  return { of: of.of, but: [...of.but, ...but.of] };
}

/**
 * Builds a selector for messages of the given kinds (by default all), optionally limited by sender and
 * receiver.
 */
export function selectMessages(
  kinds: readonly string[] = [],
  route: { readonly from?: NodeSelector; readonly to?: NodeSelector } = {},
): MessageSelector {
  return { kinds, from: route.from ?? null, to: route.to ?? null };
}

function target(item: number | string): NodeRef {
  if (typeof item === 'number') {
    if (Number.isInteger(item) && item >= 1 && item <= maxScriptNodes) return { kind: 'node', number: item };
    throw new RangeError(`there is no node ${item}: give 1 to ${maxScriptNodes}`);
  }
  const role = nodeSelectorKeywords.find((word) => word === item);
  return role === undefined ? { kind: 'name', name: item } : { kind: 'role', role };
}
