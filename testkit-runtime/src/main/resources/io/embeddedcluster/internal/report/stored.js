'use strict';
// The tables, keys and znodes of a failed run, beside their values in the run without faults. StoredPlace.java names the facts.

const MAX_STORED_PLACES = 3;
const MAX_STORED_ROWS = 12;

/** The places that differ from the run without faults, each with its name and its pairs of values. */
let differingPlaces = [];

/** Ids and times differ between any two runs. So a place counts only if the failure names it, or if it has another size. */
function findDifferingPlaces(calm) {
  if (!run.hasStored || !calm.hasStored) {
    return [];
  }
  const [here, there] = [run, calm].map(each => new Map(each.stored.map(place => [place.name, place])));
  const isNamed = name => hasWord(run.failure, name);
  const isResized = name => here.has(name) && there.has(name) && here.get(name).count !== there.get(name).count;
  const names = [...here.keys(), ...there.keys()];
  return [...new Set([...names.filter(isNamed), ...names.filter(isResized)])]
    .map(name => ({ name, sides: [here, there].map(places => places.get(name) ?? { count: 0, values: [] }) }))
    .filter(({ sides }) => sides.every(side => side.values.length === side.count))
    .map(({ name, sides }) => ({ name, pairs: pairedValues(...sides) }))
    .filter(({ pairs }) => pairs.some(isUnpaired))
    .slice(0, MAX_STORED_PLACES);
}

const isUnpaired = pair => pair.includes(undefined);

/** Pairs the equal values of two places. The values with an unpaired copy come first. */
function pairedValues(...sides) {
  const [here, there] = sides.map(side => groupBy(side.values, value => value));
  const pairsOf = value => {
    const [left, right] = [here, there].map(copies => copies.get(value) ?? []);
    return (left.length > right.length ? left : right).map((_, index) => [left[index], right[index]]);
  };
  const groups = [...new Set([...here.keys(), ...there.keys()])].sort(byName).map(pairsOf);
  return groups.sort((one, other) => other.some(isUnpaired) - one.some(isUnpaired)).flat();
}

function storedTable({ name, pairs }) {
  const first = clamp(pairs.findIndex(isUnpaired) - 1, 0, Math.max(0, pairs.length - MAX_STORED_ROWS));
  const shown = pairs.slice(first, first + MAX_STORED_ROWS);
  const side = value => (value === undefined ? element('td', 'lack', '—') : element('td', '', element('div', 'row', value)));
  return [
    element('h2', '', `The ${name} at the end`),
    twoRuns('stored', shown.map(pair => element('tr', isUnpaired(pair) ? 'differs' : '', ...pair.map(side)))),
    pairs.length > shown.length ? element('p', 'faint', `And ${counted(pairs.length - shown.length, 'more value')}.`) : '',
  ];
}
