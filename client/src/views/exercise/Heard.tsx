import { runStrings } from '../../strings/index.js';
import { useCluster } from '../members.js';
import { useScreen } from '../screen.js';
import { RowName } from '../stage/RowName.js';

/** The number of columns that fit on a phone. */
const shownMax = 4;

/**
 * Shows the latest commands that each node has delivered, in order, and highlights the positions at which
 * correct nodes disagree.
 */
export function Heard() {
  const { deliveries } = useScreen().store.panels.value;
  const text = runStrings.value.exercises;
  const rows = useCluster().map((member) => ({
    member,
    words: deliveries.get(member.id)?.shown.map(({ preview }) => preview) ?? [],
  }));
  const honest = rows.filter(({ member }) => member.lie === null);
  const places = [...Array(Math.max(0, ...rows.map(({ words }) => words.length))).keys()];
  const isApart = (place: number): boolean =>
    new Set(honest.flatMap(({ words }) => words[place] ?? [])).size > 1;
  const first = Math.min(places.find(isApart) ?? Infinity, Math.max(0, places.length - shownMax));
  return (
    <section class="panel heard" aria-label={text.heard}>
      <header>
        <h2>{text.heard}</h2>
      </header>
      <div class="strips">
        <table>
          <tbody>
            {rows.map(({ member, words }) => (
              <tr key={member.id} class={member.look === 'crashed' ? 'gone' : ''}>
                <RowName member={member} isLeader={member.look === 'leader'} />
                {places.slice(first, first + shownMax).map((place) => (
                  <td key={place}>
                    {words[place] !== undefined &&
                      (member.lie === null && isApart(place) ? (
                        <mark>{words[place]}</mark>
                      ) : (
                        <span>{words[place]}</span>
                      ))}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </section>
  );
}
