import { anyNodeWildcard, type ClockFault } from '@quorate/shared/faults';
import {
  type ClockFaultListItem,
  groupFaultsForDisplay,
  type LinkFaultListItem,
} from '../../../model/faults/fault-lines.js';
import { findVotersWithClosedTabs } from '../../../model/membership/tabs.js';
import { useStores } from '../../../stores/index.js';
import type { Roster } from '../../../stores/roster.js';
import { commonText } from '../../../ui/text/common.text.js';
import { ActionButton } from '../../actions/action.js';
import { topBarText } from '../../frame/text.js';
import { removeFaults } from './node-actions.js';
import { faultsText, inspectorText } from './text.js';
import './inspector.css';

const shown = 6;
/** Maximum number of node names in the description of one fault. A longer list is shown as a count. */
const maxNames = 5;

/**
 * Lists the active faults and closed tabs. Each fault shows how many messages it has affected, so that a
 * fault with no effect is not mistaken for a tolerated one.
 */
export function ActiveFaults() {
  const { cluster, roster } = useStores();
  const text = faultsText.value;
  const lines = groupFaultsForDisplay(cluster.faults.value);
  const closed = findVotersWithClosedTabs(cluster.status.value, roster.tabs).map((tab) => tab.name);
  if (lines.length === 0 && closed.length === 0) return null;
  return (
    <div class="part active-faults">
      <h3>{text.active}</h3>
      <ul>
        {lines.slice(0, shown).map((line) => (
          <li key={line.ids.join()}>
            <span>
              {lineText(line, roster)}
              {'from' in line && <small>{text.affected(line.touched)}</small>}
            </span>
            <ActionButton action={removeFaults(line.ids)} />
          </li>
        ))}
      </ul>
      {closed.length > 0 && <p class="hint">{topBarText.value.offlineHint(closed.join(', '))}</p>}
      {lines.length > shown && <p class="hint">{inspectorText.value.more(lines.length - shown)}</p>}
    </div>
  );
}

function lineText(line: LinkFaultListItem | ClockFaultListItem, roster: Roster): string {
  const { titles, tabs } = faultsText.value;
  if (!('from' in line)) return clockText(line.fault, roster.nameOf(line.fault.node));
  const { fault, from, to, isBidirectional } = line;
  const much = fault.kind === 'delay' ? ` ${commonText.value.ms(fault.ms)}` : '';
  const share = fault.kind === 'cut' ? 1 : fault.rate;
  const rate = share < 1 ? ` ${Math.round(share * 100)} %` : '';
  const names = (ids: readonly string[]): string =>
    ids.length > maxNames
      ? tabs(ids.length)
      : ids.map((id) => (id === anyNodeWildcard ? commonText.value.all : roster.nameOf(id))).join(', ');
  return `${titles[fault.kind]}${much}${rate}: ${names(from)} ${isBidirectional ? '↔' : '→'} ${names(to)}`;
}

function clockText({ clockOffsetMs, rate }: ClockFault, name: string): string {
  const text = faultsText.value.clock;
  const by = commonText.value.ms(Math.round(Math.abs(clockOffsetMs)));
  const moved = clockOffsetMs > 0 ? [text.isAhead(by)] : clockOffsetMs < 0 ? [text.isBehind(by)] : [];
  return `${text.of(name)}: ${[...moved, ...(rate === 1 ? [] : [text.rate(rate)])].join(', ')}`;
}
