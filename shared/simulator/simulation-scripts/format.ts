import type { Command, Json } from '@quorate/protocols/commands';
import { unreachable } from '@quorate/protocols/core';
import {
  defaultRunUntilTimeoutMs,
  type MessageSelector,
  type NodeRef,
  type NodeSelector,
  type ScriptCondition,
  type ScriptStep,
} from './steps.js';

/** Formats a step as a script command. The inverse of `parseScriptStep`. */
export function formatScriptStep(step: ScriptStep): string {
  switch (step.type) {
    case 'cluster': {
      const options = JSON.stringify(step.options);
      const seed = step.seed === 1 ? '' : ` seed ${step.seed}`;
      return `cluster ${step.nodes} ${step.protocol}${seed}${options === '{}' ? '' : ` ${options}`}`;
    }
    case 'call':
      return `call ${formatNodeSelector(step.node)} as ${step.name}`;
    case 'run': {
      const condition = step.while === null ? '' : ` while ${formatScriptCondition(step.while)}`;
      return `run ${formatMs(step.forMs)}${condition}`;
    }
    case 'runUntil': {
      const within = step.withinMs === defaultRunUntilTimeoutMs ? '' : ` within ${formatMs(step.withinMs)}`;
      return `run until ${formatScriptCondition(step.condition)}${within}`;
    }
    case 'settle':
    case 'heal':
      return step.type;
    case 'expect':
      return `expect ${formatScriptCondition(step.condition)}`;
    case 'crash': {
      const { survivingWrites: kept } = step;
      const keeping = kept === 0 ? '' : ` keeping ${kept} ${kept === 1 ? 'write' : 'writes'}`;
      return `crash ${formatNodeSelector(step.nodes)}${keeping}`;
    }
    case 'restart':
    case 'isolate':
      return `${step.type} ${formatNodeSelector(step.nodes)}`;
    case 'cut':
      return `cut ${formatNodeSelector(step.from)} ${step.bothWays ? '<->' : '->'} ${formatNodeSelector(step.to)}`;
    case 'partition':
      return `partition ${step.sides.map(formatNodeSelector).join(' | ')}`;
    case 'hold':
    case 'release':
      return `${step.type} ${formatMessageSelector(step.messages)}`;
    case 'deliver':
    case 'copy':
    case 'drop':
      return `${step.type}${step.first ? ' first' : ''} ${formatMessageSelector(step.messages)}`;
    case 'fire':
      return `fire ${step.timer} at ${formatNodeSelector(step.nodes)}`;
    case 'slowClock':
      return `slow clock at ${formatNodeSelector(step.nodes)} to ${step.percent} percent`;
    case 'slowDisk':
      return `slow disk at ${formatNodeSelector(step.nodes)} to ${formatMs(step.writeMs)}`;
    case 'failWrite':
      return `fail write at ${formatNodeSelector(step.nodes)}`;
    case 'request': {
      const name = step.name === null ? '' : ` as ${step.name}`;
      return `${formatStoreCommand(step.command)} at ${formatNodeSelector(step.at)}${name}`;
    }
    case 'broadcast':
    case 'propose': {
      const name = step.name === null ? '' : ` as ${step.name}`;
      return `${formatBroadcastOrPropose(step.type, step.value)} at ${formatNodeSelector(step.at)}${name}`;
    }
    case 'quietly':
      return `quietly ${formatScriptStep(step.step)}`;
    case 'show':
      return `show ${step.kinds.length === 0 ? 'nothing' : step.kinds.join(' ')}`;
    default:
      return unreachable(step);
  }
}

/** Formats a store command in script syntax. */
export function formatStoreCommand(command: Command): string {
  switch (command.op) {
    case 'put':
      return `put ${command.path} ${JSON.stringify(command.value)}${formatIfVersion(command)}`;
    case 'cas':
      return `cas ${command.path} from ${JSON.stringify(command.from)} to ${JSON.stringify(command.to)}`;
    case 'delete':
      return `delete ${command.path}${formatIfVersion(command)}`;
    case 'get':
    case 'list':
      return `${command.op} ${command.path}`;
    default:
      return unreachable(command);
  }
}

/** Formats a `broadcast` or `propose` command in script syntax. */
export function formatBroadcastOrPropose(what: 'broadcast' | 'propose', value: Json): string {
  return `${what} ${JSON.stringify(value)}`;
}

function formatIfVersion({ ifVersion }: { readonly ifVersion?: number }): string {
  return ifVersion === undefined ? '' : ` if version ${ifVersion}`;
}

export function formatNodeSelector({ of, but }: NodeSelector): string {
  const list = (targets: readonly NodeRef[]): string => targets.map(formatTarget).join(' ');
  return but.length === 0 ? list(of) : `${list(of)} but ${list(but)}`;
}

export function formatMessageSelector({ kinds, from, to }: MessageSelector): string {
  const words = [
    ...(kinds.length === 0 ? ['messages'] : kinds),
    ...(from === null ? [] : ['from', formatNodeSelector(from)]),
    ...(to === null ? [] : ['to', formatNodeSelector(to)]),
  ];
  return words.join(' ');
}

export function formatScriptCondition(condition: ScriptCondition): string {
  const at = (nodes: NodeSelector | null): string =>
    nodes === null ? '' : ` at ${formatNodeSelector(nodes)}`;
  switch (condition.type) {
    case 'not':
      return `not ${formatScriptCondition(condition.condition)}`;
    case 'leads':
      return condition.among === null ? 'leader' : `leader among ${formatNodeSelector(condition.among)}`;
    case 'is':
      return `${formatNodeSelector(condition.nodes)} is ${condition.role}`;
    case 'follows':
      return `${formatNodeSelector(condition.nodes)} follows ${formatNodeSelector(condition.leader)}`;
    case 'has':
      return `${formatNodeSelector(condition.nodes)} has ${condition.field} ${condition.value ?? 'none'}`;
    case 'holds': {
      const version = condition.version === null ? '' : ` version ${condition.version}`;
      return `${condition.path} = ${JSON.stringify(condition.value)}${version}${at(condition.nodes)}`;
    }
    case 'lacks':
      return `${condition.path} is absent${at(condition.nodes)}`;
    case 'same':
      return `same ${condition.what}${at(condition.nodes)}`;
    case 'answered': {
      const { request, expected } = condition;
      if (expected === null) return `${request} answered`;
      const answer =
        expected.kind === 'version' ? `version ${expected.version}` : JSON.stringify(expected.value);
      return `${request} answered ${answer}`;
    }
    case 'refused':
      return `${condition.request} refused`;
    default:
      return unreachable(condition);
  }
}

function formatMs(ms: number): string {
  return `${ms}ms`;
}

function formatTarget(target: NodeRef): string {
  switch (target.kind) {
    case 'node':
      return String(target.number);
    case 'role':
      return target.role;
    case 'name':
      return target.name;
    default:
      return unreachable(target);
  }
}
