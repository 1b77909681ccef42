import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { epochColourIndex } from '../../../model/layout/diagram-style.js';
import { elideCommonPrefix } from '../../../ui/abbreviate.js';
import { CheckIcon } from '../../../ui/icons.js';
import { redact } from '../../../ui/redaction/redact.js';
import { getEpochColourCssVar } from '../../../ui/theme.js';
import type { PanelProps } from '../../protocol-view.js';
import { type LogBranch, type LogSegment, type MergedLog, mergeLogs } from './merged-log.js';
import { logText } from './text.js';
import './merged-log.css';

/** The number of recent log segments to display. */
const maxSegments = 16;

/**
 * Draws all nodes' logs as a single log that forks where they diverge. `pending` is rendered after the log.
 */
export function MergedLogView(props: PanelProps & { readonly pending?: JSX.Element | undefined }) {
  const { run } = props;
  const text = logText.value.merged;
  const { narration } = run.state;
  const nodes = run.members.map(({ id }) => id);
  const { commonPrefix, branches } = useMemo(
    () => omitSessions(mergeLogs(narration, nodes)),
    [narration, nodes.join()],
  );
  const all = [commonPrefix, ...branches.map(({ segments }) => segments)];
  const isEmpty = props.pending === undefined && all.flat().length === 0;
  return (
    <section class={branches.length > 1 ? 'merged-log forks' : 'merged-log'} aria-label={text.history}>
      {isEmpty ? (
        <p class="empty">{text.noCommands}</p>
      ) : (
        <>
          <Segments run={run} segments={commonPrefix} />
          {branches.length > 1 && <Fork branchCount={branches.length} />}
          {branches.length > 0 && (
            <ul class="branches">
              {branches.map((branch) => (
                <li key={branch.upToDate[0] ?? ''}>
                  <BranchSegments run={run} segments={branch.segments} isFork={branches.length > 1} />
                  <BranchStatus run={run} branch={branch} />
                </li>
              ))}
            </ul>
          )}
          {props.pending}
          {props.pending === undefined && branches.length === 0 && <EntryLegend segments={commonPrefix} />}
        </>
      )}
    </section>
  );
}

/** Removes the entries that open client sessions, except where a branch begins. The others keep their indexes. */
function omitSessions({ commonPrefix, branches }: MergedLog): MergedLog {
  const isShown = (segment: LogSegment): boolean =>
    segment.kind === 'command' || segment.content !== 'session';
  return {
    commonPrefix: commonPrefix.filter(isShown),
    branches: branches.map((branch) => ({
      ...branch,
      segments: branch.segments.filter((segment, i) => i === 0 || isShown(segment)),
    })),
  };
}

/** Explains the entries of a log that has no commands yet, for touch screens, which cannot show tooltips. */
function EntryLegend({ segments }: { readonly segments: readonly LogSegment[] }) {
  const { contents, contentDescriptions } = logText.value;
  if (!segments.every((segment) => segment.kind === 'internal')) return null;
  return (
    <div class="entry-legend">
      {[...new Set(segments.map(({ content }) => content))].map((content) => (
        <p key={content}>
          <strong>{contents[content]}</strong>: {contentDescriptions[content]}
        </p>
      ))}
    </div>
  );
}

/**
 * Draws the newest entries of one branch of the merged log. If the logs have diverged, also draws the
 * branch's first entry, which is where they conflict.
 */
function BranchSegments(props: PanelProps & Pick<LogBranch, 'segments'> & { readonly isFork: boolean }) {
  const { run, segments, isFork } = props;
  if (!isFork || segments.length < 2) return <Segments run={run} segments={segments} />;
  return (
    <div class="branch-ends">
      <Segments run={run} segments={segments.slice(0, 1)} />
      <Segments run={run} segments={segments.slice(1)} />
    </div>
  );
}

/** Draws a part of the log, with each entry below its index. */
function Segments({ run, segments }: PanelProps & { readonly segments: readonly LogSegment[] }) {
  const { merged, contents, contentDescriptions } = logText.value;
  const shown = segments.slice(-maxSegments);
  const texts = shown.flatMap((segment) => (segment.kind === 'command' ? segment.entry.text : []));
  return (
    <ol class="log-segments">
      {shown.map((segment, place) => {
        const [first, count] =
          segment.kind === 'command' ? [segment.entry.index, 1] : [segment.first, segment.count];
        // Lay out the newest segment first, from the end of the line, so that older ones wrap onto a hidden
        // line.
        return (
          <li key={first} style={{ order: -place }}>
            <small class="log-index">{merged.indexes(first, first + count - 1)}</small>
            {segment.kind === 'command' ? (
              <CommandEntry run={run} {...segment} texts={texts} />
            ) : (
              <small class="internal-entries" title={contentDescriptions[segment.content]}>
                {contents[segment.content]}
              </small>
            )}
          </li>
        );
      })}
    </ol>
  );
}

/**
 * Draws a user's command, with a solid border once it is committed. `texts` has the neighbouring commands, so
 * that a prefix shared with them can be elided.
 */
function CommandEntry(
  props: PanelProps &
    Extract<LogSegment, { readonly kind: 'command' }> & { readonly texts: readonly string[] },
) {
  const { run, entry, isCommitted, texts } = props;
  const { contents, contentDescriptions } = logText.value;
  const isDuplicate = run.state.narration.duplicates.get(entry.index) === entry;
  return (
    <div
      class={`command-entry ${isCommitted ? 'solid' : 'open'} ${entry.author === run.ownNode && !isDuplicate ? 'own' : ''}`}
      style={{ '--epoch': getEpochColourCssVar(epochColourIndex(run.diagram, entry.epoch)) }}
      title={isDuplicate ? contentDescriptions.duplicate : redact(entry.text)}
    >
      <strong class="clip">
        <run.UserText text={entry.text} short={elideCommonPrefix(entry.text, texts)} />
      </strong>
      <small class="clip author">{isDuplicate ? contents.duplicate : run.nameOf(entry.author)}</small>
      {isCommitted && <CheckIcon />}
    </div>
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
