import { useState } from 'preact/hooks';
import { isTabReachable } from '../../api/link-path.js';
import type { TabInfo } from '../../api/types.js';
import { canControl, isRunActive } from '../../cluster/cluster.js';
import { countTabs, getTabRole } from '../../model/membership/tab-counts.js';
import { getEligibleVoterTabs } from '../../model/membership/tabs.js';
import { useStores } from '../../stores/index.js';
import { canManageRoom, getRoomInfo, getTabs } from '../../stores/room.js';
import { tabName } from '../../stores/roster.js';
import { getNameInitial } from '../../ui/initial.js';
import { commonText } from '../../ui/text/common.text.js';
import { ActionButton } from '../actions/action.js';
import { Slot } from '../feature.js';
import { getLobbyText } from './protocol-choice.js';
import { readmitTab, TabActions } from './TabActions.js';
import { formatBrowserName } from './tab-text.js';
import { linkText, nodeStateText, roomControlText } from './text.js';
import { getVoterChoice, toggleVoter } from './voter-choice.js';
import './tab-list.css';

/** Lists every tab with its name, browser and connection. The host selects the voters here. */
export function TabList() {
  const stores = useStores();
  const { room } = stores;
  const text = getLobbyText(stores);
  const { voters, isDivided } = getVoterChoice(stores);
  const removed = getRoomInfo(room)?.removed ?? [];
  const tabs = getTabs(room);
  const able = getEligibleVoterTabs(tabs);
  const { here, vote, watch, closed } = countTabs(tabs, voters);
  const kinds = [canManageRoom(room) ? 'managed' : '', isDivided ? 'grouped' : ''];
  return (
    <section class={`panel tab-list ${kinds.join(' ')}`} aria-label={text.tabs(here)}>
      <header>
        <h2>{text.tabs(here)}</h2>
        <p>{text.counts(vote, watch, closed)}</p>
      </header>
      <ul>
        {tabs.map((tab) => (
          <Row key={tab.id} tab={tab} canVote={able.includes(tab)} voters={voters} />
        ))}
        {canManageRoom(room) && removed.length > 0 && (
          <li>
            <div class="tab-actions">
              {removed.map((tab) => (
                <ActionButton key={tab.id} action={readmitTab(tab)} />
              ))}
            </div>
          </li>
        )}
      </ul>
    </section>
  );
}

function Row(props: {
  readonly tab: TabInfo;
  readonly voters: readonly string[];
  readonly canVote: boolean;
}) {
  const stores = useStores();
  const { cluster, room } = stores;
  const lobby = getLobbyText(stores);
  const text = roomControlText.value;
  const { tab } = props;
  const part = getTabRole(tab, props.voters);
  const votes = part === 'votes';
  const mayChoose = canControl(cluster) && !isRunActive(cluster) && props.canVote;
  const connection = connectionOf(tab);
  const [isOpen, setOpen] = useState(false);
  const about = [
    formatBrowserName(tab),
    tab.self && tab.host ? commonText.value.you : '',
    tab.host && !tab.self ? commonText.value.host : '',
    tab.coHost ? text.coHost : '',
  ];
  return (
    <li class={tab.presence === 'here' ? '' : 'absent-tab'}>
      <span class={`avatar ${votes ? 'votes' : 'watches'} ${tab.link === 'connecting' ? 'forming' : ''}`}>
        {getNameInitial(tabName(tab))}
      </span>
      <div class="who">
        <strong>{tabName(tab)}</strong>
        <p>{about.filter((part) => part !== '').join(', ')}</p>
      </div>
      <span class="connection">
        <span class={`link-dot ${connection.look}`} aria-hidden="true" />
        {connection.text}
      </span>
      {mayChoose ? (
        <Slot name="voterChoice" props={{ tab }}>
          {' '}
          <label class="vote-choice">
            <input
              type="checkbox"
              checked={votes}
              aria-label={lobby.willVote(tab.name)}
              onChange={() => toggleVoter(props.voters, tab.id)}
            />
            <span>{lobby.votes}</span>
          </label>
        </Slot>
      ) : (
        <span class={votes ? 'will votes' : 'will'}>
          {part !== 'none' && (
            <Slot name="tabRole" props={{ tab }}>
              {lobby[part]}
            </Slot>
          )}
        </span>
      )}
      {canManageRoom(room) && (
        <button
          type="button"
          class="more"
          aria-expanded={isOpen}
          aria-label={text.actions(tab.name)}
          title={text.actions(tab.name)}
          onClick={() => setOpen(!isOpen)}
        >
          ⋯
        </button>
      )}
      {canManageRoom(room) && isOpen && <TabActions tab={tab} close={() => setOpen(false)} />}
    </li>
  );
}

function connectionOf(tab: TabInfo): { readonly look: 'good' | 'solid' | 'hollow'; readonly text: string } {
  const text = linkText.value;
  if (tab.presence !== 'here') return { look: 'hollow', text: text[tab.presence] };
  const extra = [
    tab.watching ? text.watching : '',
    tab.nodeState === 'crashed' ? nodeStateText.value.crashed : '',
    tab.hidden ? text.hidden : '',
    tab.roundTripMs === null ? '' : `${Math.ceil(tab.roundTripMs)}\u00a0ms`,
  ];
  const own = tab.host ? commonText.value.host : text.self;
  const description = [tab.self ? own : text[tab.link], ...extra].filter((part) => part !== '').join(' · ');
  if (tab.link === 'direct') return { look: 'good', text: description };
  return { look: isTabReachable(tab) ? 'solid' : 'hollow', text: description };
}
