'use strict';
// Folds idle time. The axis has places instead of times: outside of the folds, one microsecond is one place.

const MAX_FOLDS = 12;
const SHORTEST_FOLD_MICROS = 100_000;

/** The folded times, oldest first. Each has beginMicros, endMicros and its length on the axis. */
let folds = [];

const activeFolds = () => (view.isFolded ? folds : []);

/** The times at which something new happens. A heartbeat, an empty fetch or a vain retry only repeats an earlier line. */
function busyTimes() {
  const seen = new Set();
  const isNew = item => {
    const words = wordsOf(item).replace(/(:|port=)\d{4,5}\b/g, '');
    return item.function === 'effect' || (!seen.has(words) && Boolean(seen.add(words)));
  };
  const items = [run, ...run.faults, ...run.findings, ...run.operations.filter(isNew), ...run.journal.filter(isNew)];
  const withRecords = run.rates.flatMap(rate => rate.counts.flatMap((count, index) => (count > 0 ? [rate.beginMicros + index * rate.stepMicros] : [])));
  return Float64Array.from([0, ...withRecords, ...items.flatMap(item => [item.beginMicros, item.endMicros])]).sort();
}

/** Folds the longest gaps, if each of them is long beside all the time that stays unfolded. */
function findFolds() {
  const times = busyTimes();
  const gaps = [];
  for (let index = 1; index < times.length; index++) {
    if (times[index] - times[index - 1] >= SHORTEST_FOLD_MICROS) {
      gaps.push({ from: times[index - 1], length: times[index] - times[index - 1] });
    }
  }
  gaps.sort((one, other) => other.length - one.length);
  let restMicros = times.at(-1);
  let chosen = { count: 0 };
  gaps.slice(0, MAX_FOLDS).forEach((gap, index) => {
    restMicros -= gap.length;
    if (gap.length > restMicros / 4) {
      chosen = { count: index + 1, margin: Math.max(restMicros / 60, 500) };
    }
  });
  folds = gaps
    .slice(0, chosen.count)
    .sort((one, other) => one.from - other.from)
    .map(({ from, length }) => ({ type: 'fold', beginMicros: from + chosen.margin, endMicros: from + length - chosen.margin, length: 4 * chosen.margin }))
    .map(fold => ({ ...fold, text: 'folded', detail: 'Here the operations and the journal only repeat earlier lines, or wait. A click unfolds the time.' }));
}

function placeOf(micros) {
  let place = micros;
  for (const fold of activeFolds()) {
    const real = fold.endMicros - fold.beginMicros;
    place -= clamp((micros - fold.beginMicros) / real, 0, 1) * (real - fold.length);
  }
  return place;
}

function microsOf(place) {
  let micros = place;
  for (const fold of activeFolds()) {
    micros += clamp((place - placeOf(fold.beginMicros)) / fold.length, 0, 1) * (fold.endMicros - fold.beginMicros - fold.length);
  }
  return micros;
}

const isFolded = micros => activeFolds().some(fold => micros > fold.beginMicros && micros < fold.endMicros);

/** The parts of the view between the folds. */
function unfoldedParts() {
  const edges = [view.fromMicros, ...activeFolds().filter(isInView).flatMap(fold => [fold.beginMicros, fold.endMicros]), view.toMicros];
  return edges.flatMap((from, index) => (index % 2 === 0 && edges[index + 1] > from ? [[from, edges[index + 1]]] : []));
}

/** Veils the folds, because their scale differs from the scale of the axis. */
function paintFolds(pen) {
  for (const fold of activeFolds().filter(isInView)) {
    const [x, width] = pen.extent(fold, 1);
    pen.rectangle('down', x, 0, width, pen.height, 0.16);
    [x, x + width - 1].forEach(edge => pen.rectangle('down', Math.round(edge), 0, 1, pen.height, 0.45));
  }
}
