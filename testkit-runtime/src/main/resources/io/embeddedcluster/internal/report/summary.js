'use strict';
// The top of the page: what went wrong, and when.

const MAX_NAMED_FAULTS = 2;

/** The name of a test without its package. */
const withoutPackage = title => title.replace(/^([a-z_]\w*\.)+(?=[A-Z])/, '');

/** Shows the head of a run. The result of a case, and not its run, decides what the head of this run says. */
function showSummary(ofCase) {
  const worst = run.findings.find(finding => finding.status !== 'ALLOWED');
  const tone = ofCase ? RESULTS[ofCase.category].tone : run.failure ? 'BROKEN' : (worst?.status ?? 'OK');
  document.title = withoutPackage(run.title);
  byId('title').textContent = document.title;
  byId('title').title = run.title;
  byId('status').className = tone;
  byId('status').textContent = ofCase ? RESULTS[ofCase.category].word : run.failure ? 'Failed' : { BROKEN: 'Broken', UNKNOWN: 'Unknown', OK: 'Report' }[tone];
  byId('facts').textContent = byId('facts').title = facts().join(' · ');
  byId('verdict').className = tone;
  byId('verdict').append(...(isReportOfFind() ? verdictOfFind() : ofCase ? verdictOfCase(ofCase) : worst ? verdictOfFinding(worst) : run.failure ? verdictOfFailure() : calmVerdict()));
  const defect = run.journal.find(entry => entry.kind === 'defect');
  const defectNotes = defect ? [`The testkit itself had a defect in ${defect.node} at ${moment(defect.beginMicros)}: ${defect.detail.split('\n')[0]}`] : [];
  byId('notes').append(...[...run.notes, ...defectNotes].map(note => element('li', '', note)));
}

function facts() {
  return [
    faultCount(),
    duration(run.endMicros - run.beginMicros),
    ...(run.isRecorded ? [counted(run.operations.length, 'operation')] : []),
    `seed ${run.seed}`,
  ];
}

/** A fault at a moment can kill a node or cut links. The journal does not say whether such a later disturbance is its work or a further fault. */
function faultCount() {
  const all = faultsDuring(run);
  const firstMillis = Math.floor((hits()[0]?.beginMicros ?? Infinity) / 1000);
  const laterCount = all.filter(fault => fault.kind === 'FAULT' && fault.beginMicros / 1000 >= firstMillis).length;
  return counted(all.length - laterCount, 'fault') + (laterCount > 0 ? `, then ${counted(laterCount, 'disturbance')}` : '');
}

/** Find.java writes the harm in one line, and then one labelled line for each fact. */
const isReportOfFind = () => /^.*\n {2}Fault {2}/.test(run.failure);

/** In the list of an exploration, the failure of the test follows the harm in the same line. */
const harmOf = report => report.split('\n')[0].replace(/^java\.lang\.AssertionError: /, '').replace(/ \| \S+:\d+ .*/, '');

function factsOfFind(report) {
  return [...report.matchAll(/^ {2}(Fault|Line|Then|Log|Test|Cure) +(.*)/gm)].map(([, label, text]) => element('p', 'fact', element('b', '', `${label} `), ...withLink(label, text)));
}

/** The page of the cures lies beside this page, wherever CI has put both. */
function withLink(label, text) {
  const [, advice, address] = text.match(/^(.*): \S*(mistakes\.html#[a-z-]+)$/) ?? [];
  return label === 'Cure' && address ? [Object.assign(element('a', '', advice), { href: address })] : [text];
}

function verdictOfFind() {
  const [kind, ...words] = harmOf(run.failure).split('  ');
  return [element('h2', '', element('span', 'toned', kind), ` ${words.join('  ')}`), ...factsOfFind(run.failure)];
}

function verdictOfCase({ reason, failure, notes }) {
  return [
    element('h2', '', element('span', 'toned', reason)),
    ...hits().map(hit => element('p', '', element('b', '', 'Fault: '), `${hit.detail}.`)),
    failure ? element('p', 'detail', failure) : '',
    ...notes.map(note => element('p', '', element('b', '', 'Note: '), `${note}.`)),
  ];
}

function verdictOfFinding(finding) {
  return [
    element('h2', '', element('span', 'toned', finding.name), ` at ${moment(finding.endMicros)} `, faint(circumstances(finding))),
    element('p', '', finding.story),
    run.failure && !run.failure.includes(finding.story) ? element('p', 'detail faint', shortened(failureLine(), 170)) : '',
  ];
}

function verdictOfFailure() {
  const end = { beginMicros: run.endMicros, endMicros: run.endMicros };
  return [
    element('h2', '', element('span', 'toned', 'Failed'), ` at ${moment(run.endMicros)} `, faint(circumstances(end))),
    element('p', 'detail', failureLine()),
    run.findings.length > 0 ? element('p', '', element('b', '', `At ${moment(run.findings[0].endMicros)}, the history shows: `), run.findings[0].story) : '',
  ];
}

function calmVerdict() {
  if (run.operations.length === 0 || run.notes.length > 0) {
    return [element('h2', '', `What happened in ${duration(run.endMicros)}`)];
  }
  const allowed = run.findings.length > 0 ? ` The settings of the clients allow ${counted(run.findings.length, 'finding')}.` : '';
  return [element('h2', '', 'No broken promise was found'), element('p', '', `${counted(run.operations.length, 'operation')} of clients.${allowed}`)];
}

/** The beginning of the failure in one line, without the package of the exception. */
const failureLine = () => shortened(run.failure.replace(/^([a-z_]\w*\.)+/, '').split('\n').slice(0, 8).join(' ').replace(/\s+/g, ' '), 500);

/** The faults that were in force during an item, or else the last one before it. */
function circumstances(item) {
  const name = fault => shortened(fault.label, 70);
  const active = faultsDuring(item);
  if (active.length > 0) {
    const more = active.length > MAX_NAMED_FAULTS ? `; and ${active.length - MAX_NAMED_FAULTS} more` : '';
    return `during: ${active.slice(0, MAX_NAMED_FAULTS).map(name).join('; ')}${more}`;
  }
  const last = faultsDuring({ beginMicros: 0, endMicros: item.endMicros }).sort((one, other) => other.endMicros - one.endMicros)[0];
  return last ? `${duration(item.endMicros - last.endMicros)} after the last fault: ${name(last)}` : 'the journal has no fault before it';
}
