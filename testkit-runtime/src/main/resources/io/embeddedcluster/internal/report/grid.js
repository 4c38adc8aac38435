'use strict';
// The page of an exploration: its finds, and a grid of moments and faults. Grid.java names the facts.

/** The classes of results, the most serious first. Each has a sign, so the grid needs no colors. */
const RESULTS = {
  VIOLATION: { sign: '✕', word: 'Bug', tone: 'BROKEN' },
  DEADLINE: { sign: '✕', word: 'Bug', tone: 'BROKEN' },
  ACCEPTED: { sign: 'a', word: 'Accepted', tone: 'ACCEPTED' },
  UNKNOWN: { sign: '?', word: 'Not judged', tone: 'UNKNOWN' },
  PASSED: { sign: '✓', word: 'Passed', tone: 'PASSED' },
  NOT_TRIED: { sign: '·', word: 'Not tried', tone: 'NOT_TRIED' },
  SPARED: { sign: '–', word: 'Spared', tone: 'SPARED' },
};
const TABLES = ['One fault', 'The second of two faults', 'One fault, and late input'];
const MAX_CASES_IN_A_TITLE = 12;
const MAX_LINES_OF_A_MOMENT = 3;

/** The exploration to which the page belongs, or null. */
let grid = null;

async function readGrid() {
  grid = await unpack('grid');
  grid.cases.forEach((each, index) => {
    // Late input hits no call, so its case stands at the moment of the other fault.
    const isLate = each.faults.at(-1).fault === 'late-input';
    Object.assign(each, { anchor: `case-${index}`, last: each.faults.at(isLate ? -2 : -1), table: TABLES[isLate ? 2 : each.faults.length - 1] });
  });
}

function link(anchor, className, ...children) {
  const made = element('a', className, ...children);
  made.setAttribute('href', `#${anchor}`);
  return made;
}

const rank = each => Object.keys(RESULTS).indexOf(each.category) * 2 + (each.isFind ? 0 : 1);
const bySeriousness = cases => [...cases].sort((one, other) => rank(one) - rank(other));
const cellOf = each => JSON.stringify([each.table, each.last.moment, familyOf(each.last.fault).title]);
const mark = (category, ...children) => element('span', `mark ${RESULTS[category].tone}`, RESULTS[category].sign, ...children);

function showGrid() {
  const finds = grid.cases.filter(each => each.isFind);
  const section = (title, items, content) => (items.length > 0 ? element('section', '', element('h2', '', title), content(items)) : '');
  const list = items => element('ul', 'list', ...items.map(item => element('li', '', ...item)));
  const noted = grid.cases.filter(each => each.notes.length > 0);
  const unknown = [...groupBy(grid.cases.filter(each => each.category === 'UNKNOWN'), each => each.reason)];
  document.title = withoutPackage(grid.test);
  byId('exploration').append(
    element('header', '', element('h1', '', document.title), faint(grid.facts), link('without-faults', 'last', 'The run without faults')),
    element('div', `result ${finds.length > 0 ? 'BROKEN' : 'OK'}`, element('h2', '', grid.result), list(finds.map(find => [mark(find.category), ' ', link(find.anchor, '', element('b', '', harmOf(find.failure))), faint(` after ${find.name}`), ...factsOfFind(find.failure)]))),
    legend(),
    ...TABLES.map(title => section(title, grid.cases.filter(each => each.table === title), table)),
    section('Remarks', grid.remarks.map(remark => [remark]), list),
    section('Why cases were not judged', unknown.map(([reason, same]) => [link(same[0].anchor, '', counted(same.length, 'case')), `: ${reason}`]), list),
    section('Notes', noted.map(each => [link(each.anchor, '', each.name), `: ${each.notes.join('; ')}`]), list),
  );
  byId('exploration').hidden = false;
}

function legend() {
  const entries = [...groupBy(Object.keys(RESULTS), category => RESULTS[category].word)].map(([word, categories]) =>
    element('span', '', mark(categories[0]), ` ${word.toLowerCase()}: ${grid.cases.filter(each => categories.includes(each.category)).length}`),
  );
  return element('p', 'legend', ...entries, faint('A cell shows the most serious result of its cases: 1/3 is one of three. It is green only if no case is left to try. An empty cell has no case. A later build can run a case that is not tried. A spared case never runs, because it would hit the input of the test.'));
}

const byFamily = cases => groupBy(cases, each => familyOf(each.last.fault));

/** A row for each moment, and a column for each family of faults. */
function table(cases) {
  const all = byFamily(cases);
  const families = FAMILIES.filter(family => all.has(family));
  const lines = [...groupBy(cases, each => each.last.moment)].map(([name, ofMoment]) => {
    const own = byFamily(ofMoment);
    return element('tr', '', headOfRow(name, ofMoment), ...families.map(family => element('td', '', own.has(family) ? cell(own.get(family)) : '')));
  });
  const faultsOf = family => [...new Set(all.get(family).map(each => each.last.fault))].sort(byName).join('\n');
  const head = element('tr', '', element('td', '', ''), ...families.map(family => Object.assign(element('th', '', family.title), { title: faultsOf(family) })));
  return element('table', 'grid', element('thead', '', head), element('tbody', '', ...lines));
}

/** Users know their own code best, so its lines stand before the name of the moment. */
function headOfRow(moment, cases) {
  const lines = [...new Set(cases.map(each => each.line))].filter(Boolean).slice(0, MAX_LINES_OF_A_MOMENT);
  return lines.length === 0 ? element('th', '', moment) : element('th', '', ...lines.map(line => element('div', '', line)), faint(moment));
}

function cell(cases) {
  const sorted = bySeriousness(cases);
  const { category, anchor, last } = sorted[0];
  const count = cases.filter(each => RESULTS[each.category].word === RESULTS[category].word).length;
  const made = link(anchor, '', mark(category, element('small', '', count < cases.length ? `${count}/${cases.length}` : count > 1 ? String(count) : '')));
  made.classList.toggle('unfinished', category === 'PASSED' && cases.some(each => each.category === 'NOT_TRIED'));
  made.append(RESULTS[category].tone === 'BROKEN' ? element('small', 'toned BROKEN', last.fault) : '');
  made.title = made.ariaLabel = sorted.slice(0, MAX_CASES_IN_A_TITLE).map(each => `${each.name}: ${each.reason}`).join('\n');
  return made;
}

/** The way back to the grid, and the other cases of the same cell. */
function showNeighbours(chosen) {
  const words = each => `${each.faults.map(one => one.fault).join(', then ')}, call ${each.faults[0].call}`;
  const same = chosen ? grid.cases.filter(each => cellOf(each) === cellOf(chosen)) : [];
  const links = same.map(each => Object.assign(link(each.anchor, each === chosen ? 'chosen' : '', mark(each.category), ` ${words(each)}`), { title: each.name }));
  byId('neighbours').append(link('', '', `← ${withoutPackage(grid.test)}`), ...links);
  byId('neighbours').hidden = false;
}

function showCaseWithoutRun(chosen) {
  const why = ['NOT_TRIED', 'SPARED'].includes(chosen.category) ? '' : 'The page does not have the run of this case. It keeps runs only up to a size, and a run that breaks off leaves no picture.';
  document.title = chosen.name;
  byId('exploration').append(
    element('header', '', element('h1', '', chosen.name)),
    element(
      'div',
      `result ${RESULTS[chosen.category].tone}`,
      element('h2', '', chosen.reason),
      ...chosen.faults.map(each => element('p', 'detail', `${each.fault} at ${each.moment}, call ${each.call}`)),
      element('pre', '', [chosen.failure, ...chosen.notes].join('\n').trim()),
      element('p', 'faint', why),
    ),
  );
  byId('exploration').hidden = false;
}
