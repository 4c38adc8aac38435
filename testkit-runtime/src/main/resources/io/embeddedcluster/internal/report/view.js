'use strict';
// What the reader has chosen to see, and the actions that change it.

const SHORTEST_VIEW_MICROS = 200;

const view = {
  fromMicros: 0,
  toMicros: 1,
  /** The functions and outcomes whose operations are hidden. */
  hidden: new Set(),
  subject: '',
  query: '',
  finding: null,
  /** The operation or journal entry that the reader has clicked. */
  item: null,
  tab: 'findings',
  isPrinting: false,
  /** Called after each change. */
  onChange: () => {},
};

const viewMicros = () => view.toMicros - view.fromMicros;
const isInView = item => overlaps(item, view.fromMicros, view.toMicros);
const isFound = item => item.isShown && item.isMatch;

/** The end of the axis. It leaves room for marks at the end of the run. */
const axisEnd = (fromMicros = 0) => Math.max(run.endMicros + (run.endMicros - fromMicros) * 0.02, fromMicros + 1000);

function show(fromMicros, toMicros) {
  const length = clamp(toMicros - fromMicros, SHORTEST_VIEW_MICROS, axisEnd());
  view.fromMicros = clamp((fromMicros + toMicros - length) / 2, 0, axisEnd() - length);
  view.toMicros = view.fromMicros + length;
  view.onChange();
}

const showAll = () => show(0, axisEnd());
const showAround = (micros, length = viewMicros()) => show(micros - length / 2, micros + length / 2);
const pan = share => show(view.fromMicros + share * viewMicros(), view.toMicros + share * viewMicros());

/** Zooms in if the factor is below 1. The given time keeps its place. */
function zoom(factor, micros = focusMicros()) {
  const scale = Math.max(factor, SHORTEST_VIEW_MICROS / viewMicros());
  show(micros - (micros - view.fromMicros) * scale, micros + (view.toMicros - micros) * scale);
}

function focusMicros() {
  const times = [view.item?.beginMicros, view.finding?.endMicros];
  return times.find(micros => micros >= view.fromMicros && micros <= view.toMicros) ?? view.fromMicros + viewMicros() / 2;
}

/** Zooms to a finding and its causes. */
function chooseFinding(finding) {
  Object.assign(view, { finding, item: null, tab: 'findings' });
  const times = [finding.beginMicros, finding.endMicros, ...finding.causes.map(cause => cause.beginMicros)];
  const [first, last] = [Math.min(...times), Math.max(...times)];
  showAround((first + last) / 2, Math.max((last - first) * 1.5, 100_000));
}

function stepFinding(step) {
  const count = run.findings.length;
  if (count > 0) {
    chooseFinding(run.findings[(run.findings.indexOf(view.finding) + step + count) % count]);
  }
}

/** Marks an operation or a journal entry, and moves to it if it is out of view. */
function chooseItem(item, tab = item.type === 'entry' ? 'journal' : 'operations') {
  Object.assign(view, { item, tab });
  if (isInView(item)) {
    view.onChange();
  } else {
    showAround(item.beginMicros);
  }
}

function chooseTab(tab) {
  view.tab = tab;
  view.onChange();
}

function toggleFilter(name) {
  if (!view.hidden.delete(name)) {
    view.hidden.add(name);
  }
  filter(view.subject);
}

function filter(subject) {
  view.subject = subject;
  for (const operation of run.operations) {
    operation.isShown = !view.hidden.has(operation.function) && !view.hidden.has(operation.outcome) && (!subject || operation.subject === subject);
  }
  view.onChange();
}

/** An item matches if it contains each word of the query. */
function search(query) {
  view.query = query.trim();
  const words = view.query.toLowerCase().split(/\s+/);
  for (const items of [run.operations, run.journal]) {
    items.forEach(item => (item.isMatch = !view.query || words.every(word => wordsOf(item).includes(word))));
  }
  if (view.query && !(view.tab === 'journal' && run.journal.some(isFound))) {
    view.tab = run.operations.some(isFound) ? 'operations' : 'journal';
  }
  view.onChange();
}

function stepMatch(step) {
  const matches = (view.tab === 'operations' ? run.operations : run.journal).filter(isFound);
  if (view.query && matches.length > 0) {
    const index = matches.indexOf(view.item);
    chooseItem(matches.at(index < 0 ? Math.min(step, 0) : (index + step) % matches.length));
  }
}

function reset() {
  view.hidden.clear();
  view.item = null;
  filter('');
  search('');
}
