import {
  findLeaseOverlaps,
  type LeaseSpan,
  noLeases,
  type TimeSpan,
} from '../../model/view-state/lease-spans.js';
import { findCurrentLeader } from '../../model/view-state/state.js';
import { NodeRow } from '../../protocols/common/node-table.js';
import { useDisplayedRun } from '../../screens/use-displayed-run.js';
import { useStores } from '../../stores/index.js';
import { usePeriodicRerender } from '../../ui/hooks/usePeriodicRerender.js';
import { getEpochColourCssVar } from '../../ui/theme.js';
import { leasesText } from './text.js';
import '../../ui/styles/diagram.css';
import '../../protocols/common/node-table.css';
import './leases.css';

/** The minimum span of cluster time in the lease chart, in ms. It covers several election timeouts. */
const minSpanMs = 1_200;
/** A longer span would make the recent past unreadable, so long leases extend beyond the chart. */
const maxSpanMs = 4_800;
const passedShare = 0.6;

/**
 * Charts the leases that each node holds and has granted. The time axis shows true time, not the nodes'
 * possibly skewed clocks.
 */
export function LeasesPanel() {
  const { viewStore } = useStores();
  const text = leasesText.value;
  const run = useDisplayedRun();
  const { members } = run;
  const leader = findCurrentLeader(viewStore.panels.value);
  usePeriodicRerender(100);
  const spansOf = members.map(({ node }) => node?.leases ?? noLeases);
  const both = findLeaseOverlaps(spansOf.map(({ held }) => held));
  const nowMs = viewStore.displayedClusterMs();
  const aheadMs = Math.max(0, ...spansOf.map(({ held }) => (held.at(-1)?.untilMs ?? 0) - nowMs));
  // Scale in powers of two. Otherwise all bars would continually resize with the longest one.
  const doublings = Math.max(0, Math.ceil(Math.log2(aheadMs / (minSpanMs * (1 - passedShare)))));
  const spanMs = Math.min(maxSpanMs, minSpanMs * 2 ** doublings);
  const toShare = (ms: number): number => (ms - nowMs) / spanMs + passedShare;
  // A node that considers its lease valid while another node is leader may serve stale reads.
  const stale =
    leader === null
      ? undefined
      : members.find(({ id }, i) => id !== leader && (spansOf[i]?.held.at(-1)?.untilMs ?? 0) > nowMs);
  return (
    <section class="panel leases" aria-label={text.title}>
      <header>
        <h2>{text.title}</h2>
        <ul class="legend">
          <li>
            <i class="held" /> {text.held}
          </li>
          <li>
            <i class="granted" /> {text.granted}
          </li>
          <li>
            <i class="renewal" /> {text.renewed}
          </li>
          {both.some((spans) => spans.length > 0) && (
            <li>
              <i class="both" /> {text.both}
            </li>
          )}
        </ul>
      </header>
      {stale !== undefined && <p class="lease-now">{text.now(stale.name)}</p>}
      <div class="strips">
        <table>
          <tbody>
            {members.map((member, i) => (
              <NodeRow key={member.id} run={run} member={member}>
                <td class="lease-track" style={{ '--epoch': getEpochColourCssVar(member.tint) }}>
                  <Bars kind="granted" spans={spansOf[i]?.granted} toShare={toShare} />
                  <Bars kind="held" spans={spansOf[i]?.held} toShare={toShare} />
                  <Bars kind="both" spans={both[i]} toShare={toShare} />
                  <i class="now" style={{ left: `${100 * passedShare}%` }} />
                </td>
              </NodeRow>
            ))}
          </tbody>
        </table>
      </div>
    </section>
  );
}

type BarsProps = {
  readonly kind: 'held' | 'granted' | 'both';
  readonly spans: readonly (TimeSpan & Partial<LeaseSpan>)[] | undefined;
  /** Converts a time to a fraction of the chart's width. */
  readonly toShare: (ms: number) => number;
};

/** Draws a bar for each visible interval, with a mark at each renewal. */
function Bars({ kind, spans = [], toShare }: BarsProps) {
  const toPercent = (ms: number): number => 100 * Math.min(1, Math.max(0, toShare(ms)));
  const bars = spans.flatMap(({ fromMs, untilMs, renewalsMs = [] }) =>
    [fromMs, ...renewalsMs].flatMap((startMs, i) => {
      const [left, right] = [toPercent(startMs), toPercent(renewalsMs[i] ?? untilMs)];
      if (left === right) return [];
      const style = { left: `${left}%`, width: `${right - left}%` };
      return <i key={startMs} class={i === 0 ? kind : `${kind} renewal`} style={style} />;
    }),
  );
  return <>{bars}</>;
}
