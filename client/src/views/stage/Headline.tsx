import type { QuestionInfo } from '../../api/types.js';
import { headlineOf, isRetried, leadersOf, newsMs, replayOf, type Word } from '../../story/index.js';
import { isolated, pieces, runStrings } from '../../strings/index.js';
import { AskControls } from '../ask/AskControls.js';
import { isQuestionPending } from '../ask/pending.js';
import { reasonOf, wordsOfQuestion } from '../ask/question-words.js';
import { Branches } from '../branches/Branches.js';
import { standingOf } from '../branches/standing.js';
import { WrittenWord } from '../cover/WrittenWord.js';
import { quote } from '../cover/written.js';
import { useCluster } from '../members.js';
import { Button } from '../parts/Button.js';
import { Sentence } from '../parts/Sentence.js';
import { useTick } from '../parts/useTick.js';
import { quorumOf } from '../quorum.js';
import { type Screen, useScreen } from '../screen.js';
import { Moments } from './Moments.js';
import { sayBroadcast } from './say-broadcast.js';
import { sayCommitted } from './say-committed.js';
import { sayCut } from './say-cut.js';
import { sayDecision } from './say-decision.js';
import { sayTwoStories } from './say-two-stories.js';
import { sayViolation } from './say-violation.js';
import { useAlarm } from './use-alarm.js';
import { useIslands } from './use-islands.js';

/** A speed at which individual messages can be followed by eye. */
const followedPace = 1 / 20;

/**
 * The buttons that step back, replay and return to the present. All are always rendered, so that none moves
 * under the pointer.
 */
function Ways() {
  const screen = useScreen();
  const text = runStrings.value.story;
  const { story, clock } = screen.store.told.value;
  const { moments } = story;
  const past = screen.store.past.shown.value;
  const isNow = past === null && screen.jumpedTo.value === null;
  const last = moments.findLastIndex((moment) => past === null || moment.atMs <= past.labMs);
  // A recording of a simulation runs at full speed, so its replay needs an explicit slowdown.
  const pace = screen.app.recorded === undefined ? clock.pace : Math.min(clock.pace, followedPace);
  const replay = replayOf(moments, last, pace);
  return (
    <div class="buttons headline-ways">
      <Button
        off={screen.momentBefore() === null ? text.nothingBefore : null}
        onClick={() => screen.stepBack()}
      >
        ◀ {text.before}
      </Button>
      <Button
        off={replay === null ? text.nothingBefore : null}
        onClick={() => replay !== null && screen.replay(replay)}
      >
        {text.slowly}
      </Button>
      <Button
        kind={isNow ? 'plain' : 'main'}
        off={isNow ? text.isNow : null}
        onClick={() => screen.goToNow()}
      >
        {screen.app.recorded === undefined
          ? runStrings.value.safety.toNow
          : runStrings.value.recordings.toEnd}
      </Button>
    </div>
  );
}

type Said = { readonly text: string; readonly why: string; readonly isViolation?: boolean };

/**
 * Shows the headline, a large sentence about the current state of the run, with its explanation and the
 * timeline below.
 */
export function Headline() {
  const screen = useScreen();
  // Render again every second, because headlines expire with time.
  useTick(1_000);
  const question = screen.question.value;
  const alarm = useAlarm();
  const cutOff = useCutOff();
  const standing = standingOf(screen);
  const said = sayHeadline(screen, alarm, cutOff);
  return (
    <section class="headline" aria-label={runStrings.value.story.title}>
      <div
        class={said?.isViolation === true ? 'headline-words violated' : 'headline-words'}
        aria-live="polite"
      >
        {said !== null && (
          <>
            <h1 title={plain(said.text)}>
              {/* Make user-written text clickable here, because the headline is where the host most wants to hide it. */}
              <Sentence text={said.text} quote={(word) => <WrittenWord text={word} />} />
            </h1>
            <p title={plain(said.why)}>
              <Sentence text={said.why} />
            </p>
          </>
        )}
      </div>
      {!screen.isWall &&
        (question !== null && screen.hasAsked ? <AskControls question={question} /> : <Ways />)}
      <Moments differsAt={standing?.place ?? null} />
      <Branches standing={standing} />
    </section>
  );
}

/**
 * Chooses the text of the headline. An agreement violation outranks all other events for the rest of the run.
 */
export function sayHeadline(screen: Screen, alarm: Said | null, cutOff: Said | null): Said | null {
  const question = screen.question.value;
  const violation = sayViolation(screen);
  const urgent = violation === null ? alarm : { ...violation, isViolation: true };
  if (question !== null) return sayOfQuestion(screen, question, urgent);
  const said = urgent ?? cutOff ?? sayNow(screen);
  return said !== null && violation === null && isQuestionPending(screen) ? { ...said, why: '' } : said;
}

/**
 * Returns a headline if no partition has a quorum or the leader is in a minority partition. Returns null
 * otherwise.
 */
function useCutOff(): Said | null {
  const screen = useScreen();
  const islands = useIslands(useCluster());
  const text = runStrings.value.story;
  if (islands.length > 0 && islands.every(({ decides }) => !decides)) {
    const largest = Math.max(...islands.map(({ up }) => up));
    return { text: text.tooFew, why: runStrings.value.islands.stuck(quorumOf(screen).needed, largest) };
  }
  const [leader, ...others] = leadersOf(screen.store.panels.value.story);
  const island = islands.find(({ nodes }) => leader !== undefined && nodes.includes(leader));
  if (leader === undefined || others.length > 0 || island === undefined || island.decides) return null;
  return {
    text: text.leaderCut(isolated(screen.nameOf(leader)), island.up, quorumOf(screen).voters.length),
    why: text.leaderCutWhy(quorumOf(screen).needed, quorumOf(screen).voters.length),
  };
}

/**
 * Returns the headline during a poll: first the question and its progress, and then the correct answer, its
 * explanation and how many students chose it.
 */
function sayOfQuestion(screen: Screen, question: QuestionInfo, alarm: Said | null): Said | null {
  const text = runStrings.value.questions;
  const { ask, before, choices } = wordsOfQuestion(screen, question);
  if (question.phase !== 'told')
    return {
      text: ask,
      why:
        question.phase === 'closed'
          ? (alarm?.text ?? sayNow(screen)?.text ?? before)
          : text.answered(question.answered, question.asked),
    };
  const { right, counts } = question;
  if (counts === null) return alarm ?? sayNow(screen);
  const { first, last } = counts;
  if (right === null && question.topic !== 'own') return { text: ask, why: text.isVoid };
  if (right === null)
    return { text: ask, why: choices.map((choice, i) => `${choice.text}: ${last[i] ?? 0}`).join(' · ') };
  const all = last.reduce((sum, count) => sum + count, 0);
  const said = [
    alarm?.isViolation === true ? alarm.text : '',
    reasonOf(screen, question),
    isRetryShown(screen, question) ? runStrings.value.story.retried : '',
    all === 0 ? '' : text.told(last[right] ?? 0, all),
    first === null ? '' : text.toldFirst(first[right] ?? 0),
  ];
  return {
    text: `${ask} ${isolated(choices[right]?.text ?? '')}.`,
    why: said.filter((each) => each !== '').join(' '),
  };
}

/** Returns whether the overwritten entry that the poll was about is back in the log. */
function isRetryShown(screen: Screen, { topic, about: [, , index, reign] }: QuestionInfo): boolean {
  const { story } = screen.store.panels.value;
  const word = story.waiting.get(`${index}/${reign}`);
  return topic === 'is-struck' && word !== undefined && isRetried(story, word);
}

/** Strips the markup from a sentence, for the tooltip that shows it in full on a narrow screen. */
function plain(sentence: string): string {
  return pieces(sentence)
    .map(({ text }) => text)
    .join('');
}

/** Returns the headline for the current state of the run, ignoring polls. */
export function sayNow(screen: Screen): Said | null {
  const last = screen.store.panels.value.story.moments.at(-1);
  const isCutNews = last?.kind === 'cut' && screen.store.localNowMs() - last.seenMs < newsMs;
  const cut = isCutNews ? sayCut(screen, last.links) : null;
  if (cut !== null) return cut;
  return { log: sayLog, decision: sayDecision, broadcast: sayBroadcast }[screen.kind](screen);
}

/**
 * Returns whether all these nodes' tabs are absent, for example closed or on a locked phone, instead of
 * crashed on purpose.
 */
function areGone({ tabs }: Screen, nodes: readonly string[]): boolean {
  return nodes.every((node) => tabs.find(({ id }) => id === node)?.presence === 'crashed');
}

function sayLog(screen: Screen): Said | null {
  const { story: text, gone } = runStrings.value;
  const quorum = quorumOf(screen);
  const { needed } = quorum;
  const of = quorum.voters.length;
  const name = (node: string): string => isolated(screen.nameOf(node));
  const said = ({ author, text: words }: Word): [string, string] => [name(author), quote(words)];
  const headline = headlineOf(screen.store.panels.value.story, quorum, screen.store.localNowMs());
  const { words } = screen.profile;
  switch (headline?.kind) {
    case undefined:
      return null;
    case 'leads': {
      const { node, reign, votes } = headline;
      return {
        text: text.leads(name(node)),
        why: text.leadsWhy[words]?.(name(node), reign, votes, of) ?? '',
      };
    }
    case 'two-lead': {
      const { node, stale } = headline;
      // A stale leader with a silent link is probably a locked phone. It is inactive and will soon be
      // reported as down.
      if (screen.tabs.find(({ id }) => id === stale)?.link === 'silent')
        return { text: text.leads(name(node)), why: text.ledBefore(name(stale)) };
      return { text: text.twoLead(name(node), name(stale)), why: text.twoLeadWhy(name(stale)) };
    }
    case 'too-few':
      return headline.up === 0
        ? { text: text.nobodyUp, why: text.nobodyUpWhy(screen.store.panels.value.story.decided.size) }
        : { text: text.tooFew, why: text.tooFewWhy(headline.up, of, needed) };
    case 'asks':
      return {
        text: text.asks(headline.nodes.map(name)),
        why: text.asksWhy(headline.reign, needed, of),
      };
    case 'nobody-leads': {
      const { crashed } = headline;
      return {
        text:
          crashed === null
            ? text.nobodyLeads
            : (areGone(screen, [crashed]) ? gone.leader : text.leaderCrashed)(name(crashed)),
        why: text.nobodyLeadsWhy[words] ?? '',
      };
    }
    case 'waits':
      return { text: text.waits(...said(headline.word)), why: text.waitsWhy(headline.holders, of, needed) };
    case 'agreeing': {
      const { word, agree } = headline;
      return {
        text: text.waits(name(word.author), quote(word.text)),
        why: text.agreeWhy(Math.min(agree, needed), needed),
      };
    }
    case 'two-stories':
      return sayTwoStories(screen, headline);
    case 'decided': {
      const { word, count, holders, isRetry } = headline;
      const why = count === 1 ? sayCommitted(screen, holders) : text.decidedInARow(count);
      return { text: text.decided(...said(word)), why: isRetry ? text.committedOnRetry : why };
    }
    case 'struck':
      return {
        text: text.struck(name(headline.node), quote(headline.word.text)),
        why: headline.isRetried ? `${text.struckWhy} ${text.retried}` : text.struckWhy,
      };
    case 'crashed': {
      const crashed = areGone(screen, headline.nodes) ? gone.nodes : text.crashed;
      return { text: crashed(headline.nodes.map(name)), why: text.upWhy(headline.up, of, needed) };
    }
    case 'back':
      return { text: text.back(headline.nodes.map(name)), why: text.backWhy };
  }
}
