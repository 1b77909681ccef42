import { computed, type ReadonlySignal } from '@preact/signals';
import { h } from 'preact';
import type { TraceRules } from '../../../model/trace-rules.js';
import { combineText, type SharedText } from '../../protocol-text.js';
import type { NarratedRun, ProtocolView } from '../../protocol-view.js';
import { describeVoter } from '../consensus.js';
import { describeHeadline, type LogText } from './describe.js';
import type { EntryRules } from './entry-text.js';
import { computeHeadline, type Headline, type HeadlineRules } from './headline.js';
import { LogsPanel } from './LogsPanel.js';
import { MergedLogView } from './MergedLogView.js';
import { OwnCommands } from './OwnCommands.js';
import { logFamilyText } from './text.js';

/** The options that a log-based protocol passes to `createLogView`. */
type LogViewOptions<Step extends string> = Pick<ProtocolView, 'figure' | 'diagram' | 'hasElectionTimeout'> & {
  readonly text: ReadonlySignal<LogText<Step>>;
  readonly trace: TraceRules & { readonly leaderRole: string };
  readonly headline: HeadlineRules<Step>;
  readonly entries?: EntryRules;
  /** Returns an explanation that replaces the usual one for this headline, or null. */
  readonly explainHeadline?: (run: NarratedRun, headline: Headline<Step>) => string | null;
  /** Additional text shared with a related protocol, such as the text common to Paxos and Multi-Paxos. */
  readonly sharedText?: ReadonlySignal<SharedText>;
  /** The default role, such as follower, which is left out of a partitioned node's label. */
  readonly impliedRole?: string;
};

/** Returns the view of a leader-based replicated log. Spread the result to add or replace parts of it. */
export function createLogView<Step extends string>(options: LogViewOptions<Step>): ProtocolView {
  const { text, trace, diagram, headline, explainHeadline, sharedText, impliedRole } = options;
  return {
    text: computed(() => combineText(text.value, logFamilyText.value, sharedText?.value ?? {})),
    trace: {
      ...trace,
      mergeRules: {
        retried: { kind: 'retries', keys: ['index'] },
        deduplicated: { kind: 'retries', keys: ['index'] },
        ...trace.mergeRules,
      },
    },
    figure: options.figure,
    diagram,
    hasElectionTimeout: options.hasElectionTimeout ?? false,
    headline,
    describeRun: (run) => {
      const current = computeHeadline(headline, run.state.narration, run.quorum, run.nowMs);
      if (current === null) return null;
      const usual = describeHeadline(run, text.value, current);
      return { ...usual, why: explainHeadline?.(run, current) ?? usual.why };
    },
    describeNode: (member) => ({
      ...describeVoter(text.value, member),
      isRoleImplied: impliedRole !== undefined && member.node?.observation?.role === impliedRole,
    }),
    tableColumnsOf: ({ epoch, lastIndex, commitIndex, appliedIndex }) => [
      epoch,
      lastIndex,
      commitIndex,
      appliedIndex,
    ],
    Results: ({ run }) => h(LogsPanel, { run, entries: options.entries ?? {} }),
    History: MergedLogView,
    OwnState: OwnCommands,
  };
}
