'use strict';
// The top of the page: what went wrong, and when.

const MAX_NAMED_FAULTS = 2;

function showSummary() {
  const worst = run.findings.find(finding => finding.status !== 'ALLOWED');
  const finds = exploration().match(/(?<=^Find: ).*/gm) ?? [];
  const tone = run.failure || finds.length > 0 ? 'BROKEN' : (worst?.status ?? 'OK');
  const title = run.title.replace(/^([a-z_]\w*\.)+(?=[A-Z])/, ''); // without the package
  document.title = title;
  byId('title').textContent = title;
  byId('title').title = run.title;
  byId('status').className = tone;
  byId('status').textContent = run.failure ? 'Failed' : { BROKEN: 'Broken', UNKNOWN: 'Unknown', OK: 'Report' }[tone];
  byId('facts').textContent = facts().join(' · ');
  byId('verdict').className = tone;
  byId('verdict').append(...(exploration() !== '' ? verdictOfExploration(finds) : worst ? verdictOfFinding(worst) : run.failure ? verdictOfFailure() : calmVerdict()));
  const defect = run.journal.find(entry => entry.kind === 'defect');
  const defectNotes = defect ? [`The testkit itself had a defect in ${defect.node} at ${moment(defect.beginMicros)}: ${defect.detail.split('\n')[0]}`] : [];
  byId('notes').append(...[...run.notes, ...defectNotes].map(note => element('li', '', note)));
}

function facts() {
  const faultCount = faultsDuring(run).length;
  return [
    duration(run.endMicros - run.beginMicros),
    counted(faultCount, 'fault'),
    ...(run.isRecorded ? [counted(run.operations.length, 'operation')] : []),
    `seed ${run.seed}`,
  ];
}

function verdictOfExploration(finds) {
  const withoutFind = exploration().match(/^This exploration proves nothing.*(?=\.$)/m)?.[0] ?? 'The exploration has no find in the cases that it has judged';
  return [
    element('h2', '', finds.length > 0 ? `The exploration has ${counted(finds.length, 'find')}` : withoutFind),
    element('p', '', [...finds.slice(0, 1), 'The lanes show a run without faults.'].join(' ')),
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
  const last = faultsDuring({ beginMicros: run.beginMicros, endMicros: item.endMicros }).sort((one, other) => other.endMicros - one.endMicros)[0];
  return last ? `${duration(item.endMicros - last.endMicros)} after the last fault: ${name(last)}` : 'without any fault before it';
}
