'use strict';
// The story of one message, beside its story in the run without faults.

const MAX_STORY_STEPS = 60;

/** As MessageStory.MOST. */
const MAX_STORIES = 1000;

/** The story of the page: its title, the steps of this run, and the steps of the run without faults. Or null. */
let story = null;

const effectsOf = someRun => someRun.operations.filter(operation => operation.function === 'effect');
const valueOf = effect => effect.detail.slice('value='.length);

/** Whether a text has a name as a whole word, so that order-1 does not match order-10. */
const hasWord = (text, name) => new RegExp(`(?<![\\w-])${name.replace(/[^\w\s]/g, '\\$&')}(?![\\w-])`).test(text);

function asStep(action, detail, micros) {
  return { type: 'step', text: action, detail, beginMicros: micros, endMicros: micros };
}

/** The stories of the messages with this key or value, or else of the messages that contain the name. */
function storiesOf(someRun, name) {
  const exact = someRun.stories.filter(one => one.contents.includes(name));
  return exact.length > 0 ? exact : someRun.stories.filter(one => one.contents.some(text => hasWord(text, name)));
}

function stepsOfMessage(someRun, name) {
  return [
    ...storiesOf(someRun, name).flatMap(one => one.steps.map(step => asStep(step.action, step.detail, step.micros))),
    ...effectsOf(someRun).filter(effect => valueOf(effect) === name).map(effect => asStep(`effect ${effect.subject}`, effect.client, effect.beginMicros)),
  ];
}

function stepsOfSubject(someRun, subject) {
  const outcome = operation => ({ OK: '', FAIL: ', failed', INFO: ', result unknown' })[operation.outcome];
  return someRun.operations
    .filter(operation => operation.subject === subject)
    .map(operation => asStep(operation.function + outcome(operation), `${operation.detail}\n${operation.client}`.trim(), operation.beginMicros));
}

/** The names in quotes that the failure begins with, then the effects that came more or less often than without faults, then the names in the findings. */
function suspectedNames(calm) {
  const quoted = text => [...text.matchAll(/"([^"]+)"/g)].map(found => found[1]);
  const [here, there] = [run, calm].map(each => groupBy(effectsOf(each), effect => `${effect.subject} ${effect.detail}`));
  const differing = [...there, ...here].filter(([key]) => here.get(key)?.length !== there.get(key)?.length).map(([, same]) => valueOf(same[0]));
  const ofId = name => run.stories.find(one => one.id === name && !one.contents.includes(name))?.contents.at(-1) ?? name;
  return [...quoted(run.failure.split('\n')[0]), ...differing, ...run.findings.flatMap(finding => quoted(finding.story)).map(ofId)];
}

/** Follows a message that both runs know. Without such a message, follows the key, table or queue that the fault has hit. */
function findStory(calm) {
  const tell = (title, stepsOf) => {
    const [steps, calmSteps] = [run, calm].map(each => stepsOf(each).sort((one, other) => one.beginMicros - other.beginMicros));
    const isCut = Math.max(steps.length, calmSteps.length) > MAX_STORY_STEPS;
    const count = steps.filter(step => step.beginMicros < (hits()[0]?.beginMicros ?? 0)).length;
    const first = isCut ? Math.max(0, count - MAX_STORY_STEPS / 2) : 0;
    const [kept, calmKept] = [steps, calmSteps].map(all => all.slice(first, first + MAX_STORY_STEPS));
    return { title, steps: kept, calmSteps: calmKept, isPart: isCut || [run, calm].some(each => each.notes.length > 0 || each.stories.length >= MAX_STORIES) };
  };
  const name = suspectedNames(calm).slice(0, 20).find(each => stepsOfMessage(calm, each).length > 0);
  if (name !== undefined) {
    const isContained = !calm.stories.some(one => one.contents.includes(name)) && storiesOf(calm, name).length > 1;
    return tell(isContained ? `The messages that contain “${name}”` : `The message “${name}”`, each => stepsOfMessage(each, name));
  }
  const hit = hits()[0]?.detail.split(/ by | \(call /)[0] ?? '';
  const subject = [...new Set(run.operations.map(operation => operation.subject))].find(each => each && (hit.endsWith(` ${each}`) || hit.endsWith(` topic ${each.replace(/-\d+$/, '')}`)));
  return subject === undefined ? null : tell(`The operations on ${subject}`, each => stepsOfSubject(each, subject));
}

/** Pairs the equal steps of two stories, as a diff does. */
function aligned(left, right) {
  const common = Array.from({ length: left.length + 1 }, () => Array(right.length + 1).fill(0));
  for (let l = left.length - 1; l >= 0; l--) {
    for (let r = right.length - 1; r >= 0; r--) {
      common[l][r] = left[l].text === right[r].text ? common[l + 1][r + 1] + 1 : Math.max(common[l + 1][r], common[l][r + 1]);
    }
  }
  const pairs = [];
  for (let l = 0, r = 0; l < left.length || r < right.length; ) {
    if (l < left.length && left[l].text === right[r]?.text) {
      pairs.push([left[l++], right[r++]]);
    } else if (l < left.length && (r === right.length || common[l + 1][r] >= common[l][r + 1])) {
      pairs.push([left[l++], null]);
    } else {
      pairs.push([null, right[r++]]);
    }
  }
  return pairs;
}

const twoRuns = (className, lines) => element('table', `two-runs ${className}`, element('tr', '', element('th', '', 'This run'), element('th', '', 'Without faults')), ...lines);

function storyTable() {
  const steps = [...story.steps, ...hits()].sort((one, other) => one.beginMicros - other.beginMicros);
  const lines = aligned(steps, story.calmSteps).map(([step, calmStep]) => {
    const tone = step?.kind === 'HIT' ? 'hit' : step && calmStep ? '' : 'differs';
    const lack = element('td', 'lack', tone === 'hit' ? '' : '—');
    return element('tr', tone, step ? element('td', '', row(step, 'story')) : lack, calmStep ? element('td', '', element('div', 'row', ...described(calmStep))) : lack);
  });
  return [
    element('h2', '', story.title),
    twoRuns('steps', lines),
    element('p', 'faint', `A dash stands for a step that only the other column has at this place.${story.isPart ? ' The page has only a part of these runs.' : ''}`),
  ];
}
