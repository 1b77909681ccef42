import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { epochColourIndex } from '../../../model/layout/diagram-style.js';
import { elideCommonPrefix } from '../../../ui/abbreviate.js';
import { CheckIcon } from '../../../ui/icons.js';
import { redact } from '../../../ui/redaction/redact.js';
import { getEpochColourCssVar } from '../../../ui/theme.js';
import type { PanelProps } from '../../protocol-view.js';
import { type LogBranch, type LogSegment, mergeLogs } from './merged-log.js';
import { logText } from './text.js';
import './merged-log.css';

/** The number of recent log segments to display. */
const maxSegments = 16;
/**
 * Maximum number of thin bars that represent a stretch of internal log entries (those without a user
 * command).
 */
const maxSlices = 3;

/** Draws all nodes' logs as a single log that forks where they diverge. `pending` follows its end. */
export function MergedLogView(props: PanelProps & { readonly pending?: JSX.Element | undefined }) {
  const { run } = props;
  const text = logText.value.merged;
  const { narration } = run.state;
  const nodes = run.members.map(({ id }) => id);
  const { commonPrefix, branches } = useMemo(() => mergeLogs(narration, nodes), [narration, nodes.join()]);
  const all = [commonPrefix, ...branches.map(({ segments }) => segments)];
  const isEmpty = props.pending === undefined && !all.some((segments) => segments.some(isCommandSegment));
  return (
    <section class={branches.length > 1 ? 'merged-log forks' : 'merged-log'} aria-label={text.history}>
      {isEmpty ? (
        <p class="empty">{text.emptyLog}</p>
      ) : (
        <>
          <Segments run={run} segments={commonPrefix} />
          {branches.length > 1 && <Fork branchCount={branches.length} />}
          {branches.length > 0 && (
            <ul class="branches">
              {branches.map((branch) => (
                <li key={branch.upToDate[0] ?? ''}>
                  <Segments run={run} segments={branch.segments} />
                  <BranchStatus run={run} branch={branch} />
                </li>
              ))}
            </ul>
          )}
          {props.pending}
        </>
      )}
    </section>
  );
}

function isCommandSegment({ kind }: LogSegment): boolean {
  return kind === 'command';
}

/**
 * Draws a part of the log: user commands as blocks, which are solid once committed, and other entries as thin
 * bars.
 */
function Segments(props: PanelProps & { readonly segments: readonly LogSegment[] }) {
  const { run } = props;
  const text = logText.value.merged;
  const texts = props.segments.flatMap((segment) => (segment.kind === 'command' ? segment.entry.text : []));
  return (
    <ol class="log-segments">
      {props.segments.slice(-maxSegments).map((segment, place) => {
        // Lay out the newest segment first, from the end of the line, so that older ones wrap onto a hidden
        // line.
        const order = -place;
        if (segment.kind === 'internal') {
          return (
            <li
              key={segment.first}
              class="internal-entries"
              style={{ order }}
              title={text.internalEntries(segment.count)}
            >
              {Array.from({ length: Math.min(maxSlices, segment.count) }, (_, i) => (
                <i key={i} />
              ))}
            </li>
          );
        }
        const { entry, isCommitted } = segment;
        const isOwn = entry.author === run.ownNode;
        return (
          <li
            key={entry.index}
            class={`command-entry ${isCommitted ? 'solid' : 'open'} ${isOwn ? 'own' : ''}`}
            style={{ order, '--epoch': getEpochColourCssVar(epochColourIndex(run.diagram, entry.epoch)) }}
            title={redact(entry.text)}
          >
            <strong class="clip">
              <run.UserText text={entry.text} short={elideCommonPrefix(entry.text, texts)} />
            </strong>
            <small class="clip author">{run.nameOf(entry.author)}</small>
            {isCommitted && <CheckIcon />}
          </li>
        );
      })}
    </ol>
  );
}

/**
 * Draws curves from the common prefix of the nodes' logs to each diverging suffix, assuming rows of equal
 * height.
 */
function Fork({ branchCount }: { readonly branchCount: number }) {
  const middle = branchCount * 5;
  return (
    <svg class="fork" viewBox={`0 0 10 ${branchCount * 10}`} preserveAspectRatio="none" aria-hidden="true">
      {Array.from({ length: branchCount }, (_, i) => i * 10 + 5).map((y) => (
        <path key={y} d={`M0 ${middle}C6 ${middle} 3 ${y} 10 ${y}`} />
      ))}
    </svg>
  );
}

/** Shows whether a diverging suffix of the log is committed and which nodes store it. */
function BranchStatus({ run, branch }: PanelProps & { readonly branch: LogBranch }) {
  const text = logText.value.merged;
  const { wording } = run.text;
  const { narration } = run.state;
  const isUp = (node: string): boolean => narration.members.get(node)?.isUp === true;
  const names = (nodes: readonly string[]): readonly string[] => nodes.map((node) => run.nameOf(node));
  const last = branch.segments.findLast((segment) => segment.kind === 'command');
  const state =
    last?.kind !== 'command'
      ? text.continues
      : last.isCommitted
        ? wording.committedLabel
        : wording.uncommitted;
  const soon = last?.kind === 'command' && last.isCommitted ? branch.behind.filter(isUp) : [];
  const down = branch.upToDate.filter((node) => !isUp(node));
  const parts = [
    text.at(names(branch.upToDate.filter(isUp))),
    down.length === 0 ? '' : text.onDisk(names(down)),
    soon.length === 0 ? '' : text.catchingUp(names(soon)),
  ];
  return (
    <p class="branch-status">
      <strong>{state}</strong> {parts.filter((part) => part !== '').join('; ')}
    </p>
  );
}
