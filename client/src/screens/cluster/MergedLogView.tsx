import { useMemo } from 'preact/hooks';
import {
  computePbftPrepareProgress,
  type LogBranch,
  type LogSegment,
  mergeLogs,
} from '../../model/narration/index.js';
import { useCluster, useNavigation, useRoster, useViewStore } from '../../stores/index.js';
import { runStrings } from '../../strings/index.js';
import { elideCommonPrefix } from '../../ui/abbreviate.js';
import { CheckIcon } from '../../ui/icons.js';
import { redact } from '../../ui/redaction/redact.js';
import { getEpochColourCssVar } from '../../ui/theme.js';
import { getProtocolStrings } from '../parts/protocol-terms.js';
import { epochColourIndex, getRunProfile } from '../protocol-profiles.js';
import { UserText } from '../redaction/UserText.js';
import { PrepareProgressList } from './PrepareProgressList.js';

/** The number of recent log segments to display. */
const maxSegments = 16;
/**
 * Maximum number of thin bars that represent a stretch of internal log entries (those without a user
 * command).
 */
const maxSlices = 3;

/** Draws all nodes' logs as a single log that forks where they diverge. */
export function MergedLogView() {
  const viewStore = useViewStore();
  const roster = useRoster();
  const text = runStrings.value.narration;
  const { narration } = viewStore.panels.value;
  const nodes = roster.nodes.value;
  const { commonPrefix, branches } = useMemo(() => mergeLogs(narration, nodes), [narration, nodes.join()]);
  const preparing = computePbftPrepareProgress(narration);
  const all = [commonPrefix, ...branches.map(({ segments }) => segments)];
  const isEmpty = preparing.length === 0 && !all.some((segments) => segments.some(isCommandSegment));
  return (
    <section class={branches.length > 1 ? 'merged-log forks' : 'merged-log'} aria-label={text.history}>
      {isEmpty ? (
        <p class="empty">{text.emptyLog}</p>
      ) : (
        <>
          <Segments segments={commonPrefix} />
          {branches.length > 1 && <Fork branchCount={branches.length} />}
          {branches.length > 0 && (
            <ul class="branches">
              {branches.map((branch) => (
                <li key={branch.upToDate[0] ?? ''}>
                  <Segments segments={branch.segments} />
                  <BranchStatus branch={branch} />
                </li>
              ))}
            </ul>
          )}
          {preparing.length > 0 && <PrepareProgressList items={preparing} />}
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
function Segments(props: { readonly segments: readonly LogSegment[] }) {
  const cluster = useCluster();
  const roster = useRoster();
  const navigation = useNavigation();
  const text = runStrings.value.narration;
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
        const isOwn = !navigation.isProjector && entry.author === roster.self?.id;
        return (
          <li
            key={entry.index}
            class={`command-entry ${isCommitted ? 'solid' : 'open'} ${isOwn ? 'own' : ''}`}
            style={{
              order,
              '--epoch': getEpochColourCssVar(epochColourIndex(getRunProfile(cluster), entry.epoch)),
            }}
            title={redact(entry.text)}
          >
            <strong class="clip">
              <UserText text={entry.text} short={elideCommonPrefix(entry.text, texts)} />
            </strong>
            <small class="clip author">{roster.nameOf(entry.author)}</small>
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
function BranchStatus({ branch }: { readonly branch: LogBranch }) {
  const cluster = useCluster();
  const viewStore = useViewStore();
  const roster = useRoster();
  const text = getProtocolStrings(getRunProfile(cluster)).narration;
  const { narration } = viewStore.panels.value;
  const isUp = (node: string): boolean => narration.members.get(node)?.isUp === true;
  const names = (nodes: readonly string[]): readonly string[] => nodes.map((node) => roster.nameOf(node));
  const last = branch.segments.findLast((segment) => segment.kind === 'command');
  const state =
    last?.kind !== 'command' ? text.continues : last.isCommitted ? text.committedLabel : text.uncommitted;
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
