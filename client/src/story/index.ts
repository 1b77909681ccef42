export { type Agreeing, agreeingOn } from './agreeing.js';
export {
  type Ballots,
  ballotsOf,
  ballotsOfAll,
  isSame,
  progressOf,
  type ToldValue,
} from './ballots.js';
export { type BroadcastHeadline, broadcastHeadline, tellsAlone } from './broadcast.js';
export { type CutLinks, type Parting, partingOf } from './cuts.js';
export { type DecisionHeadline, decisionHeadline } from './decision.js';
export { type Headline, headlineOf, leadersOf, newsMs, type Quorum } from './headline.js';
export { type Branch, type History, historyOf, type Piece } from './history.js';
export { type Island, islandsOf } from './islands.js';
export type { Moment, When } from './moments.js';
export { noStory } from './no-story.js';
export { cutsBetween, partition } from './partition.js';
export { commandsOf, type Told } from './proposals.js';
export {
  answerTo,
  type Lies,
  type Question,
  questionsFor,
  type Scene,
  type Topic,
  tooMany,
} from './questions/index.js';
export { soFar } from './so-far.js';
export {
  breathMs,
  momentBefore,
  placeOf,
  type Replay,
  replayOf,
  timeOf,
} from './steps.js';
export { hear, hearEnd, hearReturn, isRetried, type Story } from './story.js';
export { type Stretch, stretchesOf } from './stretches.js';
export { hasWord, type Word } from './word.js';
