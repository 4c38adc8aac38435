'use strict';
// The texts beside the timeline: story, findings, journal, operations and failure. On paper, an appendix replaces them.

const MAX_ROWS = 200;

/** What the panel shows at present. It is not built again without need, so it keeps its scroll position. */
let panelContent = [];

/** A search lists its matches in the whole run. Else the lists have what is in view. */
const listed = items => items.filter(item => isFound(item) && (view.query !== '' || isInView(item)));

function showPanel() {
  const lists = { findings: run.findings, journal: listed(run.journal), operations: listed(run.operations) };
  for (const tab of byId('tabs').children) {
    tab.setAttribute('aria-pressed', tab.id === `tab-${view.tab}`);
    const count = lists[tab.id.slice('tab-'.length)]?.length;
    tab.lastChild.textContent = count === undefined ? '' : grouped(count);
  }
  const items = lists[view.tab] ?? [];
  const content = [view.tab, view.finding, view.item, view.query, items.length, items[0], items.at(-1)];
  if (content.some((part, index) => part !== panelContent[index])) {
    const panel = byId('panel');
    const scrollTop = content[0] === panelContent[0] ? panel.scrollTop : 0;
    const hadFocus = panel.contains(document.activeElement);
    panelContent = content;
    panel.replaceChildren(...{ findings: findingCards, journal: rows, operations: rows, state: stateTexts, story: comparison }[view.tab](items));
    panel.scrollTop = scrollTop;
    const chosen = panel.querySelector('button.chosen') ?? panel.querySelector('.chosen button');
    (chosen ?? (differingPlaces.length > 0 ? null : panel.querySelector('.hit')))?.scrollIntoView({ block: chosen ? 'nearest' : 'center' });
    if (hadFocus) {
      chosen?.focus();
    }
  }
}

const hasComparison = () => story !== null || differingPlaces.length > 0;

/** First the harm to the data, and then the steps that have led to it. */
const comparison = () => [...differingPlaces.flatMap(storedTable), ...(story ? storyTable() : [])];

function buildTabs() {
  const tabs = [
    hasComparison() && ['story', 'Story'],
    run.findings.length > 0 && ['findings', 'Findings'],
    ['journal', 'Journal'],
    run.operations.length > 0 && ['operations', 'Operations'],
    ['state', run.failure ? 'Failure' : 'State'],
  ].filter(Boolean);
  for (const [name, title] of tabs) {
    const tab = button('plain', () => chooseTab(name), `${title} `, element('small', ''));
    tab.id = `tab-${name}`;
    byId('tabs').append(tab);
  }
  byId('page').classList.toggle('with-story', hasComparison());
  view.tab = hasComparison() ? 'story' : run.findings.length > 0 ? 'findings' : run.failure ? 'state' : hits().length > 0 && run.operations.length > 0 ? 'operations' : 'journal';
}

function row(item, tab, ...before) {
  return button(`plain row ${item === view.item ? 'chosen' : ''}`, () => chooseItem(item, tab), ...before, ...described(item));
}

/** The rows around the chosen item, or else the first rows. */
function rows(items) {
  const first = clamp(items.indexOf(view.item) - MAX_ROWS / 2, 0, Math.max(0, items.length - MAX_ROWS));
  const shown = items.slice(first, first + MAX_ROWS);
  const more = (count, when) => (count > 0 ? [element('p', 'faint', `${grouped(count)} ${when} rows. Zoom in, filter or search to see them.`)] : []);
  return items.length === 0
    ? [element('p', 'faint', view.query ? 'Nothing matches.' : 'Nothing is in view.')]
    : [...more(first, 'earlier'), ...shown.map(item => row(item, view.tab)), ...more(items.length - first - shown.length, 'later')];
}

function findingCards(findings, isOpen = finding => finding === view.finding) {
  return findings.map(finding => {
    const head = button(
      'plain row',
      () => chooseFinding(finding),
      element('span', 'badge', String(finding.number)),
      element('b', '', ` ${finding.name} `),
      faint(`${moment(finding.endMicros)} · ${STATUS_WORDS[finding.status]}${finding.repeatCount ? ` · ${finding.repeatCount} more` : ''}`),
      element('span', 'story', finding.story),
    );
    const causes = isOpen(finding) ? finding.causes : [];
    const list = causes.map((cause, index) => element('li', '', row(cause, 'findings', element('span', 'badge', causeLetter(index)))));
    return element('article', `finding ${finding.status} ${finding === view.finding ? 'chosen' : ''}`, head, list.length > 0 ? element('ol', '', ...list) : '');
  });
}

function stateTexts() {
  const section = (title, text) => (text ? [element('h2', '', title), element('pre', '', text)] : []);
  return [...section('The failure', run.failure), ...section('The cluster at the end', run.state)];
}

function showAppendix() {
  const printed = run.findings.filter(finding => finding.isFirst || finding === view.finding);
  const rest = run.findings.length - printed.length;
  byId('appendix').replaceChildren(
    printed.length > 0 ? element('h2', '', 'Findings and their causes') : '',
    ...findingCards(printed, () => true),
    rest > 0 ? element('p', 'faint', `The file has ${counted(rest, 'more finding')} with these names.`) : '',
    ...comparison(),
    ...stateTexts(),
  );
}
